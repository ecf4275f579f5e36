package import ArgumentParser
package import Operations

package struct DeployArguments: SharedArguments {
    @OptionGroup package var stack: StackDeployOptions

    @Flag(help: "Return all services to the last good release if any service fails.")
    package var atomic = false

    @Flag(help: "Take over from a deployment of this stack that is still running.")
    package var force = false

    @OptionGroup package var gates: GateOptions

    package var rollout: RolloutOptions {
        var options = stack.rollout
        options.gates = gates.gates
        options.isAtomic = atomic
        options.isForced = force
        return options
    }

    package init() {}
}
