import Basics
import Foundation
import ProgramKit
import SuiteKit
import SwarmModel
import Testing

@testable import EngineClient

/// Checks that credentials are looked up as the `docker` command does, and never leak into output.
@Suite(.optIn(.system)) struct RegistryLoginTests {
    private static let hub = "https://index.docker.io/v1/"
    /// `ann:s3cret`.
    private static let ann = "YW5uOnMzY3JldA=="

    /// A home directory with a Docker configuration, and with credential helpers on its `PATH`.
    struct Home {
        let directory: ScratchDirectory
        var environment: [String: String]

        init(config: String? = nil, programs: [String: String] = [:]) throws {
            directory = try ScratchDirectory("login")
            environment = ["HOME": directory.path, "PATH": directory.path + "/bin:/usr/bin:/bin"]
            let files = FileManager.default
            for name in ["/.docker", "/bin"] {
                try files.createDirectory(
                    atPath: directory.path + name,
                    withIntermediateDirectories: true
                )
            }
            try config?.write(
                toFile: directory.path + "/.docker/config.json",
                atomically: true,
                encoding: .utf8
            )
            for (name, script) in programs {
                // Write the script from a child process. It cannot be executed while it is open for
                // writing here, or in a newly forked process that inherited the descriptor.
                let write = #"printf '#!/bin/sh\n%s\n' "$SCRIPT" >"$0" && chmod 755 "$0""#
                let path = "\(directory.path)/bin/docker-credential-\(name)"
                let result = try Command(
                    ["sh", "-c", write, path],
                    environment: ["SCRIPT": script, "PATH": "/usr/bin:/bin"]
                ).runHere()
                guard result.code == 0 else { throw ProgramError(result.errors) }
            }
        }

        func login(
            _ image: String,
            timeout: Duration = .seconds(30)
        ) async throws -> (json: String, warnings: [String]) {
            let found = try await RegistryLogins(environment: environment, timeout: timeout)
                .credentials(for: try #require(ImageReference(image)))
            let bytes = try #require(Base64.decode(found.credentials.header))
            return (String(decoding: bytes, as: UTF8.self), found.warnings)
        }
    }

    /// A configuration, an image and the credentials expected for the image's registry.
    private static let cases: [(config: String, image: String, json: String)] = [
        ("", "nginx", "{}"),
        ("{}", "nginx", "{}"),
        (
            #"{"auths":{"\#(hub)":{"auth":"\#(ann)"}}}"#, "nginx",
            #"{"username":"ann","password":"s3cret","serveraddress":"\#(hub)"}"#
        ),
        (
            #"{"auths":{"\#(hub)":{"auth":"\#(ann)"}}}"#, "docker.io/team/web:1",
            #"{"username":"ann","password":"s3cret","serveraddress":"\#(hub)"}"#
        ),
        (#"{"auths":{"docker.io":{"auth":"\#(ann)"}}}"#, "nginx", "{}"),
        (#"{"auths":{"\#(hub)":{"auth":"\#(ann)"}}}"#, "registry.test/web", "{}"),
        (
            #"{"auths":{"registry.test:5000":{"auth":"\#(ann)"}}}"#, "registry.test:5000/web",
            #"{"username":"ann","password":"s3cret","serveraddress":"registry.test:5000"}"#
        ),
        (#"{"auths":{"registry.test:5000":{"auth":"\#(ann)"}}}"#, "registry.test/web", "{}"),
        // Legacy keys include a scheme and a path.
        (
            #"{"auths":{"https://registry.test/v1/":{"auth":"\#(ann)"}}}"#, "registry.test/web",
            #"{"username":"ann","password":"s3cret","serveraddress":"https://registry.test/v1/"}"#
        ),
        (
            #"{"auths":{"registry.test/v2":{"username":"bob","password":"p<&>"}}}"#,
            "registry.test/web",
            #"{"username":"bob","password":"p\u003c\u0026\u003e","serveraddress":"registry.test/v2"}"#
        ),
        (
            #"{"auths":{"registry.test":{"auth":"\#(ann)","identitytoken":"it","registrytoken":"rt"}}}"#,
            "registry.test/web",
            #"{"username":"ann","password":"s3cret","serveraddress":"registry.test","#
                + #""identitytoken":"it","registrytoken":"rt"}"#
        ),
    ]

    @Test(arguments: cases.indices)
    func `finds a registry's login under the keys that docker uses`(index: Int) async throws {
        let (config, image, json) = Self.cases[index]
        let home = try Home(config: config)
        #expect(try await home.login(image).json == json)
    }

    @Test(arguments: [
        ("127.0.0.1", "127.0.0.1"), ("::1", "::1"), ("[::1]", "[::1]"),
        ("http://example.com", "example.com"), ("https://example.com/v2/", "example.com"),
        ("unix:///var/run/docker.sock", "unix:"), ("ftp://example.com", "example.com"),
        ("127.0.0.1:6556", "127.0.0.1:6556"), ("::1:6556", "::1:6556"),
        ("[::1]:6556", "[::1]:6556"), ("https://::1:6555/v2/", "[::1]:6555"),
        ("https://[::1]:6555/v2/", "[::1]:6555"), ("https://[::1]/v2/", "::1"),
        ("https://example.com:6555/v2/", "example.com:6555"), ("example.com/v1", "example.com"),
    ])
    func `parses registry names as docker does`(text: String, host: String) {
        #expect(RegistryHost.name(of: text) == host)
    }

    @Test func `DOCKER_CONFIG selects another configuration directory`() async throws {
        let other = try Home(config: #"{"auths":{"registry.test":{"auth":"\#(Self.ann)"}}}"#)
        var home = try Home()
        home.environment["DOCKER_CONFIG"] = other.directory.path + "/.docker"
        #expect(try await home.login("registry.test/web").json.contains("ann"))
    }

    @Test func `a login in the environment takes precedence`() async throws {
        var home = try Home(config: #"{"auths":{"a.test":{"auth":"\#(Self.ann)"}}}"#)
        let bob = Base64.encode(Array("bob:x".utf8))
        home.environment["DOCKER_AUTH_CONFIG"] = #"{"auths":{"a.test":{"auth":"\#(bob)"}}}"#
        #expect(try await home.login("a.test/web").json.contains("bob"))
        // Docker ignores the whole variable if it contains any other key.
        home.environment["DOCKER_AUTH_CONFIG"] =
            #"{"auths":{"a.test":{"auth":"\#(bob)"}},"credsStore":"x"}"#
        let found = try await home.login("a.test/web")
        #expect(found.json.contains("ann"))
        #expect(found.warnings == [EnvironmentLogins.rejection])
    }

    // MARK: - Credential helpers

    private static let keeper = """
        [ "$1" = get ] || exit 9
        read -r server
        [ "$server" = a.test ] || { echo credentials not found in native keychain; exit 1; }
        echo '{"ServerURL":"a.test","Username":"cleo","Secret":"k3y"}'
        """

    @Test(arguments: [#""credsStore":"keeper""#, #""credHelpers":{"a.test":"keeper"}"#])
    func `reads credentials from a credential helper`(setting: String) async throws {
        let home = try Home(
            config: #"{"auths":{"a.test":{}},\#(setting)}"#,
            programs: ["keeper": Self.keeper]
        )
        let json = #"{"username":"cleo","password":"k3y","serveraddress":"a.test"}"#
        #expect(try await home.login("a.test/web").json == json)
        #expect(try await home.login("b.test/web").json == "{}")
    }

    @Test func `a registry's own helper overrides the default store`() async throws {
        let home = try Home(
            config: #"{"credsStore":"wrong","credHelpers":{"a.test":"keeper"}}"#,
            programs: ["keeper": Self.keeper, "wrong": "exit 1"]
        )
        #expect(try await home.login("a.test/web").json.contains("cleo"))
        await #expect(throws: EngineError.self) { try await home.login("b.test/web") }
    }

    @Test func `a helper can return an identity token`() async throws {
        let home = try Home(
            config: #"{"credsStore":"keeper"}"#,
            programs: ["keeper": #"echo '{"Username":"<token>","Secret":"t0k"}'"#]
        )
        let json = #"{"serveraddress":"\#(Self.hub)","identitytoken":"t0k"}"#
        #expect(try await home.login("nginx").json == json)
    }

    @Test func `uses docker's default helper only if the configuration is empty`() async throws {
        let pass = ["pass": Self.keeper, "secretservice": Self.keeper]
        let home = try Home(programs: pass)
        #expect(try await home.login("a.test/web").json.contains("cleo"))
        let other = try Home(config: #"{"auths":{"b.test":{}}}"#, programs: pass)
        #expect(try await other.login("a.test/web").json == "{}")
    }

    /// Failing helpers and the error text expected for each.
    private static let problems: [(script: String?, message: String)] = [
        (#"echo '{"Username":"u","Secret":"hunter2"}'; exit 3"#, "exit status 3"),
        ("echo no key for hunter2 >&2; echo hunter2; exit 1", "exit status 1"),
        ("echo hunter2", "output is not JSON"),
        ("echo hunter2; sleep 600 & wait", "no answer within"),
        ("while :; do echo hunter2; done", "docker-credential-broken"),
        (nil, "broken is set in Docker's config.json but was not found in PATH"),
    ]

    @Test(arguments: problems.indices)
    func `names a failing helper without revealing its output`(index: Int) async throws {
        let (script, text) = Self.problems[index]
        let home = try Home(
            config: #"{"credHelpers":{"a.test":"broken"}}"#,
            programs: script.map { ["broken": $0] } ?? [:]
        )
        let error = await #expect(throws: EngineError.self) {
            // The last two scripts never exit.
            try await home.login(
                "a.test/web",
                timeout: .seconds(text == "no answer within" ? 1 : 30)
            )
        }
        let message = try #require(error?.message)
        #expect(message.hasPrefix("error getting credentials: docker-credential-broken"))
        #expect(message.contains(text))
        #expect(!message.contains("hunter2"))
    }

    @Test(arguments: [
        (#"{"auths":{"a.test":{"auth":"aHVudGVyMg=="}}}"#, "invalid auth for a.test in "),
        (#"{"auths":{"a.test":"hunter2""#, "is not valid JSON"),
    ])
    func `names an invalid configuration file without quoting it`(config: String, text: String)
        async throws
    {
        let home = try Home(config: config)
        let error = await #expect(throws: EngineError.self) { try await home.login("a.test/web") }
        let message = try #require(error?.message)
        #expect(message.contains(text) && message.contains("config.json"))
        #expect(!message.contains("hunter2") && !message.contains("aHVudGVyMg"))
    }

    // MARK: - Credentials go only to registries

    @Test func `credentials cannot be printed, dumped or encoded`() throws {
        let secret = "hunter2"
        let credentials = RegistryCredentials(
            username: "ann",
            password: secret,
            identityToken: secret,
            registryToken: secret
        )
        var request = EngineRequest(.post, "/services/create", body: ["Name": "web"])
        request.credentials = credentials
        var texts = [
            "\(credentials)", String(reflecting: credentials), "\([credentials])", "\(request)",
            "\(["a": credentials])", "\(Optional(credentials) as Any)", "\((1, credentials))",
            String(reflecting: request), request.target,
            "\(Mirror(reflecting: credentials).children)",
        ]
        for value in [credentials, request] as [Any] {
            var text = ""
            dump(value, to: &text)
            texts.append(text)
        }
        for text in texts {
            #expect(!text.contains(secret))
            #expect(!text.contains(credentials.header))
            #expect(!text.contains("ann"))
        }
        #expect(!(credentials as Any is any Encodable))
        #expect(!(request as Any is any Encodable))
        #expect(
            Base64.decode(credentials.header).map { String(decoding: $0, as: UTF8.self) }?
                .contains(secret) == true
        )
    }
}
