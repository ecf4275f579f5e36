/// The 64-bit FNV-1a hash, which is the same in every process, unlike Swift's hashing.
package enum FNV {
    package static func hash(
        _ bytes: some Sequence<UInt8>,
        seed: UInt64 = 0xcbf2_9ce4_8422_2325
    ) -> UInt64 {
        bytes.reduce(seed) { ($0 ^ UInt64($1)) &* 0x100_0000_01b3 }
    }
}
