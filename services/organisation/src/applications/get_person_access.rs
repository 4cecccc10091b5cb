use api::organisation::v1::{GetPersonAccessRequest, GetPersonAccessResponse};
use db::PageRequest;
use kernel::{Fields, Malformed, Uuid, parse_id};
use sea_orm::EntityTrait as _;

use super::{effective_access, is_removed, named_attributes, roles_claim::flat_roles};
use crate::{
    Organisations,
    domain::{permission::Permission, rights::Denied},
    entity::{
        application, application_access, applies_below, former_subject,
        organisation::{self, Column},
        person, role, sign_in_policy,
    },
    error::Error,
    foundation::{application_lookup::find_visible_to, call::Call},
};

/// The way in which a request names a person.
enum Named {
    Id(Uuid),
    Subject(String),
}

/// Returns the claims that a token of an application would have for a person, one page of organisations at a time.
///
/// Needs `members.read` at the application's organisation. Nobody has access to an application that was just removed.
pub(crate) async fn get_person_access(
    service: &Organisations,
    call: &Call,
    request: GetPersonAccessRequest,
) -> Result<GetPersonAccessResponse, Error> {
    let GetPersonAccessRequest { application_id, user_id, page_size, page_token, subject } =
        request;
    let mut fields = Fields::default();
    let application = fields.read("application_id", parse_id(&application_id));
    let named = match subject.is_empty() {
        true => fields.read("user_id", parse_id(&user_id).map(Named::Id)),
        false => fields.read("subject", parse_subject(subject, &user_id)),
    };
    let page = PageRequest::parse_large(&mut fields, page_size, &page_token);
    let (Some(application), Some(named), Some(page)) = (application, named, page) else {
        return Err(Error::Invalid(fields));
    };

    let database = service.database.read();
    let now = service.clock.now();
    let found = application::Entity::find_by_id(application).find_also_related(role::Entity);
    let Some((found, default)) = found.one(database).await? else {
        let is_removed = is_removed(database, call, application, now).await?;
        return Err(if is_removed { Error::AccessNotFound } else { Error::ApplicationNotFound });
    };
    let rights = call.rights(database, found.organisation_id, now).await?;
    // An archived organisation gives no rights, but its back ends must learn that nobody has access now.
    if !rights.allow_from(0, Permission::MembersRead) {
        let visible = find_visible_to(database, application, call, now).await?;
        return Err(visible.map_or(Error::ApplicationNotFound, |_| {
            Denied::Missing(Permission::MembersRead).into()
        }));
    }
    let source = &found.subject_source;
    let user = match named {
        Named::Id(user) => user,
        Named::Subject(subject) => {
            let user = former_subject::find_user(database, &subject, source).await?;
            user.ok_or(Error::AccessNotFound)?
        }
    };
    let all =
        applies_below::organisations(database, application_access::is_of(user, found.id), now);
    // An identifier never changes, so no organisation moves to a page that was read already.
    let at = page.apply(all.clone(), None::<Column>, Column::Id);
    let mut access = effective_access::access_at(database, &found, user, at, now).await?;
    // A later page can be empty. Its token must not reveal the name of a stranger.
    if access.is_empty() && (page.after.is_none() || all.one(database).await?.is_none()) {
        return Err(Error::AccessNotFound);
    }
    let mut demands = sign_in_policy::of_person(database, user, now).await?;
    demands.add_inherited(database, &access).await?;
    effective_access::add_factors(&mut access, &demands);
    access.sort_by(|a, b| a.organisation_id.cmp(&b.organisation_id));
    let mut page = page.cut(access, |it| parse_id(&it.organisation_id).unwrap_or_default());
    let keys = Vec::from_iter(found.attribute_keys.split_whitespace().map(str::to_owned));
    let entries = named_attributes::entries(user, &keys, &mut page.rows);
    named_attributes::fill(database, entries, now).await?;
    let owner = organisation::Entity::find_by_id(found.organisation_id);
    let own = effective_access::access_at(database, &found, user, owner, now).await?;
    let person = person::Entity::find_by_id(user).one(database).await?;
    let person = person.map(person::Model::for_applications);
    let person::Model { email, display_name, given_name, family_name, .. } =
        person.unwrap_or_default();
    Ok(GetPersonAccessResponse {
        user_id: user.to_string(),
        subject: former_subject::subject_of(database, user, source).await?,
        email,
        display_name,
        given_name,
        family_name,
        roles: flat_roles(&found, &own, default.as_ref()),
        organisations: page.rows,
        next_page_token: page.next_page_token,
    })
}

fn parse_subject(subject: String, user_id: &str) -> Result<Named, Malformed> {
    if !user_id.is_empty() {
        return Err(Malformed("either subject or user_id"));
    }
    transfer::parse_subject(&subject)?;
    Ok(Named::Subject(subject))
}

#[cfg(test)]
mod tests;
