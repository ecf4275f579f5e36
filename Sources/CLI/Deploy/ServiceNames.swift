import ArgumentParser
import Grammar

struct ServiceNames: ParsableArguments {
    @Argument(
        help: ArgumentHelp("Names of services or stacks.", valueName: "service|stack"),
        completion: .servicesAndStacks
    )
    var names: [String]
}
