use std::collections::HashMap;

use api::organisation::v1::{
    Invitation, InvitationState, ListOwnInvitationsRequest, ListOwnInvitationsResponse,
    OwnInvitation,
};
use db::PageRequest;
use kernel::{Fields, Malformed, Uuid, parse_id};
use sea_orm::{ExprTrait as _, QueryTrait as _, entity::prelude::*};

use crate::{
    Organisations,
    domain::permission::Permission,
    entity::{
        application,
        invitation::{self, Column},
        organisation::{self, PLATFORM},
        person,
    },
    error::Error,
    foundation::call::Call,
    invitations::{
        answers::{
            acceptance::{self, for_invitee},
            redirect_url,
        },
        diagnosis,
        links::replace_old_link,
    },
};

/// Lists the invitations of the caller, with the names of organisations and inviters. Those of others need
/// `users.support` at the platform.
///
/// They are found by the caller's account, not by an address that the caller claims: the identity service
/// verifies addresses. Service accounts have no invitations.
pub(crate) async fn list_own(
    service: &Organisations,
    call: &Call,
    request: ListOwnInvitationsRequest,
) -> Result<ListOwnInvitationsResponse, Error> {
    let ListOwnInvitationsRequest {
        state,
        page_size,
        page_token,
        application_id,
        user_id,
        order_by,
        related_invitation_id,
    } = request;
    let mut fields = Fields::default();
    let state = InvitationState::try_from(state).map_err(|_| Malformed("a state of an invitation"));
    let state = fields.read("state", state);
    let page = PageRequest::parse_ordered(&mut fields, page_size, &page_token, &order_by, &[]);
    let invitee = fields.read_optional("user_id", &user_id, parse_id);
    let application = fields.read_optional("application_id", &application_id, parse_id);
    let related = fields.read_optional("related_invitation_id", &related_invitation_id, parse_id);
    let (Some(state), Some(page), Some(invitee), Some(application), Some(related)) =
        (state, page, invitee, application, related)
    else {
        return Err(Error::Invalid(fields));
    };
    let database = service.database.read();
    let other = invitee.filter(|id| *id != call.subject);
    if other.is_some() {
        let rights = service.rights(call, database, PLATFORM).await?;
        rights.require_at_known(Permission::UsersSupport)?;
    }
    let now = service.clock.now();
    let received =
        invitation::Entity::find().filter(Column::InviteeId.eq(other.unwrap_or(call.subject)));
    let mut rows = received.clone().filter(invitation::is_in_state(state, now));
    let mut redirect_url = String::new();
    if let Some(id) = related {
        let accepted = received
            .filter(Column::Id.eq(id))
            .filter(Column::State.eq(invitation::State::Accepted))
            .filter(Column::ApplicationId.is_not_null())
            .find_also_related(organisation::Entity);
        let Some((accepted, Some(joined))) = accepted.one(database).await? else {
            return Ok(ListOwnInvitationsResponse::default());
        };
        rows = rows
            .filter(Column::Id.ne(id))
            .filter(Column::ApplicationId.eq(accepted.application_id))
            .filter(organisation::Column::RootId.eq(joined.root_id));
        redirect_url = redirect_url::find(service, database, &accepted, now).await?;
    }
    if other.is_none() {
        // An invitation to an address that the person has left may be meant for its next holder.
        let moved = person::Entity::find_by_id(call.subject)
            .filter(person::Column::Email.into_expr().not_equals(Column::Email.as_column_ref()));
        let is_pending = Column::State.eq(invitation::State::Pending);
        rows = rows.filter(is_pending.and(Expr::exists(moved.into_query())).not());
    }
    let rows = page.apply(rows, None::<Column>, Column::Id);
    let rows = rows.find_also_related(organisation::Entity).all(database).await?;
    let mut page = page.cut(rows, |(row, _)| row.id);
    if let Some(application) = application {
        let places: Vec<_> =
            page.rows.iter().map(|(row, _)| (row.organisation_id, application)).collect();
        let usable = application::find_usable_at_each(database, &places).await?;
        page.rows.retain(|(row, _)| usable.contains_key(&(row.organisation_id, application)));
    }
    let names = find_names(database, &page.rows).await?;
    let (rows, organisations): (Vec<_>, Vec<_>) = page.rows.into_iter().unzip();
    let protos = acceptance::build_protos(service, database, rows.clone(), None, now).await?;
    // Only the help desk resends from this list.
    let emails = rows
        .iter()
        .filter(|it| other.is_some() && !it.email.is_empty())
        .map(|it| it.email.clone())
        .collect();
    let unreachable = diagnosis::find_unreachable(service, emails).await;
    let mut invitations = Vec::new();
    for (row, shown) in rows.iter().zip(protos.into_iter().zip(organisations)) {
        let may_resend = other.is_some()
            && !unreachable.contains(&row.email)
            && can_be_resent(service, row).await?;
        invitations.push(OwnInvitation { may_resend, ..build_own(shown, &names) });
    }
    let zones = invitations
        .iter_mut()
        .filter_map(|own| {
            let offer = own.invitation.as_ref()?;
            let has_days = offer.membership_valid_from.or(offer.membership_expires_at).is_some();
            has_days.then_some((&offer.organisation_id, &mut own.time_zone))
        })
        .collect();
    organisation::fill_time_zones(database, zones).await?;
    Ok(ListOwnInvitationsResponse {
        invitations,
        next_page_token: page.next_page_token,
        redirect_url,
    })
}

async fn can_be_resent(service: &Organisations, row: &invitation::Model) -> Result<bool, Error> {
    match replace_old_link::keep_inviter(service, service.database.read(), row).await {
        Err(error @ Error::Database(_)) => Err(error),
        checked => Ok(checked.is_ok()),
    }
}

pub(crate) type Row = (invitation::Model, Option<organisation::Model>);

/// Returns the names of inviters and applications, by their id.
pub(crate) async fn find_names(
    connection: &db::Connection,
    rows: &[Row],
) -> Result<HashMap<Uuid, String>, DbErr> {
    let mut names = HashMap::new();
    if rows.is_empty() {
        return Ok(names);
    }
    let inviters: Vec<_> = rows.iter().map(|(row, _)| row.inviter_id).collect();
    let people = person::of(connection, &inviters).await?;
    names.extend(people.into_iter().map(|(id, person)| (id, person.display_name)));
    let places =
        rows.iter().filter_map(|(row, _)| Some((row.organisation_id, row.application_id?)));
    let usable = application::find_usable_at_each(connection, &Vec::from_iter(places)).await?;
    names.extend(usable.into_iter().map(|((_, id), it)| (id, it.application.display_name)));
    Ok(names)
}

pub(crate) fn build_own(
    (invitation, organisation): (Invitation, Option<organisation::Model>),
    names: &HashMap<Uuid, String>,
) -> OwnInvitation {
    let root_id = organisation.as_ref().map(|it| it.root_id.to_string()).unwrap_or_default();
    let organisation = organisation.map(|it| it.display_name).unwrap_or_default();
    let name = |id: &str| parse_id(id).ok().and_then(|id| names.get(&id)).cloned();
    // If a service account invited, show the name of the organisation.
    let inviter = name(&invitation.inviter_id).unwrap_or_else(|| organisation.clone());
    let application = name(&invitation.application_id);
    OwnInvitation {
        invitation: Some(for_invitee(invitation)),
        organisation_display_name: organisation,
        inviter_display_name: inviter,
        root_id,
        application_display_name: application.unwrap_or_default(),
        may_resend: false,
        time_zone: String::new(),
    }
}

#[cfg(test)]
mod tests {
    use api::organisation::v1::{InvitationState, ListOwnInvitationsRequest};
    use testkit::TestInfra;

    use crate::{
        entity::organisation::PLATFORM,
        invitations::tests::{accept, application, invite, invite_with},
        testing::{Account, TestService},
    };

    testkit::on_both_databases!(
        a_user_sees_only_their_own_invitations,
        pages_are_in_order,
        related_ones_share_application_and_root,
    );

    async fn own(who: &Account, state: InvitationState) -> Vec<(String, String)> {
        let request = ListOwnInvitationsRequest { state: state.into(), ..Default::default() };
        let answer = who.invitations().list_own_invitations(request).await.unwrap().into_inner();
        let names = |it: api::organisation::v1::OwnInvitation| {
            (it.organisation_display_name, it.inviter_display_name)
        };
        answer.invitations.into_iter().map(names).collect()
    }

    async fn a_user_sees_only_their_own_invitations(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        let (owner, abc) = fixture.root("ABC Holdings").await;
        let (other, xyz) = fixture.root("XYZ").await;
        let first = invite(&owner, &abc, "ada@example.com", &["user"]).await.unwrap().id;
        invite(&other, &xyz, "ada@example.com", &["user"]).await.unwrap();
        invite(&other, &xyz, "bob@example.com", &["user"]).await.unwrap();
        let ada = fixture.person("ada@example.com");
        let named = |organisation: &str, inviter: &Account| {
            let name = inviter.email.split('@').next().unwrap().to_owned();
            (organisation.to_owned(), name)
        };
        let both = [named("ABC Holdings", &owner), named("XYZ", &other)];
        assert_eq!(own(&ada, InvitationState::Unspecified).await, both);
        accept(&ada, &first).await.unwrap();
        assert_eq!(own(&ada, InvitationState::Pending).await, both[1..]);
        assert_eq!(own(&ada, InvitationState::Accepted).await, both[..1]);
        assert_eq!(own(&owner, InvitationState::Unspecified).await, []);
    }

    async fn related_ones_share_application_and_root(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        let platform = fixture.platform_owner().await;
        let root = fixture.organisation(&platform, "Trusts", "").await;
        let wiki = application(&fixture, &PLATFORM.to_string(), "Wiki", true).await;
        let shop = application(&fixture, &root, "Shop", true).await;
        let offer = async |name: &str, parent: &str, application: &str| {
            let at = fixture.organisation(&platform, name, parent).await;
            let invited = invite_with(&platform, &at, "ada@example.com", |it| {
                application.clone_into(&mut it.application_id);
            });
            invited.await.unwrap().id
        };
        let first = offer("North", &root, &wiki).await;
        offer("South", &root, &wiki).await;
        offer("East", &root, &shop).await;
        offer("Another root", "", &wiki).await;
        let related = async |who: &Account| {
            let request = ListOwnInvitationsRequest {
                related_invitation_id: first.clone(),
                ..Default::default()
            };
            who.invitations().list_own_invitations(request).await.unwrap().into_inner()
        };

        let ada = fixture.person("ada@example.com");
        assert_eq!(related(&ada).await, Default::default(), "she has not accepted it");
        accept(&ada, &first).await.unwrap();
        let listed = related(&ada).await;
        let names = listed.invitations.iter().map(|it| &*it.organisation_display_name);
        assert_eq!(Vec::from_iter(names), ["South"]);
        assert!(!listed.redirect_url.is_empty());
        assert_eq!(related(&platform).await, Default::default(), "it is not their own");
    }

    async fn pages_are_in_order(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        let platform = fixture.platform_owner().await;
        for number in 0..3 {
            let root = fixture.organisation(&platform, &format!("Root {number}"), "").await;
            invite(&platform, &root, "ada@example.com", &["user"]).await.unwrap();
        }
        let ada = fixture.person("ada@example.com");
        let mut request = ListOwnInvitationsRequest { page_size: 2, ..Default::default() };
        let mut listed = Vec::new();
        loop {
            let answer = ada.invitations().list_own_invitations(request.clone()).await;
            let answer = answer.unwrap().into_inner();
            listed.extend(answer.invitations.into_iter().map(|it| it.organisation_display_name));
            if answer.next_page_token.is_empty() {
                break;
            }
            request.page_token = answer.next_page_token;
        }
        assert_eq!(listed, ["Root 0", "Root 1", "Root 2"]);
    }
}
