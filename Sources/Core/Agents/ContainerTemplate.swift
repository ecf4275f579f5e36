import Basics
import ContainerShell
import SwarmModel

/// The distinct image profiles that containers were created from.
struct ImageTable: Codable, Sendable {
    private(set) var profiles: [ImageProfile] = []
    private var positions: [String: Int32] = [:]

    /// Returns the index of an image's profile, or a negative number if the image does not exist.
    mutating func position(of image: String, in catalog: ImageCatalog) -> Int32 {
        if let known = positions[image] { return known }
        guard let profile = catalog.profile(of: image) else { return -1 }
        let position = add(profile)
        positions[image] = position
        return position
    }

    /// Returns the index of a new profile that has no image name.
    mutating func add(_ profile: ImageProfile) -> Int32 {
        profiles.append(profile)
        return Int32(profiles.count - 1)
    }

    /// Returns the index of a placeholder profile, for network attachments and for containers that
    /// a real runtime runs.
    mutating func positionOfAttachment() -> Int32 {
        if let known = positions[""] { return known }
        let position = add(ImageProfile())
        positions[""] = position
        return position
    }

    /// Returns the profile of an image that was already looked up.
    func profile(of image: String) -> ImageProfile? {
        positions[image].map { profiles[Int($0)] }
    }
}

/// The container settings that are derived once from a task spec and reused for all of its tasks.
struct ContainerTemplate: Sendable {
    let spec: Shared<TaskSpec>
    /// The index of the image profile, or a negative number if the image does not exist.
    let image: Int32
    var health: HealthSettings?
    /// Whether ``HealthSettings/findFixedResult(_:_:config:)`` has run.
    var isCheckExamined = false
    let exit: ExitRule?
    let stopGrace: Int64
    /// The stop signal, or `nil` for the default.
    let stopSignal: UInt8?
    let needsFiles: Bool
    /// The error that prevents these containers from starting, or an empty string.
    let startFailure: String
    /// The mount error with which a node rejects these containers (AGT-25).
    let mountRejection: String?
    /// Whether the spec has templates that are expanded per task (LIF-52).
    let hasTemplates: Bool
    /// Whether the simulated shell supports the command and will run it.
    let runsCommand: Bool
    /// What happened to earlier real containers of this spec, or `nil` outside of forecasts of real
    /// replicas.
    let record: ContainerRecord?

    init(
        _ spec: Shared<TaskSpec>,
        image: Int32,
        profile: ImageProfile,
        record: ContainerRecord? = nil
    ) {
        let container = spec.value.container
        self.spec = spec
        self.image = image
        health = HealthSettings(of: container, profile)
        self.record = record
        exit = record == nil ? profile.exit(of: container) : profile.exits.first
        stopGrace = (container.stopGracePeriod ?? ContainerSpec.standardStopGracePeriod).nanoseconds
        stopSignal = StopSignal.number(container.stopSignal)
        startFailure = record == nil ? MissingCommand.failure(of: container) : ""
        mountRejection = container.mounts.lazy.compactMap(\.rejectionOfNode).first
        hasTemplates = container.hasTemplates
        runsCommand = spec.value.runtime == .container && Agents.isCommandKnown(container)
        needsFiles =
            record?.hasStarted != true && (!container.secrets.isEmpty || !container.configs.isEmpty)
    }
}

extension ContainerTemplate {
    /// Returns why a task's node is expected not to start its real container.
    func observedFailure(of task: SwarmTask) -> ContainerRecord.Failure? {
        task.nodeID.flatMap { record?.failure(on: $0) }
    }
}

/// The health check settings for the containers of a spec.
struct HealthSettings: Sendable {
    let check: HealthConfig
    /// Whether the application can fail, which is true unless an environment variable prevents it.
    let isBreakable: Bool
    /// The result of every probe, if the check's command does not depend on the application.
    var fixedResult: IsolatedRun?

    /// Resolves the health check of a container spec, or returns `nil` if there is no health check.
    init?(of container: ContainerSpec, _ profile: ImageProfile) {
        guard let check = container.effectiveHealthCheck(of: profile) else { return nil }
        self.check = check
        isBreakable = !profile.health.failsUnless.contains { $0.holds(for: profile, in: container) }
    }

    /// Returns the precomputed health check results for one container.
    func watch(_ profile: ImageProfile, _ seed: UInt64, _ id: UInt64) -> HealthWatch {
        HealthWatch(
            check,
            profile: profile,
            isBreakable: isBreakable,
            probeTime: KeyedRandom.duration(profile.health.probeTime, seed, id, .probe),
            fixedResult: fixedResult
        )
    }
}

extension HealthSettings {
    /// Runs the service's own health check once, to find out whether its command alone decides the
    /// result.
    ///
    /// Otherwise the ``ImageProfile`` decides, because the command examines the application.
    mutating func findFixedResult(
        _ spec: ContainerSpec,
        _ profile: ImageProfile,
        config: (ConfigID) -> [UInt8]?
    ) {
        guard spec.healthCheck?.test.isEmpty == false else { return }
        let configs = spec.configs.compactMap(\.file).map {
            ContainerPath.absolute($0.name, from: "/")
        }
        var setting = ProcessSetting(
            hostname: spec.hostname,
            environment: profile.environment + spec.environment,
            isFirst: false
        )
        setting.patience = Agents.stepLimit
        fixedResult = IsolatedRun(
            HealthProbe(check).words,
            setting: setting,
            files: .container(
                of: spec.image,
                spec,
                hostname: spec.hostname,
                addresses: [],
                at: WallTime(nanoseconds: 0),
                config: config
            ),
            timeout: check.timeout
        ) { path in
            MissingCommand.isMissing(path) || configs.contains(path)
                || (path.hasPrefix("/run/secrets/")
                    && spec.mounts.allSatisfy { !path.hasPrefix($0.target) })
        }
    }
}

extension ContainerSpec {
    /// Returns the effective health check for a container of this image, or `nil` if there is none.
    ///
    /// The service's settings override the image's, and the engine's defaults fill in the rest.
    func effectiveHealthCheck(of profile: ImageProfile) -> HealthConfig? {
        if healthCheck?.isDisabled == true { return nil }
        let image = profile.healthCheck
        var check = healthCheck ?? HealthConfig()
        if check.test.isEmpty { check.test = image?.test ?? [] }
        guard !check.test.isEmpty else { return nil }
        if check.interval <= .zero {
            check.interval = image?.interval ?? HealthConfig.defaultInterval
        }
        if check.timeout <= .zero { check.timeout = image?.timeout ?? HealthConfig.defaultTimeout }
        if check.retries <= 0 { check.retries = image?.retries ?? HealthConfig.defaultRetries }
        if check.startPeriod <= .zero { check.startPeriod = image?.startPeriod ?? .zero }
        return check
    }
}
