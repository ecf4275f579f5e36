import Testing

@testable import DockerCommands

struct InvocationTests {
    @Test("uses the last value of a flag and distinguishes empty from absent")
    func flagValues() {
        let call = Invocation(
            command: ["service", "create"],
            flags: ["name": ["a", "b"], "label": [""], "detach": ["false"]]
        )
        #expect(call.value("name") == "b")
        #expect(call.has("label"))
        #expect(!call.has("network"))
        #expect(!call.isOn("detach"))
    }
}
