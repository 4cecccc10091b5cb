//! The checks of scim2-tester, which another maker has written from the RFCs.

use std::{collections::BTreeSet, env};

use tokio::process::Command;

use super::*;

/// The checks that create a user, for a group as its member. The tester invents a user name and a mail domain,
/// which no token of a directory may reach.
const CREATE_A_USER: [(&str, &[&str]); 17] = [
    ("check_add_attribute", &["Group", "User"]),
    ("check_remove_attribute", &["Group", "User"]),
    ("check_remove_required_attribute", &["User"]),
    ("check_replace_attribute", &["Group", "User"]),
    ("object_creation", &["User"]),
    ("object_deletion", &["User"]),
    ("object_list_with_attributes", &["Group", "User"]),
    ("object_list_with_excluded_attributes", &["Group", "User"]),
    ("object_query", &["User"]),
    ("object_query_with_attributes", &["Group", "User"]),
    ("object_query_with_excluded_attributes", &["Group", "User"]),
    ("object_query_without_id", &["User"]),
    ("object_replacement", &["Group", "User"]),
    ("object_replacement_with_invalid_syntax", &["User"]),
    ("object_replacement_without_required_attribute", &["User"]),
    ("search_with_attributes", &["Group", "User"]),
    ("search_with_excluded_attributes", &["Group", "User"]),
];

/// Runs the tester against a new platform. Returns the outcome, the name and the reason of each check.
async fn run_tester(arguments: &[&str]) -> Vec<[String; 3]> {
    let platform = Platform::on_postgres().await;
    let scim = Provisioning::at(&platform).await.scim;
    let packages = env::var_os("USHER_TEST_SCIM_TESTER").expect("`cargo xtask test` provides it");
    let mut python = Command::new("python3");
    python.arg(concat!(env!("CARGO_MANIFEST_DIR"), "/clients/scim_conformance.py"));
    python.arg(&scim.url).args(["--seed", "1"]).args(arguments).kill_on_drop(true);
    python.env("SCIM_TOKEN", &scim.token).env("PYTHONPATH", packages).env("no_proxy", "*");
    let ran = python.output().await.unwrap();
    let summary = String::from_utf8_lossy(&ran.stderr);
    assert!(summary.trim_end().ends_with(" skipped"), "{summary}");
    println!("{summary}");
    let check = |line: &str| {
        let mut columns = line.split('\t');
        [(); 3].map(|()| columns.next().expect("a column").to_owned())
    };
    String::from_utf8_lossy(&ran.stdout).lines().map(check).collect()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs PostgreSQL, Python, scim2-tester: cargo xtask test --all"]
async fn scim2_tester_is_refused_only_its_foreign_addresses() {
    let mut refused = BTreeSet::new();
    for [outcome, name, reason] in run_tester(&[]).await {
        if outcome != "passed" {
            assert!(reason.starts_with("400 invalidValue"), "{outcome} {name}: {reason}");
            assert!(reason.contains("domain"), "{name}: {reason}");
            refused.insert(name);
        }
    }
    let expected = CREATE_A_USER
        .iter()
        .flat_map(|(check, kinds)| kinds.iter().map(move |kind| format!("{check}[{kind}]")));
    assert_eq!(refused, BTreeSet::from_iter(expected));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs PostgreSQL, Python, scim2-tester: cargo xtask test --all"]
async fn scim2_tester_passes_with_addresses_at_the_domain() {
    let checks = run_tester(&["--domain", "staff.example"]).await;
    // A search of all kinds of resources at once is optional.
    let is_search = |name: &str| name.starts_with("search_with_");
    let others = checks.iter().filter(|[outcome, name, _]| {
        outcome != "passed" && !(outcome == "skipped" && is_search(name))
    });
    let others = Vec::from_iter(others);
    assert!(others.is_empty(), "{others:#?}");
    for (check, kinds) in CREATE_A_USER {
        for kind in kinds {
            let start = format!("{check}[{kind}]");
            assert!(checks.iter().any(|[_, name, _]| name.starts_with(&start)), "{start}");
        }
    }
}
