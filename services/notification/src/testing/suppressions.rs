//! Test data for the suppression list.

use super::TestService;
use crate::entity::suppression::{self, Model, Reason};

impl TestService {
    /// Puts an address on the suppression list.
    pub(crate) async fn suppress(&self, email: &str, reason: Reason) {
        let row = Model {
            email: email.to_owned(),
            id: self.id(),
            reason,
            further_reason: None,
            note: String::new(),
            delivery_id: None,
            created_at: self.notification.clock.now(),
        };
        let tx = self.notification.database.begin().await.unwrap();
        suppression::insert_if_absent(&tx, row).await.unwrap();
        tx.commit().await.unwrap();
    }
}
