import Agents
import Basics
import ClusterSession
import FoundationEssentials
import Hosting
import Procedures
import SwarmModel

extension ClusterOptions {
    func stateDirectory(below name: String?) throws -> StateDirectory {
        // Use an absolute path, because the console can change its working directory.
        if let path = statePath {
            let here = FileManager.default.currentDirectoryPath
            return StateDirectory(path: path.hasPrefix("/") ? path : "\(here)/\(path)")
        }
        do throws(HostingError) {
            let own = try StateDirectory.standard()
            return name.map { StateDirectory(path: own.path + "/" + $0) } ?? own
        } catch {
            throw RunError(error)
        }
    }

    func openHost(
        in directory: StateDirectory,
        name: String,
        age: Duration = .zero,
        replicas: ReplicaSource = .simulation
    ) async throws -> ClusterHost {
        var configuration = HostConfiguration(
            storage: .directory(directory),
            name: name,
            seed: seed ?? UInt64.random(in: 1...UInt64.max),
            catalog: .standard
        )
        configuration.preloadsImages = true
        configuration.links = .ordinary
        configuration.clock = ClockState(speed: speed)
        configuration.replicas = replicas
        let isReal = replicas == .runtime
        let system: any HostClock = isReal ? SystemHostClock(ContinuousClock()) : SystemHostClock()
        do throws(HostingError) {
            return try await ClusterHost.open(
                configuration,
                clock: ShiftedClock(system: system, age: age)
            )
        } catch {
            throw RunError(error)
        }
    }
}
