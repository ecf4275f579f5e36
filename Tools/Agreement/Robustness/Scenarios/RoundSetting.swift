/// The service and the nodes that the actions of a round apply to, and the steps that they share.
struct RoundSetting {
    var subject = ShopService.web
    var file = ShopFile(defaults: [:])
    /// The node that the actions on nodes apply to.
    var node = "node1"
    var role = "manager"
    /// The services on that node that must not be moved.
    var residents: [ShopService] = []
    /// The node with the subject's newest data.
    var home = "node1"
    /// A node that has never had the subject's data, or `nil` in a swarm of one node.
    var spare: String?
    /// The cluster's seconds per second of real time.
    var speed = 1
    /// Whether the first action ends with `kill -9`.
    var isKilled = false
    /// Whether a cron run lasts for the whole round, so that a maintenance can only time out.
    var hasCronRun = false

    var service: String { subject.name }

    // MARK: - Editing the file

    mutating func release(_ release: String? = nil) {
        file[subject.variable] = release ?? file.newRelease()
        file.edits["DELAY"] = nil
    }

    mutating func addMigration() { file["MIGRATION"] = "\((Int(file["MIGRATION"]) ?? 0) + 1)" }

    // MARK: - Deployments

    /// Returns a deployment of the file.
    ///
    /// `planned` has the options that `skep plan` also accepts.
    func deploy(planned: String = "", _ options: String = "", _ traits: ShellStep.Trait...)
        -> ShellStep
    {
        let arguments = "-q -c stack.yml shop" + (planned.isEmpty ? "" : " " + planned)
        let command = "\(file.assignments)skep deploy \(arguments) \(options)"
        var step = deploying(with: options.isEmpty ? String(command.dropLast()) : command)
        step.traits = Set(traits)
        step.dryRun = "\(file.assignments)skep plan --no-forecast \(arguments)"
        return step.previewed(by: "\(file.assignments)skep plan \(arguments.trimmingPrefix("-q "))")
    }

    func deploying(with command: String) -> ShellStep {
        ShellStep(command).with { step in
            step.file = file
            step.mayChange = ClusterFact.specs(of: ShopService.subjects)
            step.goals = [.replicas(.web): file["REPLICAS"], .migration: file["MIGRATION"]]
            for service in ShopService.subjects {
                step.goals[.release(service)] = file[service.variable]
            }
        }
    }

    mutating func deployNewRelease() -> ShellStep {
        release()
        return deploy("--wait", .waits, .mustSucceed)
    }

    /// Starts an update that waits between its tasks for half a minute of real time.
    mutating func startSlowUpdate() -> ShellStep {
        release()
        file.edits["DELAY"] = "\(30 * speed)s"
        return deploy("--detach", .mustSucceed, .leavesUpdateRunning)
    }

    func staged(planned: String = "", _ options: String = "") -> ShellStep {
        deploy(planned: planned, options, .waits, .isStaged).with {
            $0.preview = nil
            $0.resume = $0.command + " --force"
            $0.cancel = [abort]
        }
    }

    func canary(_ steps: String, _ options: String = "") -> ShellStep {
        deploy(planned: steps, options, .startsCanary).with {
            ($0.preview, $0.cancel) = (nil, [abort])
        }
    }

    /// A canary that stays at its first step until it is promoted.
    mutating func manualCanary(_ steps: String = "--canary 1") -> ShellStep {
        release()
        return canary(steps).adding(.isGated, .staysOpen, .mustSucceed).with { $0.goals = [:] }
    }

    /// A canary whose evidence must stop it.
    func failingCanary(_ options: String) -> ShellStep {
        canary("--steps 1,100% --bake 3s", options).adding(.waits, .isGated, .rollsBackOnFailure)
    }

    // MARK: - Rollouts

    func rollout(_ arguments: String, _ traits: ShellStep.Trait...) -> ShellStep {
        ShellStep("skep " + arguments).with {
            $0.traits = Set(traits)
            $0.mayChange = ClusterFact.specs(of: ShopService.subjects)
        }
    }

    /// Releases an image without the stack file.
    mutating func setImage(_ options: String) -> ShellStep {
        let release = file.newRelease()
        let command = "skep set image -q \(service)=\(subject.image(release)) \(options)"
        return ShellStep(command, .waits).withDryRun.with {
            $0.mayChange = ClusterFact.specs(of: [subject])
            $0.goals = [.release(subject): release]
        }
    }

    var abort: ShellStep { rollout("rollout abort shop", .rollsBack) }
    var wait: ShellStep { rollout("wait \(service) --timeout 10s") }
    var resume: ShellStep { rollout("rollout resume \(service)") }

    var pause: ShellStep {
        // With few replicas, the pause itself replaces the last old task.
        ShellStep("skep rollout pause \(service) --accept release", .staysOpen, .mustSucceed).with {
            $0.goals = [.pause(subject): "on"]
            $0.cancel = [resume]
        }
    }

    func undo(_ target: String) -> ShellStep {
        // The same command would go further back.
        rollout("rollout undo \(target) --wait", .rollsBack, .resumesByWaiting).with {
            $0.resume = wait.command
            $0.cancel = [wait]
        }
        // Swarm can move an unpinned database, so skep may refuse to replace its task.
        .adding(.mustSucceed, if: subject == .web)
    }

    // MARK: - Whole stacks

    var stopStack: ShellStep {
        ShellStep("skep stack stop -q shop --wait", .waits, .mustSucceed, .staysOpen, .stopsStack)
            .withDryRun
            .with {
                $0.mayChange = startStack.mayChange
                $0.cancel = [startStack]
            }
    }

    var startStack: ShellStep {
        let start = ShellStep("skep stack start -q shop --wait", .waits, .mustSucceed).withDryRun
            .with { $0.mayChange = Set(ShopService.subjects.map(ClusterFact.replicas)) }
        return start.with { $0.cancel = [start] }
    }

    var removeStack: ShellStep {
        ShellStep("skep stack rm -q shop --wait", .waits, .mustSucceed, .staysOpen)
            .adding(.removesStack).withDryRun.with {
                $0.mayChange = ClusterFact.specs(of: ShopService.subjects)
                $0.cancel = [deploy("--wait", .waits)]
            }
    }

    // MARK: - Nodes and volumes

    var activate: ShellStep {
        ShellStep("skep activate \(node)", .waits).with {
            $0.goals = [.availability(node): "active"]
        }
    }

    func drain(_ options: String) -> ShellStep {
        ShellStep("skep drain -q \(node) \(options)", .waits, .staysOpen, .failsOnlyByRefusing)
            .withDryRun.with {
                $0.goals = [.availability(node): "drain"]
                $0.cancel = [activate]
            }
    }

    func maintenance(_ options: [String], command: String = "true") -> ShellStep {
        // The service discovery of simulated nodes cannot be checked through the Engine API.
        let common =
            ["--steady 1s", "--node-timeout \(hasCronRun ? "30s" : "5m")"]
            + (speed > 1 ? ["--no-discovery-check"] : [])
        let start = (["skep maintenance", node] + options + common).joined(separator: " ")
        // After `kill -9`, another machine must wait a minute before it can take over.
        let machine = isKilled ? "" : "XDG_STATE_HOME=$PWD/machine2 "
        return ShellStep("\(start) -- \(command)", .waits).with {
            $0.dryRun = "\(start) --dry-run -- \(command)"
            $0.mayChange = [.availability(node)]
            $0.resume = machine + "skep maintenance --resume --steady 1s -- true"
            $0.cancel = [ShellStep(machine + "skep maintenance --forget"), activate]
        }
    }

    var stopsInPlace: [String] {
        residents.filter(ShopService.databases.contains).map { "--stop-in-place \($0.name)" }
    }

    func changeRole(_ verb: String, to newRole: String) -> ShellStep {
        ShellStep("skep \(verb) \(node)", .waits, .staysOpen).withDryRun.with {
            $0.goals = [.role(node): newRole]
            $0.cancel = [docker("node update --role \(role) \(node)", [.role(node): role])]
        }
    }

    func moveVolume(to target: String, _ options: String = "") -> ShellStep {
        ShellStep("skep volume move \(service) --to \(target) \(options)--yes", .waits, .pinsData)
            .withDryRun.with {
                $0.goals = [.location(subject): target]
                $0.cancel = [ShellStep("skep volume move \(service) --abort")]
            }
    }

    func backUpVolume(_ options: String = "") -> ShellStep {
        ShellStep("skep volume backup \(service) -o \(service).tar \(options)", .waits).withDryRun
            .with {
                if options.contains("--no-clobber") { $0.edit = "rm -f \(service).tar" }
                $0.cancel = [ShellStep("skep operations cancel volume-move/\(service)")]
            }
    }

    /// An interrupted restore cannot be canceled, only repeated.
    func restoreVolume(_ options: String = "") -> ShellStep {
        let restore = ShellStep(
            "skep volume restore \(service) \(service).tar --replace \(options)",
            .waits
        )
        return restore.withDryRun.with { $0.cancel = [restore] }
    }

    // MARK: - Other clients

    func docker(_ arguments: String, _ goals: [ClusterFact: String] = [:]) -> ShellStep {
        ShellStep("docker " + arguments).with { $0.goals = goals }
    }

    /// A `docker service` command that updates the subject.
    func dockerService(_ arguments: String, _ goals: [ClusterFact: String] = [:]) -> ShellStep {
        docker("service " + arguments, goals).with { $0.updatedByDocker = [subject] }
    }

    func dockerUpdate(_ options: String, _ goals: [ClusterFact: String] = [:]) -> ShellStep {
        dockerService("update -d -q \(options) \(service)", goals)
    }

    func dockerRelease(_ release: String) -> ShellStep {
        dockerUpdate("--image " + subject.image(release), [.release(subject): release])
    }

    var dockerDeploy: ShellStep {
        deploying(with: file.assignments + "docker stack deploy -d -c stack.yml shop")
            .adding(.approves).with { $0.updatedByDocker = Set(ShopService.allCases) }
    }
}
