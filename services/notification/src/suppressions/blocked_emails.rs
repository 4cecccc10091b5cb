//! A suppressed address gets no email. If it has only unsubscribed, it gets no reminders.

use std::collections::HashMap;

use sea_orm::{ExprTrait as _, QueryTrait as _, entity::prelude::*};

use crate::{
    domain::{delivery::Reason as DeliveryReason, template::Template},
    entity::{
        suppression::{Column, Entity, Reason, stored_forms},
        suppression_key::SuppressionKey,
    },
};

/// Returns the reason why a normalised address is on the list.
pub(crate) async fn find_reason(
    connection: &db::Connection,
    key: &SuppressionKey,
    email: &str,
) -> Result<Option<Reason>, DbErr> {
    Ok(find_reasons(connection, key, std::iter::once(email)).await?.remove(email))
}

/// Returns those of the normalised addresses that are on the list, also as a hash, each with its reason.
pub(crate) async fn find_reasons(
    connection: &db::Connection,
    key: &SuppressionKey,
    emails: impl Iterator<Item = &str>,
) -> Result<HashMap<String, Reason>, DbErr> {
    let mut forms = HashMap::new();
    for email in emails {
        forms.extend(stored_forms(key, email).map(|form| (form, email)));
    }
    let rows = db::by_keys::<Entity, _>(connection, &[Column::Email], forms.keys().cloned());
    let mut rows = rows.all(connection).await?;
    // If both forms are listed, the stronger reason comes last, and wins.
    rows.sort_by_key(|row| row.reason != Reason::Unsubscribed);
    Ok(rows.into_iter().map(|row| (forms[&row.email].to_owned(), row.reason)).collect())
}

/// Returns the condition that an address is not on the list, for any reason.
pub(crate) fn is_unlisted(connection: &db::Connection, key: &SuppressionKey, email: &str) -> Expr {
    let rows = db::by_keys::<Entity, _>(connection, &[Column::Email], stored_forms(key, email));
    Expr::exists(rows.into_query()).not()
}

impl Reason {
    /// Returns true if an address with this reason gets no email of a template.
    pub(crate) fn blocks(self, template: &str) -> bool {
        self != Self::Unsubscribed || Template::is_reminder(template)
    }

    /// Returns the reason for the deliveries that this suppression stops.
    pub(crate) fn delivery_reason(self) -> DeliveryReason {
        match self {
            Self::Bounced => DeliveryReason::Bounced,
            Self::Complained => DeliveryReason::Complained,
            Self::Manual => DeliveryReason::Manual,
            Self::Unsubscribed => DeliveryReason::Unsubscribed,
        }
    }
}
