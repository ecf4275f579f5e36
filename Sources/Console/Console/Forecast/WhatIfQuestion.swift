package import Basics
import Cells
package import ClusterSession
import Localization
package import Operations
package import Reports
import SwarmModel

/// A what-if query from a subcommand, answered by the same code as the console's `:whatif` page.
package struct WhatIfQuestion: Sendable {
    /// How the result is predicted: by simulating fixed commands, or a multi-step operation.
    package enum Work: Sendable {
        case forecast(ForecastRequest)
        case rehearsal(any ForecastScript)
    }

    package let work: Work
    /// The change in question, such as `Drain node node2`.
    package let title: String
    /// The reason why the console would reject the change, or `nil` if it would not.
    package let rejection: String?
    private let model: ConsoleModel
    private let id: ForecastID

    /// - Parameters:
    ///   - line: The arguments of `:whatif`, or a phrase such as `node3 fails`.
    ///   - words: More words, which a shell has already split.
    ///   - snapshot: The cluster state.
    ///   - now: The current real time.
    /// - Throws: An error if the line is not a valid question.
    package init(
        _ line: String,
        followedBy words: [String] = [],
        in snapshot: ClusterSnapshot,
        at now: WallTime
    ) throws(PromptError) {
        var model = ConsoleModel(settings: ConsoleSettings())
        _ = model.update(.time(now))
        _ = model.update(.snapshot(snapshot))
        guard !CommandArguments.hasUnclosedQuote(line) else {
            throw PromptError("unclosed quote; close it, or put a backslash before it")
        }
        let command = Self.command(from: CommandArguments.split(line) + words)
        guard !["deploy", "stack"].contains(command.first) else {
            throw PromptError("what-if does not support deployments; use skep plan instead")
        }
        var effects: [ConsoleEffect] = []
        do throws(PromptError) {
            effects = try model.run(words: ["what-if"] + command)
        } catch {
            throw error.forShells
        }
        var found: (ForecastID, Work)?
        for effect in effects {
            switch effect {
            case .forecast(let request, let id): found = (id, .forecast(request))
            case .rehearse(let rehearsal): found = (rehearsal.id, .rehearsal(rehearsal.script))
            default: break
            }
        }
        guard let (id, work) = found, let question = model.forecasts.whatIfs[id] else {
            throw PromptError(
                "what-if supports only commands that change the cluster, such as drain NODE"
            )
        }
        self.model = model
        self.id = id
        self.work = work
        title = question.title.english
        rejection = question.rejection?.english
    }

    /// Renders the answer as a page.
    package func page(_ forecast: Forecast, inventories: NodeInventories = [:], width: Int)
        -> [PageLine]
    {
        guard var cluster = model.cluster, let question = model.forecasts.whatIfs[id],
            var entry = model.forecasts.requests[id]
        else { return [] }
        cluster.inventories = inventories
        entry.show(forecast, of: cluster)
        let text = ForecastText(cluster: cluster, entry: entry, width: width)
        return PageLine.all { text.pageLines(of: question) }
    }

    /// Converts phrases such as `node3 fails` and `node1 and node2 fail` to console commands.
    static func command(from arguments: [String]) -> [String] {
        let ends = ["fails", "fail", "dies", "die", "crashes", "crash"]
        let begins = ["returns", "return"]
        guard arguments.count > 1, let verb = arguments.last else { return arguments }
        let command = ends.contains(verb) ? "kill" : begins.contains(verb) ? "start" : nil
        guard let command else { return arguments }
        let names = arguments.dropLast().filter { $0 != "and" }
            .map { $0.hasSuffix(",") ? String($0.dropLast()) : $0 }
        return ["fault", command, names.joined(separator: ",")]
    }
}

extension PromptError {
    /// The error with console key hints replaced, because they do not apply in a shell.
    fileprivate var forShells: PromptError {
        guard let unknownCommand else { return self }
        let examples = "; try NODE fails, drain NODE, scale SERVICE N, or image SERVICE IMAGE"
        return PromptError("unknown command " + unknownCommand + examples)
    }
}
