import Agents
import Basics
import SuiteKit
import SwarmModel
import Testing

@testable import Hosting

import Glibc

@Suite(.optIn(.system)) struct StateDirectoryTests {
    @Test func `the state directory follows the XDG specification`() throws {
        #expect(
            try StateDirectory.standard(environment: ["XDG_STATE_HOME": "/s", "HOME": "/h"]).path
                == "/s/skep"
        )
        #expect(
            try StateDirectory.standard(environment: ["XDG_STATE_HOME": "s", "HOME": "/h"]).path
                == "/h/.local/state/skep"
        )
        #expect(throws: HostingError.noHome) { try StateDirectory.standard(environment: [:]) }
    }

    @Test func `the state directory and its files are private to the owner`() async throws {
        let outside = try TemporaryDirectory()
        let old = umask(0)
        defer { umask(old) }
        let state = StateDirectory(path: outside.path + "/deep/er/state")
        #expect(!state.holdsCluster)
        let lock = try state.occupy()
        #expect(outside.mode(of: "deep") == 0o700)
        #expect(outside.mode(of: "deep/er/state") == 0o700)
        #expect(outside.mode(of: "deep/er/state/lock") == 0o600)
        _ = try SecretVault(creating: state.keyPath)
        #expect(outside.mode(of: "deep/er/state/secrets.key") == 0o600)
        let journal = try Journal(path: state.journalPath)
        #expect(outside.mode(of: "deep/er/state/cluster.sqlite") == 0o600)
        #expect(outside.mode(of: "deep/er/state/cluster.sqlite-wal") == 0o600)
        #expect(state.holdsCluster)
        journal.close()
        withExtendedLifetime(lock) {}
        for name in ["lock", "secrets.key", "cluster.sqlite"] { unlink(state.path + "/" + name) }
        for name in ["deep/er/state", "deep/er", "deep"] { rmdir(outside.path + "/" + name) }
    }

    @Test func `opening a cluster twice reports its holder and what to do`() async throws {
        let directory = try TemporaryDirectory()
        let kit = HostKit(directory)
        var host: ClusterHost? = try await kit.open()
        let message = await failure { _ = try await kit.open() }
        #expect(
            message == "this cluster is already open: switch to its tab, or close that tab first "
                + "(\(directory.path))"
        )
        #expect(
            "\(HostingError.inUse(path: "/x", process: 1))"
                == "the directory /x is in use by another skep (process 1): quit that "
                + "process, or use another directory with --state"
        )
        await host?.close()
        host = nil
        host = try await kit.open()
        #expect(host?.isNew == false)
    }

    @Test func `a cluster stays locked after failed opens and reads of its files`()
        async throws
    {
        let directory = try TemporaryDirectory()
        let kit = HostKit(directory)
        let host = try await kit.open()
        let link = StateDirectory(path: directory.path + "-link")
        symlink(directory.path, link.path)
        defer { unlink(link.path) }
        let other = HostConfiguration(
            storage: .directory(link),
            name: "x",
            seed: 1,
            catalog: .init()
        )
        #expect(await failure { _ = try await kit.open() } != nil)
        #expect(await failure { _ = try await ClusterHost.open(other) } != nil)
        // Closing any descriptor of the journal releases SQLite's own locks.
        _ = directory.bytes(of: "cluster.sqlite")
        #expect(directory.isOpenDatabase("cluster.sqlite"))
        // Users sometimes delete lock files.
        unlink(directory.path + "/lock")
        #expect(await failure { _ = try await kit.open() } != nil)
        await host.close()
        #expect(!directory.isOpenDatabase("cluster.sqlite"))
        #expect(!directory.names.contains("cluster.sqlite-wal"), "SQLite could tidy up")
    }

    @Test func `discards a cluster only if it is not open`() async throws {
        let outside = try TemporaryDirectory()
        let state = StateDirectory(path: outside.path + "/demo")
        let configuration = HostConfiguration(
            storage: .directory(state),
            name: "x",
            seed: 1,
            catalog: .init()
        )
        let host = try await ClusterHost.open(configuration, clock: ManualClock())
        state.discard()
        #expect(state.holdsCluster)
        await host.close()
        state.discard()
        #expect(outside.names == [])
        state.discard()
        #expect(outside.names == [], "none is made to be deleted")
    }

    private func configuration(_ directory: TemporaryDirectory) -> HostConfiguration {
        let state = StateDirectory(path: directory.path)
        return HostConfiguration(storage: .directory(state), name: "x", seed: 1, catalog: .init())
    }

    @Test(arguments: ["engines", "lock", "secrets.key", "deeds.json", "cluster.sqlite-wal"])
    func `a new cluster does not take over a file of the user`(name: String) async throws {
        let directory = try TemporaryDirectory()
        directory.write([1], to: name)
        await #expect(throws: HostingError.nameTaken(path: directory.path + "/" + name)) {
            try await ClusterHost.open(configuration(directory), clock: ManualClock())
        }
        #expect(directory.names == [name] && directory.bytes(of: name) == [1])
    }

    @Test func `removing a cluster keeps the files that the user has added`() async throws {
        let directory = try TemporaryDirectory()
        try await ClusterHost.open(configuration(directory), clock: ManualClock()).close()
        try SystemFiles.makePrivateDirectory(directory.path + "/engines/billing")
        let own = ["cluster.sqlite.bak", "engines/billing/invoice.rb"]
        for name in own { directory.write([1], to: name) }

        #expect(EngineFiles(directory: directory.path + "/engines").load().isEmpty)
        try await StateDirectory(path: directory.path).remove {}

        #expect(directory.names.sorted() == ["cluster.sqlite.bak", "engines"])
        #expect(own.map(directory.bytes) == [[1], [1]])
        for name in [own[1], "engines/billing", "engines"] { remove(directory.path + "/" + name) }
    }

    @Test func `reports the path of a directory that cannot be created or used`() async throws {
        let directory = try TemporaryDirectory()
        directory.write([1], to: "file")
        for path in [directory.path + "/file", directory.path + "/file/below", "/proc/skep"] {
            let configuration = HostConfiguration(
                storage: .directory(StateDirectory(path: path)),
                name: "x",
                seed: 1,
                catalog: .init()
            )
            let message = await failure {
                _ = try await ClusterHost.open(configuration, clock: ManualClock())
            }
            #expect(message?.hasPrefix("cannot use the directory \(path): ") == true)
        }
    }
}

@Suite(.optIn(.system)) struct SecretVaultTests {
    @Test func `sealed data opens only with the same key`() throws {
        let directory = try TemporaryDirectory()
        let path = directory.state.keyPath
        let vault = try SecretVault(creating: path)
        let plain = Array("hunter2".utf8)
        guard case .sealed(let sealed, let size) = try vault.seal(plain),
            case .sealed(let again, _) = try vault.seal(plain)
        else {
            Issue.record("not sealed")
            return
        }
        #expect(size == 7)
        #expect(sealed != again)
        #expect(try SecretVault(reading: path).open(sealed) == plain)
        #expect(throws: (any Error).self) { try SecretVault().open(sealed) }
        var changed = sealed
        changed[20] ^= 1
        #expect(throws: (any Error).self) { try vault.open(changed) }
    }

    @Test func `rejects a key that other users can read and suggests chmod`() throws {
        let directory = try TemporaryDirectory()
        let path = directory.state.keyPath
        _ = try SecretVault(creating: path)
        chmod(path, 0o640)
        let error = #expect(throws: HostingError.self) { try SecretVault(reading: path) }
        #expect(error == .keyExposed(path: path, mode: 0o640))
        #expect(error?.description.contains("chmod 600 \(path)") == true)
    }

    @Test(arguments: [0, 31, 33])
    func `rejects a key of the wrong length`(length: Int) throws {
        let directory = try TemporaryDirectory()
        directory.write(Array(repeating: 7, count: length), to: "secrets.key")
        chmod(directory.state.keyPath, 0o600)
        #expect(
            throws: HostingError.keyInvalid(
                path: directory.state.keyPath,
                reason: "\(length) bytes instead of 32"
            )
        ) { try SecretVault(reading: directory.state.keyPath) }
    }

    @Test func `no file holds a secret in plain text`() async throws {
        let directory = try TemporaryDirectory()
        let kit = HostKit(directory)
        let host = try await kit.openSwarm()
        let data = "correct horse battery staple"
        try await host.createSecret("pw", data)
        let needles = [data, Base64.encode(Array(data.utf8))].map { Array($0.utf8) }
        for _ in 0..<2 {
            for name in directory.names {
                let bytes = directory.bytes(of: name)
                for needle in needles { #expect(!bytes.contains(needle), "\(name)") }
            }
            await host.close()
        }
        #expect(directory.bytes(of: "cluster.sqlite").contains(Array("createSecret".utf8)))
    }

    @Test func `detects a missing or replaced key and keeps the cluster usable`() async throws {
        let directory = try TemporaryDirectory()
        let kit = HostKit(directory)
        let host = try await kit.openSwarm()
        try await host.createSecret("one", "1")
        await host.close()
        for key in [nil, [UInt8](repeating: 1, count: 32)] {
            unlink(directory.state.keyPath)
            if let key {
                directory.write(key, to: "secrets.key")
                chmod(directory.state.keyPath, 0o600)
            }
            let reopened = try await kit.open()
            let message = await failure { try await reopened.createSecret("two", "2") }
            #expect(message?.contains("encrypted with a different key") == true)
            try await reopened.createService(key == nil ? "a" : "b")
            await reopened.close()
        }
    }

    @Test func `rejects a secret without data`() async throws {
        let host = try await HostKit().openSwarm()
        for data in [SecretData.withheld, .sealed([1], size: 1)] {
            let message = await failure {
                _ = try await host.perform(.createSecret(SecretSpec(name: "s", data: data)))
            }
            #expect(message == "secret s has no data")
        }
        let message = await failure { try await host.createSecret("s", "") }
        #expect(message?.contains("secret data must be larger than 0") == true)
    }
}
