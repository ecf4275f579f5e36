import Procedures
import Basics
import Cells
import ClusterSession
import SwarmModel
import SwarmStore
import Testing

@testable import Console

/// Tests changes to services whose images come from registries.
struct RegistryTests {
    private static let digest = "sha256:" + String(repeating: "0123456789abcdef", count: 4)
    private static let moved = "sha256:" + String(repeating: "fedcba9876543210", count: 4)

    private func driver(isLive: Bool = true, _ demo: DemoCluster = DemoCluster()) -> ConsoleDriver {
        var demo = demo
        if isLive { demo.builder.source = .live(context: "prod") }
        var driver = ConsoleDriver(demo.builder)
        driver.command("services")
        _ = driver.takeEffects()
        return driver
    }

    /// Returns the request options sent with the only command.
    private func options(_ driver: inout ConsoleDriver) -> RequestOptions? {
        let effects = driver.takeEffects().filter {
            if case .stopAsking = $0 { false } else { true }
        }
        guard effects.count == 1 else { return nil }
        return switch effects[0] {
        case .perform: RequestOptions()
        case .send(.command(_, let options, _), _): options
        default: nil
        }
    }

    @Test(arguments: [
        (
            "image shop_web shop/web:5", "docker service update --image shop/web:5 shop_web",
            RequestOptions(resolvesImage: true)
        ),
        (
            "image --with-registry-auth shop_web shop/web:5",
            "docker service update --with-registry-auth --image shop/web:5 shop_web",
            RequestOptions(sendsRegistryAuth: true, resolvesImage: true)
        ),
        (
            "image shop_web shop/web:5 --no-resolve-image",
            "docker service update --no-resolve-image --image shop/web:5 shop_web", RequestOptions()
        ),
        (
            "image shop_web --no-resolve-image shop/web:5 --with-registry-auth",
            "docker service update --with-registry-auth --no-resolve-image --image shop/web:5 shop_web",
            RequestOptions(sendsRegistryAuth: true)
        ),
        ("scale shop_web 9", "docker service scale shop_web=9", RequestOptions()),
        (
            "scale shop_web=9 --with-registry-auth",
            "docker service update --with-registry-auth --replicas 9 shop_web",
            RequestOptions(sendsRegistryAuth: true)
        ),
        (
            "env shop_web A=b --with-registry-auth",
            "docker service update --with-registry-auth --env-add A=b shop_web",
            RequestOptions(sendsRegistryAuth: true)
        ),
        (
            "restart shop_web --with-registry-auth",
            "docker service update --with-registry-auth --force shop_web",
            RequestOptions(sendsRegistryAuth: true)
        ),
        (
            "label service shop_web a=b --with-registry-auth",
            "docker service update --with-registry-auth --label-add a=b shop_web",
            RequestOptions(sendsRegistryAuth: true)
        ),
    ])
    func `a command sends the same options as its Docker equivalent`(
        line: String,
        docker: String,
        reported: RequestOptions
    ) {
        var driver = driver()
        driver.command(line)
        #expect(driver.dialog?.dockerLine == docker)
        _ = driver.text
        if driver.dialog?.hasField == true { driver.type("<enter>") }
        driver.type("<enter>")
        #expect(options(&driver) == reported)
    }

    @Test func `a simulated cluster accepts the flag and notes that it has no effect`() {
        var driver = driver(isLive: false)
        driver.command("image shop_web shop/web:5 --with-registry-auth")
        #expect(driver.details.contains("--with-registry-auth --image shop/web:5"))
        #expect(
            driver.details.contains(
                "A simulated cluster uses no registry, so --with-registry-auth has no effect."
            )
        )
        driver.type("<enter><enter>")
        #expect(options(&driver) == RequestOptions())
    }

    @Test func `keeps flags when a dialog reopens after a conflict`() {
        var driver = driver()
        driver.command("scale shop_web 9 --with-registry-auth")
        driver.type("<enter><enter>")
        _ = driver.takeEffects()
        driver.send(.outcome(OperationID(number: 1), .failure(.outOfSequence)))
        #expect(driver.text.contains("another client changed this object"))
        driver.type("<enter><enter>")
        #expect(options(&driver) == RequestOptions(sendsRegistryAuth: true))
    }

    @Test func `completes flags and lists them in the usage message`() {
        var driver = driver()
        driver.command("image")
        #expect(
            driver.prompt?.error
                == "usage: set image SERVICE=IMAGE [--with-registry-auth] [--no-resolve-image]"
        )
        driver.type("<esc>:")
        driver.send(.input(.paste("image shop_web --n")))
        driver.type("<tab>")
        #expect(driver.takeEffects().contains(.listOptions(["set", "image", "shop_web", "--n"])))
        driver.send(.paths("--n", ["--no-resolve-image"]))
        #expect(driver.prompt?.editor.text.contains("--no-resolve-image") == true)
        driver.type("<esc>")
        driver.command("label node node1 a=b --with-registry-auth")
        #expect(driver.prompt?.error == "--with-registry-auth applies only to services")
    }

    @Test func `resolves an unchanged tag again because it may have moved`() throws {
        var demo = DemoCluster()
        demo.builder.update(demo.web) { $0.task.container.image = "shop/web:4@" + Self.digest }
        var driver = driver(demo)
        driver.command("image shop_web")
        #expect(driver.dialog?.field.text == "shop/web:4")
        #expect(
            driver.text.contains("The current digest of shop/web:4 is resolved from the registry.")
        )
        #expect(driver.details.contains("Tasks are replaced if the digest has changed."))
        driver.type("<enter><enter>")
        #expect(options(&driver) == RequestOptions(resolvesImage: true))
    }

    @Test func `shows a pinned image's digest only where it matters`() {
        var demo = DemoCluster()
        demo.builder.update(demo.web) { $0.task.container.image = "shop/web:4@" + Self.digest }
        demo.builder.update(demo.web) { $0.task.container.image = "shop/web:5@" + Self.moved }
        var driver = driver(demo)
        #expect(driver.text.contains("shop/web:5 "))
        #expect(!driver.text.contains("sha256"))
        driver.command("rollback shop_web")
        #expect(driver.text.contains("image shop/web:5 → shop/web:4"))
        driver.type("<esc>")
        // After a tag moves, the two specs differ only in their digest.
        demo.builder.update(demo.web) { $0.task.container.image = "shop/web:5@" + Self.digest }
        driver.show(demo.builder)
        driver.command("rollback shop_web 2")
        #expect(
            driver.text.contains("image shop/web:5 (0123456789ab) → shop/web:5 (fedcba987654)")
        )
        driver.type("<esc>")
        driver.command("describe service shop_web")
        #expect(driver.text.contains("shop/web:5@" + Self.digest))
    }
}
