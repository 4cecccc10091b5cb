use api::{
    identity::v1::{
        AccountClaim, ListVouchableAccountsRequest, ListVouchableAccountsResponse, VouchableAccount,
    },
    organisation::v1::{
        FindAdministratorsRequest, membership_service_client::MembershipServiceClient,
    },
};
use base64::{Engine as _, engine::general_purpose::URL_SAFE_NO_PAD};
use db::PageRequest;
use kernel::{Duration, Fields, Malformed, Uuid, parse_id};
use sea_orm::{Condition, ExprTrait as _, QuerySelect as _, QueryTrait as _, entity::prelude::*};
use service::Caller;

use super::claims::Claims;
use crate::{
    Identity,
    entity::{
        directory_binding::NO_SUBJECT,
        directory_conflict::{self, Claimant, vouches},
        directory_domain, scim_user,
        user::{self, Column, Status},
    },
    error::Error,
    foundation::{directory_managers::find_managed, keys::encryption, standings::Standings},
};

/// Time without a sign-in after which no vouch for an account is suggested. Its address may have passed on.
const MAX_SUGGESTED_IDLE_TIME: Duration = Duration::days(90);

/// Lists the accounts in use at a directory's domains that lack a binding. Needs a manager.
pub(crate) async fn list_vouchable(
    identity: &Identity,
    caller: &Caller,
    request: ListVouchableAccountsRequest,
) -> Result<ListVouchableAccountsResponse, Error> {
    let ListVouchableAccountsRequest { directory_id, page_size, page_token, show_bound } = request;
    let mut fields = Fields::default();
    let directory = fields.read("directory_id", parse_id(&directory_id));
    let opened =
        fields.read_optional("page_token", &page_token, |token| open_token(identity, token));
    let page = opened
        .and_then(|token| PageRequest::parse(&mut fields, page_size, &token.unwrap_or_default()));
    let (Some(directory), Some(page)) = (directory, page) else {
        return Err(Error::Invalid(fields));
    };
    let (row, manager) = find_managed(identity, caller, directory).await?;

    let database = identity.database.read();
    let now = identity.clock.now();
    let domains = directory_domain::of(database, directory).await?;
    let at_domains = domains.iter().map(|domain| Column::Email.ends_with(format!("@{domain}")));
    let may_be_in_use = Column::PasswordChangedAt.is_not_null().or(Column::ProvisionedBy.is_null());
    // Releases up to 0.3.0 have stored no time of a suspension.
    let was_suspended = Column::SuspendedAt.is_not_null().or(Column::Status.eq(Status::Suspended));
    let accounts = user::Entity::find()
        .filter(at_domains.fold(Condition::any(), Condition::add))
        .filter(Column::Status.ne(Status::Invited))
        .filter(may_be_in_use.or(was_suspended))
        .apply_if((!show_bound).then(|| lacks_binding(directory)), QueryFilter::filter);
    let rows = page.apply(accounts, None::<Column>, Column::Id).all(database).await?;
    let mut page = page.cut(rows, |row| row.id);
    let listed = Vec::from_iter(page.rows.iter().map(|account| account.id));
    if let Some(limits) = Standings::limiting(identity, manager, &row, &listed).await? {
        page.rows.retain(|account| limits.is_own(directory, account));
    }
    let all = Claims::read(database, directory, &domains, page.rows).await?;

    let ids = Vec::from_iter(all.iter().map(|claims| claims.account.id));
    let administrators = find_administrators(identity, &ids).await?;
    let earlier =
        vouches::valid(directory, now).filter(directory_conflict::Column::AccountId.is_in(ids));
    let earlier = earlier.all(database).await?;
    let describe = |claims: Claims| {
        let Claims { account, sign_ins, users } = &claims;
        let is_contested = claims.is_contested(directory);
        let by_address = [true, false].map(|is_sso| vouches::address_hash(is_sso, &account.email));
        let vouched_at = earlier
            .iter()
            .filter(|vouch| {
                vouch.account_id == account.id && by_address.contains(&vouch.claimant_hash)
            })
            .filter(|_| !is_contested && sign_ins.is_empty())
            .map(|vouch| vouch.attempted_at);
        VouchableAccount {
            sign_in: sign_ins.first().filter(|_| !is_contested).map(claim),
            scim_user: users.first().filter(|_| !is_contested).map(|(_, user)| claim(user)),
            is_contested,
            is_suggested: !is_contested
                && account.status == Status::Active
                && users.iter().all(|(_, user)| user.email == account.email)
                && account.last_sign_in_at.unwrap_or(account.created_at)
                    > now - MAX_SUGGESTED_IDLE_TIME
                && !administrators.contains(&account.id.to_string()),
            open_until: vouched_at.max().map(|at| api::timestamp(at + vouches::VOUCH_LIFETIME)),
            etag: claims.etag(),
            account: Some(claims.account.into()),
        }
    };
    let accounts = all.into_iter().map(describe).collect();
    let next_page_token = seal_token(identity, page.next_page_token)?;
    Ok(ListVouchableAccountsResponse { accounts, next_page_token })
}

/// Encrypts a page token. It holds the ID of the page's last account, which a root may not be allowed to see.
fn seal_token(identity: &Identity, token: String) -> Result<String, Error> {
    if token.is_empty() {
        return Ok(token);
    }
    let sealed = encryption::encrypt(&identity.directories.page_key, Uuid::nil(), token.into())?;
    Ok(URL_SAFE_NO_PAD.encode(sealed))
}

fn open_token(identity: &Identity, token: &str) -> Result<String, Malformed> {
    let sealed = URL_SAFE_NO_PAD.decode(token).unwrap_or_default();
    let opened = encryption::decrypt(&identity.directories.page_key, Uuid::nil(), &sealed);
    let opened = opened.and_then(|bytes| String::from_utf8(bytes).ok());
    opened.ok_or(Malformed("the next_page_token of an earlier answer"))
}

/// Matches the accounts without a subject at a directory, and those that somebody wants.
fn lacks_binding(directory: Uuid) -> Condition {
    let in_conflict = directory_conflict::Entity::find()
        .select_only()
        .column(directory_conflict::Column::AccountId)
        .filter(directory_conflict::Column::DirectoryId.eq(directory))
        .filter(directory_conflict::Column::IsSamePerson.is_null());
    let awaited = scim_user::of(directory)
        .select_only()
        .column(scim_user::Column::WaitsFor)
        .filter(scim_user::Column::WaitsFor.is_not_null())
        .filter(scim_user::Column::IsActive.eq(true));
    Condition::any()
        .add(Column::DirectoryId.is_null())
        .add(Column::DirectoryId.ne(directory))
        .add(Column::DirectorySubject.starts_with(NO_SUBJECT))
        .add(Column::Id.in_subquery(in_conflict.into_query()))
        .add(Column::Email.in_subquery(awaited.into_query()))
}

async fn find_administrators(identity: &Identity, users: &[Uuid]) -> Result<Vec<String>, Error> {
    let peer = identity.peers.organisation(identity.own_auth("clients.read")?);
    let request =
        FindAdministratorsRequest { user_ids: users.iter().map(Uuid::to_string).collect() };
    let answer = MembershipServiceClient::new(peer).find_administrators(request).await;
    Ok(answer.map_err(|status| Error::Peer(Box::new(status)))?.into_inner().user_ids)
}

fn claim(claimant: &Claimant) -> AccountClaim {
    AccountClaim {
        display_name: claimant.name.clone(),
        email: claimant.email.clone(),
        external_id: claimant.id.clone(),
    }
}
