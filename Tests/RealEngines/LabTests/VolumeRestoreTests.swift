import Testing

extension LabTests {
    /// Redis's server and its check tools are one program, which acts by its name.
    private static let redisImage = """
        mkdir -p image/bin && cp /usr/bin/redis-check-aof image/bin/redis-server && cp /usr/bin/redis-cli image/bin
        cp --parents $(ldd image/bin/* | grep -o '/lib[^ ]*' | sort -u) image
        tar -C image -c . | docker import - lab.invalid/redis:1
        """

    @Test func `a database survives a restore that is killed at each step`() throws {
        @discardableResult
        func shell(_ line: String) throws -> String {
            try lab.shell("cd \(lab.directory); " + line)
        }
        func redis(_ command: String) throws -> String {
            try shell("docker exec $(docker ps -qf name=killed) redis-cli \(command)").filter {
                $0 != "\n"
            }
        }
        func awaitRedis() throws { try lab.wait(for: "Redis") { (try? redis("ping")) == "PONG" } }

        try shell(Self.redisImage)
        defer { cleanUp(["killed"]) }
        try shell(
            """
            docker service create -d --no-resolve-image --name killed --constraint node.hostname==m1 \
            --mount src=killed,dst=/data lab.invalid/redis:1 redis-server --dir /data --rdbcompression no
            """
        )
        try awaitRedis()
        // The large value makes each copy last long enough to interrupt it.
        for command in ["setrange large 150000000 x", "set state saved"] { _ = try redis(command) }
        try shell("skep volume backup killed -o killed.tar")
        let steps = [
            ("extracting:", "true", "live"),
            ("killed: stopping", "skep operations cancel volume-move/killed", "live"),
            ("killed: stopping", "skep operations resume volume-move/killed", "saved"),
            ("copying:", "skep operations resume volume-move/killed", "saved"),
            ("copying:", "skep operations cancel volume-move/killed", "saved"),
            ("copying:", "skep volume restore killed killed.tar", "saved"),
            ("restored killed", "skep operations resume volume-move/killed", "saved"),
        ]
        for (line, recovery, state) in steps {
            try awaitRedis()
            try #require(try redis("set state live") == "OK")
            try shell(
                """
                rm -f progress; mkfifo progress
                "$0" volume restore killed killed.tar --replace 2>progress &
                grep -q '\(line)' progress; kill -9 $!
                \(recovery)
                """
            )
            try awaitRedis()
            #expect(
                try [redis("get state"), redis("strlen large")] == [state, "150000001"],
                "\(line), \(recovery)"
            )
        }
        #expect(try !shell("docker volume ls").contains("skep-restore"))
    }
}
