import Compose
import SwarmModel
import Testing

/// Files that `docker stack deploy` rejects are rejected with the location, Docker's message and a
/// suggested fix.
@Suite struct RejectionTests {
    @Test(arguments: [
        ("colour: red", "4: services.web Additional property colour is not allowed"),
        (
            "repilcas: 2\nuser: a",
            "4: services.web Additional property repilcas is not allowed"
        ),
        (
            "imagee: x",
            "4: services.web Additional property imagee is not allowed; did you mean `image`?"
        ),
        (
            "cpus: 2",
            "4: services.web Additional property cpus is not allowed; this key is only "
                + "supported by docker compose"
        ),
        (
            "mem_limit: 1g",
            "4: Compose file contains unsupported options: mem_limit: Set resource limits using "
                + "deploy.resources"
        ),
        ("user: 1000", "4: services.web.user must be a string; put it in quotes"),
        (
            "deploy:\n  replicas: \"3\"",
            "5: services.web.deploy.replicas must be a integer; remove the quotes"
        ),
        ("tty: yes", "4: services.web.tty must be a boolean; use `true` or `false`"),
        (
            "environment: {A: true}",
            "4: services.web.environment.A must be a string, number or null; put it in quotes"
        ),
        (
            "cap_add: [A, B, A]",
            "4: services.web.cap_add array items[0,2] must be unique; A is listed twice"
        ),
        (
            "stop_grace_period: 3 days",
            "4: services.web.stop_grace_period Does not match format 'duration'; use a "
                + "value such as `1m30s` or `500ms`"
        ),
        (
            "ports: [\"80:80/icmp\"]",
            "4: services.web.ports.0 Does not match format 'ports'; invalid proto: icmp"
        ),
        ("ulimits: {nofile: {soft: 1}}", "4: services.web.ulimits.nofile hard is required"),
        (
            "deploy:\n  update_config: {order: now}",
            "5: services.web.deploy.update_config.order services.web.deploy.update_config.order must "
                + "be one of the following: \"start-first\", \"stop-first\""
        ),
        (
            "command: 'a \"b'",
            "4: decoding failed due to the following error(s): error decoding 'Command': EOF found "
                + "when expecting closing quote"
        ),
        (
            "deploy:\n  replicas: -1",
            "5: decoding failed due to the following error(s): cannot parse 'Deploy.Replicas', -1 "
                + "overflows uint"
        ),
        (
            "labels: {80: a}",
            "4: json: unsupported type: map[interface {}]interface {}; a key must be a "
                + "string: put it in quotes"
        ),
        ("deploy: {mode: everywhere}", "4: service web: Unknown mode: everywhere"),
        (
            "healthcheck: {disable: true, test: a}",
            "4: service web: test and disable can't be set at the same time"
        ),
        (
            "networks: [hal]",
            "4: service web: undefined network \"hal\""
        ),
        ("env_file: none.env", "4: open /project/none.env: no such file or directory"),
    ])
    func `reports an error in a service with its line number`(lines: String, expected: String) {
        #expect(rejection(service(lines)) == "a.yml:" + expected)
    }

    @Test(arguments: [
        (
            "name: shop\n",
            "1: (root) Additional property name is not allowed; this key is supported by "
                + "docker compose: use --rules compose"
        ),
        (
            "include: []\n",
            "1: (root) Additional property include is not allowed; this key is only "
                + "supported by docker compose"
        ),
        ("version: 3.8\n", "1: version must be a string; put it in quotes"),
        ("version: '2.4'\n", "1: unsupported Compose file version: 2.4"),
        (
            "version: '3.0'\nsecrets: {}\n",
            "2: (root) Additional property secrets is not allowed; this key requires "
                + "version 3.1 or later: remove `version`"
        ),
        (
            "volumes: {data: {external: true, driver: nfs}}\n",
            "1: conflicting parameters \"external\" and \"driver\" specified for volume \"data\""
        ),
        (
            "secrets: {key: {external: {name: a}, name: b}}\n",
            "1: secret key: secret.external.name and secret.name conflict; only use secret.name"
        ),
        (
            "configs: {page: {file: page.html}}\n",
            "1: open /project/page.html: no such file or directory"
        ),
    ])
    func `reports a top-level error with its line number`(top: String, expected: String) {
        #expect(rejection(top + service("")) == "a.yml:" + expected)
    }

    @Test(arguments: [
        ("${A+b}", "${A+b}"), ("built $(date)", "built $(date)"), ("price $1", "price $1"),
        ("price in $", "price in $"), ("${}", "${}"), ("${NAME", "${NAME"),
        ("${A?say it}", "required variable A is missing a value: say it"),
    ])
    func `reports an invalid variable as docker does`(text: String, template: String) {
        #expect(
            rejection(service("hostname: '\(text)'"))
                == "a.yml:4: invalid interpolation format for services.web.hostname: \"\(template)\"; "
                + "you may need to escape any $ with another $"
        )
    }

    @Test func `all files must have the same version`() {
        #expect(
            rejection("version: '3.7'\n" + service(""), service(""))
                == "b.yml:1: version mismatched between two composefiles : 3.7 and 3.13"
        )
    }
}

/// Tests the two rule sets for loading files, and the warnings that each one produces.
@Suite struct StackRulesTests {
    @Test func `stack rules ignore .env and warn about the variables it would set`()
        throws
    {
        let text = service("hostname: ${HOST}-${OTHER}")
        let dotEnv = "HOST=inside\nUNUSED=1\nOTHER=2"
        let stack = try load(text, environment: ["OTHER": "3"], dotEnv: dotEnv)
        #expect(stack.container?.hostname == "-3")
        #expect(
            stack.warnings.map(\.message) == [
                ".env is ignored, as in docker stack deploy, but it sets HOST: export the "
                    + "variables, or use --rules compose",
                "The \"HOST\" variable is not set. Defaulting to a blank string.",
            ]
        )
        let composed = try load(
            text,
            rules: .compose,
            environment: ["OTHER": "3"],
            dotEnv: dotEnv
        )
        #expect(composed.container?.hostname == "inside-3")
        #expect(composed.warnings.map(\.message) == [".env is loaded, as in docker compose"])
    }

    @Test func `the two rule sets merge ports, commands and health checks differently`() throws {
        let base = service("ports: ['80:80', '80:80/udp']\nhealthcheck: {test: [CMD, a]}")
        let other = service("ports: ['81:81']\nhealthcheck: {test: [b]}")
        let stack = try load(base, other)
        #expect(stack.spec()?.endpoint?.ports.map(\.publishedPort) == [80, 81])
        #expect(stack.container?.healthCheck?.test == ["CMD", "a", "b"])
        let composed = try load(base, other, rules: .compose)
        #expect(composed.spec()?.endpoint?.ports.map(\.publishedPort) == [80, 80, 81])
        #expect(composed.container?.healthCheck?.test == ["b"])
    }

    @Test func `stack rules ignore docker compose tags with a warning`() throws {
        let (base, other) = (service("ports: ['80:80']"), service("ports: !override ['81:81']"))
        let stack = try load(base, other)
        #expect(stack.spec()?.endpoint?.ports.map(\.publishedPort) == [80, 81])
        #expect(
            stack.warnings.map(\.message) == [
                "b.yml:4: !override is only supported by docker compose, not by docker "
                    + "stack deploy: use --rules compose"
            ]
        )
        let composed = try load(base, other, rules: .compose)
        #expect(composed.spec()?.endpoint?.ports.map(\.publishedPort) == [81])
    }

    @Test func `compose rules accept a top-level name and quoted numbers`() throws {
        let text = service("deploy: {replicas: \"2\"}", top: "name: shop\n")
        #expect(try load(text, rules: .compose).spec()?.mode == .replicated(replicas: 2))
    }

    @Test func `resolves relative paths in the merged file`() throws {
        let merged = try config(
            service(
                "env_file: a.env\nvolumes: ['./b:/b', '/c/:/c', 'data:/d', '~/e:/e']",
                top: "configs: {f: {file: ./f}}\n"
            )
        )
        let paths = merged.split(separator: "\n").filter {
            $0.contains("/project") || $0.contains("source")
        }
        #expect(
            paths.map { $0.drop { " -".contains($0) } } == [
                "file: /project/f", "/project/a.env", "source: /project/b", "source: /c/",
                "source: data",
                "source: ~/e",
            ]
        )
    }
}
