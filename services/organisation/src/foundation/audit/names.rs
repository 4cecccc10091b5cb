//! The names of the people and things in records. The records themselves have only identifiers.

use std::collections::{BTreeSet, HashMap};

use db::DbErr;
use kernel::{AuditAction, AuditDetail, DetailKind, Time, Uuid};
use sea_orm::{ColumnTrait, Condition, EntityTrait as _, QueryFilter as _, QuerySelect as _};

use super::write::{ACCESS, INVITEE, OFFERED};
use crate::{
    domain::{permission::Permission, rights::Rights},
    entity::{
        access_request, ancestor, application,
        audit_record::{ActorKind, Model},
        directory, group, invitation, join_link, membership,
        organisation::{self, PLATFORM},
        person, reach,
        role::{self, RoleSource},
    },
};

/// The caller whose rights decide which names are returned.
pub(super) struct Reader<'a> {
    pub subject: Uuid,
    /// The organisation whose audit log they read, with that of all organisations below it.
    pub place: Uuid,
    /// Their rights at that organisation. These hold below it, too.
    pub rights: &'a Rights,
}

/// The action of an invitee who stays a stranger. The organisation does not learn the name of their account.
pub(super) const DECLINE: &str = AuditAction::InvitationsDecline.as_str();

/// A name or an organisation for each identifier.
type ById = HashMap<String, String>;

/// The identifiers in some records.
#[derive(Default)]
struct Mentioned {
    certain: BTreeSet<Uuid>,
    /// The authors of refused calls, invitees who have declined or were removed, and the people that service accounts say they act
    /// for. They may have nothing to do with the organisation.
    claimed: BTreeSet<Uuid>,
}

impl Reader<'_> {
    /// Returns the names that the reader may see, and for each member one organisation with their membership.
    ///
    /// It makes at most thirteen queries for any number of records.
    pub(super) async fn read(
        &self,
        connection: &db::Connection,
        rows: &[Model],
        now: Time,
    ) -> Result<(ById, ById), DbErr> {
        if rows.is_empty() {
            return Ok(Default::default());
        }
        let Mentioned { certain, claimed } = Mentioned::of(rows);
        let mut names = self.things(connection, &certain, now).await?;
        names.extend(directories(connection, rows).await?);
        names.extend(self.join_links(connection, rows).await?);
        let mut by_id = self.roles(connection, rows, &names).await?;
        if !self.rights.allow(Permission::MembersRead) {
            by_id.extend(to_text(names));
            return Ok((by_id, ById::default()));
        }
        let requests = self.requesters(connection, &certain).await?;
        let known = self.known(connection, &claimed).await?;
        let people = certain.iter().copied().chain(known).chain(requests.values().copied());
        let people = person::of(connection, &people.collect::<Vec<_>>()).await?;
        let people = people.into_iter().map(|(id, it)| (id, either(it.display_name, it.email)));
        let people: HashMap<_, _> = people.collect();
        names.extend(requests.iter().filter_map(|(id, who)| Some((*id, people.get(who)?.clone()))));
        names.extend(people);
        let places: BTreeSet<_> = rows.iter().filter_map(|row| row.organisation_id).collect();
        let members = membership::Entity::find()
            .filter(membership::Column::SubjectId.is_in(names.keys().copied()))
            .filter(membership::Column::OrganisationId.is_in(places))
            .filter(membership::Column::OrganisationId.ne(PLATFORM))
            .all(connection)
            .await?;
        let members = members.into_iter().map(|it| (it.subject_id, it.organisation_id.to_string()));
        let members = to_text(members);
        by_id.extend(to_text(names));
        Ok((by_id, members))
    }

    /// Returns the names of the role keys in the details, by `ID/KEY`. `ID` is an application or an organisation
    /// among those that the reader sees. A name that equals its key is left out.
    async fn roles(
        &self,
        connection: &db::Connection,
        rows: &[Model],
        visible: &HashMap<Uuid, String>,
    ) -> Result<ById, DbErr> {
        let mut wanted = Vec::new();
        for row in rows {
            for (source, keys) in role_lists(row) {
                let (RoleSource::Application(id) | RoleSource::Organisation(id)) = source;
                if visible.contains_key(&id) {
                    wanted.extend(keys.split_whitespace().map(|key| (id, source, key)));
                }
            }
        }
        let places: Vec<_> = wanted.iter().map(|(_, source, _)| *source).collect();
        let keys: Vec<_> = wanted.iter().map(|(.., key)| *key).collect();
        let roles = role::find_at_each(connection, places, keys.into_iter()).await?;
        let named = wanted.into_iter().filter_map(|(id, _, key)| {
            let name = roles.names(id, [key].into_iter()).pop()?;
            (name != key).then(|| (format!("{id}/{key}"), name))
        });
        Ok(named.collect())
    }

    /// Returns the names of organisations, roles, applications and invitations.
    async fn things(
        &self,
        connection: &db::Connection,
        ids: &BTreeSet<Uuid>,
        now: Time,
    ) -> Result<HashMap<Uuid, String>, DbErr> {
        let ids = || ids.iter().copied();
        let mut names = HashMap::new();
        let visible = reach::row(connection, self.subject, Permission::OrganisationsRead, now);
        let organisations = organisation::Entity::find()
            .filter(organisation::Column::Id.is_in(ids().filter(|id| *id != PLATFORM)))
            .filter(visible);
        let organisations = organisations.all(connection).await?;
        names.extend(organisations.into_iter().map(|it| (it.id, it.display_name)));
        if self.rights.allow(Permission::OrganisationsRead) {
            let applications = application::Entity::find()
                .filter(application::Column::Id.is_in(ids()))
                .filter(near(application::Column::OrganisationId, self.place));
            let applications = applications.all(connection).await?;
            names.extend(applications.into_iter().map(|it| (it.id, it.display_name)));
            let roles = role::Entity::find().filter(role::Column::Id.is_in(ids()));
            let roles = roles.all(connection).await?;
            names.extend(roles.into_iter().map(|it| (it.id, it.display_name)));
        }
        if self.rights.allow(Permission::InvitationsRead) {
            let invitations = invitation::Entity::find()
                .filter(invitation::Column::Id.is_in(ids()))
                .filter(ancestor::is_within(invitation::Column::OrganisationId, self.place));
            let invitations = invitations.all(connection).await?;
            names.extend(
                invitations.into_iter().map(|it| (it.id, either(it.display_name, it.email))),
            );
        }
        Ok(names)
    }

    /// Returns the join links that still exist, each with the time of its creation. A link has no other name.
    async fn join_links(
        &self,
        connection: &db::Connection,
        rows: &[Model],
    ) -> Result<Vec<(Uuid, String)>, DbErr> {
        let ids = Vec::from_iter(rows.iter().filter_map(|row| match &*row.target_kind {
            "join_link" => row.target_id,
            _ => DetailKind::JoinLink.find(row.details.lines())?.parse().ok(),
        }));
        if ids.is_empty() || !self.rights.allow(Permission::InvitationsRead) {
            return Ok(Vec::new());
        }
        let links = join_link::Entity::find()
            .filter(join_link::Column::Id.is_in(ids))
            .filter(ancestor::is_within(join_link::Column::OrganisationId, self.place));
        let links = links.all(connection).await?;
        Ok(links.iter().map(|link| (link.id, api::stamp(&link.created_at))).collect())
    }

    /// Returns the requester of each access request.
    async fn requesters(
        &self,
        connection: &db::Connection,
        ids: &BTreeSet<Uuid>,
    ) -> Result<HashMap<Uuid, Uuid>, DbErr> {
        if !self.rights.allow(Permission::RequestsRead) {
            return Ok(HashMap::new());
        }
        let requests = access_request::Entity::find()
            .filter(access_request::Column::Id.is_in(ids.iter().copied()))
            .filter(ancestor::is_within(access_request::Column::OrganisationId, self.place));
        let requests = requests.all(connection).await?;
        Ok(requests.into_iter().map(|it| (it.id, it.requester_id)).collect())
    }

    /// Returns the people who are members at the place, below it or above it. Others stay unnamed.
    async fn known(
        &self,
        connection: &db::Connection,
        claimed: &BTreeSet<Uuid>,
    ) -> Result<Vec<Uuid>, DbErr> {
        if claimed.is_empty() {
            return Ok(Vec::new());
        }
        let members = membership::Entity::find()
            .select_only()
            .column(membership::Column::SubjectId)
            .distinct()
            .filter(membership::Column::SubjectId.is_in(claimed.iter().copied()))
            .filter(near(membership::Column::OrganisationId, self.place));
        members.into_tuple().all(connection).await
    }
}

impl Mentioned {
    fn of(rows: &[Model]) -> Self {
        let Self { mut certain, mut claimed } = Self::default();
        for row in rows {
            let belongs = row.refusal.is_empty() && row.action != DECLINE;
            if belongs { &mut certain } else { &mut claimed }.extend(row.actor_id);
            claimed.extend(row.on_behalf_of);
            let Model { organisation_id, target_id, invitation_id, access_request_id, .. } = row;
            let is_invitee = row.target_kind == INVITEE
                || row.target_kind == ACCESS && row.details.contains(&OFFERED.to_string());
            if is_invitee { &mut claimed } else { &mut certain }.extend(target_id);
            let things = [organisation_id, invitation_id, access_request_id];
            certain.extend(things.into_iter().flatten().copied());
            certain.extend(row.details.lines().flat_map(AuditDetail::mentioned_ids));
        }
        claimed.retain(|id| !certain.contains(id));
        Self { certain, claimed }
    }
}

/// Returns each list of role keys in a record, with the application or the organisation that has these roles.
fn role_lists(row: &Model) -> Vec<(RoleSource, &str)> {
    use DetailKind::{Access, AddedAccess, AddedRoles, Before, RemovedAccess, RemovedRoles, Roles};
    let application = |id: &str| id.parse().ok().map(RoleSource::Application);
    let own = match AuditDetail::find_application(row.details.lines()) {
        // A join link names its application too, but its `roles` are those of the organisation.
        Some(id) if row.target_kind != "join_link" => application(id),
        _ => row.organisation_id.map(RoleSource::Organisation),
    };
    let lists = [Roles, Before, AddedRoles, RemovedRoles].into_iter();
    let lists = lists.filter_map(|kind| own.zip(kind.find(row.details.lines())));
    let access = [Access, AddedAccess, RemovedAccess].into_iter();
    let access = access.flat_map(|kind| kind.access(row.details.lines()));
    lists.chain(access.filter_map(|(id, keys)| Some((application(id)?, keys)))).collect()
}

/// Returns the names of the directories that have acted, and of the groups that they have changed.
///
/// The sign-in page shows a directory's name to everybody. The records about groups belong to the platform.
async fn directories(
    connection: &db::Connection,
    rows: &[Model],
) -> Result<Vec<(Uuid, String)>, DbErr> {
    let by_service = rows.iter().filter(|row| row.actor_kind == ActorKind::ServiceAccount);
    let actors = Vec::from_iter(by_service.clone().filter_map(|row| row.actor_id));
    let groups = by_service.filter(|row| row.target_kind == "group");
    let groups = Vec::from_iter(groups.filter_map(|row| row.target_id));
    let mut names = Vec::new();
    if !actors.is_empty() {
        let found = directory::Entity::find().filter(directory::Column::Id.is_in(actors));
        names.extend(found.all(connection).await?.into_iter().map(|it| (it.id, it.display_name)));
    }
    if !groups.is_empty() {
        let found = group::Entity::find().filter(group::Column::Id.is_in(groups));
        names.extend(found.all(connection).await?.into_iter().map(|it| (it.id, it.display_name)));
    }
    Ok(names)
}

/// Returns the condition that an organisation is the place, below it or above it.
fn near(organisation: impl ColumnTrait, place: Uuid) -> Condition {
    let is_above = organisation.in_subquery(ancestor::chain(place));
    Condition::any().add(ancestor::is_within(organisation, place)).add(is_above)
}

fn either(name: String, address: String) -> String {
    if name.is_empty() { address } else { name }
}

/// Leaves out empty texts: erased people have no name.
fn to_text(found: impl IntoIterator<Item = (Uuid, String)>) -> ById {
    let found = found.into_iter().filter(|(_, text)| !text.is_empty());
    found.map(|(id, text)| (id.to_string(), text)).collect()
}
