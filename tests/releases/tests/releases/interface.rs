//! Programs that were written against a release go on working.

use std::{collections::BTreeSet, fs};

use releases::interface::{broken, list, takes};
use stories::binary;

/// What has changed on purpose since a release, each with the reason.
const ON_PURPOSE: &[&str] = &[
    // It told the inviter that an account is locked. Now the invitation is sent.
    "gone: POST /api/organisation-invitations 409 ACCOUNT_UNUSABLE",
    // The document declares each field once, here in the body. The query still works, as the stories show.
    "gone: POST /api/access-requests ?organisation_id uuid",
    "gone: POST /api/organisation-invitations ?organisation_id uuid",
    // The field stays, and still takes a UUID. It is now declared as any text, which directories have always taken.
    "gone: PATCH /api/directories/{id} body.client_id uuid",
    "gone: POST /api/directories body.client_id uuid",
    "gone: POST /api/organisations/{id}/applications body.client_id uuid",
];

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_present_version_offers_what_each_release_offered() {
    let program = binary();
    let present = list(&program).await.expect("the interface");
    let is_taken = |fact: &str| takes(&program, fact).expect("an answer");
    let mut releases = 0;
    let mut unused = ON_PURPOSE.to_vec();
    for folder in fs::read_dir(env!("CARGO_MANIFEST_DIR")).expect("the releases") {
        let folder = folder.expect("a release").path();
        let Ok(release) = fs::read_to_string(folder.join("interface.txt")) else { continue };
        releases += 1;
        let release = release.lines().map(str::to_owned).collect();
        let mut broken = broken(&release, &present, is_taken);
        unused.retain(|change| !broken.iter().any(|it| it == change));
        broken.retain(|change| !ON_PURPOSE.contains(&change.as_str()));
        assert!(
            broken.is_empty(),
            "Programs that were written against {} break, because this has changed:\n  {}\n\
             Keep the old form, as an alias that the documents do not show. If the change corrects a \
             mistake, or a new default is better for everybody, add it to ON_PURPOSE in {} with the reason.",
            folder.file_name().unwrap_or_default().display(),
            broken.join("\n  "),
            file!(),
        );
    }
    assert!(releases > 0, "no release has an interface.txt");
    assert_eq!(unused, [""; 0], "these lines of ON_PURPOSE are not needed");
}

/// Compares two interfaces. The later version also takes what is in `aliases`.
fn compare(release: &[&str], present: &[&str], aliases: &[&str]) -> Vec<String> {
    let set = |facts: &[&str]| facts.iter().map(|fact| (*fact).to_owned()).collect::<BTreeSet<_>>();
    broken(&set(release), &set(present), |fact| aliases.contains(&fact))
}

#[test]
fn each_kind_of_loss_is_found() {
    let release = [
        "GET /api/me",
        "GET /api/me 200.id string",
        "GET /api/me 200.status \"active\"",
        "GET /api/me 404 USER_NOT_FOUND",
        "GET /api/me ?view \"full\"",
        "USHER_LISTEN",
        "USHER_LISTEN read by gateway",
        "USHER_SECRET_KEY_FILE",
        "openid scopes_supported email",
        "usher exits with 2 after an unknown option",
        "usher outbox status",
        "usher outbox status --limit <LIMIT>",
        "usher outbox status --limit default 50",
        "usher outbox status --output json",
        "usher outbox status prints [].waiting",
    ];
    assert_eq!(compare(&release, &release, &[]), [""; 0]);
    for (index, gone) in release.iter().enumerate() {
        let mut present = release.to_vec();
        present.remove(index);
        assert_eq!(compare(&release, &present, &[]), [format!("gone: {gone}")]);
    }
}

#[test]
fn more_may_be_offered_but_not_demanded() {
    let release = [
        "GET /api/me 200.name string",
        "POST /api/users",
        "POST /api/users body.address.street string",
        "POST /api/users body.email string",
        "usher serve mailer",
        "usher users list",
    ];
    for (new, is_break) in [
        ("GET /api/me 200.name may be null", true),
        ("GET /api/me 200.names may be null", false),
        ("POST /api/users body requires email", true),
        ("POST /api/users body.address requires town", true),
        ("POST /api/users body.phone requires number", false),
        ("POST /api/users body.phone.number string", false),
        ("POST /api/users requires a token", true),
        ("POST /api/users/{id} requires a token", false),
        ("usher serve mailer requires USHER_SMTP_URL", true),
        ("usher users list requires --organisation", true),
        ("usher users show requires <ID>", false),
    ] {
        let present = [&release[..], &[new]].concat();
        let expected = if is_break { vec![format!("new: {new}")] } else { Vec::new() };
        assert_eq!(compare(&release, &present, &[]), expected);
        // The opposite is a relief, or the loss of something that is promised.
        let is_promise = new.ends_with("string");
        assert_eq!(compare(&present, &release, &[]).is_empty(), !is_promise, "{new}");
    }
}

#[test]
fn a_name_may_change_if_the_old_one_is_still_taken() {
    let release = [
        "USHER_BUS",
        "USHER_BUS default memory:",
        "usher users list --max <COUNT>",
        "usher users list --max default 50",
        "usher users list requires --max",
    ];
    let present = [
        "USHER_BUS_URL",
        "USHER_BUS_URL default memory:",
        "usher users list --limit <COUNT>",
        "usher users list --limit default 50",
        "usher users list requires --limit",
    ];
    let gone = ["gone: USHER_BUS", "gone: usher users list --max <COUNT>"];
    assert_eq!(compare(&release, &present, &[]), gone);
    assert_eq!(compare(&release, &present, &["USHER_BUS", release[2]]), [""; 0]);
}

#[test]
fn the_program_says_what_it_takes() {
    let program = binary();
    for (fact, is_taken) in [
        ("usher invitations list", true),
        ("usher invitations list --limit <COUNT>", true),
        ("usher invitations list --state pending", true),
        ("usher invitations list --state lost", false),
        ("usher invitations list --recursive", true),
        ("usher invitations list --maximum <COUNT>", false),
        ("usher invitations list <ID>", false),
        ("usher invitations show", false),
        ("usher deliveries resend <IDS> <IDS>", true),
        ("USHER_BUS_URL", true),
        ("USHER_BUS", false),
        ("USHER_BUS_URL_FILE", true),
        ("USHER_LISTEN_FILE", false),
        ("GET /api/me", false),
    ] {
        assert_eq!(takes(&program, fact).expect("an answer"), is_taken, "{fact}");
    }
}
