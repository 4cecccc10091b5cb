//! Roles and permissions, and the words for them.

use std::collections::HashSet;

use api::organisation::v1::{
    BatchCheckPermissionsRequest, CheckPermissionRequest, ListOrganisationsRequest,
    ListOrganisationsResponse, ListRolesRequest, MemberApplication, Organisation, OrganisationName,
    ReservedRole, Role,
};
use kernel::Permission;
use service::Auth;
use tonic::Status;

pub(crate) use gateway_web::language::{
    application_role_list, application_role_name, role_list, role_name,
};
use gateway_web::{
    http::clients::Gateway,
    language::{self, find_message},
    request_context::user,
    translate, translate_with,
};

use crate::tabs::Tabs;

/// Returns those of the organisations at which the reader lacks a permission. Unlike a refused call, this leaves no
/// record in the audit log.
pub(crate) async fn denied_at(
    gateway: &Gateway,
    person: &Auth,
    permission: Permission,
    organisations: HashSet<&str>,
) -> Result<HashSet<String>, Status> {
    let mut denied = HashSet::new();
    for batch in Vec::from_iter(organisations).chunks(100) {
        let checks = batch
            .iter()
            .map(|id| CheckPermissionRequest {
                organisation_id: (*id).to_owned(),
                permission: permission.as_str().to_owned(),
                ..Default::default()
            })
            .collect();
        let request = BatchCheckPermissionsRequest { checks };
        let answer = gateway.permissions(person.clone()).batch_check_permissions(request).await?;
        let results = batch.iter().zip(answer.into_inner().allowed);
        denied.extend(results.filter(|(_, allowed)| !allowed).map(|(id, _)| (*id).to_owned()));
    }
    Ok(denied)
}

/// Returns true if a role with this permission is within the reader's own. A customer's owner has the platform's
/// permissions for that comparison, although no list shows them.
pub(crate) fn covers(tabs: &Tabs, key: &str) -> bool {
    let is_of_platform =
        Permission::AT_PLATFORM.iter().any(|permission| permission.as_str() == key);
    tabs.holds(key) || is_of_platform && !tabs.is_platform && tabs.may(Permission::OwnersManage)
}

/// Returns true for the identifier of the signed-in person, for whom granting has stricter rules.
pub(crate) fn is_reader(id: &str) -> bool {
    user().is_some_and(|user| user.id == id)
}

/// Returns the highest organisation above this one at which the reader has a permission, or else this one.
pub(crate) async fn highest_with(
    gateway: &Gateway,
    person: &Auth,
    permission: Permission,
    organisation: &Organisation,
) -> Result<OrganisationName, Status> {
    let Organisation { id, display_name, path, .. } = organisation;
    let above = path.iter().map(|it| &*it.id).collect();
    let denied = denied_at(gateway, person, permission, above).await?;
    let highest = path.iter().find(|it| !denied.contains(&it.id)).cloned();
    Ok(highest
        .unwrap_or_else(|| OrganisationName { id: id.clone(), display_name: display_name.clone() }))
}

/// Lists the organisations other than this one at which the reader has a permission.
pub(crate) async fn list_others_with(
    gateway: &Gateway,
    person: &Auth,
    permission: Permission,
    here: &Organisation,
    query: &str,
    page_size: u8,
) -> Result<ListOrganisationsResponse, Status> {
    let top = highest_with(gateway, person, permission, here).await?;
    // A reader with several tenants sees the others only by searching.
    let is_below_top = query.is_empty() && (top.id != here.id || here.root);
    let request = ListOrganisationsRequest {
        parent_id: if is_below_top { top.id.clone() } else { String::new() },
        recursive: true,
        page_size: page_size.into(),
        query: query.to_owned(),
        order_by: "display_name".to_owned(),
        permission: permission.as_str().to_owned(),
        ..Default::default()
    };
    let mut listed =
        gateway.organisations(person.clone()).list_organisations(request).await?.into_inner();
    if is_below_top {
        let top = Organisation { id: top.id, display_name: top.display_name, ..Default::default() };
        listed.organisations.insert(0, top);
    }
    listed.organisations.retain(|other| other.id != here.id);
    Ok(listed)
}

/// Roles of one organisation or application that pages offer.
const MAX_LISTED_ROLES: i32 = 1_000;

/// Returns the roles of an organisation or an application, with their names for people.
pub(crate) async fn list_roles(
    gateway: &Gateway,
    person: &Auth,
    request: ListRolesRequest,
) -> Result<Vec<Role>, Status> {
    let mut request = ListRolesRequest { page_size: 100, ..request };
    let mut roles: Vec<Role> = Vec::new();
    for _ in 0..MAX_LISTED_ROLES / request.page_size {
        let page = gateway.roles(person.clone()).list_roles(request.clone()).await?.into_inner();
        roles.extend(page.roles);
        if page.next_page_token.is_empty() {
            break;
        }
        request.page_token = page.next_page_token;
    }
    for role in &mut roles {
        let name = if role.application_id.is_empty() { role_name } else { application_role_name };
        role.display_name = name(&role.display_name);
    }
    Ok(roles)
}

/// Says what a permission allows, such as "invite people". The words continue a sentence.
pub(crate) fn permission_in_words(key: &str) -> String {
    find_message(&format!("permission-{}", key.replace('.', "-"))).unwrap_or_else(|| key.to_owned())
}

/// Returns the names of the roles with these keys, as a list. An unknown role is called by its key.
pub(crate) fn role_names(roles: &[Role], keys: &[String]) -> String {
    let display_name = |key: &String| {
        let role = roles.iter().find(|role| role.key == *key && !role.display_name.is_empty());
        role.map_or_else(|| key.clone(), |role| role.display_name.clone())
    };
    role_list(&keys.iter().map(display_name).collect::<Vec<_>>())
}

/// Names an application's role, and says so if it also applies in sub-organisations.
pub(crate) fn name_with_reach(display_name: &str, applies_below: bool) -> String {
    let name = application_role_name(display_name);
    if applies_below { translate_with("members-role-below", "role", &name) } else { name }
}

/// Names a role of [`list_roles`] for a person who is about to grant it or ask for it.
pub(crate) fn offered_name(role: &Role) -> String {
    match role.applies_below {
        true => name_with_reach(&role.display_name, true),
        false => role.display_name.clone(),
    }
}

/// Names a role that is offered at one organisation. From the platform, no role applies below.
pub(crate) fn offered_name_at(role: &Role, organisation: &str) -> String {
    let is_platform = organisation == kernel::Uuid::nil().to_string();
    if is_platform { role.display_name.clone() } else { offered_name(role) }
}

/// Names the roles that a member holds in an application.
pub(crate) fn held_names(application: &MemberApplication) -> Vec<String> {
    let MemberApplication { roles, role_display_names, roles_applying_below, .. } = application;
    let applies_below =
        |index: usize| roles.get(index).is_some_and(|key| roles_applying_below.contains(key));
    let names = role_display_names.iter().enumerate();
    names.map(|(index, name)| name_with_reach(name, applies_below(index))).collect()
}

/// Returns true if a root's role is reserved, and the reader therefore cannot change it.
pub(crate) fn is_locked(root: &Organisation, key: &str) -> bool {
    !root.may_reserve_roles && root.reserved_roles.iter().any(|reserved| reserved == key)
}

/// Returns the message that warns before an administrative role is granted.
pub(crate) fn grant_warning(role: &Role) -> &'static str {
    if role.key == "owner" { "role-give-owner-about" } else { "role-give-about" }
}

/// Says who alone can grant a role.
pub(crate) fn reserved_in_words(role: &ReservedRole) -> String {
    if role.organisation_display_name.is_empty() {
        return translate_with("role-reserved-for-staff", "role", &role_name(&role.display_name));
    }
    let values = [
        ("role".to_owned(), application_role_name(&role.display_name)),
        ("reserved_for".to_owned(), role.organisation_display_name.clone()),
    ];
    language::translate_with_all("role-reserved", &values.into())
}

/// Says what a role allows, and whether it is reserved.
pub(crate) fn role_in_words(role: &Role) -> String {
    let words = permissions_in_words(role);
    if role.is_reserved { format!("{words} {}", translate("reserved-roles.mark")) } else { words }
}

fn permissions_in_words(role: &Role) -> String {
    if let Some(words) = find_message(&format!("role-about-{}", role.key)).filter(|_| role.built_in)
    {
        return words;
    }
    if role.permissions.is_empty() {
        return translate("role-about-nothing");
    }
    let permissions: Vec<_> = role.permissions.iter().map(|it| permission_in_words(it)).collect();
    translate_with("role-about", "permissions", &permissions.join(", "))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_role_is_called_by_its_name() {
        let role = |key: &str, display_name: &str| Role {
            key: key.to_owned(),
            display_name: display_name.to_owned(),
            ..Role::default()
        };
        let roles = [role("user", "user"), role("prufer", "Prüfer"), role("approver", "Lead")];
        let keys = ["owner", "user", "prufer", "approver", "gone"].map(str::to_owned);
        assert_eq!(role_names(&roles, &keys), "Owner, Member, Prüfer, Lead, gone");
    }

    #[test]
    fn an_offered_role_names_its_reach_except_at_the_platform() {
        let role = Role { display_name: "Head".to_owned(), applies_below: true, ..Role::default() };
        assert_eq!(offered_name_at(&role, "o1"), "Head (also in all sub-organisations)");
        assert_eq!(offered_name_at(&role, &kernel::Uuid::nil().to_string()), "Head");
    }

    #[test]
    fn a_role_is_described_by_its_words_or_by_its_permissions() {
        let role = |key: &str, built_in, permissions: &[&str]| Role {
            key: key.to_owned(),
            built_in,
            permissions: permissions.iter().map(|&it| it.to_owned()).collect(),
            ..Role::default()
        };
        for (role, expected) in [
            (role("user", true, &["organisations.read"]), "Belongs to the organisation"),
            (role("user", false, &["members.read", "x.y"]), "Can see the members, x.y."),
            (role("teacher", false, &[]), "Allows nothing in Usher itself."),
        ] {
            let words = role_in_words(&role);
            assert!(words.starts_with(expected), "{words}");
        }
    }
}
