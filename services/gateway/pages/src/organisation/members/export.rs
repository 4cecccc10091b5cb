use api::organisation::v1::{ListMembershipsRequest, ListRolesRequest, Membership, Role};
use axum::{
    extract::{Path, State},
    response::Response,
};
use gateway_web::{
    SignedIn,
    http::{clients::Gateway, input::Query, problem::Problem},
    language::use_built_in_texts,
    request_context::organisation_time_zone,
    translate,
};
use kernel::{Attributes, TimeZone, fold};

use super::{access_in_words, read, request, sign_in::two_step, state_in_words};
use crate::{
    lists::{self, day},
    organisation::attributes::write_lines,
    rights::{application_role_name, list_roles, role_name, role_names},
    tabs::Tabs,
};

/// `GET /organisations/{id}/members.csv` with the filter of the list: returns all matching people as a CSV file.
///
/// Errors: 303 to the sign-in page without a session; 403 or 404 if the person may not see the members.
pub(in crate::organisation) async fn export(
    State(gateway): State<Gateway>,
    SignedIn(person): SignedIn,
    Path(id): Path<String>,
    parameters: Query,
) -> Result<Response, Problem> {
    use_built_in_texts();
    let request = request(&id, &read(&id, parameters)?);
    let of_roles = ListRolesRequest { organisation_id: id.clone(), ..Default::default() };
    let (tabs, mut roles) = tokio::try_join!(
        Tabs::read(&gateway, &person, &id, "members"),
        list_roles(&gateway, &person, of_roles),
    )?;
    keep_member_apart(&mut roles);
    let page = move |page_token| {
        let request = ListMembershipsRequest { page_size: 100, page_token, ..request.clone() };
        let mut service = gateway.memberships(person.clone());
        async move {
            let found = service.list_memberships(request).await?.into_inner();
            Ok((found.memberships, found.next_page_token))
        }
    };
    let titles = [
        "import-name",
        "address",
        "role",
        "state",
        "member-since",
        "member-until",
        "organisation",
        "applications",
        "member-last-sign-in",
        "member-two-step",
        "invitation-institution",
        "attributes",
        "first-name",
        "last-name",
    ];
    let here = tabs.organisation.display_name;
    let zone_here = organisation_time_zone();
    let cells = move |mut member: Membership, _| {
        // An import reads the days in the organisation's time zone too.
        let zone = TimeZone::parse(&member.time_zone).unwrap_or(zone_here);
        let state = Some(state_in_words(&member)).filter(|it| !it.is_empty());
        let mfa = member.has_mfa.map(|_| two_step(&member));
        let organisation = Some(member.organisation_display_name).filter(|it| !it.is_empty());
        [
            member.display_name,
            member.email,
            role_names(&roles, &member.roles),
            state.unwrap_or_else(|| translate("member-active")),
            day(member.valid_from.or(member.created_at), zone),
            day(member.expires_at, zone),
            organisation.unwrap_or_else(|| here.clone()),
            member.applications.iter().map(access_in_words).collect::<Vec<_>>().join("; "),
            member.last_sign_in_date,
            mfa.unwrap_or_default(),
            member.attributes.remove(Attributes::INSTITUTION).unwrap_or_default(),
            write_lines(&member.attributes),
            member.given_name,
            member.family_name,
        ]
    };
    lists::export("members", titles, page, cells).await
}

/// Calls the built-in role Member "User" if a custom role has its name. An import would grant that one instead.
fn keep_member_apart(roles: &mut [Role]) {
    let name = fold(&role_name("user"));
    let has_name = |it: &Role| fold(&it.key) == name || fold(&it.display_name) == name;
    if roles.iter().any(|it| it.key != "user" && has_name(it))
        && let Some(member) = roles.iter_mut().find(|it| it.display_name == "user")
    {
        member.display_name = application_role_name("user");
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_import_knows_each_role_name_that_an_export_writes() {
        for language in gateway_web::language::with_pages().filter(|it| it.has_console()) {
            for key in [
                "owner",
                "admin",
                "approver",
                "user",
                "support",
                "helpdesk",
                "auditor",
                "sso-admin",
            ] {
                for name in [language.role_name(key), language.application_role_name(key)] {
                    assert!(sheet::role_names(key).contains(&name.as_str()), "{name}");
                }
            }
        }
    }

    #[test]
    fn the_role_member_is_not_exported_under_the_name_of_a_custom_role() {
        let role = |key: &str, name: &str| Role {
            key: key.into(),
            display_name: name.into(),
            ..Role::default()
        };
        for (custom, expected) in [
            (role("club", "Club"), "Member"),
            (role("club", "member"), "User"),
            (role("member", "Club"), "User"),
        ] {
            let mut roles = [role("user", "user"), custom];
            keep_member_apart(&mut roles);
            assert_eq!(role_names(&roles, &["user".to_owned()]), expected);
        }
    }
}
