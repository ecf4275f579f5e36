import Basics
import Foundation
import Operations
import Procedures
import ProgramKit
import SwarmModel
import SwarmStore
import SwarmWorld
import Testing

@testable import CLI

struct BackupFileTests {
    @Test func `a backup that lacks a service does not replace the earlier file`() throws {
        var swarm = try TestSwarm()
        let directory = try ScratchDirectory("backup")
        let path = directory.path + "/b.tar"
        try Data("earlier".utf8).write(to: URL(filePath: path))
        let backup = try SwarmBackup(swarm.world.store, now: swarm.world.now, time: swarm.now)
        try swarm.create("web")
        let error = #expect(throws: RunError.self) {
            try BackupFile.write(backup, of: swarm.world.store, to: path)
        }
        #expect(error?.description.contains("service web is missing") == true)
        #expect(try String(contentsOfFile: path, encoding: .utf8) == "earlier")
        #expect(try FileManager.default.contentsOfDirectory(atPath: directory.path) == ["b.tar"])
    }

    @Test func `reads an edited backup with a byte order mark and CRLF`() throws {
        var swarm = try TestSwarm()
        try swarm.create("web")
        let backup = try SwarmBackup(swarm.world.store, now: swarm.world.now, time: swarm.now)
        let text = "\u{FEFF}" + (try OrderedJSON.indented(backup)).replacing("\n", with: "\r\n")
        let directory = try ScratchDirectory("backup")
        try Data(text.utf8).write(to: URL(filePath: directory.path + "/b.json"))
        #expect(try BackupFile.read(directory.path + "/b.json").services.map(\.name) == ["web"])
    }
}
