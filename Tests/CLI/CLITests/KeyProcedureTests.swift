import ArgumentParser
import ClusterSession
import Operations
import Procedures
import Testing

@testable import CLI

/// Checks that the command line that a key shows means the procedure that the key runs.
struct KeyProcedureTests {
    private func parsed<Command>(_ procedure: some SubcommandProcedure, as _: Command.Type) throws
        -> Command
    {
        try #require(try Skep.parseAsRoot(TypedCommand(procedure.arguments).arguments) as? Command)
    }

    @Test func `a maintenance shows its own command line`() throws {
        var start = RunMaintenance(.start(["node2", "node1"]))
        start.command = ["ssh", "{}", "--", "reboot"]
        start.stoppedInPlace = ["db"]
        start.accepted = [RiskAcceptance(.quorum, name: "node1")]
        var skip = RunMaintenance(.resume)
        skip.skipsNode = true
        var done = RunMaintenance(.resume)
        done.skipsCommand = true
        for maintenance in [start, skip, done, RunMaintenance(.forget)] {
            #expect(try parsed(maintenance, as: MaintenanceCommand.self).procedure == maintenance)
        }
        let resume = ResumeOperation("drain/node3")
        #expect(try parsed(resume, as: OperationsResumeCommand.self).procedure == resume)
    }

    @Test(arguments: [nil, "node1"])
    func `a volume's key shows its own command line`(node: String?) throws {
        let move = MoveVolume("data", from: node, to: "node2")
        #expect(try parsed(move, as: VolumeMoveCommand.self).procedure == move)
        let backup = BackUpVolume("data", on: node, to: "-a b.tar", keepsExisting: true)
        #expect(try parsed(backup, as: VolumeBackupCommand.self).procedure == backup)
        let restore = RestoreVolume("data", on: node, from: "-a b.tar", replace: true)
        #expect(try parsed(restore, as: VolumeRestoreCommand.self).procedure == restore)
    }
}
