import Basics
import ClusterSession
import Console
import ConsoleLoop
import Curses
import EngineServer
import Hosting
import Procedures

extension ConsoleRun {
    /// Opens the console on a local cluster, whose replicas are real processes or containers.
    func open(_ local: LocalCluster, nodes: Int) async throws {
        if !options.serving.tlsverify, let address = options.serving.listen,
            case .tcp = try ServeAddress.parse(address)
        {
            throw RunError(
                """
                any client of \(address) could run programs as your user: use --listen \
                unix:///PATH or --tlsverify
                """
            )
        }
        if options.view.isPlain { return try await report(local, nodes: nodes) }
        let theme = try loadTheme(for: LocalCluster.name)
        // Open the screen first, so that no replicas start if the terminal is unusable.
        let screen = try openScreen(theme: theme)
        do {
            let opened = try await local.open(options.cluster, nodes: nodes)
            let session = HostSession(opened.host)
            let serving = try await serve(session)
            var start = await start(
                session,
                on: screen,
                notes: opened.host.notes + (serving?.notes ?? [])
            ) {
                await serving?.stop()
                await opened.close()
            }
            start.watch = { [watch = start.watch] post in
                async let problems: Void = {
                    for await message in opened.problems {
                        post(.notice(SafeText(sanitizing: message), .warning))
                    }
                }()
                await watch(post)
                await problems
            }
            await run([start], on: screen)
        } catch {
            screen.close()
            throw RunError(error)
        }
    }

    private func report(_ local: LocalCluster, nodes: Int) async throws {
        let opened = try await local.open(options.cluster, nodes: nodes)
        let session = HostSession(opened.host)
        let serving: Serving?
        do {
            serving = try await serve(session)
        } catch {
            await opened.close()
            throw error
        }
        let reporting = Task {
            for await message in opened.problems {
                print(message)
                StandardOutput.flush()
            }
        }
        let failure = await PlainRun(session: session).run()
        reporting.cancel()
        await serving?.stop()
        await opened.close()
        if let failure { throw failure }
    }
}
