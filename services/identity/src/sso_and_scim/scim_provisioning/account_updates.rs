//! The effect of a bound SCIM user on its account: the name, the address and the preferences follow.
//!
//! A phone number is never copied, because the account's number can be a second factor. No email is sent.

use api::identity::v1::UserChange;
use kernel::{EmailAddress, Locale, PersonName, TimeZone, random_id};
use sea_orm::{ActiveModelTrait as _, EntityTrait as _, IntoActiveModel as _};

use super::{
    outcome::Refusal,
    user_writes::{Update, Write, Written},
    waiting_users,
};
use crate::{
    accounts::users::{activation, suspension::lift_cause},
    authentication::passwords::hashing::random_hash,
    domain::{identifiers::stable, name_parts::with_fitting_parts},
    entity::{
        directory_binding,
        directory_conflict::{self, vouches},
        former_user::{RemovalReason, remove_user},
        scim_user,
        user::{self, Cause, Status},
    },
    foundation::{
        bindings::{self, Candidate},
        email_addresses::{free_address, placeholder},
        events::publish_change,
        links::revocation,
    },
};

impl Update<'_> {
    /// Creates the account of a new user. Returns `None` if another request has just taken the address.
    pub(super) async fn create_account(&self) -> Result<Option<Candidate>, Refusal> {
        let email = self.address()?;
        self.make_room(&email).await?;
        let now = self.call.identity.clock.now();
        let account = activation::lock_or_create(self.tx, email.as_str(), now).await?;
        Ok((account.status == Status::Invited).then_some(Candidate { account, record: None }))
    }

    /// Stores the user on the locked `target`, and changes that account. `own` holds the user so far.
    pub(super) async fn bind(
        &self,
        own: Option<Candidate>,
        mut target: Candidate,
    ) -> Result<Written, Refusal> {
        let identity = self.call.identity;
        let id = target.account.id;
        let stored = own.as_ref().and_then(|own| own.record.as_ref());
        let stays = stored.is_some_and(|stored| stored.user_id == id);
        let mut row = self.row(stored, id)?;
        let known = if stays { target.stable_id()? } else { None };
        let sent = self.after.external_id.as_deref();
        row.bound_external_id = match sent {
            // An inactive user is accepted whomever it names, so it keeps its identifier.
            Some(sent) if self.after.active || !stays => stable(sent),
            _ => known,
        };
        if let Some(earlier) = target.record.take().filter(|_| !stays) {
            row.replaces_soft_deleted = earlier.parse_record()?.is_soft_deleted();
            scim_user::Entity::delete_by_id((id, self.directory.id)).exec(&**self.tx).await?;
            if earlier.is_active {
                self.require_upgrade().await?;
                waiting_users::move_to_stand_in(self.tx, earlier, identity.clock.now()).await?;
            }
        }
        if let Some(moved) = stored.filter(|_| !stays) {
            row.scim_id = Some(moved.id());
        } else if !stays && target.account.status != Status::Invited {
            let earlier = scim_user::with_scim_ids(self.tx, self.directory.id, &[id]);
            row.scim_id = earlier.one(&**self.tx).await?.map(|_| random_id());
        }
        if let Some(own) = own.as_ref().filter(|_| !stays) {
            // The organisation service moves the groups when it learns of this removal.
            self.require_upgrade().await?;
            let now = identity.clock.now();
            remove_user(self.tx, &own.account, RemovalReason::ReplacedBy(id), now).await?;
            publish_change(identity, self.tx, own.account.id, UserChange::Disposed, None, Some(id))
                .await?;
        }

        let mut written = Written { row, ..Written::default() };
        if self.after.active {
            self.activate(&mut target.account, &mut written).await?;
        } else if stays
            && target.account.status == Status::Invited
            && !self.is_foreign(&target.account)
        {
            written.row.waits_for = stored.and_then(|stored| stored.waits_for.clone());
        } else {
            self.deactivate(&mut target.account, &mut written).await?;
        }
        self.store(stored.filter(|_| stays), &written.row).await?;
        Ok(written)
    }

    /// Writes a row. `stored` is the row that it replaces.
    pub(super) async fn store(
        &self,
        stored: Option<&scim_user::Model>,
        row: &scim_user::Model,
    ) -> Result<(), Refusal> {
        let values = row.clone().into_active_model();
        if stored.is_none() {
            scim_user::Entity::insert(values).exec_without_returning(&**self.tx).await?;
        } else if stored != Some(row) {
            values.reset_all().update(&**self.tx).await?;
        }
        Ok(())
    }

    /// Changes an account as its active user says. Each step publishes an event only if it changes something.
    async fn activate(
        &self,
        account: &mut user::Model,
        written: &mut Written,
    ) -> Result<(), Refusal> {
        let directory = self.directory.id;
        let was_bound = account.is_active_at(directory);
        if !was_bound && account.is_in_use() {
            written.detail = "The user is bound to an existing account.";
        }
        self.adopt(account).await?;
        self.follow_name(account, was_bound).await?;
        if account.has_cause(Cause::Directory) {
            written.detail = "The account was reactivated.";
            // The provider may have reused the user, and only a sign-in shows who has returned.
            if account.subject_at(directory).is_none()
                && account.has_own_way_in()
                && !matches!(self.write, Write::Bind { .. })
            {
                written.detail = "The account was reactivated without its password. The person signs in with SSO.";
                self.close(account).await?;
            }
        }
        self.follow_address(account, written).await?;
        lift_cause(self.call.identity, self.tx, account, self.actor()).await?;
        if account.status == Status::Suspended {
            written.detail = "The account stays suspended until an administrator resumes it.";
        }
        self.free_held().await
    }

    /// Makes the directory the one that provisions the account. An invited account becomes active without a password.
    pub(super) async fn adopt(&self, account: &mut user::Model) -> Result<(), Refusal> {
        let now = self.call.identity.clock.now();
        if account.provisioned_by == Some(self.directory.id) {
            return Ok(());
        }
        bindings::end_earlier_binding(self.call.identity, self.tx, account, self.directory.id)
            .await?;
        directory_binding::provision(account, self.directory.id, now);
        if account.status == Status::Invited {
            let email = self.address().map_or(account.email.clone(), String::from);
            let local_part = email.split('@').next().unwrap_or_default();
            // The stored name does not count, because another tenant may have typed it.
            let name = scim_user::name_of(self.after).unwrap_or_else(|| PersonName {
                display_name: local_part.to_owned(),
                ..PersonName::default()
            });
            self.rename(account, name).await?;
            account.status = Status::Active;
            account.has_password = false;
            account.password_hash = Some(random_hash()?);
            account.expiry_mailed_at = None;
            account.invited_at = account.invited_at.min(now);
            // An enrolment may be waiting for its second factor.
            revocation::end_all(self.tx, account.id, now).await?;
        }
        self.save(account, &["provisioned_by_id"]).await
    }

    /// Gives the account the record's name if that has changed. Until then, a name that the person has edited stays.
    ///
    /// The account also gets the record's language and time zone, unless it has its own.
    pub(super) async fn follow_name(
        &self,
        account: &mut user::Model,
        was_bound: bool,
    ) -> Result<(), Refusal> {
        let before = account.clone();
        if let Some(name) = scim_user::name_of(self.after)
            && (self.before.and_then(scim_user::name_of).as_ref() != Some(&name)
                || !was_bound && name.display_name != account.directory_name)
        {
            let name = with_fitting_parts(name, &account.name());
            if name != account.name() {
                self.rename(account, name).await?;
            }
        }
        let parse = |it: &str| Locale::parse(&it.replace('_', "-")).ok();
        if account.locale.is_empty()
            && let Some(locale) = self.after.languages().find_map(parse)
        {
            account.locale = locale.into();
        }
        if account.time_zone.is_empty()
            && let Some(Ok(zone)) = self.after.timezone.as_deref().map(TimeZone::parse)
        {
            zone.name().clone_into(&mut account.time_zone);
        }
        let fields = user::changed_fields(&before, account);
        if fields.is_empty() {
            return Ok(());
        }
        self.save(account, &Vec::from_iter(fields.iter().map(String::as_str))).await
    }

    async fn rename(&self, account: &mut user::Model, name: PersonName) -> Result<(), Refusal> {
        user::WORDS.replace(self.tx, account.id, &name.display_name).await?;
        account.directory_name.clone_from(&name.display_name);
        account.set_name(name);
        Ok(())
    }

    /// Gives the account the record's address. If another account has that, the user waits for it, with a conflict.
    async fn follow_address(
        &self,
        account: &mut user::Model,
        written: &mut Written,
    ) -> Result<(), Refusal> {
        self.leave_address(account).await?;
        // A user whom Entra ID has renamed for deletion may have no address at all.
        let email = (!self.after.addresses().is_empty()).then(|| self.address()).transpose()?;
        let Some(email) = email.filter(|email| email.as_str() != account.email) else {
            return Ok(());
        };
        let identity = self.call.identity;
        if account.is_disputed() {
            written.detail = "The account keeps its email address, because that is disputed.";
        } else if self.is_invited_elsewhere(account) {
            written.detail =
                "The account keeps its email address, because that is in use elsewhere.";
        } else if let Some(holder) = self.make_room(&email).await? {
            written.detail =
                "The account keeps its email address, because another has the new one.";
            written.row.waits_for = Some(email.into());
            let own = Some(account.id);
            written.conflict = Some(directory_conflict::Model::new(
                &identity.clock,
                &self.claimant(),
                &holder,
                own,
            ));
        } else {
            written.freed = Some(account.email.clone());
            free_address(identity, self.tx, &email, account.id).await?;
            bindings::set_address(identity, self.tx, account, email.into(), Some(self.actor()))
                .await?;
        }
        Ok(())
    }

    /// Ends what rests on the user's earlier address or `userName`, if this write changes one: the account's vouches,
    /// and a subject that is an address.
    pub(super) async fn leave_address(&self, account: &mut user::Model) -> Result<(), Refusal> {
        let names = |record: &scim::User| {
            (record.user_name.to_lowercase(), scim_user::address_of(record, self.domains))
        };
        if self.before.is_none_or(|before| names(before) == names(self.after)) {
            return Ok(());
        }
        let before = account.clone();
        directory_binding::end_address_subject(account, self.directory.id);
        user::save(self.tx, &before, account).await?;
        Ok(vouches::withdraw(self.tx, account.id).await?)
    }

    /// Takes an address from an unused leaver. Returns any other account that has it, unless that is only invited.
    async fn make_room(&self, email: &EmailAddress) -> Result<Option<user::Model>, Refusal> {
        let Some(holder) = self.lock_holder(email).await? else { return Ok(None) };
        if self.is_closed(&holder.account).await? {
            return Ok(Some(holder.account));
        }
        let gives_way = !holder.account.is_in_use() && !holder.has_active_user();
        let mut account = holder.account;
        match account.status {
            Status::Invited => {
                user::save(self.tx, &account, &user::Model { is_held: false, ..account.clone() })
                    .await?;
                Ok(None)
            }
            Status::Suspended if gives_way => {
                let aside = placeholder(account.id);
                let by = Some(self.actor());
                bindings::set_address(self.call.identity, self.tx, &mut account, aside, by).await?;
                Ok(None)
            }
            Status::Active | Status::Suspended => Ok(Some(account)),
        }
    }

    /// Stores the account. Event: `identity.user.changed.v1`.
    pub(super) async fn save(
        &self,
        account: &mut user::Model,
        fields: &[&str],
    ) -> Result<(), Refusal> {
        Ok(bindings::save(self.call.identity, self.tx, account, fields, Some(self.actor())).await?)
    }
}
