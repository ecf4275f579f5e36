import Basics
import Ciphers
import SwarmModel

/// The swarm's root CA certificate, which is a valid self-signed certificate.
///
/// Simulated nodes have no keys (OBJ-35), so the CA signs no other certificate. The certificate
/// exists so that clients can see it change after a rotation. It is derived from the swarm's ID and
/// rotation count, so it is not stored.
struct RootCertificate: Sendable {
    let tls: EngineTLSInfo

    /// Creates a cluster's root certificate.
    ///
    /// Returns `nil` if no key can be generated.
    ///
    /// - Parameters:
    ///   - cluster: the cluster that the certificate belongs to.
    ///   - epoch: the wall-clock time of ``Moment/zero``.
    init?(of cluster: Cluster, epoch: WallTime) {
        let seed = SHA256.digest(
            of: Array("skep root \(cluster.id) \(cluster.spec.certificateRotations)".utf8)
        )
        let start = (epoch + (cluster.meta.createdAt - .zero)).seconds
        guard let made = OwnCertificate.authority("swarm-ca", seed: seed, start: start) else {
            return nil
        }
        tls = EngineTLSInfo(
            trustRoot: String(decoding: made.pem, as: UTF8.self),
            issuerSubject: Base64.encode(made.subject),
            issuerPublicKey: Base64.encode(made.publicKey)
        )
    }
}
