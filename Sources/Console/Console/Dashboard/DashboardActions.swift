import Cells
import Localization

/// Actions for the dashboard and its panes.
enum DashboardActions {
    static let all: [Action] = [
        Action("pane.next", "Next pane", hint: "next pane", keys: [.tab], in: [.dashboard]) {
            $0.moveFocus(by: 1)
        },
        Action("pane.previous", "Previous pane", keys: [.backTab], in: [.dashboard]) {
            $0.moveFocus(by: -1)
        },
        Action(
            "map.open",
            "Nodes",
            hint: "nodes",
            keys: [.enter],
            in: [.map],
            docker: "docker node ls"
        ) {
            $0.openTable(.nodes)
        },
        Action(
            "event.open",
            "Describe the event's object",
            hint: "open",
            keys: [.enter, .character("d")],
            in: [.events],
            docker: "docker inspect ID",
            rejection: { $0.whyNoSubject },
            perform: { $0.openEvent() }
        ),
        Action(
            "event.json",
            "Raw JSON of the event",
            hint: "raw",
            keys: [.character("y")],
            in: [.events],
            docker: "docker events --format '{{json .}}'",
            rejection: { $0.event == nil ? "no event is selected" : nil },
            perform: { $0.openRawEvent() }
        ),
        Action(
            "event.jsonOfAll",
            "All events as JSON, one per line",
            keys: [.character("Y")],
            in: [.events],
            docker: "docker events --format '{{json .}}'",
            rejection: { $0.event == nil ? "no event is selected" : nil },
            perform: { $0.openRawEvents() }
        ),
        Action(
            "event.owner",
            "Go to the owner: a task's service or a service's stack",
            hint: "owner",
            keys: [.character("J")],
            in: [.events],
            docker: "docker service ps SERVICE",
            rejection: { $0.whyNoOwnerOfEvent },
            perform: { $0.openOwnerOfEvent() }
        ),
        Action(
            "event.node",
            "Go to the node",
            hint: "node",
            keys: [.character("o")],
            in: [.events],
            docker: "docker node inspect NODE",
            rejection: { $0.whyNoNodeOfEvent },
            perform: { $0.openNodeOfEvent() }
        ),
        Action(
            "deck.logs.open",
            "Open the full log",
            hint: "open",
            keys: [.enter],
            in: [.logPane],
            docker: "docker service logs -f SERVICE"
        ) { $0.openDashboardLogs() },
    ]
}
