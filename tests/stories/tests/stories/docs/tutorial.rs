//! Runs the commands of the tutorial as they stand.

use stories::Client;
use tokio::process::Command;

use super::{code_blocks, up};

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs curl, jq: cargo xtask test"]
async fn the_tutorial_prints_what_it_shows_and_ends_at_the_application() {
    let blocks = code_blocks(&super::read("docs/tutorial.md"));
    let ((_, start), blocks) = blocks.split_first().unwrap();
    assert!(super::read("README.md").contains(start), "the README starts Usher in another way");
    // The test starts the same program itself, on free ports.
    assert_eq!(start, "cargo run -- up --example --localhost\n");
    let folder = tempfile::tempdir().unwrap();
    let (_usher, ready) = up(folder.path(), &["--example", "--localhost"], &[]).await;
    let client = Client::anonymous(ready["url"].as_str().unwrap());

    let text_of = |is_command: bool| -> String {
        let chosen = blocks.iter().filter(|(language, _)| (language == "sh") == is_command);
        chosen.map(|(_, text)| text.replace("http://localhost:8080", &client.url(""))).collect()
    };
    let mut bash = Command::new("bash");
    let ran = bash.args(["-euo", "pipefail", "-c", &text_of(true)]).output().await.unwrap();
    assert!(ran.status.success(), "{}", String::from_utf8_lossy(&ran.stderr));
    let printed = String::from_utf8(ran.stdout).unwrap();
    assert_eq!(printed.trim_end(), text_of(false).trim_end());
    let (status, page) = client.open(&client.url("/example")).await;
    assert!(status == 200 && page.contains("Timetable") && page.contains("Password"), "{page}");
}
