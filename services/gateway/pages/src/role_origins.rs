//! The roles that a directory's groups give, and where to change them.

use api::organisation::v1::{Membership, RoleOrigin};
use askama::Template;
use gateway_web::{markup_with, translate};

use crate::{
    rights::{application_role_name, role_name},
    tabs::Tabs,
};

/// A section of a page. It is empty if no role comes from a group.
#[derive(Template)]
#[template(path = "parts/role_origins.html")]
pub(crate) struct RoleOrigins {
    pub rows: Vec<Row>,
    /// True if the reader can change mappings.
    pub is_owner: bool,
}

pub(crate) struct Row {
    pub role: String,
    /// The names of the application and of the organisation, as far as they are known.
    places: Vec<String>,
    /// The groups and their directory, as markup.
    pub origin: String,
    pub directory_id: String,
    is_also_direct: bool,
}

impl RoleOrigins {
    /// Lists the roles in the organisations, and in those applications that the memberships list.
    pub fn of(memberships: &[Membership], tabs: &Tabs) -> Self {
        let rows = memberships.iter().flat_map(|member| {
            member.role_origins.iter().filter_map(move |origin| Row::of(member, origin))
        });
        Self { rows: rows.collect(), is_owner: tabs.is_platform_owner }
    }
}

impl Row {
    fn of(member: &Membership, origin: &RoleOrigin) -> Option<Self> {
        let name = |keys: &[String], names: &[String]| {
            let found = keys.iter().zip(names).find(|(key, _)| **key == origin.role);
            found.map_or(&origin.role, |(_, name)| name).clone()
        };
        let (role, application) = if origin.application_id.is_empty() {
            (role_name(&name(&member.roles, &member.role_display_names)), "")
        } else {
            let it = member.applications.iter().find(|it| it.id == origin.application_id)?;
            (application_role_name(&name(&it.roles, &it.role_display_names)), &*it.display_name)
        };
        let places = [application, &*member.organisation_display_name];
        let groups: Vec<_> = origin.groups.iter().map(|it| kernel::isolate(it)).collect();
        let names = groups.join(", ");
        let values = [("groups", &*names), ("directory", &*origin.directory_display_name)];
        Some(Self {
            role,
            places: places.into_iter().filter(|it| !it.is_empty()).map(str::to_owned).collect(),
            origin: match groups.len() {
                // Only the origin ends, and the role stays.
                0 if origin.is_also_direct => return None,
                0 => translate("origins.ending"),
                count => markup_with("origin", count, &values),
            },
            directory_id: origin.directory_id.clone(),
            is_also_direct: origin.is_also_direct,
        })
    }
}

/// Returns true if a group gives this role in this application, or without one, in the organisation.
pub(crate) fn is_from_group(origins: &[RoleOrigin], application: &str, role: &str) -> bool {
    origins.iter().any(|it| it.application_id == application && it.role == role)
}
