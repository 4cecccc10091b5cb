use api::organisation::v1::{OnboardOrganisationRequest, OnboardOrganisationResponse};
use kernel::Fields;
use sea_orm::{EntityTrait as _, IntoActiveModel as _};

use super::first_owner;
use crate::{
    Organisations,
    domain::rights::Rights,
    entity::{
        onboarding,
        organisation::{self, PLATFORM},
    },
    error::Error,
    foundation::call::Call,
    tree::organisations::{store::NewOrganisation, view::find_proto},
};

/// Creates a root and invites its first owner, in one transaction. The caller gets no role there.
///
/// Only the platform gives the scope, so the caller may set the root's `platform.` attributes.
///
/// Needs the scope `organisations.onboard`. Events: `organisation.organisation.created.v1` and
/// `organisation.invitation.created.v1`.
pub(crate) async fn onboard(
    service: &Organisations,
    call: &Call,
    request: OnboardOrganisationRequest,
) -> Result<OnboardOrganisationResponse, Error> {
    let OnboardOrganisationRequest {
        display_name,
        owner,
        request_id: _,
        external_id,
        invitation_policy,
        sign_in_policy,
        attributes,
    } = request;
    let mut fields = Fields::default();
    let new = NewOrganisation::read(
        &mut fields,
        &display_name,
        &external_id,
        invitation_policy,
        sign_in_policy,
        &attributes,
        true,
    );
    let id = service.clock.new_id();
    let draft = first_owner::read(service, call, id, owner, fields)?;
    draft.count(service, call).await?;
    let account = draft.create_account(service).await?;

    let change = service.begin(call).await?;
    organisation::lock_trees_shared(&change, &[PLATFORM]).await?;
    let no_rights = Rights::default();
    new.insert(service, &change, call, id, PLATFORM, &no_rights).await?;
    let (invitation_id, invitation) =
        first_owner::invite(service, &change, call, draft, account).await?;
    let row = onboarding::Model {
        organisation_id: id,
        account_id: call.subject,
        invitation_id,
        has_had_owner: false,
    };
    onboarding::Entity::insert(row.into_active_model())
        .exec_without_returning(change.connection())
        .await?;
    let answer = OnboardOrganisationResponse {
        organisation: Some(find_proto(&change, id, &no_rights).await?),
        invitation: Some(invitation),
    };
    change.commit(answer).await
}
