//! Mutual TLS 1.3: between nodes, and between operators and the admin API (ADR 0011).
//!
//! A cluster has its own certificate authority, or two while one replaces the other. Both sides of a
//! connection show a certificate signed by it, and the names in the certificate state what its holder may do:
//! a node is `node-<id>.<cluster>.usher`. So a node's certificate is not accepted for another node or another
//! cluster.
//!
//! Certificates can be replaced while the process runs ([`Tls::reload`]): open connections stay open, new
//! ones use the new certificate.

mod connection;
mod files;
mod names;
mod verifier;
mod x509;

pub use connection::{ClientCertificate, TlsConnection, accept};
pub use files::{Expiry, Tls, TlsError, TlsFiles};
pub use names::{node_name, role_name};
