//! SSO account linking: the changes to an account after a federated login, made only after MFA.

use api::identity::v1::{AccountMail, UserChange};
use db::{Connection, Transaction};
use kernel::{Duration, EmailAddress, PersonName, Uuid};
use sea_orm::{
    ActiveModelTrait, ColumnTrait as _, IntoActiveModel, QueryFilter as _, QuerySelect,
    sea_query::LockType,
};
use serde::{Deserialize, Serialize};

use crate::{
    Identity,
    authentication::{
        authenticators::sign_in_methods::remove_links, passwords::hashing::random_hash,
        sign_in::UpstreamSession,
    },
    domain::name_parts::with_fitting_parts,
    entity::{
        directory,
        directory_conflict::{self, Claimant},
        directory_domain, domain_claim, former_address, user,
    },
    error::Error,
    foundation::{
        bindings::{self, Candidate},
        email_addresses::free_address,
        events::{publish_fields, publish_names},
        links::revocation,
    },
};

/// Tolerated clock skew of an SSO identity provider.
pub(crate) const MAX_CLOCK_SKEW: Duration = Duration::minutes(1);

/// A person whom an identity provider has identified, until their challenge is done.
#[derive(Clone, Serialize, Deserialize)]
pub(crate) struct FederatedLogin {
    pub directory: Uuid,
    pub subject: String,
    /// True if the account had this identity when it was chosen.
    #[serde(rename = "was_joined")]
    pub was_linked: bool,
    /// True if the person must first prove that the account is theirs. 0.6.0 asks for an emailed code instead.
    #[serde(rename = "needs_code")]
    pub needs_proof: bool,
    /// True until the holder has agreed that the directory's root manages their account.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub needs_consent: bool,
    /// True if the person joins an organisation with this sign-in.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub joins: bool,
    /// True if the person is signed in to the account, which is that proof.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_connecting: bool,
    /// The address that the account had then.
    pub account_email: String,
    /// The person's address, if the directory vouches for it and has its domain.
    pub vouched_email: Option<String>,
    pub name: Option<String>,
    /// The parts of `name`. Releases up to 0.4.0 do not store them.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub given_name: String,
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub family_name: String,
    /// The language and the application for an account that is not in use yet.
    pub locale: String,
    pub signed_up_with: Option<Uuid>,
    #[serde(rename = "term")]
    pub upstream_session: UpstreamSession,
}

impl FederatedLogin {
    /// Links a locked account to the directory, or else updates its name and address. Returns the ended sessions.
    ///
    /// Errors: the account or the directory has changed while the person answered a challenge.
    pub(crate) async fn apply(
        self,
        identity: &Identity,
        tx: &Transaction,
        user: &mut user::Model,
    ) -> Result<Vec<Uuid>, Error> {
        if user.is_disputed() {
            return Err(Error::EmailDisputed);
        }
        if user.status == user::Status::Suspended {
            return Err(Error::AccountSuspended);
        }
        let is_linked = user.subject_at(self.directory) == Some(&self.subject);
        let mut directory =
            directory::by_id(self.directory).filter(directory::Column::IsOff.eq(false));
        // The clean-up after a removed domain finds only linked accounts, so the removal must wait for a new link.
        if !is_linked {
            directory = directory.lock(LockType::KeyShare);
        }
        let directory = directory.one(&**tx).await?.ok_or(Error::ChallengeInvalid)?;
        let domains = directory_domain::of(tx, self.directory).await?;
        if !reaches(tx, self.directory, &domains, user, self.vouched_email.as_deref()).await? {
            return Err(Error::ChallengeInvalid);
        }
        let mut ended = Vec::new();
        if is_linked {
            self.follow_name(identity, tx, user).await?;
        } else if !self.was_linked
            && self.may_link(identity, tx, &directory, &domains, user).await?
        {
            ended = self.link(identity, tx, user).await?;
        } else {
            return Err(Error::ChallengeInvalid);
        }
        let conflict = self.follow_address(identity, tx, &domains, user).await?;
        directory_conflict::settle(tx, &self.claimant(), conflict).await?;
        let before = user.clone();
        // The person who once left is back, so a later change of `externalId` is no reason to undo their reactivation.
        user.leaver_external_id_hash = None;
        if self.vouched_email.as_ref() == Some(&user.email) {
            user.email_verified_at = Some(identity.clock.now());
        }
        user::save(tx, &before, user).await?;
        Ok(ended)
    }

    pub(crate) fn claimant(&self) -> Claimant {
        let [name, email] =
            [&self.name, &self.vouched_email].map(|text| text.as_deref().unwrap_or(""));
        Claimant::of_sign_in(self.directory, &self.subject, name, email)
    }

    /// Repeats account matching, because the account may have come into use during the challenge, or SCIM may have
    /// bound the person elsewhere.
    async fn may_link(
        &self,
        identity: &Identity,
        tx: &Transaction,
        directory: &directory::Model,
        domains: &[String],
        user: &user::Model,
    ) -> Result<bool, Error> {
        let now = identity.clock.now();
        if let Some(bound) = bindings::find_for_subject(tx, &self.claimant(), now).await? {
            return Ok(bound.id == user.id);
        }
        if self.needs_proof || self.is_connecting {
            return Ok(user.subject_at(directory.id).is_none());
        }
        let candidate = Candidate::read(tx, directory.id, user.clone()).await?;
        Ok(user.email == self.account_email
            && candidate.is_open_to(tx, directory, domains, &self.subject).await?)
    }

    /// Gives the account its identity. Every earlier way into it ends, so that the directory can lock a leaver out.
    ///
    /// Events: `identity.user.changed.v1`, and `identity.account.mail.v1` if the account was in use.
    async fn link(
        &self,
        identity: &Identity,
        tx: &Transaction,
        user: &mut user::Model,
    ) -> Result<Vec<Uuid>, Error> {
        let now = identity.clock.now();
        let is_taken_over =
            bindings::end_earlier_binding(identity, tx, user, self.directory).await?;
        let mut fields = vec!["directory_id".to_owned()];
        if user.is_new() {
            user.set_name(self.name_for(user));
            user.directory_name.clone_from(&user.display_name);
            user.status = user::Status::Active;
            // The language from SCIM counts for more than that of a browser.
            if user.locale.is_empty() {
                user.locale.clone_from(&self.locale);
            }
            user.signed_up_with = self.signed_up_with;
            user.signed_up_at = self.signed_up_with.map(|_| now);
            user::WORDS.replace(tx, user.id, &user.display_name).await?;
        } else {
            let before = user.clone();
            user.set_name(with_fitting_parts(before.name(), &self.offered_name()));
            fields.extend(user::changed_fields(&before, user));
            remove_links(identity, tx, user, None).await?;
            identity.publish_email(tx, AccountMail::DirectoryJoined, user.id).await?;
        }
        user.directory_id = Some(self.directory);
        user.directory_subject.clone_from(&self.subject);
        user.updated_at = user.updated_at.max(now);
        if user.needs_directory() {
            user.remove_password(random_hash()?, now);
            former_address::record_lost(tx, user, now).await?;
        }
        let saved = user.clone().into_active_model().reset_all().update(&**tx).await;
        if saved.as_ref().is_err_and(db::is_unique_violation) {
            return Err(Error::ChallengeInvalid);
        }
        saved?;
        revocation::end_all(tx, user.id, now).await?;
        publish_names(identity, tx, UserChange::Updated, user.id, fields, None).await?;
        if is_taken_over {
            user.provisioned_by = None;
            bindings::save(identity, tx, user, &["provisioned_by_id"], None).await?;
        }
        Ok(identity.end_sessions(tx, user.id, None).await?)
    }

    /// Gives the account the name that the person has in the directory now. Event: `identity.user.changed.v1`.
    async fn follow_name(
        &self,
        identity: &Identity,
        tx: &Transaction,
        user: &mut user::Model,
    ) -> Result<(), Error> {
        let name = self.name_for(user);
        if name == user.name() || user.has_edited_name() {
            return Ok(());
        }
        let before = user.clone();
        if name.display_name != user.display_name {
            user.directory_name.clone_from(&name.display_name);
        }
        user.set_name(name);
        user.updated_at = user.next_update(identity.clock.now());
        user.clone().into_active_model().reset_all().update(&**tx).await?;
        user::WORDS.replace(tx, user.id, &user.display_name).await?;
        Ok(publish_fields(identity, tx, UserChange::Updated, &before, user, None).await?)
    }

    /// Returns the account's [name after this sign-in](name_after_sso). A name that stays only gains missing parts.
    fn name_for(&self, user: &user::Model) -> PersonName {
        let offered = self.offered_name();
        let display_name = name_after_sso(user, self.name.as_deref());
        if user.status == user::Status::Invited {
            return PersonName { display_name: display_name.to_owned(), ..offered };
        }
        let follows_sso = display_name != user.display_name
            || display_name == user.directory_name && !user.follows_scim();
        if follows_sso && display_name == offered.display_name {
            return with_fitting_parts(offered, &user.name());
        }
        with_fitting_parts(
            PersonName { display_name: display_name.to_owned(), ..user.name() },
            &offered,
        )
    }

    fn offered_name(&self) -> PersonName {
        PersonName {
            display_name: self.name.clone().unwrap_or_default(),
            given_name: self.given_name.clone(),
            family_name: self.family_name.clone(),
        }
    }

    /// Gives the account the address that the person has in the directory now. Returns the conflict if that is taken.
    ///
    /// SCIM renames its own accounts, except at a removed domain. Event: `identity.user.changed.v1`.
    async fn follow_address(
        &self,
        identity: &Identity,
        tx: &Transaction,
        domains: &[String],
        user: &mut user::Model,
    ) -> Result<Option<directory_conflict::Model>, Error> {
        let follows = user.needs_directory() && !(user.follows_scim() && user.is_at(domains));
        let email = self.vouched_email.as_deref().filter(|email| follows && *email != user.email);
        let email = email.filter(|it| user::has_domain(it, domains));
        let Some(Ok(email)) = email.map(EmailAddress::parse) else { return Ok(None) };
        let holder = user::of_email(&email).one(&**tx).await?;
        if let Some(holder) =
            holder.filter(|holder| holder.status != user::Status::Invited || holder.is_held)
        {
            let clock = &identity.clock;
            let own = Some(user.id);
            return Ok(Some(directory_conflict::Model::new(clock, &self.claimant(), &holder, own)));
        }
        free_address(identity, tx, &email, user.id).await?;
        bindings::set_address(identity, tx, user, email.into(), None).await?;
        Ok(None)
    }
}

/// Returns true if a directory may sign in to an account: its address is at the domains, or this sign-in moves it there.
pub(crate) async fn reaches(
    connection: &Connection,
    directory: Uuid,
    domains: &[String],
    user: &user::Model,
    vouched_email: Option<&str>,
) -> Result<bool, Error> {
    if user.is_at(domains) {
        return Ok(true);
    }
    let follows = user.needs_directory();
    let email = vouched_email.filter(|it| follows && user::has_domain(it, domains));
    let Some(Ok(email)) = email.map(EmailAddress::parse) else { return Ok(false) };
    let holder = user::of_email(&email).one(connection).await?;
    Ok(holder.is_none_or(|it| it.status == user::Status::Invited)
        && domain_claim::may_act(connection, directory, user).await?)
}

/// Returns the name that an account has after a sign-in in which the directory has offered this one.
///
/// An edited name stays, and so does one from SCIM. Only a [plain](is_plain) name replaces a plain one. The name of an
/// invited account never stays, because another tenant may have typed it.
pub(crate) fn name_after_sso<'a>(user: &'a user::Model, offered: Option<&'a str>) -> &'a str {
    let present = user.display_name.as_str();
    let local_part = user.email.split('@').next().unwrap_or_default();
    if user.status == user::Status::Invited {
        return offered.unwrap_or(local_part);
    }
    if present != user.directory_name {
        return present;
    }
    if present.is_empty() || present == local_part {
        return offered.unwrap_or(local_part);
    }
    if user.follows_scim() {
        return present;
    }
    offered.filter(|it| is_plain(it) || !is_plain(present)).unwrap_or(present)
}

/// Returns the directory's name, or for a new account that of the invitation whose link was used, if it is better.
pub(crate) fn or_invited_name(
    user: &user::Model,
    offered: PersonName,
    invited_name: String,
) -> PersonName {
    let is_better = offered.display_name.is_empty()
        || is_plain(&invited_name) && !is_plain(&offered.display_name);
    if !user.is_new() || invited_name.is_empty() || !is_better {
        return offered;
    }
    with_fitting_parts(PersonName { display_name: invited_name, ..PersonName::default() }, &offered)
}

/// Returns false for a name like "Fox, Joan (HR)", and for an email address, as Auth0 sends it.
fn is_plain(name: &str) -> bool {
    !name.contains([',', '(', '[', '@'])
}
