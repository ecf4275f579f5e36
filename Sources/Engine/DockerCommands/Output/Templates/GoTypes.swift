/// The Go struct fields of the Engine API's objects.
///
/// Templates for `inspect` are written against these types. A field exists even if the JSON omits
/// it, and a duration is not a plain number.
///
/// - Source: moby: `api/types`, as of Docker 28.2.
enum GoTypes {
    struct Field {
        var name: String
        /// The field's key in the JSON.
        var key: String
        var type: GoType
        /// Whether the field is embedded, so that its fields are promoted to the outer type.
        var isEmbedded = false
        /// Whether the field is encoded even when it is empty.
        var isAlwaysWritten = false
    }

    /// Returns the fields of a struct in order, or `nil` if the type is not a struct.
    static func fields(of name: String) -> [Field]? { all[name] }

    /// Returns the field with that name, including promoted fields.
    static func field(_ name: String, of structure: String) -> Field? {
        let fields = all[structure] ?? []
        if let own = fields.first(where: { $0.name == name }) { return own }
        for field in fields where field.isEmbedded {
            if let inner = Self.field(name, of: field.type.name) { return inner }
        }
        return nil
    }

    /// Returns the fields in order, with embedded structs expanded in place.
    static func flatFields(of name: String) -> [Field] {
        (all[name] ?? []).flatMap { $0.isEmbedded ? flatFields(of: $0.type.name) : [$0] }
    }

    /// The names of the struct types, as opposed to named string types.
    static let names: [String] = table.split(separator: "\n").filter { !$0.hasPrefix(" ") }
        .map { String($0.prefix { $0 != " " }) }

    private static let all: [String: [Field]] = {
        var all: [String: [Field]] = [:]
        var name = ""
        for line in table.split(separator: "\n") {
            var fields = line.split(separator: " ")
            if !line.hasPrefix(" ") { name = String(fields.removeFirst()) }
            all[name, default: []] += fields.map { Field($0) }
        }
        return all
    }()

    /// Each type is followed by its fields, as `NAME:TYPE` or `NAME=KEY:TYPE`.
    ///
    /// `+TYPE` is an embedded struct, and a leading `!` marks a field that is always encoded.
    private static let table = """
        swarm.Service !ID:string +swarm.Meta Spec:swarm.ServiceSpec PreviousSpec:*swarm.ServiceSpec
          Endpoint:swarm.Endpoint UpdateStatus:*swarm.UpdateStatus
          ServiceStatus:*swarm.ServiceStatus JobStatus:*swarm.JobStatus
        swarm.Meta Version:swarm.Version CreatedAt:time.Time UpdatedAt:time.Time
        swarm.Version Index:uint64
        swarm.ServiceSpec +swarm.Annotations TaskTemplate:swarm.TaskSpec Mode:swarm.ServiceMode
          UpdateConfig:*swarm.UpdateConfig RollbackConfig:*swarm.UpdateConfig
          Networks:[]swarm.NetworkAttachmentConfig EndpointSpec:*swarm.EndpointSpec
        swarm.Annotations Name:string !Labels:map[string]string
        swarm.TaskSpec ContainerSpec:*swarm.ContainerSpec PluginSpec:*runtime.PluginSpec
          NetworkAttachmentSpec:*swarm.NetworkAttachmentSpec Resources:*swarm.ResourceRequirements
          RestartPolicy:*swarm.RestartPolicy Placement:*swarm.Placement
          Networks:[]swarm.NetworkAttachmentConfig LogDriver:*swarm.Driver !ForceUpdate:uint64
          Runtime:swarm.RuntimeType
        swarm.ContainerSpec Image:string Labels:map[string]string Command:[]string Args:[]string
          Hostname:string Env:[]string Dir:string User:string Groups:[]string
          Privileges:*swarm.Privileges Init:*bool StopSignal:string TTY:bool OpenStdin:bool
          ReadOnly:bool Mounts:[]mount.Mount StopGracePeriod:*time.Duration
          Healthcheck:*container.HealthConfig Hosts:[]string DNSConfig:*swarm.DNSConfig
          Secrets:[]*swarm.SecretReference Configs:[]*swarm.ConfigReference
          Isolation:container.Isolation Sysctls:map[string]string CapabilityAdd:[]string
          CapabilityDrop:[]string Ulimits:[]*container.Ulimit OomScoreAdj:int64
        runtime.PluginSpec Name:string Remote:string Disabled:bool Env:[]string
        swarm.Privileges !CredentialSpec:*swarm.CredentialSpec !SELinuxContext:*swarm.SELinuxContext
          Seccomp:*swarm.SeccompOpts AppArmor:*swarm.AppArmorOpts !NoNewPrivileges:bool
        swarm.CredentialSpec !Config:string !File:string !Registry:string
        swarm.SELinuxContext !Disable:bool !User:string !Role:string !Type:string !Level:string
        swarm.SeccompOpts Mode:swarm.SeccompMode Profile:[]byte
        swarm.AppArmorOpts Mode:swarm.AppArmorMode
        mount.Mount Type:mount.Type Source:string Target:string ReadOnly:bool
          Consistency:mount.Consistency BindOptions:*mount.BindOptions
          VolumeOptions:*mount.VolumeOptions ImageOptions:*mount.ImageOptions
          TmpfsOptions:*mount.TmpfsOptions ClusterOptions:*mount.ClusterOptions
        mount.BindOptions Propagation:mount.Propagation NonRecursive:bool CreateMountpoint:bool
          ReadOnlyNonRecursive:bool ReadOnlyForceRecursive:bool
        mount.VolumeOptions NoCopy:bool Labels:map[string]string Subpath:string
          DriverConfig:*mount.Driver
        mount.Driver Name:string Options:map[string]string
        mount.ImageOptions Subpath:string
        mount.TmpfsOptions SizeBytes:int64 Mode:os.FileMode Options:[][]string
        mount.ClusterOptions
        swarm.DNSConfig Nameservers:[]string Search:[]string Options:[]string
        swarm.SecretReference !File:*swarm.SecretReferenceFileTarget !SecretID:string
          !SecretName:string
        swarm.SecretReferenceFileTarget !Name:string !UID:string !GID:string !Mode:os.FileMode
        swarm.ConfigReference File:*swarm.ConfigReferenceFileTarget
          Runtime:*swarm.ConfigReferenceRuntimeTarget !ConfigID:string !ConfigName:string
        swarm.ConfigReferenceFileTarget !Name:string !UID:string !GID:string !Mode:os.FileMode
        swarm.NetworkAttachmentSpec !ContainerID:string
        swarm.ResourceRequirements Limits:*swarm.Limit Reservations:*swarm.Resources
        swarm.Limit NanoCPUs:int64 MemoryBytes:int64 Pids:int64
        swarm.Resources NanoCPUs:int64 MemoryBytes:int64 GenericResources:[]swarm.GenericResource
        swarm.GenericResource NamedResourceSpec:*swarm.NamedGenericResource
          DiscreteResourceSpec:*swarm.DiscreteGenericResource
        swarm.NamedGenericResource Kind:string Value:string
        swarm.DiscreteGenericResource Kind:string Value:int64
        swarm.RestartPolicy Condition:swarm.RestartPolicyCondition Delay:*time.Duration
          MaxAttempts:*uint64 Window:*time.Duration
        swarm.Placement Constraints:[]string Preferences:[]swarm.PlacementPreference
          MaxReplicas:uint64 Platforms:[]swarm.Platform
        swarm.PlacementPreference !Spread:*swarm.SpreadOver
        swarm.SpreadOver !SpreadDescriptor:string
        swarm.Platform Architecture:string OS:string
        swarm.NetworkAttachmentConfig Target:string Aliases:[]string DriverOpts:map[string]string
        swarm.Driver Name:string Options:map[string]string
        swarm.ServiceMode Replicated:*swarm.ReplicatedService Global:*swarm.GlobalService
          ReplicatedJob:*swarm.ReplicatedJob GlobalJob:*swarm.GlobalJob
        swarm.ReplicatedService Replicas:*uint64
        swarm.GlobalService
        swarm.GlobalJob
        swarm.ReplicatedJob MaxConcurrent:*uint64 TotalCompletions:*uint64
        swarm.UpdateConfig !Parallelism:uint64 Delay:time.Duration FailureAction:string
          Monitor:time.Duration !MaxFailureRatio:float32 !Order:string
        swarm.EndpointSpec Mode:swarm.ResolutionMode Ports:[]swarm.PortConfig
        swarm.PortConfig Name:string Protocol:swarm.PortConfigProtocol TargetPort:uint32
          PublishedPort:uint32 PublishMode:swarm.PortConfigPublishMode
        swarm.Endpoint Spec:swarm.EndpointSpec Ports:[]swarm.PortConfig
          VirtualIPs:[]swarm.EndpointVirtualIP
        swarm.EndpointVirtualIP NetworkID:string Addr:string
        swarm.UpdateStatus State:swarm.UpdateState StartedAt:*time.Time CompletedAt:*time.Time
          Message:string
        swarm.ServiceStatus !RunningTasks:uint64 !DesiredTasks:uint64 !CompletedTasks:uint64
        swarm.JobStatus !JobIteration:swarm.Version LastExecution:time.Time
        swarm.Node !ID:string +swarm.Meta Spec:swarm.NodeSpec Description:swarm.NodeDescription
          Status:swarm.NodeStatus ManagerStatus:*swarm.ManagerStatus
        swarm.NodeSpec +swarm.Annotations Role:swarm.NodeRole Availability:swarm.NodeAvailability
        swarm.NodeDescription Hostname:string Platform:swarm.Platform Resources:swarm.Resources
          Engine:swarm.EngineDescription TLSInfo:swarm.TLSInfo CSIInfo:[]swarm.NodeCSIInfo
        swarm.EngineDescription EngineVersion:string Labels:map[string]string
          Plugins:[]swarm.PluginDescription
        swarm.PluginDescription Type:string Name:string
        swarm.TLSInfo TrustRoot:string CertIssuerSubject:[]byte CertIssuerPublicKey:[]byte
        swarm.NodeStatus State:swarm.NodeState Message:string Addr:string
        swarm.ManagerStatus Leader:bool Reachability:swarm.Reachability Addr:string
        swarm.Config !ID:string +swarm.Meta !Spec:swarm.ConfigSpec
        swarm.ConfigSpec +swarm.Annotations Data:[]byte Templating:*swarm.Driver
        swarm.Secret !ID:string +swarm.Meta !Spec:swarm.SecretSpec
        swarm.SecretSpec +swarm.Annotations Data:[]byte Driver:*swarm.Driver
          Templating:*swarm.Driver
        network.Inspect Name:string ID=Id:string Created:time.Time Scope:string Driver:string
          EnableIPv4:bool EnableIPv6:bool IPAM:network.IPAM Internal:bool Attachable:bool
          Ingress:bool ConfigFrom:network.ConfigReference ConfigOnly:bool
          Containers:map[string]network.EndpointResource Options:map[string]string
          Labels:map[string]string Peers:[]network.PeerInfo Services:map[string]network.ServiceInfo
        network.IPAM Driver:string Options:map[string]string Config:[]network.IPAMConfig
        network.IPAMConfig Subnet:string IPRange:string Gateway:string
          AuxAddress=AuxiliaryAddresses:map[string]string
        network.ConfigReference Network:string
        network.EndpointResource Name:string EndpointID:string MacAddress:string IPv4Address:string
          IPv6Address:string
        network.PeerInfo Name:string IP:string
        network.ServiceInfo VIP:string Ports:[]string LocalLBIndex:int Tasks:[]network.Task
        network.Task Name:string EndpointID:string EndpointIP:string Info:map[string]string
        volume.Volume ClusterVolume:*volume.ClusterVolume CreatedAt:string !Driver:string
          !Labels:map[string]string !Mountpoint:string !Name:string !Options:map[string]string
          !Scope:string Status:map[string]any UsageData:*volume.UsageData
        volume.UsageData !RefCount:int64 !Size:int64
        container.HealthConfig Test:[]string Interval:time.Duration Timeout:time.Duration
          StartPeriod:time.Duration StartInterval:time.Duration Retries:int
        container.Ulimit Name:string Hard:int64 Soft:int64
        system.dockerInfo ID:string Containers:int ContainersRunning:int ContainersPaused:int
          ContainersStopped:int Images:int Driver:string DriverStatus:[][]string
          SystemStatus:[][]string Plugins:system.PluginsInfo MemoryLimit:bool SwapLimit:bool
          KernelMemory:bool KernelMemoryTCP:bool CPUCfsPeriod=CpuCfsPeriod:bool
          CPUCfsQuota=CpuCfsQuota:bool CPUShares:bool CPUSet:bool PidsLimit:bool IPv4Forwarding:bool
          Debug:bool NFd:int OomKillDisable:bool NGoroutines:int SystemTime:string
          LoggingDriver:string CgroupDriver:string CgroupVersion:string NEventsListener:int
          KernelVersion:string OperatingSystem:string OSVersion:string OSType:string
          Architecture:string IndexServerAddress:string RegistryConfig:any NCPU:int MemTotal:int64
          GenericResources:any DockerRootDir:string HTTPProxy=HttpProxy:string
          HTTPSProxy=HttpsProxy:string NoProxy:string Name:string Labels:[]string
          ExperimentalBuild:bool ServerVersion:string Runtimes:any DefaultRuntime:string
          Swarm:swarm.Info LiveRestoreEnabled:bool Isolation:container.Isolation InitBinary:string
          ContainerdCommit:any RuncCommit:any InitCommit:any SecurityOptions:[]string
          ProductLicense:string DefaultAddressPools:any FirewallBackend:any CDISpecDirs:[]string
          DiscoveredDevices:any Containerd:any Warnings:[]string
        system.PluginsInfo Volume:[]string Network:[]string Authorization:[]string Log:[]string
        swarm.Info !NodeID:string !NodeAddr:string !LocalNodeState:swarm.LocalNodeState
          !ControlAvailable:bool !Error:string !RemoteManagers:[]swarm.Peer Nodes:int Managers:int
          Cluster:*swarm.ClusterInfo Warnings:[]string
        swarm.Peer !NodeID:string !Addr:string
        swarm.ClusterInfo !ID:string +swarm.Meta !Spec:swarm.Spec !TLSInfo:swarm.TLSInfo
          !RootRotationInProgress:bool !DefaultAddrPool:[]string !SubnetSize:uint32
          !DataPathPort:uint32
        swarm.Spec +swarm.Annotations Orchestration:swarm.OrchestrationConfig Raft:swarm.RaftConfig
          Dispatcher:swarm.DispatcherConfig CAConfig:swarm.CAConfig TaskDefaults:swarm.TaskDefaults
          EncryptionConfig:swarm.EncryptionConfig
        swarm.OrchestrationConfig TaskHistoryRetentionLimit:*int64
        swarm.RaftConfig SnapshotInterval:uint64 KeepOldSnapshots:*uint64
          LogEntriesForSlowFollowers:uint64 !ElectionTick:int !HeartbeatTick:int
        swarm.DispatcherConfig HeartbeatPeriod:time.Duration
        swarm.CAConfig NodeCertExpiry:time.Duration ExternalCAs:[]*swarm.ExternalCA
          SigningCACert:string SigningCAKey:string ForceRotate:uint64
        swarm.ExternalCA !Protocol:swarm.ExternalCAProtocol !URL:string Options:map[string]string
          !CACert:string
        swarm.TaskDefaults LogDriver:*swarm.Driver
        swarm.EncryptionConfig !AutoLockManagers:bool
        system.versionInfo Client:system.clientVersion Server:*system.serverVersion
        system.clientVersion Platform:any Version:string APIVersion=ApiVersion:string
          DefaultAPIVersion:string GitCommit:string GoVersion:string Os:string Arch:string
          BuildTime:string Context:string
        system.serverVersion Platform:any Version:string APIVersion=ApiVersion:string
          MinAPIVersion:string Os:string Arch:string Components:any GitCommit:string
          GoVersion:string KernelVersion:string Experimental:bool BuildTime:string
        """
}

extension GoTypes.Field {
    fileprivate init(_ text: Substring) {
        if text.hasPrefix("+") {
            type = GoType(String(text.dropFirst()))
            name = String(text.split(separator: ".").last ?? "")
            key = ""
            isEmbedded = true
            return
        }
        let parts = text.split(separator: ":", maxSplits: 1)
        isAlwaysWritten = parts[0].hasPrefix("!")
        let names = parts[0].drop { $0 == "!" }.split(separator: "=")
        name = String(names[0])
        key = String(names[names.count - 1])
        type = GoType(String(parts[1]))
    }
}
