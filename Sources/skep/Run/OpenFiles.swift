import Glibc

/// How many files and connections this program may have open at once.
///
/// Shells begin programs with 1,024, and the engines of some hundred nodes need more.
enum OpenFiles {
    private static let wanted: rlim_t = 16_384

    static func raiseLimit() {
        let resource = __rlimit_resource_t(RLIMIT_NOFILE.rawValue)
        var limit = rlimit()
        guard getrlimit(resource, &limit) == 0, limit.rlim_cur < wanted else { return }
        limit.rlim_cur = min(wanted, limit.rlim_max)
        _ = setrlimit(resource, &limit)
    }
}
