import ClusterSession
import Localization
import Reports

/// The problems with the engine that were already reported.
struct WarningFeature: ConsoleFeature {
    fileprivate(set) var unreadable: [UnreadableObject] = []
    fileprivate(set) var caution: String?

    static func update(_ event: FeatureEvent, in model: inout ConsoleModel) -> [ConsoleEffect] {
        switch event {
        case .received(.snapshot(let snapshot)): model.reportWarnings(of: snapshot)
        default: break
        }
        return []
    }
}

extension ConsoleModel {
    /// The maximum number of unreadable objects to show as toasts.
    ///
    /// The rest go to the message log.
    private static let mostNamed = 3

    /// Reports the objects that skep cannot parse and the engine's warning, once each.
    fileprivate mutating func reportWarnings(of snapshot: ClusterSnapshot) {
        let caution = snapshot.storageFailure ?? snapshot.caution
        if let caution, caution != warnings.caution { toast(caution.safe, .warning) }
        warnings.caution = caution
        guard snapshot.unreadable != warnings.unreadable else { return }
        let new = snapshot.unreadable.filter { !warnings.unreadable.contains($0) }
        warnings.unreadable = snapshot.unreadable
        for object in new.dropFirst(Self.mostNamed) {
            messages.add(text(of: object).safe, .warning, at: now)
        }
        if new.count > Self.mostNamed {
            let count = new.count - Self.mostNamed
            toast("cannot read \(count) more; see :messages for the list", .warning)
        }
        for object in new.prefix(Self.mostNamed).reversed() { toast(text(of: object), .warning) }
    }

    private func text(of object: UnreadableObject) -> LocalizedText {
        "cannot read \(LocalizedText(object.kind)) \(object.name), so skep ignores it: \(object.reason)"
    }
}
