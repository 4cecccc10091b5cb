//! More than a hundred directories.

use sea_orm::{ConnectionTrait as _, IntoActiveModel as _};

use super::*;
use crate::{
    entity::directory_conflict::{self, Claimant},
    sso_and_scim::directories::index,
    testing::Caller,
};

testkit::on_both_databases!(
    directories_are_searched_and_listed_in_pages_on_request,
    the_list_marks_and_finds_directories_with_open_conflicts,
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
    let moved = user::Model { email: "moved@staff.example".to_owned(), ..account.clone() };
    // The conflicts about another address of the account have lost their cause.
    for (index, wanted, count) in
        [(0, &account, 110), (1, &moved, 1), (2, &moved, 110), (2, &account, 1), (4, &account, 1)]
    {
        fixture.pass(Duration::seconds(1));
        let rows = (0..count).map(|_| {
            let claimant =
                Claimant::of_sign_in(ids[index], &fixture.new_id().to_string(), "", STAFF.0);
            let clock = &fixture.test_infra.infra.clock;
            directory_conflict::Model::new(clock, &claimant, wanted, None).into_active_model()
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
    assert_eq!(Vec::from_iter(left.iter().map(|row| &row.account_email)), [&account.email; 112]);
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
