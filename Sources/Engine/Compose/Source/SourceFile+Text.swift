import Basics

extension SourceFile {
    /// The maximum size of a Compose file in bytes.
    static let maximumSize = 1_048_576

    func checkSize() throws(ComposeError) {
        guard bytes.count <= Self.maximumSize else {
            throw .tooLarge(file: path, bytes: bytes.count, limit: Self.maximumSize)
        }
    }

    var text: String {
        get throws(ComposeError) {
            try checkSize()
            do throws(TextFile.EncodingError) { return try TextFile.text(of: bytes) } catch {
                throw .encoding(error.description, at: FileLocation(file: path, line: error.line))
            }
        }
    }
}
