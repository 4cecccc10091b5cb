//! The account that a person of a directory gets.
//!
//! | The sign-in began | The account is |
//! |---|---|
//! | on the page of an account | that one, if the token is bound to it or claims its address |
//! | with the link of an invitation | the invitee's, if the token is bound to it or claims the invited address, also as a user name |
//! | with an address | the one to which the token is [bound](crate::foundation::bindings), or else the one at its verified address |
//!
//! An account in use that is not bound needs its holder's proof. If it can have none, the sign-in lists a conflict.
//!
//! A root's own directory reaches no account of the platform's staff.
//!
//! An unverified address alone finds no account: in many directories, people can type any address.

use api::identity::v1::{
    DirectoryConflictKind as Kind,
    DirectoryFailure::{
        AccountUnusable, AddressReused, AddressUnverified, AnswerInvalid, DomainRemoved, NoAccount,
        OtherPerson,
    },
};
use db::Connection;
use kernel::{EmailAddress, Uuid};
use sea_orm::{ColumnTrait as _, EntityTrait as _, QueryFilter as _};

use super::{
    claims::Claims,
    failure::{Failure, Mismatch},
    pending_authorisation::PendingAuthorisation,
};
use crate::{
    Identity,
    accounts::users::removal::unused_accounts,
    authentication::sign_in::{Policy, invitee, sso},
    clients::openid::client,
    domain::{identifiers, issuer::IssuerKind},
    entity::{
        directory,
        directory_conflict::{self, Claimant},
        scim_user,
        user::{self, Status},
    },
    error::Error,
    foundation::{
        bindings::{self, Candidate},
        standings::Standings,
    },
    sso_and_scim::scim_provisioning::waiting_users,
};

/// The account that a person of a directory gets.
#[derive(Default)]
pub(super) struct AccountMatch {
    /// `None` if it must be created.
    pub account: Option<user::Model>,
    pub policy: Policy,
    /// The person's address, if the directory vouches for it and has its domain.
    pub vouched_email: Option<EmailAddress>,
    /// True if the link of an invitation has proved the mailbox of an account that is not in use.
    pub has_link: bool,
    /// True if the person must first prove that the account is theirs.
    pub needs_proof: bool,
    /// The SCIM user that this sign-in binds.
    pub waiting_user: Option<Uuid>,
    /// The number that the inviter has named. May be empty.
    pub invited_phone: String,
    /// The name in the invitation whose link began the sign-in. May be empty.
    pub invited_name: String,
    /// The application whose registration lets the person in.
    pub signed_up_with: Option<Uuid>,
    /// True if the directory is a root's own, and the account also belongs elsewhere.
    pub is_shared: bool,
}

/// A verified token of a directory.
struct Person<'a> {
    identity: &'a Identity,
    row: &'a directory::Model,
    domains: Vec<String>,
    claims: &'a Claims,
    vouched_email: Option<EmailAddress>,
}

/// Chooses the account, and changes nothing. This calls the organisation service, so no transaction may be open.
pub(super) async fn find_account(
    identity: &Identity,
    row: &directory::Model,
    pending: &PendingAuthorisation,
    claims: &Claims,
) -> Result<Result<AccountMatch, Failure>, Error> {
    if let Some(failure) = refuse_subject(row, claims) {
        return Ok(Err(failure));
    }
    let database = identity.database.read();
    let domains = row.domains(database).await?;
    let vouched_email =
        claims.verified_email().filter(|email| user::has_domain(email.as_str(), &domains));
    let mut person =
        Person { identity, row, domains, claims, vouched_email: vouched_email.cloned() };
    let mut bound = match person.find_bound().await? {
        Ok(bound) => bound,
        Err(failure) => return Ok(Err(failure)),
    };
    let mut matched = match person.choose(pending, bound.as_ref()).await? {
        Ok(matched) => matched,
        Err(failure) => return Ok(Err(failure)),
    };
    let Some(account) = &matched.account else { return Ok(Ok(matched)) };
    let mut is_staff = false;
    if let Some(root) = row.root_id {
        let standings = Standings::of_one(identity, root, account.id).await?;
        is_staff = standings.of(account).is_none();
        matched.is_shared = !standings.is_exclusive(account);
        let now = identity.clock.now();
        if account.subject_at(row.id).is_none()
            && !standings.honours_vouch(database, row.id, account, now).await?
        {
            bound = None;
        }
    }
    let vouched = person.vouched_email.as_ref().map(EmailAddress::as_str);
    matched.waiting_user =
        waiting_users::find_for_holder(database, row, account, &claims.subject, vouched).await?;
    // The binding of a waiting user ends a deactivation.
    let is_usable = !account.is_disputed()
        && (account.status != Status::Suspended || matched.waiting_user.is_some());
    if bound.is_none() {
        let candidate = Candidate::read(database, row.id, account.clone()).await?;
        let is_unlinked = account.subject_at(row.id).is_none();
        let is_open = candidate.is_open_to(database, row, &person.domains, &claims.subject).await?
            || is_unlinked && pending.session.is_some();
        // Somebody else may know a password that must change.
        matched.needs_proof = !is_open
            && is_unlinked
            && is_usable
            && account.is_in_use()
            && account.has_own_way_in()
            && !account.must_change_password;
        if !is_open && !matched.needs_proof {
            return Ok(Err(person.conflict(account)));
        }
    } else if account.status == Status::Suspended
        && matched.waiting_user.is_some_and(|user| user != account.id)
        && account.subject_at(row.id).is_some_and(|subject| identifiers::stable(subject).is_none())
    {
        // The provider has a new user, and may have given it a leaver's subject, such as a login name.
        return Ok(Err(person.conflict(account)));
    } else if !is_usable {
        let reason = format!("the account {} is suspended, or two addresses want it", account.id);
        return Ok(Err(Failure::new(AccountUnusable, reason)));
    }
    // Until their proof, staff look like any other outsider. The end of the challenge refuses them.
    if is_staff && !matched.needs_proof {
        let reason = "the address is in use outside the directory's organisation";
        return Ok(Err(Failure::new(AccountUnusable, reason)));
    }
    // A binding gives the account its user's address.
    if matched.waiting_user.is_none()
        && !sso::linking::reaches(database, row.id, &person.domains, account, vouched).await?
    {
        let reason = format!(
            "the account {} is outside the directory's domains, and cannot move to the token's address: \
            add its domain again, or separate it",
            account.id
        );
        return Ok(Err(Failure::new(DomainRemoved, reason)));
    }
    Ok(Ok(matched))
}

impl Person<'_> {
    fn database(&self) -> &Connection {
        self.identity.database.read()
    }

    fn claimant(&self) -> Claimant {
        let name = self.claims.name.as_ref().map_or("", |name| &name.display_name);
        let email = self.vouched_email.as_ref().map_or("", EmailAddress::as_str);
        Claimant::of_sign_in(self.row.id, &self.claims.subject, name, email)
    }

    /// Returns the account to which the subject is bound. A waiting user with that identifier vouches for its address.
    async fn find_bound(&mut self) -> Result<Result<Option<user::Model>, Failure>, Error> {
        let directory = self.row.id;
        let subject = self.claims.subject.as_str();
        if let Some(linked) = user::of_subject(directory, subject).one(self.database()).await? {
            return Ok(Ok(Some(linked)));
        }
        let identified = bindings::find_identified(self.database(), directory, subject).await?;
        let first = identified.first();
        if let Some(record) =
            first.filter(|first| first.is_stand_in()).and_then(|first| first.record.as_ref())
        {
            let recorded = scim_user::address_of(&record.parse_record()?, &self.domains);
            self.vouched_email = self.vouched_email.take().or(recorded);
            // The deactivation has suspended the account in use at that address. If it is active, staff have resumed it.
            // A root's own directory suspends no such account.
            let holder = user::Entity::find().filter(user::Column::Email.eq(self.claimant().email));
            let is_resumed = |holder: user::Model| {
                self.row.root_id.is_none() && holder.is_in_use() && holder.status == Status::Active
            };
            if !record.is_active && !holder.one(self.database()).await?.is_some_and(is_resumed) {
                return Ok(Err(Failure::new(AccountUnusable, "SCIM has deactivated the person")));
            }
        }
        let now = self.identity.clock.now();
        let claimant = self.claimant();
        let bound = bindings::find_for_subject(self.database(), &claimant, now).await?;
        if bound.is_none()
            && waiting_users::is_renamed_to(self.database(), directory, &claimant.email).await?
        {
            let reason = "the person's SCIM user waits for an account at another address: see the directory's conflicts";
            return Ok(Err(Failure::new(AddressReused, reason)));
        }
        Ok(match first.filter(|first| bound.is_none() && !first.is_stand_in()) {
            // The account has the person's SCIM user, but another subject.
            Some(other) => Err(self.conflict(&other.account)),
            None => Ok(bound),
        })
    }

    /// Returns the account that the person wants, whether or not they may have it.
    async fn choose(
        &self,
        pending: &PendingAuthorisation,
        bound: Option<&user::Model>,
    ) -> Result<Result<AccountMatch, Failure>, Error> {
        let identity = self.identity;
        let mut matched =
            AccountMatch { vouched_email: self.vouched_email.clone(), ..AccountMatch::default() };
        matched.account = match (bound, &self.vouched_email) {
            (None, Some(email)) => user::of_email(email).one(self.database()).await?,
            _ => bound.cloned(),
        };
        if let Some(session) = pending.session {
            let (_, user) =
                identity.find_signed_in(session).await?.ok_or(Error::ChallengeInvalid)?;
            let has_address =
                self.claims.email.as_ref().is_some_and(|email| email.as_str() == user.email);
            if !bound.map_or(has_address, |bound| bound.id == user.id) {
                let reason =
                    "a person wanted to connect their account to the identity of another one";
                return Ok(Err(self.other_person(bound, user.email, reason)));
            }
            matched.account = Some(user);
        } else if let Some(invitee) = find_invitee(identity, pending).await? {
            let invited = self.find_invited(&invitee).await?;
            let is_offer =
                invited.as_ref().is_some_and(|account| account.status == Status::Invited);
            let is_vouched = self.claimant().email == invitee.email;
            let is_by_user_name = invited.is_some() && !is_vouched;
            matched.account = match (bound, matched.account) {
                // The person has a new address, and was invited at that. Their account takes the invitation over.
                (Some(_), own) => own.filter(|own| own.id == invitee.id || is_offer && is_vouched),
                // Linking the account of a user name would leave the person with two, and their real one without SSO.
                (None, Some(own)) if is_offer && own.status != Status::Invited => None,
                (None, _) => invited,
            };
            let Some(account) = &matched.account else {
                let reason = "the token is not that of the invited address";
                return Ok(Err(self.other_person(bound, invitee.email, reason)));
            };
            if account.id == invitee.id {
                let has_link = bound.is_none() && !account.is_in_use();
                if has_link {
                    invitee.reserve_use(identity).await?;
                }
                return Ok(Ok(AccountMatch {
                    // A move to the token's address would revoke the invitation. The next sign-in makes it.
                    vouched_email: matched.vouched_email.filter(|_| !is_by_user_name),
                    has_link,
                    policy: invitee.policy,
                    invited_phone: invitee.phone,
                    invited_name: invitee.name.display_name,
                    ..matched
                }));
            }
        } else if bound.is_none() && self.vouched_email.is_none() {
            return Ok(Err(unverified(self.row, self.claims)));
        } else if !is_expected(identity, matched.account.as_ref()).await? {
            match pending.application {
                Some(id)
                    if client::registers_directory_people(identity, id, self.row.root_id)
                        .await? =>
                {
                    matched.signed_up_with = Some(id);
                }
                _ => {
                    let reason =
                        "the person has no account and no invitation, and registration is off";
                    return Ok(Err(Failure::new(NoAccount, reason)));
                }
            }
        }
        if let Some(account) = &matched.account {
            matched.policy = Policy::fetch(identity, account.id, None).await?;
        }
        Ok(Ok(matched))
    }

    /// Returns the invitee's account, if it still has the invited address, and the token claims that.
    async fn find_invited(&self, invitee: &invitee::Invitee) -> Result<Option<user::Model>, Error> {
        let named = self.claims.email.iter().chain(&self.claims.user_names);
        let named = named.chain(&self.vouched_email).find(|email| email.as_str() == invitee.email);
        let Some(email) = named.filter(|email| user::has_domain(email.as_str(), &self.domains))
        else {
            return Ok(None);
        };
        Ok(user::of_email(email)
            .one(self.database())
            .await?
            .filter(|account| account.id == invitee.id))
    }

    /// Returns the failure that lists a conflict about an account.
    fn conflict(&self, account: &user::Model) -> Failure {
        let clock = &self.identity.clock;
        let mut claimant = self.claimant();
        if let Some(claimed) = self.claims.email.as_ref().filter(|_| claimant.email.is_empty()) {
            claimant.email = claimed.to_string();
        }
        if account.is_held && !account.is_in_use() {
            let held =
                directory_conflict::Model::of_leaver(clock, Kind::Deactivation, &claimant, account);
            return Failure { cause: AccountUnusable, ..Failure::of_conflict(held) };
        }
        Failure::of_conflict(directory_conflict::Model::new(clock, &claimant, account, None))
    }

    fn other_person(
        &self,
        bound: Option<&user::Model>,
        expected_email: String,
        reason: &str,
    ) -> Failure {
        let actual_email = match (&self.vouched_email, bound) {
            (None, Some(bound)) => bound.email.clone(),
            _ => self.claims.email.clone().map(String::from).unwrap_or_default(),
        };
        Failure {
            mismatch: Mismatch { expected_email, actual_email },
            ..Failure::new(OtherPerson, reason)
        }
    }
}

/// Refuses a subject that would pass to the next holder of a mailbox.
pub(super) fn refuse_subject(row: &directory::Model, claims: &Claims) -> Option<Failure> {
    let reason =
        "the token's subject is an email address: have the provider send an ID that never changes";
    (row.refuses_address_subjects && identifiers::is_address(&claims.subject))
        .then(|| Failure::new(AnswerInvalid, reason))
}

/// Returns the invitee of the link with which the sign-in began, if the invitation is still pending.
async fn find_invitee(
    identity: &Identity,
    pending: &PendingAuthorisation,
) -> Result<Option<invitee::Invitee>, Error> {
    if pending.link_token.is_empty() {
        return Ok(None);
    }
    invitee::find_pending(identity, pending.link_token.clone()).await
}

/// Returns true if an account is in use, or an invitation waits for it.
///
/// An account whose only invitation was revoked lets nobody in.
async fn is_expected(identity: &Identity, account: Option<&user::Model>) -> Result<bool, Error> {
    Ok(match account {
        Some(user) if user.status == Status::Invited => {
            unused_accounts::find_unused(identity, [user.id]).await?.is_empty()
        }
        account => account.is_some(),
    })
}

/// Explains why a person has no verified address.
pub(super) fn unverified(row: &directory::Model, claims: &Claims) -> Failure {
    let claim = IssuerKind::of(row.issuer()).unwrap_or(IssuerKind::Standard).address_claim();
    let reason = match (&claims.email, claims.is_verified) {
        (None, _) | (_, Some(false)) if row.is_saml => {
            "the assertion does not have exactly one email address".to_owned()
        }
        _ if claims.has_unusable_email() => "the claim email is not exactly one address".to_owned(),
        (None, _) => "the token has no address in the claim email".to_owned(),
        (_, None) => format!("the token has no {claim}"),
        (_, Some(false)) => format!("the token does not vouch for its address with {claim}"),
        (Some(email), Some(true)) => {
            format!("the directory does not have the domain {}", email.domain())
        }
    };
    let user_info = claims.user_info_failure.as_ref().map(|it| format!("; {it}"));
    Failure::new(AddressUnverified, reason + &user_info.unwrap_or_default())
}
