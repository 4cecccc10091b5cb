//! The sign-in policies' part of a diagnosis.
//!
//! The identity service knows only the policy for every sign-in. An organisation that has added a person without
//! their consent requires MFA only at its applications. So does one at which the person inherits access.

use api::organisation::v1::{self as proto, Diagnosis, DiagnosisReason as Reason, SignInFactor};
use sea_orm::{ExprTrait as _, QueryOrder as _, QuerySelect as _, entity::prelude::*};

use super::{
    blocking,
    places::{MAX_DIAGNOSED, Places},
};
use crate::{
    applications::effective_access,
    domain::sign_in_policy::SignInPolicy,
    entity::{
        ancestor, application, application_access::Column as Access, applies_below, membership,
        organisation, sign_in_policy,
    },
};

/// Returns a diagnosis if the person lacks required MFA. It blocks unless an application admits them without MFA.
pub(super) async fn diagnose(places: &Places<'_>) -> Result<Option<Diagnosis>, DbErr> {
    let Places { database, view, account, now, .. } = *places;
    if !account.lacks_mfa || account.diagnoses.iter().any(|it| it.reason() == Reason::MfaNotSetUp) {
        return Ok(None);
    }
    let mut demands = sign_in_policy::of_person(database, account.id, now).await?;
    if !demands.any(requires_mfa) && places.inherited.is_empty() {
        return Ok(None);
    }
    let members = membership::Entity::find()
        .filter(membership::Column::SubjectId.eq(account.id))
        .filter(membership::is_active(now))
        .filter(view.covers(membership::Column::OrganisationId));
    let members = members.limit(MAX_DIAGNOSED).all(database).await?;
    let mut visible = Vec::from_iter(members.iter().map(|it| it.organisation_id));
    visible.extend(view.subtree.filter(|_| !places.inherited.is_empty()));
    demands.retain(&visible);
    if requires_mfa(demands.policy()) {
        return Ok(Some(blocking(Reason::MfaNotSetUp)));
    }

    let mut applications = Vec::from_iter(places.application.cloned());
    if places.application_id.is_none() {
        let usable = application::usable()
            .filter(ancestor::Column::OrganisationId.is_in(visible))
            .order_by_asc(application::Column::Id);
        applications = usable.limit(MAX_DIAGNOSED).all(database).await?;
        applications.dedup_by_key(|it| it.id);
    }
    let whose = Access::SubjectId
        .eq(account.id)
        .and(Access::ApplicationId.is_in(applications.iter().map(|it| it.id)));
    let reached = applies_below::organisations(database, whose.clone(), now)
        .filter(view.covers(organisation::Column::Id));
    let first = effective_access::direct_first(reached, whose.clone(), now).limit(MAX_DIAGNOSED);
    let mut held = effective_access::of_all(database, whose, first, now).await?;
    let entries = Vec::from_iter(held.values().flatten().cloned());
    demands.add_inherited(database, &entries).await?;
    let mut is_required = false;
    let mut can_enter = account.has_signed_up && places.application_id.is_none();
    for application in &applications {
        let access = held.remove(&(account.id, application.id)).unwrap_or_default();
        if application.is_open || !access.is_empty() {
            match requires_mfa(demands.policy_for(application, &access, false)) {
                true => is_required = true,
                false => can_enter = true,
            }
        }
    }
    Ok(is_required.then(|| Diagnosis { is_blocking: !can_enter, ..blocking(Reason::MfaNotSetUp) }))
}

fn requires_mfa(policy: SignInPolicy) -> bool {
    proto::SignInPolicy::from(policy).sign_in_factor() == SignInFactor::Strong
}
