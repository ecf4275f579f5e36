import Testing

@testable import Ciphers

@Suite struct CiphersTests {
    private func bytes(_ hex: String) -> [UInt8] {
        let digits = hex.compactMap { $0.hexDigitValue.map { UInt8($0) } }
        return stride(from: 0, to: digits.count, by: 2).map { digits[$0] << 4 | digits[$0 + 1] }
    }

    /// FIPS 180-2, appendix B.1 and B.2.
    @Test func `digests match the standard's test vectors`() {
        let abc = "ba7816bf 8f01cfea 414140de 5dae2223 b00361a3 96177a9c b410ff61 f20015ad"
        #expect(SHA256.digest(of: Array("abc".utf8)) == bytes(abc))
        #expect(SHA256.digest(of: Array("a".utf8), [], Array("bc".utf8)) == bytes(abc))
        let long = "248d6a61 d20638b8 e5c02693 0c3e6039 a33ce459 64ff2167 f6ecedd4 19db06c1"
        let text = "abcdbcdecdefdefgefghfghighijhijkijkljklmklmnlmnomnopnopq"
        #expect(SHA256.digest(of: Array(text.utf8)) == bytes(long))
    }

    /// Test case 16 of the GCM specification (McGrew, Viega), encrypted by another implementation.
    @Test func `decrypts ciphertext from another implementation`() throws {
        let key = "feffe9928665731c6d6a8f9467308308feffe9928665731c6d6a8f9467308308"
        let plain = """
            d9313225f88406e5a55909c5aff5269a86a7a9531534f7da2e4c303d8a318a72
            1c3c0c95956809532fcf0e2449a6b525b16aedf5aa0de657ba637b39
            """
        let text = """
            522dc1f099567d07f47f37a32a84427d643a8cdcbfe5c0c97598a2bd2555d1aa
            8cb08e48590dbb3da7b08b1056828838c5f61e6393ba7a0abcc9f662
            """
        let nonce = "cafebabefacedbaddecaf888"
        let tag = "76fc6ece0f4e1768cddf8853bb2d551b"
        let purpose = bytes("feedfacedeadbeeffeedfacedeadbeefabaddad2")
        let cipher = AESGCM(key: bytes(key))
        #expect(try cipher.open(bytes(nonce + text + tag), for: purpose) == bytes(plain))
    }

    @Test func `decryption requires the same key and purpose and unmodified ciphertext`() throws {
        let cipher = AESGCM(key: AESGCM.newKey())
        let purpose = Array("a secret".utf8)
        for count in [0, 1, 16, 10_000] {
            let plain = (0..<count).map { UInt8(truncatingIfNeeded: $0) }
            let sealed = try cipher.seal(plain, for: purpose)
            #expect(try cipher.open(sealed, for: purpose) == plain)
            #expect(try cipher.seal(plain, for: purpose) != sealed)
            #expect(throws: AESGCM.Mismatch.self) { try cipher.open(sealed, for: []) }
            #expect(throws: AESGCM.Mismatch.self) {
                try AESGCM(key: AESGCM.newKey()).open(sealed, for: purpose)
            }
            for index in [0, 12, sealed.count - 1] {
                var changed = sealed
                changed[index] ^= 1
                #expect(throws: AESGCM.Mismatch.self) { try cipher.open(changed, for: purpose) }
            }
            #expect(throws: AESGCM.Mismatch.self) {
                try cipher.open(Array(sealed.prefix(27)), for: purpose)
            }
        }
    }

    @Test func `a CA certificate depends only on its seed and start`() throws {
        func pem(_ byte: UInt8) throws -> [UInt8] {
            let seed = [UInt8](repeating: byte, count: 32)
            return try #require(OwnCertificate.authority("ca", seed: seed, start: 0)).pem
        }
        #expect(try pem(1) == pem(1))
        #expect(try pem(1) != pem(2))
        #expect(OwnCertificate.authority("ca", seed: [1, 2], start: 0) == nil)
    }
}
