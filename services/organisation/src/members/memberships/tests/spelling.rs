use api::organisation::v1::*;
use sea_orm::{ConnectionTrait as _, EntityTrait as _};
use testkit::TestInfra;

use super::listing::pages;
use crate::{
    data_care::reindex::reindex,
    entity::{invitation, membership, organisation},
    foundation::grants::bookkeeping,
    invitations::tests::{accept, invite_with},
    testing::{Account, TestService, whole_name},
};

testkit::on_both_databases!(
    people_are_found_in_any_spelling_and_sorted_by_last_name,
    names_that_an_earlier_release_writes_are_indexed_again,
    sort_keys_are_rebuilt_after_the_upgrade,
    an_international_address_is_found_as_written,
);

const BY_LAST_NAME: [&str; 6] = ["zoe", "bjo", "pat", "luk", "ali", "wan"];

struct School {
    fixture: TestService,
    owner: Account,
    id: String,
}

impl School {
    /// Starts a fixture with three members and three invited people.
    async fn set(test_infra: TestInfra) -> Self {
        let fixture = TestService::set(test_infra).await;
        let (owner, root) = fixture.root("ABC").await;
        let id = fixture.organisation(&owner, "Große Schule", &root).await;
        for (user, first, last) in [
            ("zoe.abel", "Zoe", "Abel"),
            ("bjo", "Bjørn", "Müller"),
            ("wan", "小明", "王"),
            ("luk", "Łukasz", "Weiß"),
            ("pat", "Pat", "O'Brien"),
            ("ali", "Ali", "Yıldız"),
        ] {
            let email = format!("{user}@example.com");
            let invited = invite_with(&owner, &id, &email, |it| {
                it.first_name = first.to_owned();
                it.last_name = last.to_owned();
            });
            let invited = invited.await.unwrap();
            let who = fixture.person(&email);
            if ["zoe.abel", "bjo", "wan"].contains(&user) {
                accept(&who, &invited.id).await.unwrap();
            }
            // The others keep the name of their access token, which is that of their address.
            if ["bjo", "wan"].contains(&user) {
                fixture.remember(who.id, &email, &invited.display_name, fixture.now()).await;
            }
        }
        Self { fixture, owner, id }
    }

    async fn list(&self, query: &str, order_by: &str) -> Vec<String> {
        let request = ListMembershipsRequest {
            organisation_id: self.id.clone(),
            query: query.to_owned(),
            order_by: order_by.to_owned(),
            ..Default::default()
        };
        pages(&self.owner, 2, &request).await
    }

    async fn assert_indexed(&self) {
        for (query, found) in [
            ("bjorn mueller", "bjo"),
            ("muller", "bjo"),
            ("小明", "wan"),
            ("lukasz weiss", "luk"),
            ("Weiß", "luk"),
            ("obrien", "pat"),
            ("YILDIZ", "ali"),
        ] {
            assert_eq!(self.list(query, "last_name").await, [found], "{query}");
        }
        assert_eq!(self.list("", "last_name").await, BY_LAST_NAME);
        assert!(self.list("", "last_name desc").await.iter().rev().eq(BY_LAST_NAME));
        assert_eq!(self.list("", "display_name").await, ["ali", "bjo", "luk", "pat", "zoe", "wan"]);
        let request = ListOrganisationsRequest {
            query: "grosse".to_owned(),
            recursive: true,
            ..Default::default()
        };
        let found = self.owner.organisations().list_organisations(request).await.unwrap();
        assert_eq!(found.into_inner().organisations[0].id, self.id);
    }

    /// Changes rows as an earlier release would, and does the timer's work.
    async fn write_and_reindex(&mut self, sql: &str) {
        self.fixture.halt().await;
        let database = &self.fixture.service.database;
        database.write().execute_unprepared(sql).await.unwrap();
        while reindex(database.clone()).await.unwrap() {}
        self.fixture.restart_after(kernel::Duration::zero()).await;
        self.owner = self.fixture.renew(&self.owner);
    }
}

async fn people_are_found_in_any_spelling_and_sorted_by_last_name(test_infra: TestInfra) {
    let school = School::set(test_infra).await;
    school.assert_indexed().await;
    let database = &school.fixture.service.database;
    assert!(!reindex(database.clone()).await.unwrap());

    let zoe = school.fixture.person("zoe.abel@example.com");
    school.fixture.remember(zoe.id, &zoe.email, "Zoe King", school.fixture.now()).await;
    assert_eq!(school.list("", "last_name").await[4], "zoe", "her last name is no longer known");
}

async fn names_that_an_earlier_release_writes_are_indexed_again(test_infra: TestInfra) {
    let mut school = School::set(test_infra).await;
    let renamed = "
        DELETE FROM person_words; DELETE FROM invitation_words; DELETE FROM organisation_words;
        INSERT INTO person_words (word, user_id) SELECT search_email, user_id FROM people;
        INSERT INTO organisation_words (word, organisation_id) SELECT search_name, id FROM organisations;
        INSERT INTO invitation_words (organisation_id, word, invitation_id)
            SELECT organisation_id, search_name, id FROM invitations;
        UPDATE memberships SET last_name_key = search_name; UPDATE invitations SET last_name_key = search_name";
    let created =
        "UPDATE memberships SET last_name_key = ''; UPDATE invitations SET last_name_key = ''";
    for sql in [renamed, created] {
        school.write_and_reindex(sql).await;
        school.assert_indexed().await;
    }

    let erased = "UPDATE invitations SET email = '', last_name = '', search_name = '' WHERE last_name = 'Abel'";
    school.write_and_reindex(erased).await;
    let rows =
        invitation::Entity::find().all(school.fixture.service.database.read()).await.unwrap();
    assert!(rows.iter().find(|it| it.email.is_empty()).unwrap().last_name_key.is_empty());
}

async fn sort_keys_are_rebuilt_after_the_upgrade(test_infra: TestInfra) {
    let is_postgres = test_infra.is_on_postgres();
    let mut school = School::set(test_infra).await;
    let bjorn = school.fixture.person("bjo@example.com").id;
    school.fixture.halt().await;
    let database = school.fixture.service.database.clone();
    let binary = if is_postgres { "bytea" } else { "blob" };
    for table in ["organisations", "memberships", "invitations"] {
        let folded = format!("UPDATE {table} SET search_name = CAST('bjørn muller' AS {binary})");
        database.write().execute_unprepared(&folded).await.unwrap();
    }
    // As after pruning, only the members' keys know their last names.
    let pruned = "UPDATE invitations SET last_name = '' WHERE state = 'accepted'";
    database.write().execute_unprepared(pruned).await.unwrap();
    let same_name = whole_name("Bjørn Müller");
    bookkeeping::copy_name(database.write(), bjorn, &same_name, school.fixture.now())
        .await
        .unwrap();
    school.write_and_reindex(pruned).await;
    school.assert_indexed().await;
    let rows =
        membership::Entity::find().all(school.fixture.service.database.read()).await.unwrap();
    assert!(rows.iter().any(|it| it.last_name_key == b"muller\0bjorn muller"));
    let rows =
        organisation::Entity::find().all(school.fixture.service.database.read()).await.unwrap();
    assert!(rows.iter().any(|it| it.search_name == b"grosse schule"));
}

async fn an_international_address_is_found_as_written(test_infra: TestInfra) {
    let school = School::set(test_infra).await;
    school.fixture.member("max@xn--mller-kva.example", &school.id, &["user"]).await;
    let invited = invite_with(&school.owner, &school.id, "eva@straßenbau.example", |it| {
        it.first_name.clear();
        it.last_name.clear();
    });
    invited.await.unwrap();
    for (query, found) in [
        ("Max@Müller.example", "max"),
        ("max@mül", "max"),
        ("max@xn--mller-kva.example", "max"),
        ("eva@straßenbau.example", "eva"),
        ("eva@stra", "eva"),
        ("straßenbau", "eva"),
    ] {
        assert_eq!(school.list(query, "").await, [found], "{query}");
    }
}
