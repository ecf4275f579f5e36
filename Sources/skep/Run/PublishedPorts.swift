import ClusterSession
import Reach

/// Published ports of a simulated cluster without a screen: each is told where it opens.
struct PublishedPorts {
    private let sites: PublishedSites
    private let work: Task<Void, Never>

    /// Opens them, and all that services publish from now on.
    init(of session: any ClusterSession) {
        let sites = PublishedSites(session: session)
        self.sites = sites
        work = Task {
            await sites.openAll { site, news in
                switch news {
                case .open: print("port \(site.published) is open at \(site.address)")
                case .refused(let words): print(words)
                case .visit: return
                }
                StandardOutput.flush()
            }
        }
    }

    func close() async {
        work.cancel()
        await sites.close()
    }
}
