//! Old and new processes can share a broker.

use std::{collections::BTreeSet, fs};

use releases::queues::list;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs RabbitMQ: cargo xtask test"]
async fn queues_have_the_names_and_arguments_of_the_last_release() {
    let released = fs::read_to_string(concat!(env!("CARGO_MANIFEST_DIR"), "/last/queues.txt"));
    let released = released.expect("the last release's queues");
    let released = BTreeSet::from_iter(released.lines().map(str::to_owned));
    let program = stories::binary();
    let present = list(&program, |present| released.is_subset(present)).await;
    let missing: Vec<_> = released.difference(&present).cloned().collect();
    assert!(
        missing.is_empty(),
        "Processes of a release declare these. Do not rename or change them:\n  {}",
        missing.join("\n  ")
    );
}
