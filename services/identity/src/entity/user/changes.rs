//! The difference between two states of a user: in the database, in events and in the etag.

use api::identity::v1::User;
use db::Transaction;
use sea_orm::{Iterable as _, UpdateMany, entity::prelude::*};

use super::{Column, Entity, Model};
use crate::domain::etag;

/// Stores the columns in which `after` differs from `before`. The user's row must be [locked](super::lock).
pub(crate) async fn save(tx: &Transaction, before: &Model, after: &Model) -> Result<(), DbErr> {
    if after != before {
        update(before, after).exec(&**tx).await?;
    }
    Ok(())
}

/// Returns the statement of [`save`]. It leaves other columns alone, because the transaction may have changed them.
pub(crate) fn update(before: &Model, after: &Model) -> UpdateMany<Entity> {
    let mut update = Entity::update_many().filter(Column::Id.eq(before.id));
    for column in Column::iter().filter(|it| after.get(*it) != before.get(*it)) {
        update = update.col_expr(column, Expr::value(after.get(column)));
    }
    update
}

/// Returns the names of the changed fields, for `identity.user.changed.v1`.
pub(crate) fn changed_fields(before: &Model, after: &Model) -> Vec<String> {
    let mut names = Vec::new();
    if before.email != after.email {
        names.push("email".to_owned());
    }
    let values = before.changeable_values().into_iter().zip(after.changeable_values());
    for (name, (old, new)) in User::CHANGEABLE.into_iter().zip(values) {
        if old != new {
            names.push(name.to_owned());
        }
    }
    if before.dispute() != after.dispute() {
        names.push("email_dispute".to_owned());
    }
    names
}

impl Model {
    /// Returns the version of the account. A sign-in does not change it, so it gets in no administrator's way.
    pub(crate) fn etag(&self) -> String {
        let updated_at = self.updated_at.timestamp_micros().to_string();
        let mut values = vec![updated_at, self.status.to_value(), self.email.clone()];
        // Issued etags must stay valid, so the name's parts are left out. Their change advances `updated_at` instead.
        let [released @ .., _given_name, _family_name] = self.changeable_values();
        values.extend(released);
        etag::of(&Vec::from_iter(values.iter().map(String::as_str)))
    }

    /// Returns the values of [`User::CHANGEABLE`], in its order.
    fn changeable_values(&self) -> [String; User::CHANGEABLE.len()] {
        // The pattern has no `..`, so a new column does not compile until it is used or left out here.
        let Self {
            display_name,
            locale,
            time_zone,
            phone,
            recovery_email,
            must_change_password,
            given_name,
            family_name,
            name_version: _,
            id: _,
            email: _,
            status: _,
            password_hash: _,
            password_changed_at: _,
            password_version: _,
            first_password_at: _,
            is_platform_owner: _,
            created_at: _,
            updated_at: _,
            invited_at: _,
            expiry_mailed_at: _,
            former_email: _,
            dispute_ends_at: _,
            signed_up_with: _,
            signed_up_at: _,
            confirmed_phone: _,
            first_factor_at: _,
            wrong_codes: _,
            codes_paused_until: _,
            reset_requester_id: _,
            reset_requested_at: _,
            reset_due_at: _,
            directory_id: _,
            directory_subject: _,
            directory_name: _,
            has_password: _,
            passwordless_since: _,
            last_sign_in_at: _,
            unlocks: _,
            is_email_unverified: _,
            provisioned_by: _,
            suspension_causes: _,
            leaver_external_id_hash: _,
            deactivated_at: _,
            suspended_at: _,
            vacated_at: _,
            is_held: _,
            email_verified_at: _,
        } = self;
        [
            display_name.clone(),
            locale.clone(),
            time_zone.clone(),
            phone.clone(),
            recovery_email.clone(),
            must_change_password.to_string(),
            given_name.clone(),
            family_name.clone(),
        ]
    }
}

#[cfg(test)]
mod tests {
    use kernel::Time;
    use testkit::TestInfra;

    use super::*;
    use crate::{entity::user::lock, testing::TestService};

    testkit::on_both_databases!(
        each_changeable_field_is_stored_and_reported,
        saving_leaves_other_columns_alone,
        #[long_on_postgres]
        the_etag_is_that_of_released_versions,
    );

    async fn owner(fixture: &TestService) -> Model {
        Entity::find().one(fixture.database.read()).await.unwrap().unwrap()
    }

    async fn each_changeable_field_is_stored_and_reported(test_infra: TestInfra) {
        let fixture = TestService::without_jobs(test_infra).await;
        for name in User::CHANGEABLE {
            let before = owner(&fixture).await;
            let mut after = before.clone();
            let column = name.parse().unwrap();
            match before.get(column) {
                Value::Bool(flag) => after.set(column, flag.map(|it| !it).into()),
                _ => after.set(column, "new".into()),
            }
            let tx = fixture.database.begin().await.unwrap();
            save(&tx, &before, &after).await.unwrap();
            tx.commit().await.unwrap();
            assert_eq!(owner(&fixture).await, after);
            assert_eq!(changed_fields(&before, &after), [name]);
            let is_part = ["given_name", "family_name"].contains(&name);
            assert_eq!(before.etag() == after.etag(), is_part, "{name}");
        }
    }

    async fn saving_leaves_other_columns_alone(test_infra: TestInfra) {
        let fixture = TestService::without_jobs(test_infra).await;
        let before = owner(&fixture).await;
        let tx = fixture.database.begin().await.unwrap();
        save(&tx, &before, &Model { wrong_codes: 1, ..before.clone() }).await.unwrap();
        save(&tx, &before, &Model { unlocks: 2, ..before.clone() }).await.unwrap();
        let stored = lock(&tx, before.id).await.unwrap().unwrap();
        assert_eq!(stored, Model { wrong_codes: 1, unlocks: 2, ..before });
    }

    /// During an upgrade, one release checks the etag that another has given out.
    async fn the_etag_is_that_of_released_versions(test_infra: TestInfra) {
        let fixture = TestService::without_jobs(test_infra).await;
        let user = Model {
            updated_at: Time::UNIX_EPOCH,
            email: "ada@example.com".to_owned(),
            display_name: "Ada".to_owned(),
            given_name: "Ada".to_owned(),
            locale: "en".to_owned(),
            time_zone: "UTC".to_owned(),
            phone: "+442079460000".to_owned(),
            ..owner(&fixture).await
        };
        assert_eq!(user.etag(), "5fbf56ec77bee1dd");
    }
}
