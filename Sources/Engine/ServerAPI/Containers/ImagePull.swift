package import ClusterSession
import Machines
package import SwarmModel

/// The progress output of a simulated image pull.
///
/// The layers are fictitious.
package struct ImagePull: Hashable, Sendable {
    /// The image to pull, with its tag.
    package let reference: String
    /// The digest to pull by, or an empty string for a pull by tag.
    package let digest: String
    private let repository: String
    private let tag: String

    /// One progress line of the pull and the delay before it is sent.
    package struct Step: Hashable, Sendable {
        package let after: Duration
        package let line: JSONValue
    }

    /// Parses the query of `POST /images/create`.
    ///
    /// - Throws: 400 for an invalid image reference.
    package init(_ query: QueryItems) throws(EngineError) {
        let name = query["fromImage"] ?? ""
        let tag = query["tag"] ?? ""
        let separator = tag.contains(":") ? "@" : ":"
        let whole = tag.isEmpty ? name : name + separator + tag
        guard let parsed = ImageReference(whole) else {
            throw EngineError(status: 400, message: "invalid reference format")
        }
        reference = FamiliarName.text(of: parsed.tagged)
        digest = parsed.digest ?? ""
        repository =
            parsed.repository.split(separator: "/").count > 1
            ? String(parsed.repository.trimmingPrefix("docker.io/"))
            : "library/" + parsed.repository
        self.tag = parsed.tag ?? "latest"
    }

    /// Returns the lines of the response, in order.
    package func steps(_ image: ImageInfo, isPresent: Bool) -> [Step] {
        let digest = ImageID.text(of: image.reference)
        var steps = [
            step(["status": .string("Pulling from \(repository) (simulated)"), "id": .string(tag)])
        ]
        if !isPresent { steps += layers(of: image, digest) }
        steps.append(step(["status": .string("Digest: \(digest)")]))
        let outcome = isPresent ? "Image is up to date for" : "Downloaded newer image for"
        steps.append(step(["status": .string("Status: \(outcome) \(image.reference)")]))
        return steps
    }

    /// Returns the steps for three layers, sized a half, a third and a sixth of the image.
    private func layers(of image: ImageInfo, _ digest: String) -> [Step] {
        let ids = (0..<3).map { String(digest.dropFirst(7 + 12 * $0).prefix(12)) }
        var steps = ids.map { step(["status": "Pulling fs layer", "id": .string($0)]) }
        for (id, share) in zip(ids, [2, 3, 6] as [Int64]) {
            let total = max(1, image.sizeBytes / share)
            for part in 1...4 as ClosedRange<Int64> {
                steps.append(progress("Downloading", id, total * part / 4, total))
            }
            steps.append(step(["status": "Download complete", "id": .string(id)]))
            steps.append(progress("Extracting", id, total, total))
            steps.append(step(["status": "Pull complete", "id": .string(id)]))
        }
        return steps
    }

    private func step(_ line: JSONValue) -> Step { Step(after: .zero, line: line) }

    private func progress(_ word: String, _ id: String, _ current: Int64, _ total: Int64) -> Step {
        Step(
            after: .milliseconds(80),
            line: [
                "status": .string(word), "id": .string(id),
                "progressDetail": ["current": JSONValue(current), "total": JSONValue(total)],
                "progress": .string("\(current / 1_000) kB/\(total / 1_000) kB (simulated)"),
            ]
        )
    }
}
