//! No password is lost in silence.

use std::fs;

use serde_json::json;
use stories::Process;

use super::{Site, person};

const PASSWORD: &str = "green kettle 42";
const METEOR: &str = "$2b$05$EUUGe3bQH45EZszqXx8qmebfLf1/PyldbHppLv8EHhIV43MjY6Puq";
/// From Spring, Werkzeug, passlib and WordPress.
const HASHES: [&str; 4] = [
    "{bcrypt}$2a$10$v7d2wPlA6NDWsfG0MqiAmuj.FCLylqiSEz17uX8iuPS.OcB8vMEai",
    "scrypt:32768:8:1$1KZzBpvEYgMyy87J$73dee8d354bc74cf837b1319b7c475e3a4ee62ca9f1de22b589c784f573ad1a57c064f70db6afbd6d72da3a6abdca5981fcd06a5424146213ebe5f4b702c3d89",
    "$pbkdf2-sha256$29000$ay3lPAeg1BpDyPlfa81Zyw$8NagwTSTO.Be5.xA4ep6.EcMz6Kss38WucmMWglIHN8",
    "$wp$2y$05$nPBdSVk01lXgfy7tCI2DR.SaJWHgN96.kfc/m8TIm/HrZGNHTMFHa",
];
const PHPASS: &str = "$P$BrQ/S7QYkDix0MRoxlLMa3EeVV8yXd.";

/// Imports a text, with `PASSWORD` as the input. Returns all output, as an error if the command fails.
async fn import(site: &Site, format: &str, text: &str, options: &str) -> Result<String, String> {
    fs::write(site.path("people"), text).unwrap();
    let [file, folder] = ["people", "."].map(|name| site.path(name).display().to_string());
    let mut arguments = vec!["users", "import", &file, "--data-dir", &folder];
    arguments.extend(["--format", format, "--source", format]);
    arguments.extend(options.split_whitespace());
    let output = Process::run(&arguments, &[], PASSWORD).await;
    let text = String::from_utf8([output.stdout, output.stderr].concat()).unwrap();
    assert!(!text.contains(PASSWORD) && !text.contains(PHPASS), "{text}");
    if output.status.success() { Ok(text) } else { Err(text) }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_dry_run_counts_losses_and_tries_a_password() {
    let site = Site::on_sqlite().await;
    let mut table = format!("id;email;password;mfa_enabled\nm;m@example.com;{METEOR};\n");
    table += &format!("n;n@example.com;;1\no;o@example.com;{};\n", super::HASH);
    table.extend((0..30).map(|it| format!("{it};p{it}@example.com;{PHPASS};\n")));
    let run = async |options: &str| {
        let options = format!("--dry-run --allow-lost-factors --try-password {options}");
        import(&site, "csv", &table, &options).await
    };
    let output = run("m@example.com").await.unwrap_err();
    for expected in [
        "27 × warning: password_hash is left out",
        "new accounts without a password: 31",
        "1 × the row has no hash",
        "people who lose a second factor: 1\n  1 × MFA without a TOTP secret",
        "add --meteor",
    ] {
        assert!(output.contains(expected), "{expected}:\n{output}");
    }
    assert_eq!(output.matches("): warning: password_hash").count(), 3, "{output}");

    let output = run("M@example.com --meteor --all-messages").await.unwrap();
    assert!(output.contains("matches its hash"), "{output}");
    assert_eq!(output.matches("): warning: password_hash").count(), 30, "{output}");
    assert!(run("o@example.com").await.unwrap_err().contains("pepper"));
    assert!(run("n@example.com").await.unwrap_err().contains("no accepted row"));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: cargo xtask test --all"]
async fn people_sign_in_with_the_hashes_of_other_systems() {
    let site = Site::on_sqlite().await;
    let mut table = "id,email,email_verified_at,password\n".to_owned();
    for (index, hash) in HASHES.iter().enumerate() {
        table += &format!("{index},p{index}@example.com,2024-01-02 03:04:05,{hash}\n");
    }
    import(&site, "csv", &table, "").await.unwrap();
    let line = person("4", "p4", json!({ "password_hash": METEOR, "display_name": null }));
    import(&site, "usher", &line.to_string(), "--meteor").await.unwrap();

    let plug_in = json!({
        "type": "password",
        "secretData": r#"{"value": "$2y$05$ZyQJEJYJqHu2ek9aQzLAdugRLrtPG/6Di7QcIMeAGRDEtkNKLJKOi", "salt": ""}"#,
        "credentialData": r#"{"hashIterations": 5, "algorithm": "bcrypt"}"#,
    });
    let old = json!({
        "type": "password",
        "algorithm": "pbkdf2-sha256",
        "hashIterations": 27_500,
        "hashedSaltedValue": "mtrGgwtEpe6mQlLFWAxqAKYQ0ARYEI848yi+HujUcVt4wT6uLFERKmRBwoH650yb8V0elG8qSM2H7GVC3Ukfag==",
        "salt": "HlS/CODNcx0AVcUg4WR3mg==",
    });
    let users = [("p5@example.com", plug_in), ("p6@example.com", old)].map(|(email, it)| {
        json!({ "email": email, "emailVerified": true, "enabled": true, "credentials": [it] })
    });
    let realm = json!({ "realm": "mill", "users": users });
    import(&site, "keycloak", &realm.to_string(), "").await.unwrap();
    for index in 0..7 {
        site.sign_in(&format!("p{index}@example.com"), PASSWORD).await.expect(201);
    }
}
