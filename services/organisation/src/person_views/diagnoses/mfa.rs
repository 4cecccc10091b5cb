//! The sign-in policies' part of a diagnosis.
//!
//! The identity service knows only the policy for every sign-in. An organisation that has added a person without
//! their consent requires MFA only at its applications.

use api::organisation::v1::{self as proto, Diagnosis, DiagnosisReason as Reason, SignInFactor};
use kernel::parse_id;
use sea_orm::{QueryOrder as _, QuerySelect as _, entity::prelude::*};

use super::{
    blocking,
    places::{MAX_DIAGNOSED, Places},
};
use crate::{
    applications::effective_access,
    domain::sign_in_policy::SignInPolicy,
    entity::{ancestor, application, membership, sign_in_policy},
};

/// Returns a diagnosis if the person lacks required MFA. It blocks unless an application admits them without MFA.
pub(super) async fn diagnose(places: &Places<'_>) -> Result<Option<Diagnosis>, DbErr> {
    let Places { database, view, account, now, .. } = *places;
    if !account.lacks_mfa || account.diagnoses.iter().any(|it| it.reason() == Reason::MfaNotSetUp) {
        return Ok(None);
    }
    let mut demands = sign_in_policy::of_person(database, account.id, now).await?;
    if !demands.any(requires_mfa) {
        return Ok(None);
    }
    let members = membership::Entity::find()
        .filter(membership::Column::SubjectId.eq(account.id))
        .filter(membership::is_active(now))
        .filter(view.covers(membership::Column::OrganisationId));
    let members = members.limit(MAX_DIAGNOSED).all(database).await?;
    let visible = Vec::from_iter(members.iter().map(|it| it.organisation_id));
    demands.retain(&visible);
    if requires_mfa(demands.policy()) {
        return Ok(Some(blocking(Reason::MfaNotSetUp)));
    }

    let mut applications = Vec::from_iter(places.application.cloned());
    if places.application_id.is_none() {
        let usable = application::usable()
            .filter(ancestor::Column::OrganisationId.is_in(visible.clone()))
            .order_by_asc(application::Column::Id);
        applications = usable.limit(MAX_DIAGNOSED).all(database).await?;
        applications.dedup_by_key(|it| it.id);
    }
    let pairs = Vec::from_iter(applications.iter().map(|it| (account.id, it.id)));
    let mut held = effective_access::of_all(database, &pairs, now).await?.unwrap_or_default();
    let mut is_required = false;
    let mut can_enter = account.has_signed_up && places.application_id.is_none();
    for application in &applications {
        let mut access = held.remove(&(account.id, application.id)).unwrap_or_default();
        access.retain(|it| parse_id(&it.organisation_id).is_ok_and(|id| visible.contains(&id)));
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
