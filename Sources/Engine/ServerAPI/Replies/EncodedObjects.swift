package import Basics
package import SwarmModel
import Synchronization

/// The cache validator for an object's JSON: the object's version and any other inputs to the JSON.
package struct ObjectStamp: Hashable, Sendable {
    package var version: UInt64
    /// The versions of embedded objects, or counts that are computed per request.
    package var others: [UInt64] = []

    package init(version: UInt64, others: [UInt64] = []) {
        self.version = version
        self.others = others
    }
}

/// One history of a cluster, within which an object's version identifies its content.
///
/// Rewinding the cluster starts a new `era`.
package struct TimeLine: Hashable, Sendable {
    package var era: UInt64
    package var epoch: WallTime

    package init(era: UInt64, epoch: WallTime) {
        self.era = era
        self.epoch = epoch
    }
}

/// A cache of the JSON of objects in list responses, so that unchanged objects are not encoded
/// again.
///
/// A cached result is always identical to a fresh encoding. The cache has a size limit and evicts
/// the least recently used entries first.
package final class EncodedObjects<ID: Hashable & Sendable>: Sendable {
    private struct Entry {
        let stamp: ObjectStamp
        let json: [UInt8]
        /// The approximate memory overhead of an entry.
        static var overhead: Int { 128 }
    }

    private struct Memory {
        var timeLine: TimeLine?
        /// The entries used since the last eviction, up to half of the capacity.
        var recent: [ID: Entry] = [:]
        var size = 0
        /// The entries used before the last eviction.
        var older: [ID: Entry] = [:]
    }

    /// The most recently returned JSON array, with the per-object buffers that it was built from.
    private struct List {
        let timeLine: TimeLine
        let pieces: [[UInt8]]
        let json: [UInt8]

        /// Whether this array was built from the same buffers, compared by address.
        func isMade(of others: [[UInt8]], in timeLine: TimeLine) -> Bool {
            guard self.timeLine == timeLine, pieces.count == others.count else { return false }
            return zip(pieces, others).allSatisfy { $0.isSame(as: $1) }
        }
    }

    private let memory = Mutex(Memory())
    private let last = Mutex<List?>(nil)
    private let capacity: Int

    /// - Parameter capacity: the approximate size limit in bytes.
    package init(capacity: Int = 64 << 20) { self.capacity = capacity }

    /// Encodes objects as a JSON array that ends with a newline.
    ///
    /// Repeated requests for the same list share one buffer, regardless of how many clients are
    /// still reading it.
    ///
    /// - Parameters:
    ///   - objects: the objects to list.
    ///   - timeLine: the cluster history that the versions belong to. A different history clears
    ///     the cache.
    ///   - id: returns an object's cache key.
    ///   - stamp: returns the versions that an object's cached JSON must match.
    ///   - form: returns the value to encode. It is called only on a cache miss.
    /// - Returns: UTF-8.
    /// - Throws: 500 if a value cannot be encoded.
    package func list<Object>(
        _ objects: [Object],
        in timeLine: TimeLine,
        id: (Object) -> ID,
        stamp: (Object) -> ObjectStamp,
        form: (Object) -> some Encodable
    ) throws(EngineError) -> [UInt8] {
        var (recent, older) = memory.withLock { memory in
            memory.timeLine == timeLine ? (memory.recent, memory.older) : ([:], [:])
        }
        var pieces: [[UInt8]] = []
        pieces.reserveCapacity(objects.count)
        var missing: [(index: Int, stamp: ObjectStamp)] = []
        var asked: [(ID, Entry)] = []
        for (index, object) in objects.enumerated() {
            let (id, stamp) = (id(object), stamp(object))
            if let entry = recent[id], entry.stamp == stamp {
                pieces.append(entry.json)
            } else if let entry = older[id], entry.stamp == stamp {
                pieces.append(entry.json)
                asked.append((id, entry))
            } else {
                pieces.append([])
                missing.append((index, stamp))
            }
        }
        // Release the references, or recording new entries would copy the whole cache.
        (recent, older) = ([:], [:])
        if !missing.isEmpty {
            let encoded = try APIReply.pieces(missing.map { form(objects[$0.index]) })
            for (position, json) in zip(missing, encoded) {
                pieces[position.index] = json
                asked.append(
                    (id(objects[position.index]), Entry(stamp: position.stamp, json: json))
                )
            }
        }
        record(asked, in: timeLine)
        return list(of: pieces, in: timeLine)
    }

    private func list(of pieces: [[UInt8]], in timeLine: TimeLine) -> [UInt8] {
        if let last = last.withLock({ $0 }), last.isMade(of: pieces, in: timeLine) {
            return last.json
        }
        let json = Self.array(pieces)
        // A short list is as fast to build as to look up.
        if json.count >= Self.keptLength {
            last.withLock { $0 = List(timeLine: timeLine, pieces: pieces, json: json) }
        }
        return json
    }

    private static var keptLength: Int { 65_536 }

    private func record(_ entries: [(ID, Entry)], in timeLine: TimeLine) {
        guard !entries.isEmpty else { return }
        memory.withLock { memory in
            if memory.timeLine != timeLine { memory = Memory(timeLine: timeLine) }
            for (id, entry) in entries {
                if memory.size > capacity / 2 {
                    memory.older = memory.recent
                    (memory.recent, memory.size) = ([:], 0)
                }
                let before = memory.recent.updateValue(entry, forKey: id)
                memory.size += entry.json.count - (before?.json.count ?? -Entry.overhead)
            }
        }
    }

    private static func array(_ pieces: [[UInt8]]) -> [UInt8] {
        var bytes: [UInt8] = []
        bytes.reserveCapacity(pieces.reduce(3) { $0 + $1.count + 1 })
        bytes.append(UInt8(ascii: "["))
        for piece in pieces {
            if bytes.count > 1 { bytes.append(UInt8(ascii: ",")) }
            bytes.append(contentsOf: piece)
        }
        bytes.append(UInt8(ascii: "]"))
        bytes.append(UInt8(ascii: "\n"))
        return bytes
    }

    /// The approximate size of the cache in bytes, excluding the most recently returned array.
    package var size: Int {
        memory.withLock { memory in
            memory.older.values.reduce(memory.size) { $0 + $1.json.count + Entry.overhead }
        }
    }
}

/// An engine's caches for list responses.
package struct EncodedLists: Sendable {
    package let tasks: EncodedObjects<TaskID>
    package let services: EncodedObjects<ServiceID>

    package init() {
        tasks = EncodedObjects()
        services = EncodedObjects(capacity: 16 << 20)
    }
}

extension [UInt8] {
    /// Whether both arrays share the same storage.
    fileprivate func isSame(as other: [UInt8]) -> Bool {
        withUnsafeBufferPointer { one in
            other.withUnsafeBufferPointer { $0.baseAddress == one.baseAddress }
        }
    }
}
