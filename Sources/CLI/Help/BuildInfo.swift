import CProgram
import CZstd
import Ciphers
import Curses
import Hosting
import Decompression
import PureCalls
import Theming
import YAMLText

/// The commit and date of this build.
enum BuildInfo {
    /// The commit hash.
    ///
    /// It is empty unless skep was built with `make`.
    static let commit = String(cString: cb_commit())
    static let date = String(cString: cb_date())

    /// The version string, such as `skep 0.1.0 (4b5a3ec0d2f1 of 2026-12-01)`.
    static var text: String {
        "skep \(Skep.version)" + (commit.isEmpty ? "" : " (\(commit) of \(date))")
    }

    /// The output of `--version --verbose`.
    static var details: String {
        let libraries = [
            "glibc \(String(cString: cportable_libc_version()))", "OpenSSL \(OpenSSL.version)",
            "SQLite \(SQLite.version)", "libyaml \(LibYAML.version)",
            "toml++ \(TOMLLibrary.version)", "zlib \(Gzip.libraryVersion)",
            "zstd \(String(cString: ZSTD_versionString()))",
            "PCRE2 \(RegularExpression.libraryVersion)", CursesScreen.library,
        ]
        let title =
            cportable_is_static()
            ? "Bundled libraries (system updates do not patch them):" : "System libraries:"
        return ([text, "", title] + libraries.map { "  " + $0 }).joined(separator: "\n")
    }
}
