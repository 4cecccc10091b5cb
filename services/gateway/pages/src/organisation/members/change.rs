use api::organisation::v1::{
    GetMembershipRequest, ListMembershipsRequest, Membership, RemoveMembershipRequest,
    RemoveMembershipResponse, RestoreMembershipRequest, UpdateMembershipRequest,
};
use axum::{
    extract::{Path, State},
    response::Response,
};
use gateway_web::{
    FormRejection,
    form::{Form, Submitted, request_id_for},
    http::{clients::Gateway, input::Query, problem::Problem},
    language::{translate, translate_with},
    request_context::user,
};
use prost_types::FieldMask;
use service::Auth;
use tonic::Status;

use super::{choose_role, is_changeable, key_of, read, removal, request, show};
use crate::{
    answers::{self, Answer, BATCH_SIZE, FormResults, for_each_match, for_each_ticked},
    form_messages,
    organisation::grant::RoleGrant,
    rights::role_list,
    role_origins::is_from_group,
    tabs::{Tabs, name_or_address},
};

/// `POST /organisations/{id}/members` with the filter of the list: does what the pressed button says, and shows the
/// list with an answer for each person.
///
/// The buttons of the bar are for all ticked people: `give` or `take` a role, `remove`, `restore`. The button `only`
/// in a row replaces the roles of one member, and `undo` restores one. With `recursive`, a removal also ends the
/// memberships below. A removal of all matches asks first, and the next form sends `confirmed`.
///
/// The button `application` asks for one of its roles, which the next form sends as `grant`.
///
/// Errors: 422 with the list if nobody is ticked.
pub(in crate::organisation) async fn change(
    State(gateway): State<Gateway>,
    Path(id): Path<String>,
    parameters: Query,
    Submitted { person, form }: Submitted,
) -> Result<Response, Problem> {
    let mut list = read(&id, parameters)?;
    let calls = Calls { gateway: &gateway, person: &person, organisation: &id, form: &form };
    let action = answers::action(&form);
    let application = form.text("application");
    if !application.is_empty() && form.text("grant").is_empty() {
        let question = choose_role::show(&gateway, &person, &id, &list, &form);
        let done = match form.submit(question).await {
            Ok(page) => return Ok(page),
            Err(rejection) => FormResults::of(Err(rejection))?,
        };
        return show(&gateway, &person, &id, list, done).await;
    }
    if action == "remove" && answers::has_all_matches(&form) && form.text("confirmed").is_empty() {
        let tabs = Tabs::read(&gateway, &person, &id, "members").await?;
        return Ok(removal::confirm(tabs, list, &form));
    }
    let filter = request(&id, &list);
    let matches = |token| keys(&gateway, &person, &filter, token, is_changeable);
    if action == "remove" {
        let each = for_each_match(&form, &mut list, matches, |member| calls.remove(member));
        let done = match form.submit(each).await {
            Ok(removals) => FormResults {
                is_continued: !form.text("continue").is_empty(),
                ..removal::results(&id, removals)
            },
            Err(rejection) => FormResults::of(Err(rejection))?,
        };
        return show(&gateway, &person, &id, list, done).await;
    }
    let change = async {
        match form.text("only").split(' ').collect::<Vec<_>>()[..] {
            [member, etag, role] => {
                Ok(vec![calls.change(member.to_owned(), Change::Only { role, etag }).await])
            }
            [member, at, etag, role] => {
                Ok(vec![calls.change(format!("{member} {at}"), Change::Only { role, etag }).await])
            }
            _ if !form.text("undo").is_empty() => {
                Ok(vec![calls.restore(form.text("undo").to_owned()).await])
            }
            _ if action == "restore" => {
                for_each_ticked(&form, |member| calls.restore(member)).await
            }
            _ if !application.is_empty() => {
                let role = form.text("grant");
                let grant = RoleGrant {
                    gateway: &gateway,
                    person: &person,
                    organisation: &id,
                    application,
                    role,
                };
                for_each_match(&form, &mut list, matches, |member| grant.answer(member)).await
            }
            _ => {
                let change = match (form.text("give"), form.text("take")) {
                    ("", "") => return Err(FormRejection::Kept),
                    ("", role) => Change::Take(role),
                    (role, _) => Change::Give(role),
                };
                for_each_match(&form, &mut list, matches, |member| calls.change(member, change))
                    .await
            }
        }
    };
    let mut done = FormResults::of(form.submit(change).await)?;
    if application.is_empty() {
        let message =
            if action == "restore" { "answer-all-restored" } else { "answer-roles-saved" };
        answers::generalise(&mut done.answers, message);
    }
    show(&gateway, &person, &id, list, done).await
}

/// Returns the keys of one batch of matching members, and the token of the next.
pub(in crate::organisation) async fn keys(
    gateway: &Gateway,
    person: &Auth,
    filter: &ListMembershipsRequest,
    page_token: String,
    has_tick: impl Fn(&Membership) -> bool,
) -> Result<(Vec<String>, String), Status> {
    let request = ListMembershipsRequest { page_size: BATCH_SIZE, page_token, ..filter.clone() };
    let found = gateway.memberships(person.clone()).list_memberships(request).await?.into_inner();
    let members = found.memberships.iter().filter(|it| has_tick(it));
    Ok((members.map(|it| key_of(it, &filter.organisation_id)).collect(), found.next_page_token))
}

#[derive(Clone, Copy)]
enum Change<'a> {
    Give(&'a str),
    Take(&'a str),
    /// The role replaces those that the list has shown with this etag, except those from groups.
    Only {
        role: &'a str,
        etag: &'a str,
    },
}

/// The calls that one form makes.
struct Calls<'a> {
    gateway: &'a Gateway,
    person: &'a Auth,
    organisation: &'a str,
    form: &'a Form,
}

impl Calls<'_> {
    /// Returns the user and the organisation of a row.
    fn member(&self, key: &str) -> (String, String) {
        let (user, organisation) = key.split_once(' ').unwrap_or((key, self.organisation));
        (user.to_owned(), organisation.to_owned())
    }

    async fn get(&self, key: &str) -> Result<Membership, Problem> {
        let (user_id, organisation_id) = self.member(key);
        let request =
            GetMembershipRequest { organisation_id, user_id, show_allowed_changes: false };
        let found = self.gateway.memberships(self.person.clone()).get_membership(request).await?;
        Ok(found.into_inner().membership.unwrap_or_default())
    }

    async fn change(&self, key: String, change: Change<'_>) -> Answer {
        let member = match self.get(&key).await {
            Ok(member) => member,
            Err(problem) => return Answer::of(&key, "", Err(problem), &rows()),
        };
        let name = name_or_address(&member.display_name, &member.email).to_owned();
        Answer::of(&key, &name, self.apply(member, change).await, &rows())
    }

    async fn remove(&self, key: String) -> (Answer, RemoveMembershipResponse) {
        // A removed person cannot be looked up, so the form that ends their memberships below has their name.
        let mut name = self.form.text(&format!("name-{key}")).to_owned();
        let mut response = RemoveMembershipResponse::default();
        let outcome = async {
            if name.is_empty() {
                let member = self.get(&key).await?;
                name_or_address(&member.display_name, &member.email).clone_into(&mut name);
            }
            let (user_id, organisation_id) = self.member(&key);
            require_another(&user_id)?;
            let request = RemoveMembershipRequest {
                request_id: self.request_id("remove", &format!("{user_id} {organisation_id}")),
                organisation_id,
                user_id,
                recursive: !self.form.text("recursive").is_empty(),
            };
            let mut memberships = self.gateway.memberships(self.person.clone());
            response = memberships.remove_membership(request).await?.into_inner();
            // *Remove from these too* continues a removal here, and one *Undo* reverts both.
            response.was_no_member &= self.form.text("recursive") == "all";
            Ok::<_, Problem>(translate("answer-removed"))
        }
        .await;
        (Answer::of(&key, &name, outcome, &rows()), response)
    }

    /// Makes a change, and says what the member has now.
    async fn apply(&self, mut member: Membership, change: Change<'_>) -> Result<String, Problem> {
        require_another(&member.user_id)?;
        let mut memberships = self.gateway.memberships(self.person.clone());
        let before = member.roles.clone();
        match change {
            Change::Give(role) if before.iter().any(|it| it == role) => {}
            Change::Give(role) => member.roles.push(role.to_owned()),
            Change::Take(role) => member.roles.retain(|it| it != role),
            Change::Only { role, etag } => {
                member.roles.retain(|it| it != role && is_from_group(&member.role_origins, "", it));
                member.roles.push(role.to_owned());
                etag.clone_into(&mut member.etag);
            }
        }
        if member.roles != before {
            let update_mask = Some(FieldMask { paths: vec!["roles".to_owned()] });
            let request = UpdateMembershipRequest {
                membership: Some(member),
                update_mask,
                request_id: String::new(),
            };
            member = memberships
                .update_membership(request)
                .await?
                .into_inner()
                .membership
                .unwrap_or_default();
        }
        Ok(translate_with("answer-roles", "roles", &role_list(&member.role_display_names)))
    }

    async fn restore(&self, key: String) -> Answer {
        let (user_id, organisation_id) = self.member(&key);
        let request_id = self.request_id("restore", &key);
        let request = RestoreMembershipRequest { organisation_id, user_id, request_id };
        let outcome =
            match self.gateway.memberships(self.person.clone()).restore_membership(request).await {
                Ok(answer) => Ok(translate_with(
                    "answer-restored",
                    "roles",
                    &role_list(
                        &answer.into_inner().membership.unwrap_or_default().role_display_names,
                    ),
                )),
                Err(status) => Err(status.into()),
            };
        // A removed person cannot be looked up, so the form has their name.
        let name = self.form.text(&format!("name-{key}"));
        Answer::of(&key, name, outcome, &[form_messages::RESTORE, &rows()].concat())
    }

    fn request_id(&self, action: &str, member: &str) -> String {
        request_id_for(self.form.text("request_id"), &format!("{action} {member}"))
    }
}

fn require_another(member: &str) -> Result<(), Problem> {
    match user().is_some_and(|user| user.id == member) {
        true => Err(Problem::malformed("Change your own membership on its page.")),
        false => Ok(()),
    }
}

fn rows() -> Vec<gateway_web::form_rejection::Row> {
    [form_messages::LISTED_MEMBER, form_messages::MEMBER].concat()
}
