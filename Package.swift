// swift-tools-version: 6.3
import PackageDescription

// A newer compiler can add warnings, which must not break a user's build.
#if compiler(<6.4)
let warnings = WarningLevel.error
#else
let warnings = WarningLevel.warning
#endif

/// The settings of all Swift targets.
let house: [SwiftSetting] = [
    .swiftLanguageMode(.v6),
    .enableUpcomingFeature("ExistentialAny"),
    .enableUpcomingFeature("InternalImportsByDefault"),
    .enableUpcomingFeature("MemberImportVisibility"),
    .treatAllWarnings(as: warnings),
    // Looking a type up by name scans all conformances, which delays the first frame.
    .unsafeFlags(
        ["-Xfrontend", "-disable-concrete-type-metadata-mangled-name-accessors"],
        .when(configuration: .release)
    ),
    // The tests use the same build as the program.
    .unsafeFlags(["-enable-testing"], .when(configuration: .release)),
]

/// Places each target in `ROOT/LAYER/TARGET`.
func layer(_ name: String, in root: String = "Sources", _ targets: [Target]) -> [Target] {
    for target in targets where target.path == nil {
        target.path = "\(root)/\(name)/\(target.name)"
    }
    return targets
}

func library(_ name: String, _ uses: [Target.Dependency] = [], path: String? = nil) -> Target {
    .target(name: name, dependencies: uses, path: path, swiftSettings: house)
}

func executable(_ name: String, _ uses: [Target.Dependency], path: String) -> Target {
    .executableTarget(name: name, dependencies: uses, path: path, swiftSettings: house)
}

/// The target `NAMETests`, which can also import the dependencies of its dependencies.
func tests(_ name: String, _ uses: [Target.Dependency], exclude: [String] = []) -> Target {
    .testTarget(
        name: "\(name)Tests",
        dependencies: uses + ["SuiteKit"],
        exclude: exclude,
        swiftSettings: house
    )
}

let hashTrees = Target.Dependency.product(name: "HashTreeCollections", package: "swift-collections")
let heap = Target.Dependency.product(name: "HeapModule", package: "swift-collections")
let argumentParser = Target.Dependency.product(
    name: "ArgumentParser",
    package: "swift-argument-parser"
)
let nioCore = Target.Dependency.product(name: "NIOCore", package: "swift-nio")
let nioEmbedded = Target.Dependency.product(name: "NIOEmbedded", package: "swift-nio")
let nio = [nioCore, .product(name: "NIOPosix", package: "swift-nio")]
let http = nio + [.product(name: "NIOHTTP1", package: "swift-nio")]
let model: [Target.Dependency] = ["SwarmModel", "Basics"]
let store = model + ["SwarmStore"]
let session = store + ["ClusterSession", "UncheckedWrites"]

/// The commit and date that `--version` prints.
///
/// The Makefile sets these variables.
let origin = ["SKEP_COMMIT", "SKEP_DATE"].compactMap { name in
    Context.environment[name].map { CSetting.define(name, to: "\"\($0)\"") }
}

/// The Makefile sets `SKEP_STATIC`, so that the program runs with any system's C library.
///
/// GNU's linkers would warn about every name lookup function. `portable.c` makes those safe, and
/// explains the wrapped functions.
let linking: [LinkerSetting] =
    Context.environment["SKEP_STATIC"] == nil
    ? []
    : [
        .unsafeFlags(["-static-executable", "-use-ld=lld"]),
        .unsafeFlags(["-Xlinker", "--wrap=__register_frame_info"]),
        .unsafeFlags(["-Xlinker", "--wrap=__deregister_frame_info"]),
        // The dependencies of Swift's static libraries. `--static-swift-stdlib` would add them, but
        // the tests cannot compile with it.
        .linkedLibrary("_FoundationCShims"), .linkedLibrary("_FoundationCollections"),
        .linkedLibrary("swiftSynchronization"), .linkedLibrary("swift_RegexParser"),
        // The static OpenSSL of newer Debian releases needs it.
        .linkedLibrary("zstd"),
    ]

// A layer may depend only on the layers before it. Console and Training depend on each other.
let support = layer(
    "Support",
    [
        .systemLibrary(name: "COpenSSL", providers: [.apt(["libssl-dev"])]),
        .systemLibrary(name: "CPCRE2", providers: [.apt(["libpcre2-dev"])]),
        .systemLibrary(name: "CSQLite", providers: [.apt(["libsqlite3-dev"])]),
        .systemLibrary(name: "CYAML", providers: [.apt(["libyaml-dev"])]),
        .systemLibrary(name: "CZlib", providers: [.apt(["zlib1g-dev"])]),
        .systemLibrary(name: "CZstd", providers: [.apt(["libzstd-dev"])]),
        // Needs libtomlplusplus-dev.
        .target(name: "CTOML"),
        .target(name: "CProgram"),
        library("PureCalls", ["CPCRE2", "CZlib"]),
        library("Basics", ["COpenSSL", "PureCalls", heap]),
        library("POSIX", ["Basics"]),
        library("Cells", ["Basics"]),
        .target(name: "EmbeddedFiles", swiftSettings: house, plugins: ["EmbedFiles"]),
        library("GoTemplate", ["Basics"]),
        library("Localization", ["Basics"]),
        library("YAMLText", ["CYAML"]),
        library("Ciphers", ["COpenSSL"]),
        library("Decompression", ["CZlib", "CZstd"]),
        library("TarArchives", ["Basics", "Ciphers"]),
        library("TLS", ["COpenSSL", "Ciphers", nioCore]),
    ]
)

let core = layer(
    "Core",
    [
        library("SwarmModel", ["GoTemplate", "Basics"]),
        library("SwarmStore", model + [hashTrees]),
        library("UncheckedWrites", model),
        library("ClusterSession", store + ["UncheckedWrites"]),
        library("RaftCore", ["Basics"]),
        library("Scheduling", store + [heap]),
        library("Allocation", store),
        library("Orchestration", store),
        library("Overlay", store),
        library("Replicas", model),
        library("ContainerShell", model + ["TarArchives"]),
        library("Machines", session + ["ContainerShell", "Decompression"]),
        library(
            "Agents",
            session + [
                "GoTemplate", "ContainerShell", "EmbeddedFiles", "Replicas", "YAMLText", heap,
            ]
        ),
        library(
            "SwarmWorld",
            session + [
                "Scheduling", "Allocation", "Orchestration", "Overlay", "Agents", "RaftCore",
                "ContainerShell",
            ]
        ),
        library("Forecasting", session + ["SwarmWorld", "Scheduling", "Agents"]),
    ]
)

let engine = layer(
    "Engine",
    [
        library("Compose", model + ["YAMLText"]),
        library("DockerCommands", session + ["GoTemplate", "ContainerShell", "Machines"]),
        library("ServerAPI", session + ["Machines", "ContainerShell"]),
        library("EngineClient", session + http + ["Ciphers", "TLS", "Forecasting", "POSIX"]),
        library(
            "EngineServer",
            session + http + [
                "ServerAPI", "Machines", "ContainerShell", "Ciphers", "TLS", "Replicas",
            ]
        ),
    ]
)

let runtime = layer(
    "Runtime",
    [
        .target(name: "CReplicaShim"),
        library(
            "LocalReplicas",
            model + ["Replicas", "CReplicaShim", "EngineClient", "ContainerShell"]
        ),
        library("PortBalancing", store + nio),
        library(
            "Hosting",
            session + [
                "CSQLite", "Ciphers", "SwarmWorld", "Forecasting", "Agents", "Machines",
                "ContainerShell", "Replicas", "GoTemplate", "POSIX",
            ]
        ),
    ]
)

let operations = layer(
    "Operations",
    [
        library(
            "Operations",
            session + ["EmbeddedFiles", "Localization", "Scheduling", "YAMLText", hashTrees]
        ),
        library("Stacks", session + ["Compose", "Localization", "Operations"]),
        library("Sending", session + ["Localization", "Operations", "Stacks"]),
        library("Grammar", session + ["Compose", "Operations", argumentParser]),
        library("NodeCalls", store + ["Localization", "Operations"]),
        library(
            "NodeAccess",
            session + nio + [
                "Ciphers", "NodeCalls", "ServerAPI", "EngineClient", "EngineServer", "Localization",
                "Operations",
                "PortBalancing", "Sending", "Stacks", "TarArchives",
            ]
        ),
    ]
)

let reports = library(
    "Reports",
    session + [
        "Cells", "DockerCommands", "EmbeddedFiles", "Localization", "NodeCalls", "Operations",
        "Scheduling", "Stacks", "YAMLText",
    ]
)

let procedures = library(
    "Procedures",
    session + nio + [
        "Agents", "Decompression", "Grammar", "Hosting", "NodeAccess", "POSIX", "Reports",
        "Sending",
    ]
)

let console = layer(
    "Console",
    [
        // Needs libncurses-dev.
        .target(
            name: "CNcurses",
            linkerSettings: [.linkedLibrary("ncursesw"), .linkedLibrary("tinfo")]
        ),

        library("Theming", ["Cells", "Basics", "EmbeddedFiles", "POSIX", "CTOML"]),
        library("Curses", ["CNcurses", "Theming", "Cells", "Basics"]),

        library(
            "Console",
            session + [
                "Cells", "DockerCommands", "Grammar", "Lessons", "Localization", "NodeCalls",
                "Operations", "Procedures", "Reports", "Scheduling", "Stacks",
            ]
        ),
        library(
            "ConsoleLoop",
            session + [
                "Console", "Cells", "DockerCommands", "Lessons", "Localization", "NodeCalls",
                "Operations", "POSIX", "Reports", "Stacks",
            ]
        ),
        library(
            "ConfigFile",
            [
                "Basics", "Cells", "Console", "EngineClient", "Localization", "NodeCalls",
                "Theming", "YAMLText",
            ]
        ),
    ]
)

let training = layer(
    "Training",
    [
        library("Lessons", session + ["Overlay", "DockerCommands", "Cells", "YAMLText"]),
        library("Recording", session + ["Cells", "Theming", "Forecasting", "POSIX"]),
        library("Classroom", model + nio + ["ConsoleLoop", "EngineServer", "Ciphers", "TLS"]),
    ]
)

let layers = [
    support, core, engine, runtime, operations, [reports, procedures], console, training,
]
.flatMap { $0 }
let program = [
    library("CLI", layers.map { .byName(name: $0.name) } + [argumentParser]),
    // Only the executable depends on the commit, so a new commit recompiles nothing else.
    .target(name: "CCommit", path: "Sources/Support/CCommit", cSettings: origin),
    .executableTarget(
        name: "skep",
        dependencies: ["CLI", "CCommit"],
        swiftSettings: house,
        linkerSettings: linking
    ),
]

let tools: [Target] = [
    .plugin(
        name: "EmbedFiles",
        capability: .buildTool(),
        path: "Tools/EmbedFiles",
        exclude: ["embed.sh"]
    ),
    .target(name: "CMeasure", path: "Tools/CMeasure"),
    library(
        "ClusterFuzzer",
        session + [
            "SwarmWorld", "Agents", "Compose", "Stacks",
        ],
        path: "Tools/ClusterFuzzer"
    ),
    .target(
        name: "Agreement",
        dependencies: model + ["JourneyKit", "UndoKit"],
        path: "Tools/Agreement",
        exclude: ["Robustness/expected-failures.txt"],
        swiftSettings: house
    ),
    .executableTarget(
        name: "FuzzCommand",
        dependencies: ["Agreement", "CLI", "ClusterFuzzer", "MirrorKit", argumentParser],
        path: "Tools/FuzzCommand",
        exclude: ["Sequences/expected-failures.txt"],
        swiftSettings: house
    ),
    executable("CastCommand", ["JourneyKit", argumentParser], path: "Tools/CastCommand"),
    executable("ScreenReview", ["Theming", "ProgramKit", "ScreenKit"], path: "Tools/ScreenReview"),
    executable(
        "Bench",
        [
            "TerminalKit", "CMeasure", "Console", "Curses", "EngineClient", "EngineServer",
            "Hosting", "PortBalancing",
        ],
        path: "Tools/Bench"
    ),
]

let testSupport: [Target] = [
    .target(name: "CPseudoTerminal", path: "Tests/Kits/CPseudoTerminal"),
    library("ProgramKit", path: "Tests/Kits/ProgramKit"),
    library("SuiteKit", path: "Tests/Kits/SuiteKit"),
    library("MirrorKit", store, path: "Tests/Kits/MirrorKit"),
    library("UndoKit", path: "Tests/Kits/UndoKit"),
    library("ScreenKit", ["Cells"], path: "Tests/Kits/ScreenKit"),
    library("TerminalKit", ["CPseudoTerminal"], path: "Tests/Kits/TerminalKit"),
    library(
        "JourneyKit",
        ["Recording", "TerminalKit", "ProgramKit"],
        path: "Tests/Kits/JourneyKit"
    ),
    executable("FlawedServer", [], path: "Tests/Kits/FlawedServer"),
    executable("ReplicaRunner", ["LocalReplicas"], path: "Tests/Kits/ReplicaRunner"),
]

/// The targets that contain a fuzzed parser or depend on one.
let parsers: [Target.Dependency] = ["Classroom", "ConfigFile", "Curses", "Recording"]

/// The fuzzer needs testable imports, so only `make fuzz-parsers` can build it.
let parserTests: Target =
    Context.environment["SKEP_LIBFUZZER"] == nil
    ? tests("Parser", parsers, exclude: ["LibFuzzer.swift", "limits.dict", "Samples"])
    : .executableTarget(
        name: "ParserFuzzer",
        dependencies: parsers,
        path: "Tests/Tools/ParserTests",
        exclude: [
            "FindingTests.swift", "LogLevelTests.swift", "MaskedLogTests.swift",
            "MutationTests.swift", "limits.dict",
            "Samples",
        ],
        swiftSettings: house + [.unsafeFlags(["-parse-as-library"])]
    )

let suitesByLayer: KeyValuePairs<String, [Target]> = [
    "Support": [
        tests("Basics", ["Basics"]),
        tests("Cells", ["Cells", "ScreenKit"]),
        tests("Ciphers", ["Ciphers"]),
        tests("Localization", ["Localization"]),
        tests("TLS", nio + ["TLS", "Basics", "ProgramKit"]),
        tests("TarArchives", ["TarArchives", "ContainerShell"]),
        tests("YAMLText", ["YAMLText"]),
    ],
    "Core": [
        tests("Agents", ["Agents", "ClusterFuzzer"]),
        tests("Allocation", ["Allocation"]),
        tests("ClusterSession", ["ClusterSession"]),
        tests("ContainerShell", ["ContainerShell", "SwarmStore"], exclude: ["Cases"]),
        tests("Forecasting", ["Forecasting", "MirrorKit"]),
        tests("Machines", ["Machines"]),
        tests("Orchestration", ["Orchestration"]),
        tests("Overlay", ["Overlay"]),
        tests("RaftCore", ["RaftCore"]),
        tests("Scheduling", ["Scheduling"]),
        tests("SwarmModel", ["SwarmModel"], exclude: ["Fixtures"]),
        tests("SwarmStore", ["SwarmStore"]),
        tests("SwarmWorld", ["SwarmWorld", "ClusterFuzzer"]),
    ],
    "Engine": [
        tests(
            "Compose",
            ["Compose", "DockerCommands", "EngineClient", "ProgramKit"],
            exclude: ["Cases"]
        ),
        tests("DockerCommands", ["DockerCommands"]),
        tests("ServerAPI", ["ServerAPI"]),
        tests(
            "EngineClient",
            ["EngineClient", "EngineServer", "Hosting", "ProgramKit", nioEmbedded],
            exclude: ["Fixtures"]
        ),
        tests("EngineServer", ["EngineServer", "Hosting", "ProgramKit", nioEmbedded]),
    ],
    "Runtime": [
        tests("Hosting", ["Hosting"], exclude: ["Fixtures"]),
        tests("LocalReplicas", ["LocalReplicas", "ProgramKit", "ReplicaRunner"]),
        tests("PortBalancing", ["PortBalancing", nioEmbedded]),
    ],
    "Operations": [
        tests("NodeAccess", ["NodeAccess", "Hosting", "ProgramKit", "Reports"]),
        tests("Operations", ["Operations", "Stacks", "SwarmWorld", "MirrorKit", "UndoKit"]),
        tests("Stacks", ["Sending", "Stacks", "Hosting", "Localization"]),
    ],
    "Console": [

        tests("ConfigFile", ["ConfigFile"]),
        tests(
            "Console",
            ["CLI", "Console", "Forecasting", "MirrorKit", "ProgramKit", "ScreenKit"],
            exclude: ["Screens"]
        ),
        tests("ConsoleLoop", ["ConsoleLoop", "ScreenKit"]),
        tests("Curses", ["Curses", "TerminalKit"]),
        tests("Theming", ["Theming"], exclude: ["Cards"]),
    ],
    "Training": [
        tests("Classroom", ["Classroom", "ProgramKit"]),
        tests("Lessons", ["Lessons", "SwarmWorld"]),
        tests("Recording", ["Recording", "Hosting", "JourneyKit"], exclude: ["Fixtures"]),
    ],
    "CLI": [
        tests("CLI", ["skep", "Agreement", "ProgramKit", "FlawedServer"]),
        tests("EndToEnd", ["skep", "JourneyKit"], exclude: ["Released"]),
    ],
    "RealEngines": [
        tests("Contract", ["skep", "ProgramKit"], exclude: ["Scripts"]),
        tests("Lab", ["skep", "Agreement"]),
    ],
    "Tools": [
        tests("Agreement", ["Agreement", "skep"]),
        tests("ClusterFuzzer", ["ClusterFuzzer"]),
        tests("Tidy", []),
        parserTests,
    ],
    "Kits": [
        tests("JourneyKit", ["JourneyKit"]),
        tests("ProgramKit", ["ProgramKit"]),
        tests("TerminalKit", ["TerminalKit"]),
    ],
]
let suites = suitesByLayer.flatMap { layer($0.key, in: "Tests", $0.value) }

let package = Package(
    name: "skep",
    products: [
        .executable(name: "skep", targets: ["skep"]),
        .executable(name: "skep-bench", targets: ["Bench"]),
        .executable(name: "skep-casts", targets: ["CastCommand"]),
        .executable(name: "skep-simulate", targets: ["FuzzCommand"]),
    ],
    dependencies: [
        .package(url: "https://github.com/apple/swift-argument-parser", exact: "1.8.2"),
        .package(url: "https://github.com/apple/swift-collections", exact: "1.6.0"),
        .package(url: "https://github.com/apple/swift-nio", exact: "2.101.2"),
    ],
    targets: layers + program + tools + testSupport + suites,
    cxxLanguageStandard: .cxx17
)

/// The targets that release builds do not optimize, besides the test suites.
///
/// Optimization makes a target compile four times as long. None of these runs for each frame, task
/// or request of a large cluster.
let unoptimized: Set = [
    "CLI", "Classroom", "Compose", "ConfigFile", "ContainerShell", "DockerCommands", "Lessons",
    "Grammar", "Machines", "NodeAccess", "Procedures", "Sending", "Stacks",
    "Agreement", "CastCommand", "FuzzCommand", "JourneyKit", "ProgramKit", "ScreenReview",
]
/// The targets that get Swift's optimizations, but not LLVM's.
///
/// Almost half of their code copies large structs, which LLVM takes long to optimize.
let partlyOptimized: Set = ["Console", "ConsoleLoop"]
/// Large targets whose interface a separate job emits, so that editing a function keeps it the same.
///
/// The targets that import them then need no rebuild. The job checks each declaration again.
let oftenEdited: Set = [
    "CLI", "Console", "Localization", "Operations", "Procedures", "Reports", "Stacks",
]
for target in package.targets where target.swiftSettings != nil {
    var flags = oftenEdited.contains(target.name) ? [] : ["-no-emit-module-separately-wmo"]
    // Cross-module optimization prevents that job, and helps only the inlinable types of Basics.
    if target.name != "Basics" { flags += ["-disable-cmo"] }
    if target.isTest || unoptimized.contains(target.name) {
        // Otherwise each file compiles its own copy of the helpers that the compiler generates.
        flags += ["-Onone", "-Xfrontend", "-enable-single-module-llvm-emission"]
    }
    if partlyOptimized.contains(target.name) { flags += ["-Xfrontend", "-disable-llvm-optzns"] }
    target.swiftSettings?.append(.unsafeFlags(flags, .when(configuration: .release)))
}

// `SKEP_TESTS=Compose,Tidy swift test` builds only those suites and the targets that they need.
if let chosen = Context.environment["SKEP_TESTS"], !chosen.isEmpty {
    var needed = Set(chosen.split(whereSeparator: ", ".contains).map { "\($0)Tests" })
    for name in needed where !suites.contains(where: { $0.name == name }) {
        fatalError("SKEP_TESTS: there is no directory Tests/*/\(name)")
    }
    var count = 0
    while count < needed.count {
        count = needed.count
        for target in package.targets where needed.contains(target.name) {
            needed.formUnion(target.dependencyNames)
        }
    }
    package.targets.removeAll { !needed.contains($0.name) && $0.type != .plugin }
    package.products.removeAll { $0.name != "skep" || !needed.contains("skep") }
}

// As a dependency, skep would pass its static linker flags on to the tests.
for suite in suites where !linking.isEmpty {
    suite.dependencies = suite.dependencies.map {
        if case .byNameItem("skep", _) = $0 { "CLI" } else { $0 }
    }
}

// SwiftPM rebuilds a target only if a direct dependency has changed. Code that uses a struct of an
// indirect one would keep its old layout and crash, so each library that it can import is listed.
let libraries = package.targets.filter { $0.type == .regular }
for target in package.targets where target.swiftSettings != nil {
    var known = Set(target.dependencyNames)
    var pending = target.dependencyNames
    while let next = pending.popLast() {
        let indirect = libraries.first { $0.name == next }?.dependencyNames ?? []
        for name in indirect where known.insert(name).inserted {
            pending.append(name)
            target.dependencies.append(.byName(name: name))
        }
    }
}

extension Target {
    var dependencyNames: [String] {
        dependencies.compactMap { if case .byNameItem(let name, _) = $0 { name } else { nil } }
    }
}
