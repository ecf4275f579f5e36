import Basics
import SwarmModel
import Testing

@Suite struct JSONEditingTests {
    private func tree(_ text: String) throws -> JSONValue {
        try JSONValue(bytes: Array(text.utf8))
    }

    @Test func `preserves unchanged fields, including unknown fields`() throws {
        let spec = try tree(
            #"{"Name":"web","Sysctls":{"a":"1"},"Mode":{"Replicated":{"Replicas":3}}}"#
        )
        let before = try tree(#"{"Name":"web","Mode":{"Replicated":{"Replicas":3}}}"#)
        let after = try tree(#"{"Name":"web","Mode":{"Replicated":{"Replicas":5}}}"#)
        let expected = try tree(
            #"{"Name":"web","Sysctls":{"a":"1"},"Mode":{"Replicated":{"Replicas":5}}}"#
        )
        #expect(spec.applying(changeFrom: before, to: after) == expected)
    }

    @Test func `removes only the key that was removed`() throws {
        let spec = try tree(#"{"Labels":{"a":"1","b":"2"},"Else":true}"#)
        let before = try tree(#"{"Labels":{"a":"1","b":"2"}}"#)
        let after = try tree(#"{"Labels":{"b":"2"}}"#)
        let changed = spec.applying(changeFrom: before, to: after)
        #expect(changed == (try tree(#"{"Labels":{"b":"2"},"Else":true}"#)))
    }

    @Test func `does not send defaults that skep fills in unless they were changed`() throws {
        let spec = try tree(#"{"Name":"web"}"#)
        let before = try tree(#"{"Name":"web","Init":false}"#)
        let after = try tree(#"{"Name":"shop","Init":false}"#)
        #expect(spec.applying(changeFrom: before, to: after) == (try tree(#"{"Name":"shop"}"#)))
    }

    @Test func `a block that becomes empty keeps its unknown fields`() throws {
        let spec = try tree(
            #"{"Resources":{"Limits":{"Pids":9},"SwapBytes":5},"Mode":{"Global":{}}}"#
        )
        let before = try tree(#"{"Resources":{"Limits":{"Pids":9}},"Mode":{"Global":{}}}"#)
        let after = try tree(#"{"Mode":{"Replicated":{}}}"#)
        #expect(
            spec.applying(changeFrom: before, to: after)
                == (try tree(#"{"Resources":{"SwapBytes":5},"Mode":{"Replicated":{}}}"#))
        )
    }

    /// List elements such as mounts, networks and ports may have fields that skep does not know.
    @Test func `a list element keeps its unknown fields`() throws {
        let spec = try tree(#"{"Mounts":[{"Target":"/a","New":1},{"Target":"/b","New":2}]}"#)
        let before = try tree(#"{"Mounts":[{"Target":"/a"},{"Target":"/b"}]}"#)
        func changed(_ after: String) throws -> String {
            try OrderedJSON.compact(spec.applying(changeFrom: before, to: try tree(after)))
        }
        #expect(
            try changed(#"{"Mounts":[{"Target":"/b","ReadOnly":true},{"Target":"/c"}]}"#)
                == #"{"Mounts":[{"Target":"/b","New":2,"ReadOnly":true},{"Target":"/c"}]}"#
        )
        #expect(
            try changed(#"{"Mounts":[{"Target":"/c"},{"Target":"/a"},{"Target":"/b"}]}"#)
                == #"{"Mounts":[{"Target":"/c"},{"Target":"/a","New":1},{"Target":"/b","New":2}]}"#
        )
        #expect(try changed(#"{}"#) == "{}")
    }

    @Test func `drops an element that was removed from a list`() throws {
        let spec = try tree(#"{"Env":["A=1","B=2"]}"#)
        let after = try tree(#"{"Env":["A=1"]}"#)
        #expect(spec.applying(changeFrom: spec, to: after) == after)
    }

    @Test func `preserves numbers exactly`() throws {
        let text = #"{"a":18446744073709551615,"b":-9223372036854775808,"c":0.2,"d":1000000000}"#
        #expect(try OrderedJSON.compact(tree(text)) == text)
    }

    @Test func `ignores key order in comparisons and preserves it in edits`() throws {
        let spec = try tree(#"{"b":{"y":1,"x":2},"a":[1]}"#)
        let before = try tree(#"{"a":[1],"b":{"x":2,"y":1}}"#)
        let after = try tree(#"{"a":[1,2],"b":{"y":1,"x":2}}"#)
        #expect(spec.isEquivalent(as: before))
        #expect(!spec.isEquivalent(as: after))
        #expect(
            try OrderedJSON.compact(spec.applying(changeFrom: before, to: after))
                == #"{"b":{"y":1,"x":2},"a":[1,2]}"#
        )
    }
}
