import ProgramKit
import SuiteKit
import Testing

@Suite(.optIn(.system)) struct VolumeRestoreTests {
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

    private func volumeWithRows() throws -> Pipeline {
        let home = try Home()
        try home.write(
            #"{services: {a: {image: "plain:1.0", volumes: ["data:/data"]}}, volumes: {data: {}}}"#,
            to: "s.yml"
        )
        let pipeline = try Pipeline(
            in: home,
            options: ["--nodes", "1", "--managers", "1", "--speed", "10"]
        )
        try pipeline.output(
            of: """
                skep deploy -c s.yml s --wait && mkdir -p s_data/_data && echo live >s_data/_data/rows &&
                tar -C s_data -c . | skep volume restore s_data -
                """
        )
        return pipeline
    }

    private func files(_ pipeline: Pipeline) throws -> String {
        try pipeline.output(of: "skep volume backup s_data -o - --live | tar t")
    }

    @Test func `an archive that shares no name with the volume needs a confirmation`() throws {
        let pipeline = try volumeWithRows()
        try pipeline.output(
            of: "mkdir -p other/wrapped && touch other/wrapped/rows && tar -C other -cf x.tar ."
        )

        let refused = try pipeline.run("skep volume restore s_data x.tar --replace </dev/null")
        #expect(refused.code == 1 && refused.errors.contains("has rows. The archive has wrapped."))
        #expect(try files(pipeline) == "./\n./rows\n")

        try pipeline.output(of: "skep volume restore s_data x.tar --replace --yes")
        #expect(try files(pipeline).contains("./wrapped/rows"))
        try pipeline.end()
    }

    @Test func `an archive that cannot fit is refused before its contents are read`() throws {
        let pipeline = try volumeWithRows()
        let result = try pipeline.run(
            "truncate -s 4T rows && tar c rows | skep volume restore s_data - --replace; rm rows"
        )
        #expect(result.errors.contains("needs at least"), "\(result.errors)")
        try pipeline.end()
    }

    @Test(arguments: [("gz", "gzip"), ("zst", "zstd")])
    func `a backup is compressed as its name says, and can be restored`(
        suffix: String,
        program: String
    )
        throws
    {
        let pipeline = try volumeWithRows()
        try pipeline.output(
            of: """
                skep volume backup s_data -o v.tar.\(suffix) && skep backup -o s.tar.\(suffix) &&
                \(program) -t v.tar.\(suffix) s.tar.\(suffix) && skep restore s.tar.\(suffix) &&
                skep volume restore s_data v.tar.\(suffix) --replace
                """
        )
        #expect(try files(pipeline) == "./\n./rows\n")
        try pipeline.end()
    }

    @Test func `the dry runs of a volume work in read-only mode`() throws {
        let pipeline = try volumeWithRows()
        try pipeline.output(of: "skep volume backup s_data -o v.tar")
        for line in ["backup s_data -o w.tar", "restore s_data v.tar --replace"] {
            try pipeline.output(of: "skep volume \(line) --dry-run --read-only")
        }
        let refused = try pipeline.run("skep volume restore s_data v.tar --dry-run --read-only")
        #expect(refused.errors.contains("--replace"), "\(refused.errors)")
        try pipeline.end()
    }
}
