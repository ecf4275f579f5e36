import Foundation
import SuiteKit
import Testing

@testable import EngineClient

@Suite struct EngineAddressTests {
    @Test func `parses sockets and hosts as the docker command does`() throws {
        #expect(try EngineAddress("unix:///run/docker.sock") == .socket(path: "/run/docker.sock"))
        #expect(try EngineAddress("/run/docker.sock") == .socket(path: "/run/docker.sock"))
        #expect(try EngineAddress("tcp://10.0.0.1:2376") == .tcp(host: "10.0.0.1", port: 2_376))
        #expect(try EngineAddress("tcp://swarm") == .tcp(host: "swarm", port: 2_375))
        #expect(try EngineAddress("tcp://[::1]:99") == .tcp(host: "[::1]", port: 99))
        #expect(try EngineAddress("https://a:1/x/") == .tcp(host: "a", port: 1, path: "/x"))
    }

    /// The expected addresses come from the connection errors of `docker version` (Docker 28.2)
    /// with each value as `DOCKER_HOST`.
    @Test(arguments: [
        ("host:2375", "tcp://host:2375"), ("myhost", "tcp://myhost:2375"),
        ("tcp://127.0.0.1", "tcp://127.0.0.1:2375"), ("tcp://127.0.0.1:", "tcp://127.0.0.1:2375"),
        ("tcp://", "tcp://localhost:2375"), (":77", "tcp://localhost:77"),
        ("::1", "tcp://[::1]:2375"), ("[::1]:5", "tcp://[::1]:5"),
        ("tcp://u@127.0.0.1", "tcp://127.0.0.1:2375"),
        ("tcp://127.0.0.1:5/pre", "tcp://127.0.0.1:5/pre"),
        ("docker.sock", "tcp://docker.sock:2375"),
        ("", "unix:///var/run/docker.sock"), ("unix://", "unix:///var/run/docker.sock"),
        ("unix://docker.sock", "unix://docker.sock"), (" unix:///a.sock ", "unix:///a.sock"),
    ])
    func `fills in omitted parts with docker's defaults`(text: String, meaning: String) throws {
        #expect("\(try EngineAddress(text))" == meaning)
    }

    /// The expected errors are Docker's own, for the same command.
    @Test(arguments: [
        ("ftp://a", "invalid bind address format: ftp://a"),
        ("tcp://a:port", #"parse "tcp://a:port": invalid port ":port" after host"#),
        ("tcp://127.0.0.1:-1", #"parse "tcp://127.0.0.1:-1": invalid port ":-1" after host"#),
        ("tcp://a b", #"parse "tcp://a b": invalid character " " in host name"#),
        ("ssh://", "ssh host connection is not valid: invalid SSH URL: hostname is empty"),
        (
            "ssh://a:b@h",
            "ssh host connection is not valid: invalid SSH URL: plain-text password is not supported"
        ),
        (
            "ssh://h?x=1",
            #"ssh host connection is not valid: invalid SSH URL: query parameters are not allowed: "x=1""#
        ),
        (
            "ssh://h#f",
            #"ssh host connection is not valid: invalid SSH URL: fragments are not allowed: "f""#
        ),
    ])
    func `rejects an invalid address with docker's error message`(text: String, message: String) {
        #expect(throws: AttachError.badAddress(message)) { try EngineAddress(text) }
        #expect(AttachError.badAddress(message).description.contains("use unix://"))
    }

    @Test func `parses SSH destinations as the docker command does`() throws {
        let whole = try EngineAddress("ssh://ann@manager:2222/run/docker.sock")
        #expect("\(whole)" == "ssh://ann@manager:2222/run/docker.sock")
        guard case .ssh(let destination) = whole else {
            Issue.record("it was not ssh")
            return
        }
        let dial = ["docker", "--host", "unix:///run/docker.sock", "system", "dial-stdio"]
        let options = ["-o", "BatchMode=yes", "-o", "ConnectTimeout=10", "-T", "-l", "ann"]
        #expect(destination.arguments() == options + ["-p", "2222", "--", "manager"] + dial)
        let other = whole.on(host: "10.0.0.2")
        #expect(other.map { "\($0)" } == "ssh://ann@10.0.0.2:2222/run/docker.sock")
        #expect(EngineAddress.socket(path: "/a").on(host: "10.0.0.2") == nil)
    }

    @Test(arguments: ["ssh://-oProxyCommand=x", "ssh://-l@host", "ssh://%2Dl@host"])
    func `rejects a destination that ssh would treat as an option`(text: String) {
        #expect(throws: AttachError.self) { try EngineAddress(text) }
    }

    @Test func `quotes the socket path as one word for the remote shell`() throws {
        let socket = try SSHDestination("h/run/a%20b;reboot'.sock").arguments()
        #expect(socket.contains(#"'unix:///run/a b;reboot'\''.sock'"#))
        #expect(try SSHDestination("h/").arguments() == SSHDestination("h").arguments())
    }
}

@Suite(.optIn(.system)) struct DockerContextTests {
    @Test func `an explicit host overrides the environment`() throws {
        let contexts = DockerContexts(environment: [
            "DOCKER_HOST": "tcp://elsewhere:1", "DOCKER_CONFIG": "/nowhere",
        ])
        let given = try contexts.target(host: "unix:///a.sock", context: nil)
        #expect(given.address == .socket(path: "/a.sock"))
        let environment = try contexts.target(host: nil, context: nil)
        #expect(environment.address == .tcp(host: "elsewhere", port: 1))
        #expect(environment.tls == nil)
    }

    @Test func `defaults to the standard socket`() throws {
        let contexts = DockerContexts(environment: ["DOCKER_CONFIG": "/nowhere"])
        let target = try contexts.target(host: nil, context: nil)
        #expect(target.address == .socket(path: "/var/run/docker.sock"))
        #expect(target.name == "default")
    }

    @Test func `reports an unknown context by name`() {
        let contexts = DockerContexts(environment: ["DOCKER_CONFIG": "/nowhere"])
        #expect(throws: AttachError.noSuchContext("prod")) {
            try contexts.target(host: nil, context: "prod")
        }
    }

    @Test func `lists the available contexts`() throws {
        let directory = FileManager.default.temporaryDirectory
            .appending(path: "skep-contexts-\(UUID().uuidString)")
        defer { try? FileManager.default.removeItem(at: directory) }
        for (name, text) in [
            ("b", "{\"Name\":\"staging\"}"), ("a", "{\"Name\":\"prod\"}"), ("c", "{"),
        ] {
            let location = directory.appending(path: "contexts/meta/\(name)")
            try FileManager.default.createDirectory(at: location, withIntermediateDirectories: true)
            let file = location.appending(path: "meta.json")
            try text.write(to: file, atomically: true, encoding: .utf8)
        }
        let contexts = DockerContexts(environment: ["DOCKER_CONFIG": directory.path])
        #expect(contexts.names == ["prod", "staging"])
        #expect(DockerContexts(environment: ["DOCKER_CONFIG": "/nowhere"]).names == [])
    }

    /// Writes contexts as `docker context create` does, along with their related files.
    private func contexts(
        _ metas: [String: String],
        environment: [String: String] = [:],
        _ check: (DockerContexts, URL) throws -> Void
    ) throws {
        let directory = FileManager.default.temporaryDirectory
            .appending(path: "skep-contexts-\(UUID().uuidString)")
        defer { try? FileManager.default.removeItem(at: directory) }
        for (name, endpoint) in metas {
            let location = directory.appending(
                path: "contexts/meta/\(DockerContexts.digest(of: name))"
            )
            try FileManager.default.createDirectory(at: location, withIntermediateDirectories: true)
            let text = #"{"Name":"\#(name)","Metadata":{},"Endpoints":{\#(endpoint)}}"#
            try text.write(
                to: location.appending(path: "meta.json"),
                atomically: true,
                encoding: .utf8
            )
        }
        let all = environment.merging(["DOCKER_CONFIG": directory.path]) { $1 }
        try check(DockerContexts(environment: all), directory)
    }

    @Test func `interprets a context as docker does`() throws {
        let metas = [
            "skip": #""docker":{"Host":"tcp://a:9","SkipTLSVerify":true}"#,
            "noport": #""docker":{"Host":"tcp://a","SkipTLSVerify":false}"#,
            "empty": #""docker":{"SkipTLSVerify":false}"#, "none": "",
            "bare": #""docker":{"Host":"a:9"}"#,
        ]
        try contexts(metas) { contexts, _ in
            let skip = try contexts.target(host: nil, context: "skip")
            #expect(skip.address == .tcp(host: "a", port: 9))
            #expect(skip.tls == TLSMaterial(verifies: false))
            let noPort = try contexts.target(host: nil, context: "noport")
            #expect(noPort.address == .tcp(host: "a", port: 80) && noPort.tls == nil)
            #expect(try contexts.target(host: nil, context: "empty").address == .standard)
            #expect(throws: AttachError.self) { try contexts.target(host: nil, context: "none") }
            #expect(throws: AttachError.self) { try contexts.target(host: nil, context: "bare") }
        }
    }

    @Test func `environment variables follow docker's precedence`() throws {
        let metas = ["prod": #""docker":{"Host":"tcp://prod:1"}"#]
        func target(_ environment: [String: String], _ context: String? = nil) throws -> String {
            var address = ""
            try contexts(metas, environment: environment) { contexts, _ in
                address = "\(try contexts.target(host: nil, context: context).address)"
            }
            return address
        }
        #expect(try target(["DOCKER_CONTEXT": "prod"]) == "tcp://prod:1")
        #expect(try target(["DOCKER_CONTEXT": "prod", "DOCKER_HOST": "h:2"]) == "tcp://h:2")
        #expect(try target(["DOCKER_CONTEXT": "prod", "DOCKER_HOST": ""]) == "tcp://prod:1")
        #expect(try target(["DOCKER_HOST": "h:2"], "prod") == "tcp://prod:1")
        #expect(try target(["DOCKER_HOST": "h:2"], "default") == "tcp://h:2")
        #expect(try target(["DOCKER_HOST": "h:2"], "") == "tcp://h:2")
        #expect(try target(["DOCKER_CONTEXT": ""]) == "unix:///var/run/docker.sock")
        #expect(try target(["DOCKER_TLS": "1"]) == "tcp://localhost:2376")
        #expect(try target(["DOCKER_TLS": "1", "DOCKER_HOST": "h"]) == "tcp://h:2375")
    }

    @Test func `the error points out an unexpanded tilde`() {
        #expect(AttachError.noSocket("unix://~/a.sock").description.contains("$HOME"))
        #expect(!AttachError.noSocket("unix:///a.sock").description.contains("$HOME"))
    }

    @Test func `enables TLS when the environment requests it`() throws {
        let contexts = DockerContexts(environment: [
            "DOCKER_HOST": "tcp://a:2376", "DOCKER_TLS": "1", "DOCKER_CERT_PATH": "/nowhere",
        ])
        let target = try contexts.target(host: nil, context: nil)
        #expect(target.tls?.verifies == false)
    }

    @Test
    func `reports the expected location of ca.pem if TLS verification needs it`()
        throws
    {
        let contexts = DockerContexts(environment: [
            "DOCKER_TLS_VERIFY": "1", "DOCKER_CERT_PATH": "/nowhere",
        ])
        #expect(throws: AttachError.noAuthority("/nowhere")) {
            try contexts.target(host: "tcp://a:2376", context: nil)
        }
        #expect(
            AttachError.noAuthority("/nowhere").description.contains("/nowhere has no ca.pem")
        )
        // A local socket needs no certificate authority.
        let own = try contexts.target(host: "unix:///a.sock", context: nil)
        #expect(own.address == .socket(path: "/a.sock"))
    }

    @Test func `certificate errors mention where the certificates came from`() throws {
        let address = try EngineAddress("tcp://a:2376")
        let plain = EngineTarget(address: address, name: "tcp://a:2376")
        let named = EngineTarget(address: address, name: "prod")
        #expect(plain.certificateAdvice.hasPrefix("Check that DOCKER_CERT_PATH"))
        #expect(named.certificateAdvice.hasPrefix("Run docker context inspect prod"))
    }
}
