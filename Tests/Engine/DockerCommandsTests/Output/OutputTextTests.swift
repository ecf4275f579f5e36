import SwarmModel
import Testing

@testable import DockerCommands

/// Tests the cell formatting of Docker's tables.
///
/// The expected values are Docker's real output.
@Suite struct OutputTextTests {
    private func port(
        _ published: UInt32,
        _ target: UInt32,
        _ transport: PortConfig.TransportProtocol = .tcp
    ) -> PortConfig {
        PortConfig(transport: transport, targetPort: target, publishedPort: published)
    }

    @Test func `merges adjacent ports into a range while both sides are consecutive`() {
        let ports = [port(81, 81), port(80, 80), port(82, 80)]
        #expect(PublishedRanges.text(ports) == "*:80-81->80-81/tcp, *:82->80/tcp")
        let others = [
            port(90, 80), port(91, 80), port(93, 80), port(95, 95, .udp), port(96, 96, .udp),
            port(95, 95),
        ]
        #expect(
            PublishedRanges.text(others)
                == "*:90-91->80/tcp, *:93->80/tcp, *:95->95/tcp, *:95-96->95-96/udp"
        )
        #expect(PublishedRanges.text([port(.max, .max), port(.max, .max)]).hasPrefix("*:"))
    }

    @Test func `sorts a container's ports by container port`() {
        let ports = [port(9300, 9201), port(9201, 9201), port(9200, 9200), port(53, 53, .udp)]
        #expect(
            ContainerPorts.text(ports, exposed: ["80/tcp"])
                == "0.0.0.0:53->53/udp, [::]:53->53/udp, 80/tcp, "
                + "0.0.0.0:9200-9201->9200-9201/tcp, [::]:9200-9201->9200-9201/tcp, "
                + "0.0.0.0:9300->9201/tcp, [::]:9300->9201/tcp"
        )
        #expect(ContainerPorts.text([], exposed: ["80/tcp", "443/tcp"]) == "80/tcp, 443/tcp")
        #expect(ContainerPorts.text([], exposed: ["80/tcp", "81/tcp", "x"]) == "80-81/tcp")
    }

    @Test(arguments: [
        (0, "0B", "0B"), (999, "999B", "999B"), (1_024, "1KiB", "1.02kB"),
        (8_589_934_592, "8GiB", "8.59GB"), (1_610_612_736, "1.5GiB", "1.61GB"),
        (73_250_000, "69.86MiB", "73.2MB"), (134_217_728, "128MiB", "134MB"),
    ])
    func `formats sizes with fixed precision and no trailing zeros`(
        bytes: Int64,
        binary: String,
        decimal: String
    ) {
        #expect(SizeText.binary(bytes) == binary)
        #expect(SizeText.decimal(bytes) == decimal)
    }

    @Test func `sizes columns to fit each block of adjacent lines`() {
        #expect(
            Tabulated.text("a\tb\nlonger than ten\tc\n") == """
                a                 b
                longer than ten   c

                """
        )
        // A line without the column splits it into two blocks.
        #expect(
            Tabulated.text("longer than ten\tb\nx\na\tb") == """
                longer than ten   b
                x
                a         b
                """
        )
        #expect(Tabulated.text("") == "")
    }

    @Test(arguments: [
        ("nginx:1.27@sha256:" + String(repeating: "a", count: 64), "nginx:1.27"),
        ("docker.io/library/nginx:1.27", "nginx:1.27"), ("nginx", "nginx"),
        ("registry.example:5000/a/b:1", "registry.example:5000/a/b:1"), ("<none>", "<none>"),
    ])
    func `omits the default registry and the digest from an image name`(
        image: String,
        shown: String
    ) {
        #expect(image.asShownImage == shown)
    }
}
