//! Limits an export to what one tenant may take along.

use std::collections::{HashMap, HashSet};

use anyhow::{Context as _, ensure};
use db::by_keys;
use kernel::Uuid;
use sea_orm::{
    ColumnTrait as _, EntityTrait as _, ExprTrait as _, QueryFilter as _, QuerySelect as _,
};
use transfer::Person;

use super::Exporter;
use crate::{
    entity::{
        ancestor,
        membership::{self, Column as Member},
        person, root_deletion,
    },
    root_deletions::orphans::belongs_elsewhere,
    user_transfer::catalogue::Catalogue,
};

impl Exporter {
    /// Keeps only the members of the chosen root, if there is one. Call it after [`Self::add_rights`].
    ///
    /// Credentials and phone numbers stay only for current members who have consented, and whose account opens
    /// nothing else. `sign_ups` has the application at which a person has created their account.
    pub async fn restrict_to_root(
        &mut self,
        people: &mut Vec<(Uuid, Person)>,
        sign_ups: &HashMap<Uuid, Uuid>,
    ) -> anyhow::Result<()> {
        let Some(root) = self.root else { return Ok(()) };
        let connection = self.service.database.read();
        let now = self.service.clock.now();
        let ids = Vec::from_iter(people.iter().map(|(id, _)| *id));
        let rows = by_keys::<membership::Entity, _>(connection, &[Member::SubjectId], ids)
            .filter(ancestor::is_within(Member::OrganisationId, root));
        let mut members = HashSet::new();
        let mut consenting = HashSet::new();
        for row in rows.all(connection).await? {
            if !self.references.contains_key(&row.organisation_id) {
                self.archived_memberships += 1;
                continue;
            }
            members.insert(row.subject_id);
            if !row.lacks_consent && row.expires_at.is_none_or(|end| end > now) {
                consenting.insert(row.subject_id);
            }
        }
        let own = person::Entity::find()
            .select_only()
            .column(person::Column::UserId)
            .filter(person::Column::UserId.is_in(consenting.iter().copied()))
            .filter(belongs_elsewhere(root).not());
        let mut own = HashSet::<_>::from_iter(own.into_tuple::<Uuid>().all(connection).await?);
        own.retain(|id| sign_ups.get(id).is_none_or(|it| !self.foreign_applications.contains(it)));

        people.retain(|(id, _)| members.contains(id));
        for (id, person) in people.iter_mut().filter(|(id, _)| !own.contains(id)) {
            self.withheld_people += 1;
            person.password_hash.0.clear();
            person.must_change_password = false;
            person.lost_factors.extend(person.totp.drain(..).map(|_| "totp".to_owned()));
            person.phone.clear();
            person.phone_verified = false;
            person.former_subjects.retain(|source, _| self.subject_sources.contains(source));
            if !consenting.contains(&*id) {
                // The member list does not show these either.
                person.lost_factors.clear();
                person.locale.clear();
                person.time_zone.clear();
                person.created_at = None;
            }
        }
        // The deletion may have begun during the export.
        require_whole(connection, root).await
    }
}

/// Returns the root that has this key or identifier.
pub(super) async fn find(connection: &db::Connection, reference: &str) -> anyhow::Result<Uuid> {
    let none = Catalogue::default();
    let catalogue = Catalogue::read(connection, &none, [reference].into(), HashSet::new()).await?;
    let found = catalogue.find_chain(reference).and_then(<[_]>::first);
    let found =
        found.with_context(|| format!("no organisation has the key or ID {reference:?}"))?;
    ensure!(found.depth == 1, "the organisation {reference:?} is not a root");
    require_whole(connection, found.id).await?;
    Ok(found.id)
}

async fn require_whole(connection: &db::Connection, root: Uuid) -> anyhow::Result<()> {
    let deletion = root_deletion::Entity::find_by_id(root).one(connection).await?;
    ensure!(deletion.is_none_or(|it| it.attempted_at.is_none()), "the root is partly deleted");
    Ok(())
}
