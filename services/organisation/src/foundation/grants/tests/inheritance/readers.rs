//! The calls that read access. The choice of organisation at sign-in and all claims come from `GetClient`. Keycloak sync
//! finds its people with `ListApplicationAccess`, and reads each with `GetPersonAccess`.

use std::collections::BTreeSet;

use api::organisation::v1::*;

use super::{
    PERMISSION, Scene,
    model::{Key, Model},
};
use crate::{
    applications::tests::get_client,
    testing::{Account, reason},
};

const PAGE_SIZE: i32 = 4;

impl Scene {
    /// Asks about every person, application and organisation.
    pub(super) async fn compare_batches(&self, model: &Model) {
        let mut keys = Vec::new();
        for &place in model.tables.organisations.keys() {
            for &application in &self.applications {
                keys.extend(self.people.map(|person| Key { application, person, place }));
            }
        }
        let reader = self.reader();
        let request = BatchCheckPermissionsRequest { checks: keys.iter().map(check).collect() };
        let checked = reader.permissions().batch_check_permissions(request).await.unwrap();
        let sign_ins = keys.iter().enumerate().map(|(index, key)| ClientSignIn {
            id: index.to_string(),
            application_id: key.application.to_string(),
            user_id: key.person.to_string(),
            organisation_id: key.place.to_string(),
        });
        let request = FindLostAccessRequest { sign_ins: sign_ins.collect() };
        let lost = reader.applications().find_lost_access(request).await.unwrap().into_inner().ids;
        for (index, key) in keys.into_iter().enumerate() {
            assert_eq!(checked.get_ref().allowed[index], model.permits(key), "check of {key:?}");
            assert_eq!(lost.contains(&index.to_string()), !model.admits(key), "sign-in {key:?}");
        }
    }

    /// Compares the lists about a key's person and application.
    pub(super) async fn compare_lists(&self, model: &Model, key: Key) {
        let fixture = &self.world.fixture;
        let permitted = model.everywhere(key).filter(|it| model.permits(*it));
        let permitted = Vec::from_iter(permitted.map(|it| it.place.to_string()));
        assert_eq!(self.list_permitted(key).await, permitted);

        let mut entries = Vec::from_iter(model.everywhere(key).filter_map(|it| model.entry(it)));
        assert_eq!(self.person_access(key).await, entries);
        entries.sort_by_key(|it| {
            (!it.inherited_from.is_empty(), it.organisation_display_name.to_lowercase())
        });
        let client = get_client(fixture, client_request(key)).await.unwrap();
        assert_eq!(without_factors(client.access), entries);

        // No role from the tree may count for the whole application, except the default role.
        let application = model.tables.applications.iter().find(|it| it.id == key.application);
        let own = Key { place: application.unwrap().organisation_id, ..key };
        assert_eq!(client.roles.contains(&"chief".to_owned()), model.permits(own));

        let search = GetClientRequest { query: "c".to_owned(), ..client_request(key) };
        let found = self.reader().applications().get_client(search).await.unwrap().into_inner();
        entries.retain(|it| it.organisation_display_name.starts_with('c'));
        assert_eq!(without_factors(found.access), entries);

        let users = model.rights.iter().filter(|it| it.key.application == key.application);
        let users = BTreeSet::from_iter(users.map(|it| it.key.person.to_string()));
        let request = ListApplicationAccessRequest {
            application_id: key.application.to_string(),
            organisation_id: own.place.to_string(),
            recursive: true,
            ..Default::default()
        };
        let listed = fixture.operator().applications().list_application_access(request).await;
        let listed = listed.into_iter().flat_map(|it| it.into_inner().access);
        assert!(users.is_subset(&listed.map(|it| it.user_id).collect()), "a sync misses somebody");
    }

    /// Compares the answers about one organisation.
    pub(super) async fn compare_answers(&self, model: &Model, key: Key) {
        let fixture = &self.world.fixture;
        let mut permissions = self.reader().permissions();
        let checked = permissions.check_permission(check(&key)).await.unwrap().into_inner();
        assert_eq!(checked.allowed, model.permits(key), "check of {key:?}");

        let CheckPermissionRequest { subject_id, organisation_id, permission } = check(&key);
        let request = ExplainPermissionRequest { subject_id, organisation_id, permission };
        let explained = permissions.explain_permission(request).await.unwrap().into_inner();
        let grounds = (0..).zip(model.tables.path(key.place)).find_map(|(distance, id)| {
            let right = model.at(key).find(|it| it.held_at == id && it.role == "chief")?;
            Some(Grounds { organisation_id: id.to_string(), distance, role: right.role.clone() })
        });
        assert_eq!(explained.allowed, model.permits(key), "explanation of {key:?}");
        assert_eq!(explained.grounds.filter(|_| explained.allowed), grounds);

        let organisation_id = key.place.to_string();
        let chosen =
            get_client(fixture, GetClientRequest { organisation_id, ..client_request(key) });
        assert_eq!(without_factors(chosen.await.unwrap().access), Vec::from_iter(model.entry(key)));

        // A diagnosis covers the organisation and all below it.
        let mut admitted = model.everywhere(key).filter(|it| model.admits(*it));
        let can_enter = admitted.any(|it| model.tables.path(it.place).contains(&key.place));
        let request = ExplainAccessRequest {
            user_id: key.person.to_string(),
            organisation_id: key.place.to_string(),
            application_id: key.application.to_string(),
            ..Default::default()
        };
        let diagnosed = fixture.operator().permissions().explain_access(request).await;
        let diagnoses = diagnosed.map(|it| it.into_inner().diagnoses);
        let is_clear = diagnoses.as_ref().is_ok_and(|all| all.iter().all(|it| !it.is_blocking));
        assert_eq!(is_clear, can_enter, "{key:?}: {diagnoses:?}");
    }

    pub(super) fn reader(&self) -> Account {
        self.world.fixture.account("identity", "clients.read permissions.check")
    }

    async fn list_permitted(&self, key: Key) -> Vec<String> {
        let CheckPermissionRequest { subject_id, permission, .. } = check(&key);
        let mut request = ListPermittedOrganisationsRequest {
            subject_id,
            permission,
            page_size: PAGE_SIZE,
            ..Default::default()
        };
        let mut client = self.reader().permissions();
        let mut all = Vec::new();
        loop {
            let page = client.list_permitted_organisations(request.clone()).await;
            let page = page.unwrap().into_inner();
            all.extend(page.organisation_ids);
            if page.next_page_token.is_empty() {
                return all;
            }
            request.page_token = page.next_page_token;
        }
    }

    async fn person_access(&self, key: Key) -> Vec<ClientAccess> {
        let mut request = GetPersonAccessRequest {
            application_id: key.application.to_string(),
            user_id: key.person.to_string(),
            page_size: PAGE_SIZE,
            ..Default::default()
        };
        let mut client = self.world.fixture.operator().applications();
        let mut all = Vec::new();
        loop {
            let page = client.get_person_access(request.clone()).await;
            if page.is_err() {
                assert_eq!(reason(page), "ACCESS_NOT_FOUND");
                return Vec::new();
            }
            let page = page.unwrap().into_inner();
            all.extend(without_factors(page.organisations));
            if page.next_page_token.is_empty() {
                return all;
            }
            request.page_token = page.next_page_token;
        }
    }
}

fn check(key: &Key) -> CheckPermissionRequest {
    CheckPermissionRequest {
        subject_id: key.person.to_string(),
        organisation_id: key.place.to_string(),
        permission: format!("{}:{PERMISSION}", key.application),
    }
}

fn client_request(key: Key) -> GetClientRequest {
    GetClientRequest {
        client_id: key.application.to_string(),
        user_id: key.person.to_string(),
        ..Default::default()
    }
}

fn without_factors(entries: Vec<ClientAccess>) -> Vec<ClientAccess> {
    entries.into_iter().map(|it| ClientAccess { sign_in_factor: 0, ..it }).collect()
}
