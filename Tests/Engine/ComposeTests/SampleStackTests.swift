import Basics
import Compose
import SwarmModel
import Testing

/// Checks that every file in `stacks/` loads, merges and converts.
@Suite struct SampleStackTests {
    static let combinations: [[String]] =
        (1...6).map { ["todo-list/v\($0).yml"] } + [
            ["image-gallery/docker-compose.yml"],
            ["image-gallery/exercise.yml"],
            ["timecheck/timecheck.yml"],
            ["timecheck/v2.yml"],
            ["demo/numbers.yml"],
            ["demo/numbers.yml", "demo/numbers-v4.yml"],
            ["demo/numbers.yml", "demo/numbers-v5-bad.yml"],
            ["demo/todo.yml"],
            ["image-gallery/docker-compose.yml", "demo/image-gallery.yml"],
        ] + numbers

    /// The file combinations that each section of chapter 14 of the notes merges.
    static let numbers: [[String]] = [
        ["prod"],
        ["prod", "prod-healthcheck", "v2"],
        ["prod", "prod-healthcheck", "prod-update-config", "v3"],
        ["prod", "prod-healthcheck", "prod-update-config", "v5-bad"],
        ["prod", "prod-healthcheck", "prod-update-config", "prod-rollback-config", "v5-bad"],
        ["prod-full", "v5"],
    ].map { overrides in
        (["docker-compose"] + overrides).map { "numbers/\($0).yml" }
    }

    @Test(arguments: combinations)
    func `sample files load, merge and convert`(
        paths: [String]
    ) throws {
        let stack = try Repository.stack(paths)
        #expect(
            stack.warnings.allSatisfy {
                $0.message.contains("!override is only supported by docker compose")
            }
        )
        let specs = try #require(stack.specs())
        #expect(specs.count == stack.services.count)
        #expect(specs.allSatisfy { ServiceValidation.rejection(of: $0) == nil })
    }

    @Test(arguments: combinations)
    func `files merged with compose rules are valid for docker stack deploy`(
        paths: [String]
    ) throws {
        let merged = try Repository.stack(paths, rules: .compose)
        let text = try ComposeLoader.config(Repository.input(paths, .compose))
        let file = SourceFile(path: "stack.yml", text: text)
        let again = try ComposeLoader.load(ComposeInput(files: [file])) {
            path throws(UnreadableFile) in
            guard let bytes = try? Repository.bytes(path) else {
                throw UnreadableFile(reason: "no")
            }
            return bytes
        }
        #expect(try again.sent() == merged.sent())
    }

    @Test func `the full production file equals its parts merged`() throws {
        let parts = Self.numbers[4].dropLast().map(\.self) + ["numbers/v5.yml"]
        let whole = try Repository.stack(Self.numbers[5])
        #expect(try Repository.stack(parts).sent() == whole.sent())
    }

    @Test func `the to-do list places its database on the node with the storage label`() throws {
        let stack = try Repository.stack(["todo-list/v5.yml"])
        #expect(
            stack.spec("todo-db")?.task.placement.constraints == ["node.labels.storage == raid"]
        )
        #expect(stack.spec("todo-db")?.task.container.mounts.map(\.source) == ["s_todo-db-data"])
    }

    @Test func `an environment variable fixes version 5 of the numbers app`() throws {
        let bad = try Repository.stack(Self.numbers[4]).spec("numbers-api")
        let good = try Repository.stack(Self.numbers[5]).spec("numbers-api")
        #expect(bad?.task.container.image == "diamol/numbers-api:v5")
        #expect(bad?.task.container.environment == [])
        #expect(good?.task.container.environment == ["Broken=false"])
        #expect(
            good?.update
                == UpdateConfig(
                    parallelism: 3,
                    failureAction: .rollback,
                    monitor: .seconds(60),
                    order: .startFirst
                )
        )
        #expect(
            good?.rollback
                == UpdateConfig(parallelism: 6, failureAction: .continue, order: .startFirst)
        )
    }

    @Test func `the README lists exactly the images in use`() throws {
        let readme = String(decoding: try Repository.bytes("stacks/README.md"), as: UTF8.self)
        let listed = readme.split(separator: "\n").filter { $0.hasPrefix("    diamol/") }
            .map { String($0.dropFirst(4)) }
        let files = Set(Self.combinations.flatMap(\.self) + ["numbers/v3.yml"])
        var used: Set<String> = []
        for file in files {
            let text = String(decoding: try Repository.bytes("stacks/\(file)"), as: UTF8.self)
            for line in text.split(separator: "\n") where line.contains(" image: ") {
                used.insert(String(line.split(separator: " ").last ?? ""))
            }
        }
        #expect(listed == used.sorted())
    }

    @Test func `the merged production file matches the expected text`() throws {
        let input = try Repository.input(Self.numbers[5], .compose)
        #expect(
            try ComposeLoader.config(input) == """
                networks:
                  app-net:
                    name: numbers-prod
                services:
                  numbers-api:
                    deploy:
                      replicas: 6
                      resources:
                        limits:
                          cpus: "0.5"
                          memory: "78643200"
                      rollback_config:
                        failure_action: continue
                        monitor: 0s
                        order: start-first
                        parallelism: 6
                      update_config:
                        failure_action: rollback
                        monitor: 1m0s
                        order: start-first
                        parallelism: 3
                    environment:
                      Broken: "false"
                    healthcheck:
                      interval: 2s
                      retries: 2
                      start_period: 5s
                      test:
                        - CMD
                        - dotnet
                        - Utilities.HttpCheck.dll
                        - -u
                        - http://localhost/health
                        - -t
                        - "500"
                      timeout: 3s
                    image: diamol/numbers-api:v5
                    networks:
                      app-net: {}
                  numbers-web:
                    deploy:
                      mode: global
                      resources:
                        limits:
                          cpus: "0.75"
                          memory: "157286400"
                    environment:
                      RngApi__Url: http://numbers-api/rng
                    healthcheck:
                      interval: 20s
                      retries: 3
                      start_period: 30s
                      timeout: 10s
                    image: diamol/numbers-web:v5
                    networks:
                      app-net: {}
                    ports:
                      - mode: host
                        protocol: tcp
                        published: 80
                        target: 80

                """
        )
    }
}
