use sea_orm::{
    ExprTrait as _, QuerySelect as _, QueryTrait as _, entity::prelude::*, sea_query::Expr,
};

use crate::{
    domain::role::BuiltIn,
    entity::{invitation, membership_role, organisation},
};

/// The scope with which a service account onboards customers.
pub(crate) const SCOPE: &str = "organisations.onboard";

/// A root that a service account has created for a customer, with the invitation of its first owner.
#[derive(Clone, Debug, PartialEq, Eq, DeriveEntityModel)]
#[sea_orm(table_name = "onboardings")]
pub(crate) struct Model {
    #[sea_orm(primary_key, auto_increment = false)]
    pub organisation_id: Uuid,
    pub account_id: Uuid,
    pub invitation_id: Uuid,
    /// True once somebody was made owner, even if they leave. Also true once staff have revoked the invitation.
    pub has_had_owner: bool,
}

#[derive(Copy, Clone, Debug, EnumIter, DeriveRelation)]
pub(crate) enum Relation {}

impl ActiveModelBehavior for ActiveModel {}

impl Model {
    /// Returns true if this is the invitation of the first owner, and nobody has changed it or taken it over.
    fn is_for(&self, offer: &invitation::Model) -> bool {
        offer.id == self.invitation_id && offer.inviter_id == self.account_id && may_be_first(offer)
    }
}

/// Returns the condition that an onboarding is not over: the organisation is still a root, and has had no owner.
pub(crate) fn is_open() -> Expr {
    let here = || Column::OrganisationId.into_expr();
    let root = organisation::Entity::find()
        .select_only()
        .column(organisation::Column::Id)
        .filter(organisation::Column::Id.into_expr().eq(here()))
        .filter(organisation::Column::Depth.eq(1));
    // An earlier release, or the replacement of a role, may have made an owner without noting it.
    let owner = membership_role::Entity::find()
        .filter(membership_role::Column::RoleId.eq(BuiltIn::Owner.id()))
        .filter(membership_role::Column::OrganisationId.into_expr().eq(here()));
    Column::HasHadOwner
        .eq(false)
        .and(Expr::exists(root.into_query()))
        .and(Expr::exists(owner.into_query()).not())
}

/// Returns those of the invitations that need no inviter's rights. Most calls need no query for it.
pub(crate) async fn first_owners(
    connection: &db::Connection,
    offers: &[invitation::Model],
) -> Result<Vec<Uuid>, DbErr> {
    let roots = offers.iter().filter(|it| may_be_first(it)).map(|it| it.organisation_id);
    let roots: Vec<_> = roots.collect();
    if roots.is_empty() {
        return Ok(Vec::new());
    }
    let open = Entity::find().filter(Column::OrganisationId.is_in(roots)).filter(is_open());
    let open = open.all(connection).await?;
    let first = offers.iter().filter(|offer| open.iter().any(|it| it.is_for(offer)));
    Ok(first.map(|offer| offer.id).collect())
}

/// Ends the onboarding of an organisation, if it has one.
pub(crate) async fn note_owner(tx: &db::Connection, organisation: Uuid) -> Result<(), DbErr> {
    let ended = Entity::update_many()
        .col_expr(Column::HasHadOwner, Expr::value(true))
        .filter(Column::OrganisationId.eq(organisation))
        .filter(Column::HasHadOwner.eq(false));
    ended.exec(tx).await.map(drop)
}

/// Ends the onboarding that an invitation belongs to, if another caller than its account revokes it.
///
/// Call it before locking the invitation: a replacement locks the onboarding first.
pub(crate) async fn note_revocation(
    tx: &db::Connection,
    offer: &invitation::Model,
    caller: Uuid,
) -> Result<(), DbErr> {
    let ended = Entity::update_many()
        .col_expr(Column::HasHadOwner, Expr::value(true))
        .filter(Column::OrganisationId.eq(offer.organisation_id))
        .filter(Column::InvitationId.eq(offer.id))
        .filter(Column::AccountId.ne(caller));
    ended.exec(tx).await.map(drop)
}

fn may_be_first(offer: &invitation::Model) -> bool {
    offer.inviter_kind == invitation::InviterKind::ServiceAccount
        && offer.roles == BuiltIn::Owner.key()
}
