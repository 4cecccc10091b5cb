//! The people of a list who hold their access at an organisation above.

use api::organisation::v1::ApplicationAccess;
use sea_orm::{ExprTrait as _, QuerySelect as _, entity::prelude::*};

use crate::entity::{
    ancestor, application, application_access::Column as Access, organisation::PLATFORM, role,
};

/// The organisations above a list's own, and the roles that pass down from there.
pub(super) struct Inherited {
    pub places: Vec<Uuid>,
    roles: Vec<role::Model>,
}

impl Inherited {
    /// Reads the sources of an application's access at an organisation, up to this many tiers above it.
    pub(super) async fn read(
        connection: &db::Connection,
        application: &application::Model,
        organisation: Uuid,
        tiers: i32,
    ) -> Result<Self, DbErr> {
        let above = ancestor::Entity::find()
            .select_only()
            .column(ancestor::Column::AncestorId)
            .filter(ancestor::Column::OrganisationId.eq(organisation))
            .filter(ancestor::Column::Distance.between(1, tiers))
            .filter(ancestor::Column::AncestorId.ne(PLATFORM));
        let roles =
            role::of_application(application.id).filter(role::Column::AppliesBelow.eq(true));
        Ok(Self {
            places: above.into_tuple().all(connection).await?,
            roles: roles.all(connection).await?,
        })
    }

    /// Returns the condition that a row of access is inherited.
    pub(super) fn passes_down(&self) -> Expr {
        let is_above = Access::OrganisationId.is_in(self.places.iter().copied());
        is_above.and(Access::RoleId.is_in(self.roles.iter().map(|role| role.id)))
    }

    /// Marks an entry from above, and leaves out its roles that count only there.
    pub(super) fn mark(&self, access: &mut ApplicationAccess) {
        if self.places.iter().any(|place| place.to_string() == access.organisation_id) {
            let passes_down = |key: &String| self.roles.iter().any(|role| role.key == *key);
            access.roles.retain(passes_down);
            access.roles_from_groups.retain(passes_down);
            access.etag.clear();
            access.is_inherited = true;
        }
    }
}
