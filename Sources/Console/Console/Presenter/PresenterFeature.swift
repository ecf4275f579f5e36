import Operations
import Basics
import Cells
import ClusterSession
import Localization
import Reports

/// Presenter mode, which shows the pressed keys and a caption in a compact layout.
struct PresenterFeature: ConsoleFeature {
    struct Press: Sendable {
        let key: Key
        /// What the key did or the command that it entered, or `nil` for any other key of a prompt or dialog.
        var title: LocalizedText?
        var count = 1
        var until: WallTime
    }

    private static let visibleTime = Duration.seconds(4)

    /// Whether the user has turned presenter mode on.
    fileprivate(set) var isChosen: Bool
    /// The bar of the recording that is being replayed.
    fileprivate var recorded: Presentation?
    /// The recent keys, oldest first.
    fileprivate(set) var presses: [Press] = []
    fileprivate(set) var caption = SafeText()

    init(isOn: Bool) { isChosen = isOn }

    var isOn: Bool { isChosen || recorded?.isPresenting == true }

    /// The recorded bar, with the user's own caption and keys where there are any.
    func presentation(at size: Size) -> Presentation {
        var shown = recorded ?? Presentation(columns: 0, rows: 0)
        (shown.columns, shown.rows, shown.isPresenting) = (size.columns, size.rows, isOn)
        if !caption.isEmpty { shown.caption = caption.string }
        guard let last = presses.last else { return shown }
        shown.keys = presses.map { "\($0.key)" + ($0.count > 1 ? " ×\($0.count)" : "") }
        shown.action = last.title?.localized ?? ""
        return shown
    }

    static func update(_ event: FeatureEvent, in model: inout ConsoleModel) -> [ConsoleEffect] {
        guard model.presenter.isOn, case .handled(.time) = event else { return [] }
        let now = model.now
        model.presenter.presses.removeAll { $0.until <= now }
        return []
    }

    static func nextWake(in model: ConsoleModel) -> WallTime? {
        model.presenter.presses.first?.until
    }

    fileprivate mutating func add(_ key: Key, title: LocalizedText?, at now: WallTime) {
        var press = Press(key: key, title: title, until: now + Self.visibleTime)
        if presses.last?.key == key, let last = presses.popLast() {
            press.count = last.count + 1
            // The Enter that confirms a command's dialog keeps the command on screen.
            press.title = title ?? last.title
        }
        presses = presses.suffix(5) + [press]
    }
}

extension ConsoleModel {
    /// Shows a key to the audience, unless it is text that the screen already shows.
    mutating func present(_ key: Key) {
        guard presenter.isChosen else { return }
        let isTyping: Bool =
            switch layer {
            case .prompt, .dialog: true
            default: false
            }
        if isTyping, case .character = key { return }
        let isForScreen = layer == nil && lessons.run?.isListening != true
        var title = isForScreen ? settings.keymap.action(for: key, on: surface)?.title : nil
        if key == .enter, case .prompt(let prompt) = layer, prompt.kind == .command {
            // A recording keeps the presenter's bar.
            title = LocalizedText(named: ":" + MaskedText(prompt.textWithoutSecrets).string)
        }
        presenter.add(key, title: title, at: now)
    }

    /// Returns the rows for the keys and the caption.
    func presenterRows(of size: Size) -> Int {
        guard presenter.isOn, size.rows >= 8 else { return 0 }
        return 1 + captionLines(width: size.columns).count
    }

    fileprivate func captionLines(width: Int) -> ArraySlice<SafeText> {
        let caption = presenter.presentation(at: size).caption.safe
        return caption.isEmpty ? [] : caption.wrapped(toWidth: max(1, width - 2)).prefix(2)
    }

    /// Shows a recording's presenter bar, or else the keys that were `typed`.
    mutating func show(recorded presentation: Presentation?, typed: String) -> [ConsoleEffect] {
        var shown = presentation ?? Presentation(columns: 0, rows: 0)
        if !shown.isPresenting, !typed.isEmpty { shown.keys = [String(typed.suffix(40))] }
        let rows = presenterRows(of: size)
        presenter.recorded = shown
        return rows == presenterRows(of: size) ? [] : handle(.resize(size))
    }

    fileprivate mutating func setPresenting(_ isOn: Bool, caption: SafeText = "") -> [ConsoleEffect]
    {
        presenter = PresenterFeature(isOn: isOn)
        presenter.caption = caption
        // The content area changes its size.
        return handle(.resize(size))
    }
}

enum PresenterCommands {
    static let all: [Command] = [
        Command(
            "presenter",
            "turn presenter mode on or off: pressed keys, captions and a compact layout"
        ) { model, _ in
            model.setPresenting(!model.presenter.isChosen)
        },
        Command(
            "caption [TEXT]",
            "show a caption in presenter mode; no text removes it",
            arguments: [.text],
            counts: 0...100,
            takesOptions: true,
            readsLine: true
        ) { model, call in
            // Use the raw line, because quotes are part of the text.
            let text = call.line.drop { $0 != " " }.drop { $0 == " " }
            return model.setPresenting(true, caption: String(text).safe)
        },
    ]
}

extension Painter {
    mutating func drawPresenter(in rect: Rect) {
        guard !rect.isEmpty else { return }
        var (captions, keys) = rect.splitBottom(1)
        grid.fill(captions, role: .bannerTraining)
        draw(
            model.captionLines(width: rect.columns).map { Line(" " + $0, .bannerTraining) },
            in: &captions
        )
        let shown = model.presenter.presentation(at: grid.size)
        var spans = shown.keys.flatMap { [Span(" \($0) ".safe, .match, .bold), Span(" ".safe)] }
        let title = shown.action.safe
        while spans.count > 2, Line(spans).width + title.width > keys.columns {
            spans.removeFirst(2)
        }
        draw([Line(spans + [Span(title, .title)])], in: &keys)
    }
}
