/// Stores a large value on the heap, because the compiler needs minutes for tuples that contain it.
@propertyWrapper
struct OnHeap<Value: Sendable>: Sendable {
    private var storage: [Value]

    init(wrappedValue: Value) { storage = [wrappedValue] }

    var wrappedValue: Value {
        get { storage[0] }
        _modify { yield &storage[0] }
    }
}
