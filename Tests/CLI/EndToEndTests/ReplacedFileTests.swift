import Foundation
import ProgramKit
import SuiteKit
import Testing

@Suite(.optIn(.system)) struct ReplacedFileTests {
    private func pipeline(seed: Int) throws -> Pipeline {
        let home = try Home()
        try home.write(
            "services: {db: {image: 'postgres:16', volumes: ['one:/a', 'two:/b']}}\nvolumes: {one: {}, two: {}}",
            to: "s.yml"
        )
        let pipeline = try Pipeline(
            in: home,
            options: ["--state", "cluster", "--nodes", "1", "--speed", "20", "--seed", "\(seed)"]
        )
        try pipeline.output(of: "skep deploy -c s.yml s --wait --timeout 30s")
        return pipeline
    }

    @Test func `a backup replaces only an earlier backup of the same source`() throws {
        let (own, other) = (try pipeline(seed: 1), try pipeline(seed: 2))
        let path = own.home.directory.path
        try other.output(
            of: "skep backup -o \(path)/other.tar && skep volume backup s_one -o \(path)/b.tar"
        )
        try own.output(
            of: "skep backup -o swarm.tar.gz && skep volume backup s_one -o a.tar.zst && : >empty"
        )
        let refused = [
            ("backup", "s.yml"), ("backup", "other.tar"), ("backup", "a.tar.zst"),
            ("volume backup s_one", "s.yml"), ("volume backup s_one", "swarm.tar.gz"),
            ("volume backup s_two", "a.tar.zst"), ("volume backup s_one", "b.tar"),
            ("volume backup s_one --live", "a.tar.zst"),
        ]
        for (command, file) in refused {
            let result = try own.run(
                "cp \(file) copy; ! skep \(command) -o \(file) </dev/null && cmp \(file) copy"
            )
            #expect(result.code == 0 && result.errors.contains("--yes"), "\(command) \(file)")
        }
        for line in [
            "backup -o swarm.tar.gz", "volume backup s_one -o a.tar.zst", "backup -o empty",
            "backup -o s.yml --yes", "volume backup s_two -o a.tar.zst --yes",
        ] {
            try own.output(of: "skep \(line)")
        }
        try own.end()
        try other.end()
    }
}
