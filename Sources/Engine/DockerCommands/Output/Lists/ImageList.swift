import Basics
import ClusterSession
import Machines
import PureCalls
import SwarmModel
import SwarmStore

/// Implements `image ls`, which lists the images on one node.
struct ImageList {
    private static let form = ListForm(
        titles: [
            "ID": "IMAGE ID", "Repository": "REPOSITORY", "Tag": "TAG", "Digest": "DIGEST",
            "CreatedSince": "CREATED", "CreatedAt": "CREATED AT", "Size": "SIZE",
            "Containers": "CONTAINERS", "VirtualSize": "SIZE", "SharedSize": "SHARED SIZE",
            "UniqueSize": "UNIQUE SIZE",
        ],
        columns: ["Repository", "Tag", "ID", "CreatedSince", "Size"],
        raw: [
            ("repository:", "Repository"), ("tag:", "Tag"), ("image_id:", "ID"),
            ("created_at:", "CreatedAt"), ("virtual_size:", "Size"),
        ]
    )
    private static let known: Set<String> = [
        "reference", "label", "dangling", "before", "since", "until",
    ]

    let engine: TargetEngineState

    func output(_ line: Invocation) throws(DockerCommandError) -> ShellRun.Outcome {
        var filters = try line.filters()
        filters.values["reference", default: []] += line.arguments.prefix(1)
        do throws(EngineError) { try filters.check(accepted: Self.known) } catch {
            throw DockerCommandError(fromDaemon: error)
        }
        let shown = images.filter { image in
            filters["reference"].allow { Self.isImage(image.reference, $0) }
                && filters["label"].isEmpty && filters.allow("dangling", false)
        }
        var form = Self.form
        var request = ListForm.Request(line)
        if line.isOn("digests") {
            form.columns.insert("Digest", at: 2)
            form.raw.insert(("digest:", "Digest"), at: 2)
            if request.format.hasPrefix("table "), !request.format.contains("{{.Digest}}") {
                request.format += "\t{{.Digest}}"
            }
        }
        let rows = shown.map { row($0, isCut: !line.isOn("no-trunc")) }
        return ShellRun.Outcome(output: try form.text(rows, request))
    }

    /// Returns the image with that name or ID on the queried node.
    func image(named name: String) -> ImageInfo? {
        images.first { Self.isImage($0.reference, name) }
    }

    /// The host's images or, if the host state is not available, the images of the node's tasks.
    private var images: [ImageInfo] {
        var images = engine.machine?.images ?? []
        if engine.machine == nil, let node = engine.node {
            let used = Set(engine.store.tasks(on: node).map(\.image.asShownImage))
            images = used.map { ImageInfo(reference: $0) }
        }
        return images.sorted { $0.reference < $1.reference }
    }

    private func row(_ image: ImageInfo, isCut: Bool) -> TemplateRow {
        let id = ImageID.text(of: image.reference)
        let reference = ImageReference(image.reference)
        let name = ImageReference(reference?.repository ?? "")?.familiar.dropLast(":latest".count)
        let size = SizeText.decimal(image.sizeBytes)
        return TemplateRow(
            "*formatter.imageContext",
            [
                "ID": .string(isCut ? String(id.dropFirst("sha256:".count).prefix(12)) : id),
                "Repository": .string(name.map { String($0) } ?? image.reference),
                "Tag": .string(reference?.tag ?? "latest"),
                "Digest": "<none>",
                "CreatedSince": .string(engine.age(of: .zero)),
                "CreatedAt": .string(
                    GoTime.text(
                        WallTime(
                            nanoseconds: engine.snapshot.epoch.nanoseconds / 1_000_000_000
                                * 1_000_000_000
                        )
                    )
                ),
                "Size": .string(size),
                "VirtualSize": .string(SizeText.decimal(image.sizeBytes, digits: 4)),
                "Containers": "N/A", "SharedSize": "N/A", "UniqueSize": "N/A",
            ]
        )
    }

    /// Returns whether an image matches a name, a pattern or an ID.
    static func isImage(_ reference: String, _ requested: String) -> Bool {
        let id = ImageID.text(of: reference)
        if requested.count > 3, id.hasPrefix(requested) || id.dropFirst(7).hasPrefix(requested) {
            return true
        }
        let image = reference.asTagged
        guard requested.contains(where: { "*?".contains($0) }) else {
            let desired = ImageReference(requested)
            return image == requested.asTagged
                || (desired?.tag == nil && image.asRepository == requested.asTagged.asRepository)
        }
        return Glob.matches(image, requested) || Glob.matches(image.asRepository, requested)
    }
}

extension String {
    /// The image name with its tag, as Docker displays it.
    fileprivate var asTagged: String {
        let tagged = ImageReference(self)?.tagged ?? self
        return ImageReference(tagged)?.familiar ?? tagged
    }

    /// The image name without its tag.
    fileprivate var asRepository: String {
        guard let colon = lastIndex(of: ":"), !self[colon...].contains("/") else { return self }
        return String(self[..<colon])
    }
}
