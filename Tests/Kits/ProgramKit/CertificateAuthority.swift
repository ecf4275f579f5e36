/// Two certificate authorities and certificates from both, created with `openssl`.
package struct CertificateAuthority: Sendable {
    package let directory: ScratchDirectory

    /// Creates `server` and `client` for `localhost`, `elsewhere` for another host, the expired
    /// `late`, `stranger`, which the other authority signs, and `branch`, which `intermediate` signs.
    ///
    /// - Throws: a ``ProgramError`` with OpenSSL's error output.
    package init() async throws {
        directory = try ScratchDirectory("tls")
        let script = """
            echo 'subjectAltName=DNS:localhost,IP:127.0.0.1' > names
            echo 'subjectAltName=DNS:elsewhere' > other-names
            new='openssl req -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes'
            for authority in ca other-ca; do
              $new -x509 -days 2 -subj /CN=$authority \\
                -keyout $authority-key.pem -out $authority.pem
            done
            echo 'basicConstraints=critical,CA:true' > authority-names
            for name in server client stranger elsewhere late intermediate branch; do
              authority=ca names=names days=2
              case $name in
                stranger) authority=other-ca;;
                elsewhere) names=other-names;;
                late) days=0;;
                intermediate) names=authority-names;;
                branch) authority=intermediate;;
              esac
              $new -subj /CN=$name -keyout $name-key.pem -out $name.csr
              openssl x509 -req -in $name.csr -days $days -extfile $names -CAcreateserial \\
                -CA $authority.pem -CAkey $authority-key.pem -out $name.pem
            done
            openssl pkey -aes256 -passout pass:secret -in client-key.pem -out locked-key.pem
            """
        let result = try await Command(["sh", "-ec", script], directory: directory.path).run()
        guard result.code == 0 else { throw ProgramError(result.errors) }
    }

    /// Returns the path of a certificate or key, such as `client` or `client-key`.
    package func file(_ name: String) -> String { "\(directory.path)/\(name).pem" }
}
