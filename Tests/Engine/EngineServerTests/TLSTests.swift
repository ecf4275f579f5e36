import ServerAPI
import Foundation
import Hosting
import ProgramKit
import SuiteKit
import Testing

@testable import EngineServer

/// Tests clients with and without valid certificates.
@Suite(
    .optIn(.system),
    .serialized,
    .enabled(if: Installed.path(of: "openssl") != nil, "SKIPPED: openssl is not installed")
)
struct TLSTests {
    @Test(
        .enabled(
            if: Installed.path(of: "docker") != nil,
            "SKIPPED: the docker command line is not installed"
        )
    )
    func `API-14 docker commands and streams work over TLS with a client certificate`()
        async throws
    {
        let authority = try await CertificateAuthority()
        try await withServer(tls: authority.server) { server in
            let client = authority.arguments("client")
            try await server.docker(
                client + ["service", "create", "--detach", "--name", "web", "nginx:alpine"]
            )
            await server.host.skip(.seconds(10))
            #expect(try await server.docker(client + ["service", "ls"]).contains("1/1"))
            let container = try await server.docker(client + ["ps", "-q"])
            let output = try await server.docker(
                client + ["exec", container, "echo", "over", "TLS"]
            )
            #expect(output == "over TLS")
            let copied = try await server.run(
                [
                    "sh", "-c",
                    "echo typed | docker \(client.joined(separator: " ")) exec -i \(container) cat",
                ]
            )
            #expect(copied.text == "typed")
            let stranger = try await server.run(
                ["docker"] + authority.arguments("stranger") + ["service", "ls"]
            )
            #expect(stranger.code != 0)
            let plain = try await server.run(["docker", "service", "ls"])
            #expect(plain.code != 0)
        }
    }

    @Test func `API-14 reports invalid certificate files by name`() async throws {
        let authority = try await CertificateAuthority()
        var tls = authority.server
        tls.key = authority.directory.path + "/nothing.pem"
        #expect {
            try tls.context()
        } throws: { error in
            "\(error)".hasPrefix(tls.key + " cannot be used for TLS: ")
        }
        tls = authority.server
        tls.certificate = authority.directory.path + "/names"
        #expect(throws: ListenError.self) { try tls.context() }
    }

    @Test func `API-14 listening beyond loopback requires client certificates`() throws {
        #expect(throws: ListenError.notLoopback("0.0.0.0")) {
            try ListenAddress("tcp://0.0.0.0:2376")
        }
        let address = try ListenAddress("tcp://0.0.0.0:2376", isSecured: true)
        #expect(address.description == "tcp://0.0.0.0:2376")
        #expect(ListenError.notLoopback("x").description.contains("--tlsverify"))
    }
}

extension CertificateAuthority {
    fileprivate var server: ServerTLS {
        ServerTLS(authority: file("ca"), certificate: file("server"), key: file("server-key"))
    }

    /// Returns the `docker` TLS flags for a client.
    fileprivate func arguments(_ name: String) -> [String] {
        [
            "--tlsverify", "--tlscacert", file("ca"), "--tlscert", file(name), "--tlskey",
            file(name + "-key"),
        ]
    }
}
