mod root;

use std::collections::{BTreeMap, HashMap, HashSet};

use db::{DbErr, by_keys, resource_keys};
use kernel::{Attributes, AuditAction, AuditDetail, Uuid};
use sea_orm::{
    ColumnTrait as _, Condition, EntityTrait as _, QueryFilter as _, QueryOrder as _,
    QuerySelect as _,
};
use service::Infra;
use transfer::{Membership, Organisation, Person, Record, Role};

use crate::{
    Organisations, TABLES,
    domain::role::BuiltIn,
    entity::{
        ancestor, application, application_access, former_subject, lapsed_membership,
        membership::{self, State},
        membership_role,
        organisation::{self, PLATFORM},
        role,
    },
    foundation::{audit, grants::MemberKey},
    shared_rules::exclusive_accounts::Ownership,
};

const PAGE: u64 = 500;

/// Reads organisations, roles and rights. Archived organisations are left out, unless archived with the chosen root.
pub struct Exporter {
    service: Organisations,
    /// The key or the identifier of each organisation and application in the export.
    references: HashMap<Uuid, String>,
    /// The only root to export. `None` for the whole platform.
    ownership: Option<Ownership>,
    /// The sources whose subjects the exported applications use.
    subject_sources: HashSet<String>,
    /// The number of people whose credentials [`Self::restrict_to_root`] has withheld.
    pub withheld_people: usize,
    /// The number of memberships that it has found in sub-organisations that were archived on their own.
    pub archived_memberships: usize,
}

impl Exporter {
    /// Prepares an export, and records it in the audit log. `root` is the name, external ID, key or ID of the only root.
    pub async fn open(
        infra: &Infra,
        has_credentials: bool,
        root: Option<&str>,
    ) -> anyhow::Result<Self> {
        let service = Organisations::new(infra, infra.tables(&TABLES).await?).await?;
        let root = match root {
            Some(reference) => Some(root::find(service.database.read(), reference).await?),
            None => None,
        };
        let change = service.begin_as_usher(AuditAction::UsersExport).await?;
        let record = match root {
            Some(id) => {
                audit::write::Record::of("organisation", id, id).detail(AuditDetail::Scope("root"))
            }
            None => audit::write::Record::of("organisation", PLATFORM, PLATFORM),
        };
        change.record(record.detail(AuditDetail::Credentials(has_credentials))).await?;
        change.commit_as_usher().await?;
        let platform = root.is_none().then(|| (PLATFORM, transfer::PLATFORM.to_owned()));
        let ownership = match root {
            Some(id) => Some(Ownership::read(service.database.read(), id).await?),
            None => None,
        };
        Ok(Self {
            service,
            references: HashMap::from_iter(platform),
            ownership,
            subject_sources: HashSet::new(),
            withheld_people: 0,
            archived_memberships: 0,
        })
    }

    /// Writes the organisations, each after its parent, and then the roles. Call it before [`Self::add_rights`].
    pub async fn catalogue(
        &mut self,
        mut write: impl FnMut(Record) -> anyhow::Result<()>,
    ) -> anyhow::Result<()> {
        let database = self.service.database.clone();
        let connection = database.read();
        let root = self.ownership.as_ref().map(|it| it.root);
        let is_open = Condition::any()
            .add(organisation::Column::ArchivedBy.is_null())
            .add_option(root.map(|id| organisation::Column::ArchivedBy.eq(id)));
        for depth in 1.. {
            let mut after = Uuid::nil();
            loop {
                let page = organisation::Entity::find()
                    .filter(organisation::Column::Depth.eq(depth))
                    .filter(ancestor::is_within(organisation::Column::Id, root.unwrap_or(PLATFORM)))
                    .filter(is_open.clone())
                    .filter(organisation::Column::Id.gt(after));
                let page = page.order_by_asc(organisation::Column::Id).limit(PAGE);
                let page = page.all(connection).await?;
                let Some(last) = page.last() else { break };
                after = last.id;
                self.organisations(page, &mut write).await?;
            }
            if after.is_nil() {
                break;
            }
        }

        let applications = application::Entity::find().select_only();
        let applications = applications.columns([
            application::Column::Id,
            application::Column::OrganisationId,
            application::Column::SubjectSource,
        ]);
        let mut ids = Vec::new();
        for (id, owner, source) in
            applications.into_tuple::<(Uuid, Uuid, String)>().all(connection).await?
        {
            if self.references.contains_key(&owner) {
                ids.push(id);
                self.subject_sources.insert(source);
            }
        }
        for part in ids.chunks(PAGE as usize) {
            self.add_references(part.to_vec()).await?;
        }

        let mut after = Uuid::nil();
        loop {
            let page = role::Entity::find().filter(role::Column::Id.gt(after));
            let page = page.order_by_asc(role::Column::Id).limit(PAGE).all(connection).await?;
            let Some(last) = page.last() else { return Ok(()) };
            after = last.id;
            page.into_iter().filter_map(|it| self.role(it)).try_for_each(&mut write)?;
        }
    }

    /// Adds the former subjects and the memberships of people.
    ///
    /// Returns a line for each membership that rests on groups, and is left out with something of its own.
    pub async fn add_rights(&self, people: &mut [(Uuid, Person)]) -> anyhow::Result<Vec<String>> {
        let connection = self.service.database.read();
        let ids = Vec::from_iter(people.iter().map(|(id, _)| *id));
        let mut memberships = self.memberships(ids.clone()).await?;
        let omitted = self.omit_those_of_groups(&mut memberships, ids.clone()).await?;
        let user = [former_subject::Column::UserId];
        let subjects = by_keys::<former_subject::Entity, _>(connection, &user, ids).all(connection);
        let mut people: HashMap<_, _> = people.iter_mut().map(|(id, it)| (*id, it)).collect();
        for row in subjects.await? {
            if let Some(person) = people.get_mut(&row.user_id) {
                person.former_subjects.insert(row.source, row.subject);
            }
        }
        while let Some(((subject, _), mut membership)) = memberships.pop_first() {
            membership.roles.sort();
            membership.applications.values_mut().for_each(|roles| roles.sort());
            if let Some(person) = people.get_mut(&subject) {
                person.memberships.push(membership);
            }
        }
        let describe = |((subject, _), membership): (MemberKey, Membership)| {
            let Membership { organisation, suspended, applications, attributes, .. } = membership;
            let access = applications.keys().map(|it| format!("the direct access to {it}"));
            let suspension = suspended.then(|| "the suspension".to_owned());
            let attributes = (!attributes.is_empty()).then(|| "the attributes".to_owned());
            let lost =
                Vec::from_iter(suspension.into_iter().chain(access).chain(attributes)).join(", ");
            Some(format!("{} at {organisation}: {lost}", people.get(&subject)?.email))
        };
        let lines = Vec::from_iter(omitted.into_iter().filter_map(describe));
        for person in people.into_values() {
            person.memberships.sort_by(|a, b| a.organisation.cmp(&b.organisation));
        }
        Ok(lines)
    }

    /// Removes the memberships without a direct role, for which an import would grant the default role.
    ///
    /// Returns those with a suspension, direct access or attributes, and the suspensions that wait for a group.
    async fn omit_those_of_groups(
        &self,
        memberships: &mut BTreeMap<MemberKey, Membership>,
        ids: Vec<Uuid>,
    ) -> Result<BTreeMap<MemberKey, Membership>, DbErr> {
        let connection = self.service.database.read();
        let subject = [lapsed_membership::Column::SubjectId];
        let lapsed = by_keys::<lapsed_membership::Entity, _>(connection, &subject, ids)
            .filter(lapsed_membership::Column::IsSuspended.eq(true));
        for row in lapsed.all(connection).await? {
            let Some(organisation) = self.references.get(&row.organisation_id) else { continue };
            let organisation = organisation.clone();
            let suspension = Membership { organisation, suspended: true, ..Membership::default() };
            memberships.entry((row.subject_id, row.organisation_id)).or_insert(suspension);
        }
        let omitted = memberships.extract_if(.., |_, it| it.roles.is_empty());
        Ok(omitted
            .filter(|(_, it)| {
                it.suspended || !it.applications.is_empty() || !it.attributes.is_empty()
            })
            .collect())
    }

    async fn memberships(
        &self,
        ids: Vec<Uuid>,
    ) -> Result<BTreeMap<(Uuid, Uuid), Membership>, DbErr> {
        let connection = self.service.database.read();
        let mut memberships = BTreeMap::new();
        let rows = by_keys::<membership::Entity, _>(
            connection,
            &[membership::Column::SubjectId],
            ids.clone(),
        );
        for row in rows.all(connection).await? {
            let Some(organisation) = self.references.get(&row.organisation_id) else { continue };
            let membership = Membership {
                organisation: organisation.clone(),
                valid_from: row.valid_from,
                expires_at: row.expires_at,
                suspended: row.state == State::Suspended,
                lacks_consent: row.lacks_consent,
                attributes: Attributes::from_stored(&row.attributes).into(),
                ..Membership::default()
            };
            memberships.insert((row.subject_id, row.organisation_id), membership);
        }

        let subject = [membership_role::Column::SubjectId];
        let roles = by_keys::<membership_role::Entity, _>(connection, &subject, ids.clone());
        // Roles from groups come by SCIM. An import would make them outlive their group.
        let roles = roles.filter(membership_role::Column::IsFromGroup.eq(false));
        for (row, role) in roles.find_also_related(role::Entity).all(connection).await? {
            if let Some(membership) = memberships.get_mut(&(row.subject_id, row.organisation_id)) {
                membership.roles.extend(role.map(|it| it.key));
            }
        }

        let subject = [application_access::Column::SubjectId];
        let access = by_keys::<application_access::Entity, _>(connection, &subject, ids);
        let access = access.filter(application_access::Column::IsFromGroup.eq(false));
        let access = access.find_also_related(role::Entity).all(connection).await?;
        let places =
            Vec::from_iter(access.iter().map(|(it, _)| (it.organisation_id, it.application_id)));
        let mut usable = HashMap::new();
        for part in
            Vec::from_iter(std::collections::BTreeSet::from_iter(places)).chunks(PAGE as usize)
        {
            usable.extend(application::find_usable_at_each(connection, part).await?);
        }
        for (row, role) in access {
            if usable.contains_key(&(row.organisation_id, row.application_id))
                && let Some(membership) =
                    memberships.get_mut(&(row.subject_id, row.organisation_id))
                && let (Some(application), Some(role)) =
                    (self.references.get(&row.application_id), role)
            {
                membership.applications.entry(application.clone()).or_default().push(role.key);
            }
        }
        Ok(memberships)
    }

    async fn organisations(
        &mut self,
        page: Vec<organisation::Model>,
        write: &mut impl FnMut(Record) -> anyhow::Result<()>,
    ) -> anyhow::Result<()> {
        self.add_references(page.iter().map(|it| it.id).collect()).await?;
        for row in page {
            let id = row.id.to_string();
            let key = self.references.get(&row.id).filter(|it| **it != id);
            let parent = row.parent_id.filter(|id| *id != PLATFORM);
            let reference =
                |id| self.references.get(&id).cloned().unwrap_or_else(|| id.to_string());
            write(Record::Organisation(Organisation {
                key: key.cloned().unwrap_or_default(),
                id,
                attributes: row.attributes().into(),
                display_name: row.display_name,
                parent: parent.map(reference).unwrap_or_default(),
                external_id: row.external_id,
                suspended: row.depth == 1 && row.is_suspended,
                suspension_message: row.suspension_message,
                reserved_roles: row.reserved_roles.split_whitespace().map(str::to_owned).collect(),
            }))?;
        }
        Ok(())
    }

    fn role(&self, row: role::Model) -> Option<Record> {
        let owner = self.references.get(&row.owner_id).filter(|_| BuiltIn::of(row.id).is_none())?;
        let owner_if = |is_so: bool| if is_so { owner.clone() } else { String::new() };
        Some(Record::Role(Role {
            organisation: owner_if(!row.is_application_role),
            application: owner_if(row.is_application_role),
            permissions: row.permission_keys().split_whitespace().map(str::to_owned).collect(),
            key: row.key,
            display_name: row.display_name,
            invitable: row.invitable,
            given_below: row.given_below,
            applies_below: row.applies_below,
        }))
    }

    async fn add_references(&mut self, ids: Vec<Uuid>) -> Result<(), DbErr> {
        let connection = self.service.database.read();
        self.references.extend(ids.iter().map(|id| (*id, id.to_string())));
        let resource = [resource_keys::Column::ResourceId];
        let keys = by_keys::<resource_keys::Entity, _>(connection, &resource, ids).all(connection);
        self.references.extend(keys.await?.into_iter().map(|it| (it.resource_id, it.key)));
        Ok(())
    }
}
