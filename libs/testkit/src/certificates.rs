//! Certificates in PEM for servers at 127.0.0.1 and their clients. They are valid for 100 years.
//!
//! The folders `certificates/first` and `certificates/second` have the files that cert-manager writes.

use std::path::{Path, PathBuf};

/// An authority, and a certificate with its key that it has signed.
#[derive(Clone, Copy, Debug)]
pub struct Certificates {
    /// The certificate of the authority.
    pub authority: &'static str,
    /// The certificate of a server or client.
    pub certificate: &'static str,
    /// The key of that certificate.
    pub key: &'static str,
}

impl Certificates {
    /// Writes the certificate, its key and the authority to a folder, and returns their paths in this order.
    ///
    /// # Panics
    ///
    /// The folder cannot be written.
    pub fn write(&self, folder: &Path) -> [PathBuf; 3] {
        let files =
            [("tls.crt", self.certificate), ("tls.key", self.key), ("ca.crt", self.authority)];
        files.map(|(name, pem)| {
            let path = folder.join(name);
            std::fs::write(&path, pem).expect("a file");
            path
        })
    }
}

macro_rules! folder {
    ($name:literal) => {
        Certificates {
            authority: include_str!(concat!("../certificates/", $name, "/ca.crt")),
            certificate: include_str!(concat!("../certificates/", $name, "/tls.crt")),
            key: include_str!(concat!("../certificates/", $name, "/tls.key")),
        }
    };
}

/// The private servers of a test run have the first.
pub const FIRST: Certificates = folder!("first");
/// Another authority signed the second.
pub const SECOND: Certificates = folder!("second");
/// A self-signed certificate that ended in 2020, beside the first authority.
pub const EXPIRED: Certificates = Certificates {
    certificate: include_str!("../certificates/expired/tls.crt"),
    key: include_str!("../certificates/expired/tls.key"),
    ..FIRST
};
