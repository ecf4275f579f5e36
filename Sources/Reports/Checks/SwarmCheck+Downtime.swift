import Basics
import Localization
import Operations
import Scheduling
import SwarmModel

extension SwarmCheck {
    /// The checks for settings that lose requests during an update.
    static let downtime: [SwarmCheck] = [
        SwarmCheck(
            "single-replica-stop-first",
            .service,
            .note,
            "Services that are down during each update",
            cause: "the only replica stops before its replacement starts"
        ) { context in
            // Without room for a second task, start-first would stall every update.
            context.services.filter {
                DowntimeRisk.singleReplica.applies(to: $0.userSpec)
                    && TaskFit($0, in: context.store).room(for: 1).limit == nil
            }.map {
                context.match(
                    $0,
                    "",
                    Fix("start the new task first", .change($0, .updateOrder(.startFirst)))
                )
            }
        },
        SwarmCheck(
            "port-without-health-check",
            .service,
            .note,
            "Published ports and routes without a health check",
            cause:
                "unless the image has a health check, a new task gets requests as soon as its container starts"
        ) { context in
            context.services.filter { DowntimeRisk.noHealthCheck.applies(to: $0.userSpec) }.map {
                let fix = Fix("add a health check", .change($0, .healthCommand("COMMAND")))
                return context.match($0, "", fix.needingInput())
            }
        },
        SwarmCheck(
            "traefik-bypasses-vip",
            .service,
            .note,
            "Traefik routes that bypass the virtual IP",
            cause: "Traefik polls the tasks every 15 seconds, so it can keep using a stopped task"
        ) { context in
            let isOldProxy = context.services.contains { TraefikLabel.isOldProxy($0.spec) }
            return context.services.compactMap { service in
                TraefikLabel(missingIn: service.userSpec, isOldProxy: isOldProxy).map { label in
                    // Without IPVS the label takes a working route down, so there is no command to paste.
                    let title: LocalizedText =
                        "only if skep network check --probe finds that the virtual IPs work, add the label \(label.rawValue)=true"
                    return context.match(service, "", Fix(title))
                }
            }
        },
    ]
}
