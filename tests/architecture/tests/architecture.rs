//! Applies the architecture rules to the workspace.
//!
//! The checks in `src/` document each rule, and test that it finds a violation.

use std::{sync::LazyLock, thread};

use architecture::{
    dependencies, domain, engines, features, frozen, languages, layers, log_fields, names,
    role_tables, sizes, sleeps, slices, upgrade_gate,
    workspace::{Member, Workspace},
    writers,
};

static WORKSPACE: LazyLock<Workspace> = LazyLock::new(Workspace::read);

/// One test checks all rules, because nextest gives each test its own process, and reading the sources takes seconds.
#[test]
fn the_workspace_follows_every_rule() {
    let rules = [
        the_workspace_is_read,
        only_usher_depends_on_services,
        the_kernel_depends_on_no_other_package_of_the_workspace,
        a_domain_uses_only_the_kernel_and_the_standard_library,
        the_client_needs_no_database_broker_or_cache,
        only_db_knows_the_database_engine,
        only_service_sets_up_telemetry,
        slices_never_call_slices,
        each_table_of_the_feed_has_one_writer,
        each_table_with_roles_is_live_waiting_or_history,
        each_layer_uses_only_earlier_ones,
        files_can_be_read_in_one_go,
        folders_fit_on_a_screen,
        released_tables_stay_as_they_are,
        the_upgrade_gate_waits_only_for_the_last_release,
        names_are_spelled_once,
        a_language_is_one_folder,
        log_lines_have_each_key_once,
        tests_do_not_sleep,
        the_tests_reuse_the_build_of_the_product,
    ];
    let broken = rules.map(thread::spawn).into_iter().filter_map(|rule| rule.join().err()).count();
    assert_eq!(broken, 0, "the broken rules are printed above");
}

/// Fails with the rule and its violations, if there are any.
#[track_caller]
fn assert_rule(rule: &str, violations: &[String]) {
    assert!(violations.is_empty(), "{rule}\n  {}\n", violations.join("\n  "));
}

/// Without any files, every check would succeed.
fn the_workspace_is_read() {
    let Workspace { members, sources, .. } = &*WORKSPACE;
    let of = |name: &str| -> Option<&Member> { members.iter().find(|member| member.name == name) };
    assert_eq!(
        of("organisation").map(|member| member.folder.as_str()),
        Some("services/organisation")
    );
    assert!(of("usher").is_some_and(|usher| usher.dependencies.contains(&"identity".to_owned())));
    for path in [
        "libs/kernel/src/lib.rs",
        "services/gateway/pages/src/lib.rs",
        "services/usher/src/main.rs",
        "tests/architecture/tests/architecture.rs",
    ] {
        assert_eq!(sources.iter().filter(|source| source.path == path).count(), 1, "{path}");
    }
}

fn only_usher_depends_on_services() {
    assert_rule(
        "Only `usher` may depend on services, and packages under `tests/` may depend on `usher`.",
        &dependencies::on_services(&WORKSPACE.members),
    );
}

fn the_kernel_depends_on_no_other_package_of_the_workspace() {
    assert_rule(
        "`kernel` must not depend on another package of the workspace.",
        &dependencies::of_the_kernel(&WORKSPACE.members),
    );
}

fn a_domain_uses_only_the_kernel_and_the_standard_library() {
    assert_rule(
        "A domain is logic without I/O. It may use only `kernel`, `std` and `crate::domain`. If it needs \
         more, define or re-export it in `kernel`.",
        &domain::uses_more_than_the_kernel(&WORKSPACE.members, &WORKSPACE.sources),
    );
}

fn the_client_needs_no_database_broker_or_cache() {
    let tree = features::crates(&WORKSPACE.root, &["--package=usher-client", "--edges=no-dev"]);
    assert_rule(
        "Other projects build `usher-client`. It may use no database, broker or cache, and of our crates only `api`.",
        &dependencies::of_the_client(&WORKSPACE.members, &tree),
    );
}

fn only_db_knows_the_database_engine() {
    let mut violations = engines::named_outside_db(&WORKSPACE.sources);
    violations.extend(dependencies::on_the_driver(&WORKSPACE.members));
    assert_rule(
        "Only `libs/db` may know the database engine. Add a function there that does what you need.",
        &violations,
    );
}

fn only_service_sets_up_telemetry() {
    assert_rule(
        "Only `libs/service` may set up OpenTelemetry and subscribers. Other packages use `tracing`.",
        &dependencies::on_telemetry(&WORKSPACE.members),
    );
}

fn slices_never_call_slices() {
    assert_rule(
        "A use case must not call another one, and shared code must not call use cases. Move shared code to its own file in the noun's folder, or to \
         `domain/` if it has no I/O.",
        &slices::calls_between_slices(&WORKSPACE.sources),
    );
}

fn each_table_of_the_feed_has_one_writer() {
    assert_rule(
        "In the organisation service, only `grants` and `writers` write these tables and add to the change feed. Get a `Grant` from a `Grantor`, or use `writers::Update`. Only `consequences` reports a change of rights, or ends an invitation. Rules ask `facts`, not the audit log.",
        &writers::written_elsewhere(&WORKSPACE.sources),
    );
}

fn each_layer_uses_only_earlier_ones() {
    assert_rule(
        "A module may use only those before it in `tests/architecture/src/layers.rs`. Move shared code to the earlier one.",
        &layers::out_of_order(&WORKSPACE.sources),
    );
}

fn files_can_be_read_in_one_go() {
    assert_rule("This file is too long. Split it.", &sizes::too_long(&WORKSPACE.sources));
}

fn folders_fit_on_a_screen() {
    assert_rule("This folder is too full. Group its files.", &sizes::too_full(&WORKSPACE.sources));
}

fn each_table_with_roles_is_live_waiting_or_history() {
    assert_rule(
        "Taking a right away must reach all that waits. Classify the table in `role_tables.rs`, and add a waiting \
         one to the places in `consequences/waiting.rs`.",
        &role_tables::unclassified(&WORKSPACE.root),
    );
}

fn released_tables_stay_as_they_are() {
    assert_rule(
        "People have data in tables that this SQL has created. Undo the change, and add a step \
         (`libs/db/src/migration.rs` explains how).",
        &frozen::changed(&WORKSPACE.root),
    );
}

fn the_upgrade_gate_waits_only_for_the_last_release() {
    let major = env!("CARGO_PKG_VERSION_MAJOR").parse().unwrap();
    let minor = env!("CARGO_PKG_VERSION_MINOR").parse().unwrap();
    assert_rule(
        "The last release handles this feature, and no earlier one runs beside this version. Delete the row, its \
         checks and their tests. Keep any backfill that waited for it.",
        &upgrade_gate::expired_rows(&WORKSPACE.sources, (major, minor)),
    );
    assert_rule(
        "This code serves a release that can no longer run beside this version. Delete it.",
        &upgrade_gate::expired_marks(&upgrade_gate::marks(&WORKSPACE.root), (major, minor)),
    );
}

fn names_are_spelled_once() {
    assert_rule(
        "Use `kernel::AuditAction`, `kernel::Permission`, `api::events` or `api::Reason` in place of these strings.",
        &names::spelled_again(&WORKSPACE.sources),
    );
}

fn a_language_is_one_folder() {
    let folders = WORKSPACE.root.join("libs/languages/built-in").read_dir().unwrap();
    let tags: Vec<_> = folders.map(|it| it.unwrap().file_name().into_string().unwrap()).collect();
    assert_rule(
        "Code names no language except English. Put the difference into `language.ftl`.",
        &languages::named_in_code(&WORKSPACE.sources, &tags),
    );
    assert_rule(
        "Only the services that show texts may depend on `languages`.",
        &dependencies::on_languages(&WORKSPACE.members),
    );
}

fn log_lines_have_each_key_once() {
    assert_rule(
        "A JSON log line has this key already, and a parser keeps only one. Rename the field.",
        &log_fields::with_reserved_names(&WORKSPACE.sources),
    );
}

fn tests_do_not_sleep() {
    assert_rule(
        "A test must not sleep. Wait for a condition with a deadline, or move the test clock.",
        &sleeps::in_tests(&WORKSPACE.sources),
    );
}

fn the_tests_reuse_the_build_of_the_product() {
    let product = features::crates(&WORKSPACE.root, &["--edges=no-dev"]);
    assert!(product.iter().any(|it| it.starts_with("tokio v")), "{product:?}");
    let tests = features::crates(&WORKSPACE.root, &["--workspace"]);
    assert_rule(
        "A crate has the same features in the product and in the tests. Add them to services/usher/Cargo.toml.",
        &features::rebuilt(&product, &tests),
    );
}
