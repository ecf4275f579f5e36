import ArgumentParser

package struct RegistryAuthOption: ParsableArguments {
    @Flag(name: .customLong("with-registry-auth"), help: "Send registry credentials to the nodes.")
    package var isSet = false

    package init() {}
}
