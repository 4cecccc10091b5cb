//! The account's part of a diagnosis. Staff get it from the identity service, and others from the memberships.

use api::{
    identity::v1::{
        GetSignInStatusRequest, GetUserRequest, ListUsersRequest, UserStatus,
        user_service_client::UserServiceClient,
    },
    organisation::v1::{Diagnosis, DiagnosisReason as Reason},
};
use kernel::{fold, parse_id};
use sea_orm::{QueryOrder as _, QuerySelect as _, QueryTrait as _, entity::prelude::*};
use tonic::{Code, Status};

use super::{Reader, View, blocking, from_above};
use crate::{
    Organisations,
    domain::permission::Permission,
    entity::{invitation, invitation_word, membership, person},
    error::Error,
    foundation::call::Call,
};

/// What the reader may know of an account.
#[derive(Default)]
pub(super) struct Account {
    pub id: Uuid,
    /// Empty if it is hidden, or the account was removed.
    pub email: String,
    /// True if the person is known to have enrolled. Nobody else gets into an open application.
    pub is_enrolled: bool,
    /// True if the person has registered at an application, and needs no membership for it.
    pub has_signed_up: bool,
    /// The ID of the account's SCIM directory. Empty if it has none, or the caller is not authorised to see it.
    pub directory_id: String,
    pub diagnoses: Vec<Diagnosis>,
    pub is_complete: bool,
    /// True if the person is known to have no strong second factor.
    pub lacks_mfa: bool,
}

impl Account {
    pub(super) async fn read(
        service: &Organisations,
        call: &Call,
        view: &View,
        id: Uuid,
    ) -> Result<Self, Error> {
        if !matches!(view.reader, Reader::Staff) {
            return Ok(Self::of_member(service, view, id).await?);
        }
        match Self::fetch(service, call, id).await {
            Err(status) if status.code() == Code::NotFound => {
                Ok(Self { id, is_complete: true, ..Self::default() })
            }
            fetched => fetched.map_err(|status| Error::Peer(Box::new(status))),
        }
    }

    async fn fetch(service: &Organisations, call: &Call, id: Uuid) -> Result<Self, Status> {
        let mut users = UserServiceClient::new(service.peers.identity(call.auth()));
        let status = users
            .get_sign_in_status(GetSignInStatusRequest { id: id.to_string(), ..Default::default() })
            .await?;
        let status = status.into_inner().sign_in_status.unwrap_or_default();
        let user =
            users.get_user(GetUserRequest { id: id.to_string(), ..Default::default() }).await?;
        let user = user.into_inner().user.unwrap_or_default();
        Ok(Self {
            id,
            is_enrolled: user.status() != UserStatus::Invited,
            has_signed_up: user.sign_up.is_some(),
            email: user.email,
            directory_id: user.provisioned_by_id,
            diagnoses: status.diagnoses,
            is_complete: true,
            lacks_mfa: status.lacks_mfa,
        })
    }

    /// Reads what a membership shows of its account. An invitee and a stranger show nothing.
    async fn of_member(service: &Organisations, view: &View, id: Uuid) -> Result<Self, DbErr> {
        let database = service.database.read();
        let is_own = matches!(view.reader, Reader::Oneself);
        let member = find_member(database, view, id).await?;
        let mut account = Self { id, is_enrolled: is_own || member.is_some(), ..Self::default() };
        let Some(person) = person::Entity::find_by_id(id).one(database).await? else {
            return Ok(account);
        };
        account
            .directory_id
            .extend(person.provisioned_by.filter(|_| is_own).map(|it| it.to_string()));
        let Some(member) = member.filter(|_| view.subtree.is_some()) else { return Ok(account) };
        let lacks_mfa = person.has_mfa == Some(false) && !member.lacks_consent;
        let is_deactivated = person.is_deactivated && !member.lacks_consent;
        let is_released = person.email.ends_with(".invalid");
        let states = [
            (Reason::AccountDeactivated, is_deactivated),
            (Reason::AccountSuspended, member.is_account_suspended && !is_deactivated),
            (Reason::AddressReleased, is_released),
            (Reason::AddressUnverified, person.is_email_unverified && !is_released),
        ];
        let applying = states.into_iter().filter(|(_, applies)| *applies);
        let diagnoses = applying.map(|(reason, _)| blocking(reason)).collect();
        Ok(Self { email: person.email, lacks_mfa, diagnoses, ..account })
    }
}

/// Finds the person with an address among those whom the reader may see.
pub(super) async fn find_user(
    service: &Organisations,
    call: &Call,
    view: &View,
    email: &str,
) -> Result<Option<Uuid>, Error> {
    let database = service.database.read();
    let user = if matches!(view.reader, Reader::Staff) {
        let request = ListUsersRequest { query: email.to_owned(), ..Default::default() };
        let mut users = UserServiceClient::new(service.peers.identity(call.auth()));
        let listed = users.list_users(request).await.map_err(|it| Error::Peer(Box::new(it)))?;
        listed.into_inner().users.first().and_then(|it| parse_id(&it.id).ok())
    } else if let Some(person) = person::of_emails(database, &[email]).await?.remove(email) {
        find_member(database, view, person.user_id).await?.map(|it| it.subject_id)
    } else {
        None
    };
    if user.is_some() || !view.may(Permission::InvitationsRead) {
        return Ok(user);
    }
    // Only the words have an index that finds an address without its organisation.
    let with_address = invitation_word::Entity::find()
        .select_only()
        .column(invitation_word::Column::InvitationId)
        .filter(invitation_word::Column::Word.eq(fold(email).into_bytes()));
    // An invitation outlives its unused account. An accepted one tells staff nothing: its person has another address.
    let newest = invitation::Entity::find()
        .filter(view.covers(invitation::Column::OrganisationId))
        .filter(invitation::Column::Id.in_subquery(with_address.into_query()))
        .filter(invitation::Column::Email.eq(email))
        .order_by_desc(invitation::Column::Id);
    let newest = newest.one(database).await?;
    let counts =
        |it: &invitation::Model| view.subtree.is_some() || it.state != invitation::State::Accepted;
    Ok(newest.filter(counts).map(|it| it.invitee_id))
}

/// Returns the directory conflicts of an address without an account, for staff. `None` if that cannot be checked.
pub(super) async fn find_conflicts(
    service: &Organisations,
    call: &Call,
    email: &str,
) -> Option<Vec<Diagnosis>> {
    let request = GetSignInStatusRequest { email: email.to_owned(), ..Default::default() };
    let mut users = UserServiceClient::new(service.peers.identity(call.auth()));
    let answer = users.get_sign_in_status(request).await.ok()?;
    Some(answer.into_inner().sign_in_status?.diagnoses)
}

/// Finds a membership that the reader may see, if possible one that the person has agreed to.
async fn find_member(
    connection: &db::Connection,
    view: &View,
    user: Uuid,
) -> Result<Option<membership::Model>, DbErr> {
    use membership::{Column, Entity};
    let own = Entity::find().filter(Column::SubjectId.eq(user));
    let visible = own.filter(view.covers(Column::OrganisationId));
    if let Some(member) = visible.order_by_asc(Column::LacksConsent).one(connection).await? {
        return Ok(Some(member));
    }
    let above = from_above::memberships(connection, view, user, None).await?;
    Ok(above.into_iter().min_by_key(|it| it.lacks_consent))
}
