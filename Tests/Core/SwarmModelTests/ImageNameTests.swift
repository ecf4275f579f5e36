import SwarmModel
import Testing

/// Tests that image names are parsed and formatted as Docker does.
@Suite struct ImageNameTests {
    private static let digest = "sha256:" + String(repeating: "0123456789abcdef", count: 4)
    private static let other = "sha256:" + String(repeating: "fedcba9876543210", count: 4)

    @Test(arguments: [
        ("nginx", "docker.io", "nginx:latest"),
        ("nginx:1.27", "docker.io", "nginx:1.27"),
        ("library/nginx", "docker.io", "nginx:latest"),
        ("docker.io/nginx", "docker.io", "nginx:latest"),
        ("docker.io/library/nginx:1", "docker.io", "nginx:1"),
        ("index.docker.io/library/nginx", "docker.io", "nginx:latest"),
        ("index.docker.io/team/web", "docker.io", "team/web:latest"),
        ("team/web:2", "docker.io", "team/web:2"),
        ("library/team/web", "docker.io", "library/team/web:latest"),
        ("localhost/web", "localhost", "localhost/web:latest"),
        ("localhost:5000/web", "localhost:5000", "localhost:5000/web:latest"),
        ("127.0.0.1:5000/team/web:2", "127.0.0.1:5000", "127.0.0.1:5000/team/web:2"),
        ("registry.test/web", "registry.test", "registry.test/web:latest"),
        ("Upper/web", "Upper", "Upper/web:latest"),
        ("nginx@" + digest, "docker.io", "nginx@" + digest),
        ("docker.io/nginx:1@" + digest, "docker.io", "nginx:1@" + digest),
    ])
    func `derives the registry from a name and formats the name as Docker does`(
        text: String,
        domain: String,
        familiar: String
    ) throws {
        let image = try #require(ImageReference(text))
        #expect(image.domain == domain)
        #expect(image.familiar == familiar)
        // Formatting is idempotent.
        #expect(ImageReference(familiar)?.familiar == familiar)
        #expect(ImageReference(familiar)?.domain == domain)
    }

    @Test(arguments: [
        ("nginx", "nginx:latest@" + digest),
        ("docker.io/library/nginx:1", "nginx:1@" + digest),
        ("registry.test:5000/web:1", "registry.test:5000/web:1@" + digest),
        ("nginx:1@" + other, "nginx:1@" + other),
        ("nginx@" + other, "nginx@" + other),
    ])
    func `pins an image unless it already has a digest`(text: String, pinned: String) throws {
        let image = try #require(ImageReference(text))
        #expect(image.pinned(to: Self.digest) == pinned)
        #expect(image.pinned(to: "no digest") == image.familiar)
    }

    @Test(arguments: [
        ("nginx:1@" + digest, "nginx:1"), ("nginx@" + digest, "nginx@" + digest),
        ("nginx", "nginx"), ("localhost:5000/web@" + digest, "localhost:5000/web@" + digest),
        ("localhost:5000/web:1@" + digest, "localhost:5000/web:1"), ("", ""),
    ])
    func `shows a pinned image by its tag`(text: String, short: String) {
        #expect(ImageMessages.short(text) == short)
    }

    @Test(arguments: [
        ("nginx:1@" + digest, "nginx:2@" + other, "nginx:1", "nginx:2"),
        (
            "nginx:1@" + digest, "nginx:1@" + other, "nginx:1 (0123456789ab)",
            "nginx:1 (fedcba987654)"
        ),
        ("nginx:1", "nginx:1@" + other, "nginx:1", "nginx:1 (fedcba987654)"),
        ("nginx:1@" + digest, "nginx:1@" + digest, "nginx:1", "nginx:1"),
        (
            "localhost:5000/web", "localhost:5000/web:1", "localhost:5000/web",
            "localhost:5000/web:1"
        ),
    ])
    func `shows enough detail to distinguish two images`(
        old: String,
        new: String,
        left: String,
        right: String
    ) {
        #expect(ImageMessages.pair(old, new) == (left, right))
    }
}
