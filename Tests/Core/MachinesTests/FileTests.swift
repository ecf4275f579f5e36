import Basics
import ContainerShell
import Machines
import SwarmModel
import Testing

/// Tests the files that containers write, and which containers can see them.
@Suite struct MachineFileTests {
    private func write(
        _ text: String,
        to path: String,
        in id: ContainerID,
        _ kit: inout MachineKit
    ) throws(FileError) {
        let now = kit.now
        _ = try kit.engine.withFiles(of: id) { files throws(FileError) in
            try files.write(Array(text.utf8), to: path, at: now)
        }
    }

    private func text(_ path: String, in id: ContainerID, _ kit: inout MachineKit) -> String? {
        kit.engine.withFiles(of: id) { files in
            guard case .file(let bytes)? = files.entry(at: path)?.kind else { return nil }
            return String(decoding: bytes, as: UTF8.self)
        } ?? nil
    }

    @Test func `only written files count as changes from the image`() throws {
        var kit = MachineKit()
        let id = try kit.run()
        #expect(kit.container(id)?.changes == [])
        try write("x", to: "/test", in: id, &kit)
        #expect(kit.container(id)?.changes.map { "\($0.kind) \($0.path)" } == ["added /test"])
        #expect(kit.container(id)?.writtenSize == 1)
    }

    @Test(arguments: ["data:/shared", "/srv/data:/shared"])
    func `containers that share a mount see the same files`(bind: String) throws {
        var kit = MachineKit()
        let writer = try kit.run("ww", ["Binds": [.string(bind)]])
        let reader = try kit.run("rr", ["Binds": [.string(bind + ":ro")]])
        try write("hello", to: "/shared/note", in: writer, &kit)
        #expect(text("/shared/note", in: reader, &kit) == "hello")
        #expect(throws: FileError.readOnly) {
            try write("no", to: "/shared/note", in: reader, &kit)
        }
        #expect(kit.container(writer)?.changes.map(\.path) == ["/shared"])
        let rejection = MachineKit.rejection { () throws(EngineError) in
            try kit.engine.removeVolume("data", at: kit.now)
        }
        #expect((rejection == nil) == (bind.first == "/"))
    }

    @Test func `a committed image includes the container's files but not its volumes`() throws {
        var kit = MachineKit()
        let id = try kit.run("", ["Binds": ["data:/data"]])
        try write("kept", to: "/kept", in: id, &kit)
        try write("left", to: "/data/left", in: id, &kit)
        var request = MachineEngine.Commit()
        request.name = "copy:1"
        let parent = kit.container(id)?.imageID
        let image = try kit.engine.commit(id, request, at: kit.now)
        #expect(kit.engine.images[image]?.parent == parent)
        let new = try kit.run("new", image: "copy:1")
        #expect(text("/kept", in: new, &kit) == "kept")
        #expect(text("/data/left", in: new, &kit) == nil)
        #expect(kit.container(new)?.changes == [])
    }

    @Test func `a saved image can be loaded on the same or another machine`() throws {
        var kit = MachineKit()
        let id = try kit.run()
        try write("kept", to: "/kept", in: id, &kit)
        var request = MachineEngine.Commit()
        request.name = "app:2"
        request.changes = ["CMD [\"cat\", \"/kept\"]"]
        let image = try kit.engine.commit(id, request, at: kit.now)
        let archive = try kit.engine.save(["app:2"], at: kit.now)
        var other = MachineKit(seed: 9)
        let loaded = try other.engine.load(archive, at: other.now)
        #expect(loaded.map(\.text) == ["app:2"])
        #expect(other.engine.images.lookUp("app:2")?.id == image)
        let copy = try other.run("copy", image: "app:2")
        #expect(other.container(copy)?.command == ["sleep", "60"])
        #expect(text("/kept", in: copy, &other) == "kept")
        let rejection = MachineKit.rejection { () throws(EngineError) in
            try kit.engine.load(Array("abc".utf8), at: kit.now)
        }
        #expect(rejection != nil)
    }

    @Test func `removing a tag deletes the image only if it was the last tag`() throws {
        var kit = MachineKit()
        let id = try #require(kit.engine.images.lookUp("busybox")?.id)
        try kit.engine.tag("busybox", as: "mine:1", at: kit.now)
        let first = try kit.engine.removeImage(
            "mine:1",
            isForced: false,
            keepsParents: false,
            at: kit.now
        )
        #expect(first == [.untagged("mine:1")])
        let container = try kit.create("user", image: "busybox")
        let rejection = MachineKit.rejection { () throws(EngineError) in
            try kit.engine.removeImage("busybox", isForced: false, keepsParents: false, at: kit.now)
        }
        #expect(rejection?.status == 409)
        try kit.engine.remove(container, withVolumes: false, at: kit.now)
        let last = try kit.engine.removeImage(
            "busybox",
            isForced: false,
            keepsParents: false,
            at: kit.now
        )
        #expect(last == [.untagged("busybox:latest"), .deleted(id)])
        #expect(
            MachineKit.rejection { () throws(EngineError) in try kit.create("", image: "busybox") }?
                .status == 404
        )
    }

    @Test func `machine state survives a round trip`() throws {
        var kit = MachineKit()
        let id = try kit.run("box", ["Binds": ["data:/data"]])
        try write("x", to: "/data/x", in: id, &kit)
        kit.engine.write(Array("a line\n".utf8), isError: false, by: id, at: kit.now)
        var copy = try BinaryCoder.decode(MachineEngine.self, from: BinaryCoder.encode(kit.engine))
        #expect(copy.containers.isEmpty)
        let container = try #require(kit.container(id))
        copy.restore(
            try BinaryCoder.decode(StandaloneContainer.self, from: BinaryCoder.encode(container))
        )
        #expect(copy.containers[id]?.config == container.config)
        #expect(copy.containers[id]?.output == container.output)
        #expect(copy.containers[id]?.files == container.files)
        #expect(copy.size(ofVolume: "data") == 1)
        #expect(copy.images.lookUp("alpine")?.id == kit.engine.images.lookUp("alpine")?.id)
    }
}
