//! More than a hundred directories.

use sea_orm::{ConnectionTrait as _, IntoActiveModel as _};

use super::*;
use crate::{
    domain::account_matching::Doubt,
    entity::directory_conflict::{self, Claimant},
    sso_and_scim::{directories::index, scim_provisioning::find_twins},
    testing::Caller,
};

testkit::on_both_databases!(
    directories_are_searched_and_listed_in_pages_on_request,
    the_list_marks_and_finds_directories_with_open_conflicts,
    #[long_on_postgres]
    twins_are_searched_in_turns_after_a_start_and_monthly,
);

fn customer(name: &str) -> Directory {
    Directory {
        display_name: "Ölwerk Müller".to_owned(),
        issuer: format!("https://localhost/Realms/{name}"),
        client_id: "usher".to_owned(),
        client_secret: "a secret".to_owned(),
        domains: vec![format!("{name}.example")],
        ..Default::default()
    }
}

async fn list(owner: &Caller, request: ListDirectoriesRequest) -> ListDirectoriesResponse {
    owner.directories().list_directories(request).await.unwrap().into_inner()
}

/// Returns the directories of all pages.
async fn read_pages(owner: &Caller, mut request: ListDirectoriesRequest) -> Vec<Directory> {
    let mut all = Vec::new();
    loop {
        let page = list(owner, request.clone()).await;
        assert!(page.directories.len() <= request.page_size as usize);
        all.extend(page.directories);
        if page.next_page_token.is_empty() {
            return all;
        }
        request.page_token = page.next_page_token;
    }
}

/// Runs the search for twins a second later. Returns the number of directories that it has finished.
async fn search_twins(fixture: &TestService, started_at: kernel::Time) -> usize {
    fixture.pass(Duration::seconds(1));
    let identity = Identity::open(&fixture.test_infra.infra, fixture.database.clone()).unwrap();
    find_twins::run(&identity, started_at).await.unwrap();
    let rows = directory::all(fixture.database.read()).await.unwrap();
    rows.iter().filter(|it| it.twins_searched_at == Some(identity.clock.now())).count()
}

async fn directories_are_searched_and_listed_in_pages_on_request(test_infra: TestInfra) {
    let fixture = TestService::without_jobs(test_infra).await;
    fixture.add_directories(120, |it| it.version = 1).await;
    while index::reindex(&fixture.database).await.unwrap() {}
    let mut oil = create(&fixture, customer("oil")).await.unwrap();
    let owner = fixture.owner().await;
    // Only the first domains fit among the words.
    oil.domains.extend((0..50).map(|it| format!("added{it}.example")));
    let update_mask = Some(FieldMask { paths: vec!["domains".to_owned()] });
    let update = UpdateDirectoryRequest { directory: Some(oil), update_mask, validate_only: false };
    owner.directories().update_directory(update).await.unwrap();
    let draft =
        CreateDirectoryDraftRequest { directory: Some(customer("gas")), ..Default::default() };
    owner.directories().create_directory_draft(draft).await.unwrap();
    for (query, count) in [
        ("", 122),
        ("tenant", 120),
        (" Tenant 11", 11),
        ("ölwerk muller", 2),
        ("OIL.example", 1),
        ("gas.example", 1),
        ("https://localhost/Realms/oil", 1),
        ("added", 1),
        ("://\0", 0),
    ] {
        let request = ListDirectoriesRequest { query: query.to_owned(), ..Default::default() };
        let all = list(&owner, request.clone()).await;
        assert_eq!((all.directories.len(), &*all.next_page_token), (count, ""), "{query}");
        let paged = read_pages(&owner, ListDirectoriesRequest { page_size: 40, ..request }).await;
        assert_eq!(paged, all.directories, "{query}");
    }
    let long = ListDirectoriesRequest { query: "a".repeat(201), ..Default::default() };
    assert_eq!(reason(owner.directories().list_directories(long).await), "INVALID_ARGUMENT");
}

async fn the_list_marks_and_finds_directories_with_open_conflicts(test_infra: TestInfra) {
    let fixture = TestService::without_jobs(test_infra).await;
    let ids = fixture.add_directories(5, |it| it.version = 1).await;
    index::reindex(&fixture.database).await.unwrap();
    let account = user::Entity::find().one(fixture.database.read()).await.unwrap().unwrap();
    // The account is not disputed, so those conflicts have lost their cause.
    for (index, doubt, count) in [
        (0, Doubt::Alias, 110),
        (1, Doubt::Disputed, 1),
        (2, Doubt::Disputed, 110),
        (2, Doubt::Alias, 1),
        (4, Doubt::Alias, 1),
    ] {
        fixture.pass(Duration::seconds(1));
        let rows = (0..count).map(|_| {
            let claimant = Claimant {
                directory: ids[index],
                id: fixture.new_id().to_string(),
                user_name: None,
                name: String::new(),
                email: STAFF.0.to_owned(),
                is_active: true,
            };
            claimant
                .conflict(&fixture.test_infra.infra.clock, doubt, &account, None)
                .into_active_model()
        });
        let insert = directory_conflict::Entity::insert_many(rows);
        insert.exec_without_returning(fixture.database.write()).await.unwrap();
    }
    let owner = fixture.owner().await;
    let all = list(&owner, ListDirectoriesRequest::default()).await.directories;
    let marks = Vec::from_iter(all.iter().map(Directory::has_conflicts));
    assert_eq!(marks, [true, false, true, false, true]);
    for (query, expected) in [("", &[0, 2, 4][..]), ("tenant 2", &[2]), ("nobody", &[])] {
        let request = ListDirectoriesRequest {
            page_size: 1,
            query: query.to_owned(),
            with_conflicts: true,
            ..Default::default()
        };
        let expected = Vec::from_iter(expected.iter().map(|&index: &usize| all[index].clone()));
        assert_eq!(read_pages(&owner, request).await, expected, "{query}");
    }

    directory_conflict::prune(&fixture.database, fixture.test_infra.infra.clock.now())
        .await
        .unwrap();
    let left = directory_conflict::Entity::find().all(fixture.database.read()).await.unwrap();
    assert_eq!(
        Vec::from_iter(left.iter().map(|it| it.kind())),
        [DirectoryConflictKind::Alias; 112]
    );
}

async fn twins_are_searched_in_turns_after_a_start_and_monthly(test_infra: TestInfra) {
    let fixture = TestService::without_jobs(test_infra).await;
    let clock = &fixture.test_infra.infra.clock;
    let started_at = clock.now();
    let earlier = Some(started_at - Duration::seconds(1));
    fixture.add_directories(101, |it| it.twins_searched_at = earlier).await;
    for (days, searched) in [(0, 100), (0, 1), (29, 0), (1, 100)] {
        fixture.pass(Duration::days(days));
        assert_eq!(search_twins(&fixture, started_at).await, searched);
    }
}

#[tokio::test]
#[ignore = "long, needs PostgreSQL: cargo xtask test --all"]
async fn ten_thousand_directories_are_the_limit_and_fit_one_list_on_postgres() {
    let fixture = TestService::without_jobs(TestInfra::postgres().await).await;
    fixture.add_directories(9_999, |_| {}).await;
    create(&fixture, customer("a")).await.unwrap();
    assert_eq!(reason(create(&fixture, customer("b")).await), "TOO_MANY_DIRECTORIES");
    let owner = fixture.owner().await;
    assert_eq!(list(&owner, ListDirectoriesRequest::default()).await.directories.len(), 10_000);

    let enlarge = "UPDATE directories SET authorities = repeat('a', 8000)";
    fixture.database.write().execute_unprepared(enlarge).await.unwrap();
    let all = owner.directories().list_directories(ListDirectoriesRequest::default()).await;
    assert_eq!(reason(all), "INVALID_ARGUMENT");
}
