import ArgumentParser
import EngineClient
import FoundationEssentials
import Theming

// Shell completions for values that are only known at run time.
extension CompletionKind {
    static var themes: CompletionKind { .custom { _, _, _ in ThemeLibrary.ofThisProgram.names } }

    static var dockerContexts: CompletionKind {
        .custom { _, _, _ in
            ["default"] + DockerContexts(environment: ProcessInfo.processInfo.environment).names
        }
    }
}
