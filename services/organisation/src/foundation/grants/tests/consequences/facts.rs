//! The facts of each path, which must give the same answers as the audit records of a release.

use kernel::Uuid;
use sea_orm::DbErr;
use testkit::TestInfra;

use super::Scene;
use crate::{
    foundation::facts::{self, tests::ask_each_source},
    testing::TestService,
};

testkit::on_both_databases!(rules_know_each_path_from_each_source);

const MEMBER: &str = "add user, wiki grant user";
const IN_GROUP: &str = "directory create, directory map approver, directory join";

/// The steps that prepare a path, the path, and the questions that are then answered with yes.
const PATHS: &[(&str, &str, &str)] = &[
    ("nothing", "add user, wiki grant user", "changed"),
    ("nothing", "invite user, accept, set roles approver at trust", ""),
    ("nothing", "remove at trust", "changed"),
    ("add user", "suspend", "changed"),
    ("nothing", "import approver", "changed imported"),
    ("add user, remove", "restore", ""),
    ("add user until tomorrow", "wait 25 hours, timer memberships", "ended"),
    (MEMBER, "set roles approver", "changed"),
    (MEMBER, "remove", "changed ended"),
    (MEMBER, "leave", "changed ended left"),
    (MEMBER, "remove all", "changed ended"),
    (MEMBER, "account erase", "ended erased"),
    (MEMBER, "wiki grant editor", "reduced"),
    (MEMBER, "wiki withdraw, wiki grant editor", "withdrawn"),
    (MEMBER, "wiki remove", "removed"),
    (MEMBER, "organisation found, organisation move", ""),
    (IN_GROUP, "directory leave", "changed ended"),
];

async fn rules_know_each_path_from_each_source(test_infra: TestInfra) {
    let mut fixture = TestService::of_depth(test_infra, 3).await;
    fixture.serve_only_rpcs().await;
    fixture.platform_owner().await;
    for (number, &(given, path, expected)) in PATHS.iter().enumerate() {
        let mut scene = Scene::new(&fixture, number).await;
        for step in given.split(", ") {
            Box::pin(scene.run(step)).await.expect(step);
        }
        let since = fixture.service.clock.new_id();
        for step in path.split(", ") {
            Box::pin(scene.run(step)).await.expect(step);
        }
        let found = ask_each_source(&fixture, async |it| ask(it, &scene, since).await.unwrap());
        // No release whose records are read has one for each holder of a removed application.
        let from_records = if path == "wiki remove" { "withdrawn removed" } else { expected };
        // A departure no longer matters when its record is pruned.
        let after_pruning = from_records.trim_end_matches(" left");
        assert_eq!(Box::pin(found).await, [expected, from_records, after_pruning], "{path}");
        scene.finish().await;
    }
}

async fn ask(connection: &db::Connection, scene: &Scene<'_>, since: Uuid) -> Result<String, DbErr> {
    let [ada, trust, school, wiki] =
        ["ada", "trust", "school", "wiki"].map(|name| scene.id(name).parse::<Uuid>().unwrap());
    assert!(facts::is_used(connection, school).await? && facts::is_used(connection, wiki).await?);
    let has_ended = facts::ended_memberships(connection, &[ada]).await?.contains(&(ada, school))
        && crate::foundation::grants::Member::read(connection, ada, school).await?.is_none();
    let answers = [
        ("changed", facts::has_changed_member(connection, ada, school, since).await?),
        ("ended", has_ended),
        ("erased", facts::was_erased(connection, ada).await?),
        ("imported", facts::import_times(connection, &[ada], "legacy").await?.contains_key(&ada)),
        ("reduced", facts::has_reduced_access(connection, ada, school, wiki, since).await?),
        ("withdrawn", facts::has_withdrawn_access(connection, ada, school, wiki, since).await?),
        ("removed", facts::removed_applications(connection, trust).await? == [wiki]),
        ("left", facts::has_left(connection, ada, trust).await?),
    ];
    Ok(Vec::from_iter(answers.iter().filter(|it| it.1).map(|it| it.0)).join(" "))
}
