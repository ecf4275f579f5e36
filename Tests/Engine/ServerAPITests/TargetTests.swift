import ServerAPI
import SwarmModel
import SwarmStore
import Testing

@Suite struct TargetTests {
    @Test func `API-1 parses a target into its version, path components and query`() throws {
        let target = try APITarget("/v1.41/services/web%20x/logs?stdout=1&tail=all&a=b+c")
        #expect(target.version == APIVersion(1, 41))
        #expect(target.parts == ["services", "web x", "logs"])
        #expect(target.query["a"] == "b c")
        #expect(target.query.flag("stdout"))
        #expect(try APITarget("/info").version == .newest)
    }

    @Test(arguments: [
        (
            "/v1.99/info", 400,
            "client version 1.99 is too new. Maximum supported API version is 1.55"
        ),
        (
            "/v1.5/info", 400,
            "client version 1.5 is too old. Minimum supported API version is 1.24, please upgrade "
                + "your client to a newer version"
        ),
        ("/v1.41/../etc/passwd", 404, "page not found"),
        ("/v1.41/services/%2e%2e", 404, "page not found"),
        ("/v1.41/services/a%00b", 400, "Bad Request"),
        ("/v1.41/services/%zz", 400, "Bad Request"),
        ("/v1.41/services/%", 400, "Bad Request"),
        ("/v1.41/services/%ff", 400, "Bad Request"),
        ("http://elsewhere/info", 400, "Bad Request"),
        ("*", 400, "Bad Request"),
        ("", 400, "Bad Request"),
        ("/info?a=%f", 400, "Bad Request"),
    ])
    func `API-8 rejects invalid targets with a clear error`(
        text: String,
        status: Int,
        message: String
    ) {
        #expect(throws: EngineError(status: status, message: message)) { try APITarget(text) }
    }

    @Test func `API-8 limits the number of query parameters`() {
        let text = "/info?" + String(repeating: "a=1&", count: 5_000)
        #expect(throws: EngineError.badRequest) { try APITarget(text) }
    }

    @Test(arguments: [
        ("", false), ("0", false), ("no", false), ("False", false), ("none", false), ("1", true),
        ("True", true), ("yes", true),
    ])
    func `API-2 parses boolean flags as the engine does`(text: String, flag: Bool) {
        #expect(QueryItems(["x": text]).flag("x") == flag)
    }

    @Test func `API-2 strict flags reject invalid values`() throws {
        #expect(try QueryItems(["status": "T"]).strictFlag("status"))
        #expect(throws: EngineError.self) { try QueryItems(["status": "yes"]).strictFlag("status") }
    }

    @Test func `API-8 rejects a non-numeric version with the engine's error message`() {
        let message =
            "invalid service version 'abc': strconv.ParseUint: parsing \"abc\": invalid syntax"
        #expect(throws: EngineError(status: 400, message: message)) {
            try QueryItems(["version": "abc"]).version(of: "service")
        }
    }

    @Test(arguments: [
        #"{"name":{"web":true,"not":false},"label":{"a=b":true}}"#,
        #"{"name":["web"],"label":["a=b"]}"#,
    ])
    func `API-2 accepts filters in map and list form`(text: String) throws {
        let filters = try QueryItems(["filters": text]).filters()
        #expect(filters["name"] == ["web"])
        #expect(filters["label"] == ["a=b"])
    }

    @Test(arguments: ["{bad", "[]", "5", #"{"name":5}"#, #"{"name":[5]}"#])
    func `API-8 rejects invalid filters`(text: String) {
        let error = #expect(throws: EngineError.self) {
            try QueryItems(["filters": text]).filters()
        }
        #expect(error?.status == 400)
    }

    @Test(arguments: [
        ("GET", "/v1.41/images/diamol/ch12/json", Route.image(.inspect("diamol/ch12"))),
        ("GET", "/distribution/a/b:1/json", .reading(.distribution("a/b:1"))),
        ("POST", "/containers/x/stop", .container(.act(.stop, "x"))),
        ("DELETE", "/networks/n", .change(.removeNetwork("n"))),
        ("HEAD", "/_ping", .reading(.ping)),
    ])
    func `API-3 paths are routed`(method: String, path: String, route: Route) throws {
        #expect(Route(method: method, parts: try APITarget(path).parts) == route)
    }

    @Test(arguments: [
        ("PUT", "/info"), ("GET", "/nosuchpath"), ("GET", "/"), ("POST", "/services"),
        ("GET", "/services/a/b/c"), ("DELETE", "/containers"),
    ])
    func `API-3 unsupported endpoints have no route`(method: String, path: String) throws {
        #expect(Route(method: method, parts: try APITarget(path).parts) == nil)
    }
}
