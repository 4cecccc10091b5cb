//! A mapping as a request describes it, and the checks that every saved mapping has passed.

use std::collections::BTreeMap;

use api::organisation::v1::GroupMapping;
use kernel::{AuditAction, Fields, Malformed, parse_id};
use sea_orm::entity::prelude::*;

use crate::{
    directory_groups::{groups::parse_name, managers::rights_to_grant},
    domain::{
        permission::Permission,
        rights::ReservedRoles,
        role::{BuiltIn, RoleKey, Roles},
        validity::Validity,
    },
    entity::{application, group, group_mapping, organisation, role},
    error::Error,
    foundation::{call::Call, change::Change, grants::Holding},
};

/// Applications in one group mapping.
const MAX_MAPPED_APPLICATIONS: usize = 20;

/// The fields of a mapping that a caller can set.
pub(super) struct Draft {
    pub group_name: String,
    pub organisation: Uuid,
    roles: Vec<RoleKey>,
    /// The position in the request and the roles of each application.
    applications: BTreeMap<Uuid, (usize, Vec<RoleKey>)>,
    /// True if it only takes rights away from a stored mapping. An archived organisation does not refuse that.
    pub is_narrowing: bool,
}

impl Draft {
    pub(super) fn parse(fields: &mut Fields, wanted: &GroupMapping) -> Option<Self> {
        let group_name = fields.read("group_mapping.group_name", parse_name(&wanted.group_name));
        let organisation =
            fields.read("group_mapping.organisation_id", parse_id(&wanted.organisation_id));
        let roles = RoleKey::read_all(fields, "group_mapping.roles", &wanted.roles);
        if wanted.roles.is_empty() {
            fields.reject("group_mapping.roles", Malformed("at least one role"));
        }
        if wanted.applications.len() > MAX_MAPPED_APPLICATIONS {
            fields.reject("group_mapping.applications", Malformed("at most 20 applications"));
            return None;
        }
        let mut applications = BTreeMap::new();
        for (index, mapped) in wanted.applications.iter().enumerate() {
            let field = format!("group_mapping.applications[{index}].application_id");
            let id = fields.read(field.clone(), parse_id(&mapped.application_id));
            let keys = RoleKey::read_all(fields, &roles_field(index), &mapped.roles);
            if let Some((id, keys)) = id.zip(keys)
                && applications.insert(id, (index, keys)).is_some()
            {
                fields.reject(field, Malformed("each application only once"));
            }
        }
        let draft = Self {
            group_name: group_name?,
            organisation: organisation?,
            roles: roles?,
            applications,
            is_narrowing: false,
        };
        fields.violations().is_empty().then_some(draft)
    }

    /// Returns true if another draft names the same organisation and each of these roles.
    pub(super) fn is_within(&self, other: &Self) -> bool {
        // An empty list stands for today's default, which the other draft may not have.
        let are_among = |keys: &[RoleKey], all: &[RoleKey]| {
            !keys.is_empty() && keys.iter().all(|key| all.contains(key))
        };
        self.organisation == other.organisation
            && are_among(&self.roles, &other.roles)
            && self.applications.iter().all(|(id, (_, keys))| {
                other.applications.get(id).is_some_and(|(_, all)| are_among(keys, all))
            })
    }

    /// Returns the group that has the draft's name now.
    pub(super) async fn find_group(
        &self,
        connection: &db::Connection,
        directory: Uuid,
    ) -> Result<Option<Uuid>, DbErr> {
        Ok(group::named(directory, &self.group_name).one(connection).await?.map(|it| it.id))
    }

    /// Returns what the mapping gives, if the caller may grant all of it without an end. It locks the roles.
    pub(super) async fn check(
        &self,
        call: &Call,
        change: &Change<'_>,
        directory: Uuid,
        before: Option<&group_mapping::Model>,
    ) -> Result<Holding, Error> {
        organisation::lock_roles(change, self.organisation, false).await?;
        let mut rights =
            rights_to_grant(change, call, directory, self.organisation, change.now).await?;
        if self.is_narrowing {
            rights = rights.for_action(AuditAction::MembersUpdate);
        }
        rights.require(Permission::MembersUpdate)?;
        let among = role::assignable_at(self.organisation);
        let roles = role::find(change, among, "group_mapping.roles", &self.roles).await?;
        let mut holding = Holding::new(roles.map_err(Error::Invalid)?, Validity::default());
        for (id, (index, keys)) in &self.applications {
            let found = application::find_usable(change, *id, self.organisation).await?;
            let found = found.ok_or(Error::ApplicationNotFound)?;
            if !application::lock_against_removal(change, *id).await? {
                return Err(Error::ApplicationNotFound);
            }
            let roles: Roles = if keys.is_empty() {
                role::by_id(change, [found.application.default_role_id]).await?
            } else {
                let among = role::of_application(*id);
                role::find(change, among, &roles_field(*index), keys)
                    .await?
                    .map_err(Error::Invalid)?
            };
            holding = holding.with_access(&found, roles);
        }
        // A mapping gives nothing during a suspension, and narrowing it must still work.
        rights.suspended = false;
        call.grantor(&rights, Uuid::nil()).require(&holding)?;
        // Otherwise a SCIM token could make operators, who change the mappings.
        if self.organisation == organisation::PLATFORM
            && holding.roles.contains(BuiltIn::Owner.id())
        {
            let expected = Malformed("roles other than owner, at the platform");
            return Err(Fields::rejected("group_mapping.roles", expected).into());
        }
        let reserved = match call.is_operator() {
            true => organisation::reserved_roles::at(change, self.organisation).await?,
            false => rights.reserved,
        };
        self.require_no_new_reserved(&reserved, &holding.roles, before)?;
        Ok(holding)
    }

    /// Refuses to add a reserved role, which the mapping would give to nobody. One that it has may stay for its holders.
    fn require_no_new_reserved(
        &self,
        reserved: &ReservedRoles,
        roles: &Roles,
        before: Option<&group_mapping::Model>,
    ) -> Result<(), Error> {
        let before = before.filter(|it| it.organisation_id == self.organisation);
        let had = Vec::from_iter(before.iter().flat_map(|it| it.roles.split_whitespace()));
        if roles.iter().any(|role| reserved.contains(role) && !had.contains(&role.key.as_str())) {
            let expected = Malformed("roles that are not reserved for the platform's staff");
            return Err(Fields::rejected("group_mapping.roles", expected).into());
        }
        Ok(())
    }
}

fn roles_field(index: usize) -> String {
    format!("group_mapping.applications[{index}].roles")
}
