//! Old and new processes can share a broker.

use std::{collections::BTreeSet, fs};

use releases::queues::list;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs RabbitMQ: cargo xtask test"]
async fn queues_have_the_names_and_arguments_of_each_release() {
    let mut released = BTreeSet::new();
    for folder in fs::read_dir(env!("CARGO_MANIFEST_DIR")).expect("the releases") {
        let file = folder.expect("a release").path().join("queues.txt");
        let queues = fs::read_to_string(file).unwrap_or_default();
        released.extend(queues.lines().map(str::to_owned));
    }
    assert!(!released.is_empty(), "no release has a queues.txt");
    let program = stories::binary();
    let present = list(&program, |present| released.is_subset(present)).await;
    let missing: Vec<_> = released.difference(&present).cloned().collect();
    assert!(
        missing.is_empty(),
        "Processes of a release declare these. Do not rename or change them:\n  {}",
        missing.join("\n  ")
    );
}
