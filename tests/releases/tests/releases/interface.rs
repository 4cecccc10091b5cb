//! Programs that follow the last release's manual go on working, apart from the breaks in `breaks.txt`.

use std::{collections::BTreeSet, fs};

use releases::interface::{broken, list};
use stories::binary;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_present_version_offers_what_the_last_release_offered() {
    let read = |file| fs::read_to_string(format!("{}/{file}", env!("CARGO_MANIFEST_DIR")));
    let release = read("last/interface.txt").expect("the last release's interface");
    let release = release.lines().map(str::to_owned).collect();
    let present = list(&binary()).await.expect("the interface");
    let broken = BTreeSet::from_iter(broken(&release, &present));
    let accepted = read("breaks.txt").expect("the accepted breaks");
    let accepted =
        accepted.lines().filter(|line| line.starts_with("gone: ") || line.starts_with("new: "));
    let accepted = BTreeSet::from_iter(accepted.map(str::to_owned));
    let differences = Vec::from_iter(broken.symmetric_difference(&accepted).map(String::as_str));
    assert!(
        differences.is_empty(),
        "These are breaks that tests/releases/breaks.txt lacks, or lines of it that are no breaks:\n{}\n\
         Undo a break, unless users gain from it. Then list it, and give the upgrade step in CHANGELOG.md.",
        differences.join("\n"),
    );
}

fn compare(release: &[&str], present: &[&str]) -> Vec<String> {
    let set = |facts: &[&str]| facts.iter().map(|fact| (*fact).to_owned()).collect::<BTreeSet<_>>();
    broken(&set(release), &set(present))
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
    assert_eq!(compare(&release, &release), [""; 0]);
    for (index, gone) in release.iter().enumerate() {
        let mut present = release.to_vec();
        present.remove(index);
        assert_eq!(compare(&release, &present), [format!("gone: {gone}")]);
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
        assert_eq!(compare(&release, &present), expected);
        // The opposite is a relief, or the loss of something that is promised.
        let is_promise = new.ends_with("string");
        assert_eq!(compare(&present, &release).is_empty(), !is_promise, "{new}");
    }
}

#[test]
fn a_lost_name_is_one_break() {
    let release = ["USHER_BUS", "USHER_BUS default memory:", "USHER_BUS_URL"];
    assert_eq!(compare(&release, &[]), ["gone: USHER_BUS", "gone: USHER_BUS_URL"]);
}
