package import Basics
import ContainerShell
package import SwarmModel

/// Image archives for `docker save` and `docker load`.
extension MachineEngine {
    /// Returns an archive of images under the requested names.
    ///
    /// - Throws: 404 for a missing image.
    package func save(_ references: [String], at now: WallTime) throws(EngineError) -> [UInt8] {
        var files = FileTree.empty
        var manifest: [JSONValue] = []
        var repositories: [String: JSONValue] = [:]
        for reference in references {
            let image = try images.find(reference)
            let digits = String(image.id.dropFirst(7))
            let named = FamiliarName.tagged(reference)
            let isRepository = !reference.contains(":") && image.tags.contains(named)
            let tags = image.tags.contains(named) && !isRepository ? [named] : image.tags
            let layer = "\(digits)/layer.tar"
            let entry: JSONValue = [
                "Config": .string("\(digits).json"), "RepoTags": JSONValue(tags),
                "Layers": [.string(layer)],
            ]
            if let index = manifest.firstIndex(where: { $0["Config"] == entry["Config"] }) {
                let all = (manifest[index]["RepoTags"]?.cellTexts ?? []) + tags
                manifest[index]["RepoTags"] = JSONValue(all)
                continue
            }
            manifest.append(entry)
            for tag in tags {
                let name = tag.split(separator: ":").map(String.init)
                repositories[name[0]] = [.init(key: name.last ?? "", value: .string(digits))].object
            }
            do throws(FileError) {
                try files.makeDirectory("/" + digits, at: now)
                try files.write(image.files.unmounted.archive(of: "/"), to: "/" + layer, at: now)
                try files.write(Self.text(Self.form(of: image)), to: "/\(digits).json", at: now)
            } catch {
                throw EngineError(
                    status: 500,
                    message: "cannot save \(reference): \(error.message)"
                )
            }
        }
        let index = repositories.sorted { $0.key < $1.key }.map {
            JSONValue.Member(key: $0, value: $1)
        }
        try? files.write(Self.text(.array(manifest)), to: "/manifest.json", at: now)
        try? files.write(Self.text(.object(index)), to: "/repositories", at: now)
        return files.archive(of: "/")
    }

    private static func text(_ value: JSONValue) -> [UInt8] {
        Array(((try? OrderedJSON.compact(value)) ?? "null").utf8)
    }

    private static func form(of image: EngineImage) -> JSONValue {
        [
            "architecture": "amd64", "os": "linux",
            "created": .string(image.createdAt.rfc3339),
            "author": .string(image.author), "comment": .string(image.comment),
            "config": image.config.value,
            "history": .array(
                image.layers.map {
                    [
                        "created": .string($0.createdAt.rfc3339),
                        "created_by": .string($0.createdBy),
                        "empty_layer": .bool(!$0.hasFiles),
                        "comment": .string($0.comment),
                        "skep.size": JSONValue($0.size),
                    ]
                }
            ),
            "rootfs": ["type": "layers", "diff_ids": [.string(image.id)]],
            // Record which simulated image provides the programs, because the files contain no
            // machine code.
            "skep.origin": .string(image.origin),
        ]
    }

    /// Loads the images from an archive.
    ///
    /// - Returns: each image's name, or its ID if it has no name.
    /// - Throws: Docker's error for an invalid archive.
    package mutating func load(
        _ archive: [UInt8],
        at now: WallTime
    ) throws(EngineError) -> [(isName: Bool, text: String)] {
        var files = FileTree.empty
        do throws(FileError) {
            try files.extract(try Gunzip.unpacked(archive, message: "unexpected EOF"), into: "/")
        } catch {
            throw EngineError(status: 500, message: error.message)
        }
        guard let manifest = Self.json("/manifest.json", files) else {
            throw EngineError(
                status: 500,
                message:
                    "open /var/lib/docker/tmp/docker-import/repositories: no such file or directory"
            )
        }
        var loaded: [(Bool, String)] = []
        for entry in manifest.elements {
            let path = entry["Config"]?.text ?? ""
            guard let form = Self.json("/" + path, files) else {
                throw EngineError(
                    status: 500,
                    message: "invalid archive: no configuration at \(path)"
                )
            }
            let name = ContainerPath.name(of: path).prefix { $0 != "." }
            let isDigest = name.count == 64 && name.allSatisfy(\.isHexDigit)
            let id = "sha256:" + (isDigest ? String(name) : ContainerID(using: &random).description)
            let tags = (entry["RepoTags"]?.cellTexts ?? []).map { FamiliarName.tagged($0) }
            if images[id] == nil {
                let layers = entry["Layers"]?.cellTexts ?? []
                images.add(try Self.image(id, form, layers, files, at: now), at: now)
            }
            for tag in tags { images.tag(id, tag, at: now) }
            loaded += tags.isEmpty ? [(false, id)] : tags.map { (true, $0) }
        }
        return loaded.map { (isName: $0.0, text: $0.1) }
    }

    private static func json(_ path: String, _ files: FileTree) -> JSONValue? {
        guard case .file(let bytes)? = files.entry(at: path)?.kind else { return nil }
        return try? JSONParser.parse(bytes)
    }

    private static func image(
        _ id: String,
        _ form: JSONValue,
        _ layers: [String],
        _ files: FileTree,
        at now: WallTime
    ) throws(EngineError) -> EngineImage {
        var tree = FileTree.empty
        for layer in layers {
            guard case .file(let bytes)? = files.entry(at: "/" + layer)?.kind else {
                throw EngineError(status: 500, message: "invalid archive: no layer at \(layer)")
            }
            do throws(FileError) {
                try tree.extract(try Gunzip.unpacked(bytes, message: "unexpected EOF"), into: "/")
            } catch {
                throw EngineError(status: 500, message: "layer \(layer): \(error.message)")
            }
            tree.carryOutRemovals(at: now)
        }
        let created = (form["created"]?.text).flatMap { WallTime(rfc3339: $0) } ?? now
        let history = form["history"]?.elements ?? []
        let steps = history.map { step in
            EngineImage.Layer(
                image: id,
                createdBy: step["created_by"]?.text ?? "",
                createdAt: (step["created"]?.text).flatMap { WallTime(rfc3339: $0) } ?? created,
                size: step["skep.size"]?.integer ?? 0,
                comment: step["comment"]?.text ?? "",
                hasFiles: !(step["empty_layer"]?.flag ?? false)
            )
        }
        let whole = EngineImage.Layer(image: id, createdBy: "", createdAt: created, size: 0)
        var image = EngineImage(
            id: id,
            createdAt: created,
            config: (form["config"] ?? [:]).filling(ContainerForms.config),
            layers: steps.isEmpty ? [whole] : steps,
            files: tree
        )
        if image.size == 0 { image.layers[image.layers.count - 1].size = Int64(tree.contentSize) }
        image.author = form["author"]?.text ?? ""
        image.comment = form["comment"]?.text ?? ""
        image.origin = form["skep.origin"]?.text ?? ""
        return image
    }

    /// Creates an image from a plain file archive, as `docker import` does.
    package mutating func importImage(
        _ archive: [UInt8],
        _ request: Commit,
        at now: WallTime
    ) throws(EngineError) -> String {
        var files = FileTree.empty
        do throws(FileError) {
            try files.extract(try Gunzip.unpacked(archive, message: "unexpected EOF"), into: "/")
        } catch {
            throw EngineError(status: 500, message: "Error processing tar file: \(error.message)")
        }
        let config = try ImageSettings.applying(request.changes, to: ContainerForms.config)
        return addImage(parent: "", config: config, files: files, request, at: now)
    }
}

extension Gunzip {
    /// Decompresses gzip data, throwing a file error on failure.
    static func unpacked(_ bytes: [UInt8], message: String) throws(FileError) -> [UInt8] {
        do throws(EngineError) {
            return try unpacked(bytes)
        } catch {
            throw .archive(message)
        }
    }
}

extension [JSONValue.Member] {
    fileprivate var object: JSONValue { .object(self) }
}

extension FileTree {
    private static let mark = ".wh."

    /// Applies a layer's whiteouts.
    ///
    /// `.wh.NAME` deletes `NAME` from the earlier layers.
    fileprivate mutating func carryOutRemovals(in directory: String = "/", at now: WallTime) {
        for name in names(in: directory) {
            let path = ContainerPath.absolute(name, from: directory)
            if name.hasPrefix(Self.mark) {
                try? remove(path, at: now)
                let gone = ContainerPath.absolute(
                    String(name.dropFirst(Self.mark.count)),
                    from: directory
                )
                try? remove(gone, recursively: true, at: now)
            } else if entry(at: path, followingLinks: false)?.isDirectory == true {
                carryOutRemovals(in: path, at: now)
            }
        }
    }
}
