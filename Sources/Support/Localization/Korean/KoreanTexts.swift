/// The Korean texts, one file for each folder of the console: an English line, and below it what stands for it.
///
/// Names of the field that the engine itself prints (`Ready`, `running`, `drain` as a value) stay as
/// they are, as does what is typed; what is said about them is Korean.
enum KoreanTexts {
    static let all = [
        activity,
        admission,
        app,
        checks,
        commandLine,
        dashboard,
        dialogs,
        drawing,
        errors,
        forecast,
        forward,
        keys,
        learn,
        logs,
        networks,
        nodeStorage,
        nodes,
        postMortem,
        access,
        rebalance, canary, probe, maintenance, incident,
        rollout,
        safeDrain,
        services,
        settings,
        shared,
        specs,
        stacks,
        storage,
        swarm,
        tables,
        tabs,
        tasks,
        text,
        textPages,
        time,
        usage,
    ]
}
