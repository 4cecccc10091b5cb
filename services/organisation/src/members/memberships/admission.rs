//! The two steps that add a member without an invitation.

use api::organisation::v1::MembershipMailDue;
use kernel::{Duration, PersonName, Time, Uuid, parse_id};

use super::{
    accounts::{Account, account_of},
    bound_accounts::{require_bound_above, require_credential_roles},
    consent::Addition,
};
use crate::{
    Organisations,
    domain::{
        permission::Permission,
        rights::{Denied, Rights},
    },
    entity::{
        membership,
        organisation::{self, PLATFORM},
    },
    error::Error,
    foundation::{
        call::Call,
        change::Change,
        facts::{self, Fact, Kind},
        grants::{Holding, MemberKey, NewMember},
    },
    shared_rules::{
        consequences::{self, Cause, settlement::Offered},
        credential_approval, offers, people,
    },
};

/// Time after self-registration in which a person is added as a member without an email about it.
const MAX_SILENT_ADDITION_TIME: Duration = Duration::days(2);

/// An account that is about to become a member.
pub(super) struct Admission {
    key: MemberKey,
    is_service_account: bool,
    account: Account,
    read_at: Time,
}

impl Admission {
    /// Checks the addition, reads the account and counts its email, before the transaction begins.
    pub(super) async fn prepare(
        service: &Organisations,
        call: &Call,
        rights: &Rights,
        key: MemberKey,
        is_service_account: bool,
        offer: &Holding,
    ) -> Result<Self, Error> {
        let (subject, organisation) = key;
        require_grantable(call, rights, subject, offer)?;
        require_no_membership(service, call, subject, organisation).await?;
        let read_at = service.clock.now();
        let account = account_of(service, subject, is_service_account).await;
        if is_service_account {
            return Ok(Self { key, is_service_account, account: account?, read_at });
        }
        // Callers who may not add the person must not learn anything about the account.
        let database = service.database.read();
        let addition = Addition { call, rights, subject, organisation, now: service.clock.now() };
        let terms = addition.require_no_invitation(database, account.as_ref().ok()).await?;
        let account = account?;
        offers::require_address(database, &terms.policy, &account.email).await?;
        service.count_invitation(call, organisation, &account.email).await?;
        Ok(Self { key, is_service_account, account, read_at })
    }

    /// Checks the addition again, and writes it with its consequences.
    pub(super) async fn write(
        self,
        change: &Change<'_>,
        call: &Call,
        offer: Holding,
        offered: Offered,
        is_move: bool,
    ) -> Result<(), Error> {
        let Self { key: (subject, organisation), is_service_account, account, read_at } = self;
        let rights = change.service.rights(call, change, organisation).await?;
        let addition = Addition { call, rights: &rights, subject, organisation, now: change.now };
        let lacks_consent =
            require_admissible(change, &addition, &account, is_service_account).await?;
        if account.is_api_credential {
            require_credential_roles("roles", &offer.roles)?;
        }
        let new = change.new_member(subject, organisation);
        let new = NewMember { is_service_account, lacks_consent, ..new };
        let grantor = call.grantor(&rights, subject);
        grantor.require_to_offer_attributes(&offer.attributes)?;
        let grant = grantor.admit(new, offer)?;
        let is_registering = account
            .signed_up_at()
            .is_some_and(|at| change.now < at + MAX_SILENT_ADDITION_TIME)
            && !membership::belongs_to_tree_of(change, subject, organisation, change.now).await?
            && organisation != PLATFORM;
        let email = &account.email;
        let name = PersonName {
            display_name: account.display_name.clone(),
            given_name: account.given_name.clone(),
            family_name: account.family_name.clone(),
        };
        let as_of = account.as_of.unwrap_or(change.now);
        let mut effect = people::remember(change, subject, email, &name, as_of, change.now).await?;
        if account.is_email_unverified {
            effect = effect
                .max(people::sign_in::store_verification(change, subject, true, read_at).await?);
        }
        effect.apply(change, subject).await?;
        let difference = change.write(&grant).await?;
        if account.is_api_credential
            && let Ok(bound_to) = parse_id(&account.made_for)
        {
            let kind = Kind::CredentialAdded;
            let fact = Fact { kind, subject, organisation: bound_to, at: change.now };
            facts::write(change, &[fact]).await?;
        }
        let mut mail = None;
        if !is_service_account && !is_registering {
            mail = Some(MembershipMailDue {
                organisation_id: organisation.to_string(),
                user_id: subject.to_string(),
                added_by_id: call.subject.to_string(),
                invitation_id: String::new(),
                root_id: organisation::root(change, organisation).await?.to_string(),
                moved: is_move,
            });
        }
        consequences::apply(change, difference, Cause::Addition { mail, offered, is_move }).await?;
        Ok(())
    }
}

/// Requires that the caller may give a new member all of an offer. Nobody can add themselves.
pub(super) fn require_grantable(
    call: &Call,
    rights: &Rights,
    subject: Uuid,
    offer: &Holding,
) -> Result<(), Error> {
    let grantor = call.grantor(rights, subject);
    grantor.require(offer)?;
    grantor.require_to_offer_attributes(&offer.attributes)?;
    if subject == call.subject {
        return Err(Denied::AboveCeiling(offer.roles.to_string()).into());
    }
    Ok(())
}

/// Requires that the organisation takes this account from the caller. Returns [`NewMember::lacks_consent`].
pub(super) async fn require_admissible(
    connection: &db::Connection,
    addition: &Addition<'_>,
    account: &Account,
    is_service_account: bool,
) -> Result<bool, Error> {
    addition.rights.require(Permission::MembersCreate)?;
    require_bound_above(connection, account, addition.organisation).await?;
    if account.is_api_credential {
        credential_approval::require(connection, addition.rights, addition.organisation).await?;
    }
    if is_service_account {
        return Ok(false);
    }
    let terms = addition.require_no_invitation(connection, Some(account)).await?;
    offers::require_address(connection, &terms.policy, &account.email).await?;
    Ok(terms.lacks_consent)
}

/// Refuses a subject who is a member already, before an email to them is counted. A repeated request gets its
/// first answer.
async fn require_no_membership(
    service: &Organisations,
    call: &Call,
    subject: Uuid,
    organisation: Uuid,
) -> Result<(), Error> {
    let database = service.database.read();
    let now = service.clock.now();
    if membership::find_not_ended(database, subject, organisation, now).await?.is_none() {
        return Ok(());
    }
    drop(service.begin(call).await?);
    Err(Error::AlreadyMember { user: Some(subject) })
}
