import Foundation

/// The parser that `make fuzz-parsers` selected for this process.
private let parser = ProcessInfo.processInfo.environment["SKEP_PARSER"].flatMap(FuzzedParser.init)

/// Writes the parser's samples to the corpus, or lists the parsers if none is selected.
@c public func LLVMFuzzerInitialize(_: UnsafeRawPointer, _: UnsafeRawPointer) -> Int32 {
    guard let parser else {
        print(FuzzedParser.allCases.map(\.rawValue).joined(separator: " "))
        exit(0)
    }
    guard let corpus = ProcessInfo.processInfo.environment["SKEP_CORPUS"] else { return 0 }
    do {
        for (number, sample) in try parser.samples.enumerated() {
            try Data(sample).write(to: URL(filePath: "\(corpus)/sample-\(number)"))
        }
    } catch {
        print("Cannot write the samples: \(error)")
        exit(1)
    }
    return 0
}

@c public func LLVMFuzzerTestOneInput(_ start: UnsafePointer<UInt8>, _ count: Int) -> Int32 {
    parser?.read(Array(UnsafeBufferPointer(start: start, count: count)))
    return 0
}
