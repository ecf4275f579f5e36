import ProgramKit
import Testing

struct VolumeRestoreTests {
    @Test(arguments: ["gzip", "zstd"])
    func `a compressed archive replaces a shared volume, unless it is cut off or unclear`(
        program: String
    ) throws {
        let home = try Home()
        let service = #"{image: "plain:1.0", volumes: ["data:/data", "/tmp:/logs"]}"#
        try home.write(
            "services: {a: \(service), b: \(service)}\nvolumes: {data: {}}\n",
            to: "s.yml"
        )
        let pipeline = try Pipeline(
            in: home,
            options: ["--nodes", "1", "--managers", "1", "--speed", "10"]
        )
        try pipeline.output(
            of: """
                skep deploy -c s.yml s --wait && mkdir data other && seq 200000 >data/rows && echo old >other/rows &&
                tar c data | split -b 700000 --filter \(program) >new && head -c -4 new >cut && tar cf other.tar other
                """
        )
        func rows() throws -> String {
            try pipeline.output(
                of: "skep volume backup s_data -o - --live | tar xO ./rows | tail -n 1"
            )
        }
        #expect(
            try pipeline.run("skep volume restore s_data other.tar").errors.contains(
                "--directory other"
            )
        )
        try pipeline.output(of: "skep volume restore s_data other.tar --directory other")
        #expect(
            try pipeline.run("skep volume restore s_data cut --replace").errors.contains(
                "incomplete"
            )
        )
        #expect(try rows() == "old\n")
        try pipeline.output(
            of: "cat new | skep volume restore s_data - --replace && skep status --exit-code"
        )
        #expect(try rows() == "200000\n")
        #expect(try !pipeline.get("/volumes").contains("skep-restore"))
        #expect(
            try pipeline.output(of: "skep volume backup s_data -o own.tar 2>&1").contains(
                "s_b: bind mount /tmp"
            )
        )
        let preview = try pipeline.output(
            of: "skep volume restore s_data own.tar --replace --dry-run 2>&1"
        )
        #expect(preview.contains("source: volume s_data on node1, saved at 2"))
        try pipeline.end()
    }
}
