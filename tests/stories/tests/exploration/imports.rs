//! `usher users import`, which works on the databases from a process of its own.

use std::num::NonZeroU32;

use aws_lc_rs::pbkdf2;
use base64::{Engine as _, prelude::BASE64_STANDARD};
use serde_json::json;
use stories::{PASSWORD, Process};

use crate::{
    oracle::{Outcome, Stop},
    truth::{Address, Person},
    world::{World, trace},
};

/// The ways in that an imported person brings along.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Credentials {
    Password,
    None,
    /// A password, at an address that the source has not verified.
    Unverified,
}

impl World {
    pub async fn import(
        &mut self,
        who: Person,
        address: Address,
        credentials: Credentials,
    ) -> Outcome {
        let has_password = credentials != Credentials::None;
        let line = json!({
            "type": "person",
            "subject": format!("{who:?}"),
            "display_name": format!("{who:?}"),
            "email": address.email(),
            "email_verified": credentials != Credentials::Unverified,
            "password_hash": if has_password { password_hash() } else { String::new() },
        });
        let folder = self.services.folder.path().to_str().expect("a path");
        let file = format!("{folder}/people.jsonl");
        std::fs::write(&file, format!("{line}\n")).expect("a file");
        let arguments = ["users", "import", &file, "--source", "old", "--data-dir", folder];
        let output = Process::run(&arguments, &[], "").await;
        let errors = String::from_utf8_lossy(&output.stderr);
        trace(format_args!("import: {}{errors}", String::from_utf8_lossy(&output.stdout)));
        if !output.status.success() {
            assert!(errors.contains("some rows are refused"), "{errors}");
            return Err(Stop::Refused);
        }

        let known = self.truth.accounts.len();
        self.settle().await;
        self.truth.imported.insert(who);
        let mut accounts = self.truth.accounts.iter_mut().enumerate();
        let (index, account) = accounts
            .find(|(_, account)| account.shown.address == Some(address))
            .expect("an account");
        account.holder = Some(who);
        account.had_password |= has_password && index >= known;
        Ok(())
    }
}

/// Returns the hash of the password as Django stores it.
fn password_hash() -> String {
    let iterations = NonZeroU32::new(1_000).expect("a number");
    let mut key = [0; 32];
    let salt = "seasalt12345";
    pbkdf2::derive(
        pbkdf2::PBKDF2_HMAC_SHA256,
        iterations,
        salt.as_bytes(),
        PASSWORD.as_bytes(),
        &mut key,
    );
    format!("pbkdf2_sha256${iterations}${salt}${}", BASE64_STANDARD.encode(key))
}
