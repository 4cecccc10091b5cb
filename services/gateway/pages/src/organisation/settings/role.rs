use api::{
    Reason,
    organisation::v1::{
        CreateRoleRequest, DeleteRoleRequest, GetRoleRequest, ListRolesRequest, Role,
        UpdateRoleRequest,
    },
};
use askama::Template;
use axum::{
    extract::{Path, State},
    http::StatusCode,
    response::{IntoResponse as _, Redirect, Response},
};
use gateway_web::{
    Form, FormErrors, FormRejection, SignedIn, Submitted,
    http::{clients::Gateway, problem::Problem},
    language::find_message,
    page, translate, translate_with,
};
use kernel::{Permission, fold};
use prost_types::FieldMask;
use service::Auth;

use super::{Tabs, roles::REPLACEABLE, saved};
use crate::{
    form_messages,
    rights::{list_roles, permission_in_words, role_in_words, role_name},
};

/// The page of one role, or of a new one.
#[derive(Template)]
#[template(path = "organisation/settings/role.html")]
struct RolePage {
    tabs: Tabs,
    /// The end of the page's path: `new`, the key of a built-in role to replace, or an identifier.
    at: String,
    /// The present name of the role. Empty for a new one.
    name: String,
    /// The role with the typed values. Its identifier is empty if it does not exist yet.
    role: Role,
    /// The roles that its members can get instead.
    others: Vec<Role>,
    request_id: String,
    errors: FormErrors,
}

/// The permissions about one subject.
struct Group {
    title: String,
    permissions: Vec<String>,
}

impl RolePage {
    async fn read(
        gateway: &Gateway,
        person: &Auth,
        (id, at): &(String, String),
    ) -> Result<Self, Problem> {
        let grantable =
            ListRolesRequest { organisation_id: id.clone(), grantable: true, ..Default::default() };
        let (tabs, mut others) = tokio::try_join!(
            Tabs::read(gateway, person, id, "settings"),
            list_roles(gateway, person, grantable),
        )?;
        tabs.require(Permission::RolesManage)?;
        let mut role = if at == "new" {
            Role {
                permissions: vec![Permission::OrganisationsRead.as_str().to_owned()],
                ..Role::default()
            }
        } else if REPLACEABLE.contains(&&**at) {
            let usual = others.iter().find(|role| role.built_in && role.key == *at).cloned();
            // Somebody else may have replaced it in the meantime.
            let usual = usual.ok_or_else(Problem::path_unknown)?;
            Role { id: String::new(), etag: String::new(), ..usual }
        } else {
            let request = GetRoleRequest { id: at.clone() };
            let found = gateway.roles(person.clone()).get_role(request).await?.into_inner();
            found.role.ok_or_else(Problem::internal)?
        };
        others.retain(|other| other.id != role.id);
        if role.id.is_empty() {
            tabs.require_active()?;
        }
        role.display_name = role_name(&role.display_name);
        let request_id = gateway.clock.new_id().to_string();
        let at = at.clone();
        let name = role.display_name.clone();
        let errors = FormErrors::default();
        Ok(Self { tabs, at, name, role, others, request_id, errors })
    }

    /// Returns true if the role is one of the two whose rights a root can choose: `user` and `approver`.
    fn is_usual(&self) -> bool {
        REPLACEABLE.contains(&&*self.role.key)
    }

    /// Returns the permissions that the person has, by subject. Nobody can grant others.
    fn groups(&self) -> Vec<Group> {
        let mut groups = Vec::<Group>::new();
        let has_effect = |key: &&String| {
            self.tabs.is_platform || Permission::AT_PLATFORM.iter().all(|it| it.as_str() != *key)
        };
        let offered: Vec<&String> = match self.tabs.is_active() {
            true => self.tabs.permissions.iter().map(|held| &held.permission).collect(),
            // In a suspended root, a role can only lose permissions.
            false => self.role.permissions.iter().collect(),
        };
        for key in offered.into_iter().filter(has_effect) {
            let noun = key.split('.').next().unwrap_or_default();
            let title = find_message(&format!("noun-{noun}")).unwrap_or_else(|| noun.to_owned());
            match groups.last_mut().filter(|group| group.title == title) {
                Some(group) => group.permissions.push(key.clone()),
                None => groups.push(Group { title, permissions: vec![key.clone()] }),
            }
        }
        groups
    }
}

/// `GET /organisations/{id}/settings/roles/{role}`: shows a role of a root.
///
/// Instead of an identifier, the path can end with `new`, or with the key of a built-in role to replace.
///
/// Errors: 303 to the sign-in page without a session; 403 without the permission; 404 for a role that the
/// person may not see.
pub(super) async fn show(
    State(gateway): State<Gateway>,
    SignedIn(person): SignedIn,
    Path(ids): Path<(String, String)>,
) -> Result<Response, Problem> {
    Ok(page(StatusCode::OK, RolePage::read(&gateway, &person, &ids).await?))
}

/// `POST /organisations/{id}/settings/roles/{role}`: creates, changes or deletes a role, and leads to the
/// list (303).
///
/// Errors: 422 with the page, the typed values and the reason.
pub(super) async fn change(
    State(gateway): State<Gateway>,
    Path(ids): Path<(String, String)>,
    Submitted { person, form }: Submitted,
) -> Result<Response, Problem> {
    let typed = Role {
        display_name: form.text("display_name").trim().to_owned(),
        permissions: form.texts("permissions").map(str::to_owned).collect(),
        invitable: !form.text("invitable").is_empty(),
        ..Role::default()
    };
    let Err(rejection) = form.submit(apply(&gateway, &person, &ids, &form, &typed)).await else {
        // Without this field, the form only resets a built-in role.
        if form.text("action") == "delete" && form.texts("replacement").next().is_some() {
            let list = format!("/organisations/{}/settings/roles?saved=role-deleted", ids.0);
            return Ok(Redirect::to(&list).into_response());
        }
        return Ok(saved(&ids.0, "roles"));
    };
    let mut content = RolePage::read(&gateway, &person, &ids).await?;
    content.errors = if rejection.is(Reason::EtagMismatch) {
        let role = &content.role;
        let now = format!("{}: {}", kernel::isolate(&role.display_name), role_in_words(role));
        FormErrors::one(
            "display_name",
            translate_with("settings-changed", "value", now.trim_end_matches('.')),
        )
    } else {
        rejection.explain(form_messages::ROLE)?
    };
    if form.text("action") != "delete" {
        let Role { display_name, permissions, invitable, .. } = typed;
        content.role = Role { display_name, permissions, invitable, ..content.role };
    }
    Ok(page(content.errors.status(), content))
}

async fn apply(
    gateway: &Gateway,
    person: &Auth,
    (organisation, at): &(String, String),
    form: &Form,
    typed: &Role,
) -> Result<(), FormRejection> {
    let mut roles = gateway.roles(person.clone());
    let request_id = form.text("request_id").to_owned();
    let is_new = at == "new" || REPLACEABLE.contains(&&**at);
    // If nobody changes the name of a built-in role, each language keeps its own word for it.
    let is_renamed = typed.display_name != form.text("name");
    if form.text("action") == "delete" {
        let replacement = form.text("replacement").to_owned();
        roles.delete_role(DeleteRoleRequest { id: at.clone(), replacement, request_id }).await?;
    } else if at == "new" && typed.display_name.is_empty() {
        // The service would name the role by its key, which nobody has chosen.
        return Err(FormErrors::one("display_name", translate("name-wrong")).into());
    } else if is_new {
        let request = CreateRoleRequest {
            organisation_id: organisation.clone(),
            application_id: String::new(),
            key: if at == "new" { key_of(&typed.display_name, &request_id) } else { at.clone() },
            display_name: if is_renamed { typed.display_name.clone() } else { String::new() },
            permissions: typed.permissions.clone(),
            invitable: typed.invitable,
            given_below: None,
            request_id,
            applies_below: false,
        };
        roles.create_role(request).await?;
    } else {
        let role = Role { id: at.clone(), etag: form.text("etag").to_owned(), ..typed.clone() };
        let mut paths = ["permissions", "invitable"].map(str::to_owned).to_vec();
        paths.extend(is_renamed.then(|| "display_name".to_owned()));
        let update_mask = Some(FieldMask { paths });
        let request =
            UpdateRoleRequest { role: Some(role), update_mask, request_id, ..Default::default() };
        roles.update_role(request).await?;
    }
    Ok(())
}

/// Makes the key of a new role from its name: "Prüfer und Lehrer" becomes `prufer-und-lehrer`.
///
/// A name without Latin letters gets a key from the identifier of the form.
fn key_of(name: &str, form: &str) -> String {
    let plain = |c: char| if c.is_ascii_alphanumeric() { c } else { '-' };
    let folded: String = fold(name).chars().map(plain).collect();
    let words: Vec<_> = folded.split('-').filter(|word| !word.is_empty()).collect();
    let mut key = words.join("-");
    if !key.starts_with(|c: char| c.is_ascii_alphabetic()) {
        let end = form.rsplit('-').next().unwrap_or_default();
        key = ["role", &*key, end]
            .into_iter()
            .filter(|it| !it.is_empty())
            .collect::<Vec<_>>()
            .join("-");
    }
    key.truncate(64);
    key
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_role_gets_its_key_from_its_name() {
        for (name, expected) in [
            ("Prüfer und Lehrer", "prufer-und-lehrer"),
            ("  Year 7 (A) ", "year-7-a"),
            ("7th grade", "role-7th-grade-0001"),
            ("Учитель", "role-0001"),
        ] {
            assert_eq!(key_of(name, "4d0c-0001"), expected);
        }
        assert_eq!(key_of(&"x".repeat(200), "").len(), 64);
    }
}
