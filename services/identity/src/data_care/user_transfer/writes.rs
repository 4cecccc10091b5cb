//! The rows that a batch stores.

use db::{ROWS_PER_INSERT, Transaction};
use kernel::{Time, Uuid};
use sea_orm::{
    ActiveModelTrait as _, ColumnTrait as _, EntityTrait as _, IntoActiveModel, QueryFilter as _,
};

use super::row::Row;
use crate::{
    Identity,
    authentication::passwords::hashing::random_hash,
    entity::{
        factor::{self, Kind},
        imported_person,
        user::{self, Status},
    },
    error::Error,
    foundation::{email_addresses::free_address, keys::encryption, links::revocation},
};

#[derive(Default)]
pub(super) struct Writes {
    pub users: Vec<user::Model>,
    /// The addresses at which new users take invitations over.
    pub invited: Vec<(kernel::EmailAddress, Uuid)>,
    /// Users as they were read, and as they become.
    pub updates: Vec<(user::Model, user::Model)>,
    /// The unused accounts that lines join. They are in use from now on.
    pub joined: Vec<Uuid>,
    pub factors: Vec<factor::Model>,
    pub imported: Vec<imported_person::Model>,
}

/// Returns a user who has only an identifier and an address.
pub(super) fn blank_user(id: Uuid, row: &Row, now: Time) -> Result<user::Model, Error> {
    let created_at = row.created_at.map_or(now, |at| at.min(now));
    Ok(user::Model {
        id,
        email: row.email.to_string(),
        recovery_email: String::new(),
        display_name: String::new(),
        given_name: String::new(),
        family_name: String::new(),
        name_version: 0,
        status: Status::Active,
        password_hash: Some(random_hash()?),
        password_changed_at: None,
        password_version: 0,
        first_password_at: None,
        must_change_password: false,
        locale: String::new(),
        time_zone: String::new(),
        phone: String::new(),
        is_platform_owner: false,
        created_at,
        updated_at: now,
        invited_at: created_at,
        expiry_mailed_at: None,
        former_email: String::new(),
        dispute_ends_at: None,
        signed_up_with: None,
        signed_up_at: None,
        confirmed_phone: String::new(),
        first_factor_at: None,
        wrong_codes: 0,
        codes_paused_until: None,
        reset_requester_id: None,
        reset_requested_at: None,
        reset_due_at: None,
        directory_id: None,
        directory_subject: String::new(),
        directory_name: String::new(),
        has_password: false,
        passwordless_since: None,
        last_sign_in_at: None,
        unlocks: 0,
        is_email_unverified: true,
        provisioned_by: None,
        suspension_causes: 0,
        leaver_external_id_hash: None,
        vacated_at: None,
        is_held: false,
        email_verified_at: None,
        deactivated_at: None,
        suspended_at: None,
    })
}

impl Writes {
    /// Returns a user with the values of a line, and adds its factors. Credentials that the line lacks stay.
    pub(super) fn apply(
        &mut self,
        identity: &Identity,
        mut user: user::Model,
        row: &Row,
        now: Time,
    ) -> Result<user::Model, Error> {
        if let Some(hash) = &row.password_hash {
            user.password_hash = Some(hash.clone());
            user.has_password = true;
            user.password_changed_at = Some(now);
            user.first_password_at = Some(user.created_at);
        }
        if row.is_phone_confirmed {
            user.confirmed_phone.clone_from(&row.phone);
        }
        for (key, name) in &row.apps {
            let app = factor::Model::new(&identity.clock, user.id, Kind::App, Vec::new());
            let data = encryption::encrypt(&identity.totp_key, app.id, key.clone())?;
            self.factors.push(factor::Model { data, display_name: name.clone(), ..app });
            user.first_factor_at = Some(now);
        }
        user.set_name(row.name.clone());
        Ok(user::Model {
            status: if row.is_suspended { Status::Suspended } else { Status::Active },
            must_change_password: row.must_change_password && user.has_password,
            locale: row.locale.clone(),
            time_zone: row.time_zone.clone(),
            phone: row.phone.clone(),
            is_email_unverified: !row.is_email_verified,
            updated_at: user.updated_at.max(now),
            ..user
        })
    }

    /// Stores the rows. Returns false if an account has changed since it was read. Then nothing may be committed.
    ///
    /// Event: `identity.user.changed.v1`, if a user takes invitations over.
    pub(super) async fn store(self, identity: &Identity, tx: &Transaction) -> Result<bool, Error> {
        for (email, user) in &self.invited {
            match free_address(identity, tx, email, *user).await {
                Err(Error::EmailTaken) => return Ok(false),
                freed => freed?,
            }
        }
        for id in self.joined {
            let Some(before) = user::lock(tx, id).await? else { return Ok(false) };
            let password_changed_at = before.password_changed_at.or(Some(identity.clock.now()));
            user::save(tx, &before, &user::Model { password_changed_at, ..before.clone() }).await?;
        }
        for (before, after) in self.updates {
            if user::lock(tx, before.id).await?.as_ref() != Some(&before) {
                return Ok(false);
            }
            if after.first_factor_at != before.first_factor_at {
                let replaced = factor::Column::UserId.eq(after.id);
                factor::Entity::delete_many().filter(replaced).exec(&**tx).await?;
            }
            // A first sign-in may be under way. The running service tells the cache which sessions have ended.
            revocation::end_all(tx, after.id, after.updated_at).await?;
            identity.end_sessions(tx, after.id, None).await?;
            user::WORDS.replace(tx, after.id, &after.display_name).await?;
            let earlier = self.imported.iter().filter(|it| it.user_id == after.id);
            for hash in Vec::from_iter(earlier.map(|it| it.subject_hash.clone())) {
                imported_person::Entity::delete_by_id(hash).exec(&**tx).await?;
            }
            after.into_active_model().reset_all().update(&**tx).await?;
        }
        let users = self.users.iter().cloned().map(IntoActiveModel::into_active_model);
        if !db::insert_all(tx, users.collect()).await? {
            return Ok(false);
        }
        for users in self.users.chunks(ROWS_PER_INSERT / 2) {
            let names = Vec::from_iter(users.iter().map(|it| (it.id, it.display_name.as_str())));
            user::WORDS.insert(tx, names).await?;
        }
        let factors = self.factors.into_iter().map(IntoActiveModel::into_active_model);
        let imported = self.imported.into_iter().map(IntoActiveModel::into_active_model);
        Ok(db::insert_all(tx, factors.collect()).await?
            && db::insert_all(tx, imported.collect()).await?)
    }
}
