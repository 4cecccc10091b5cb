use api::organisation::v1::{StopInvitationImportRequest, StopInvitationImportResponse};
use kernel::{Fields, parse_id};
use sea_orm::{ActiveModelTrait as _, EntityTrait as _, IntoActiveModel as _};

use super::{lock_visible_to, to_proto};
use crate::{
    Organisations,
    entity::invitation_import::{Entity, State},
    error::Error,
    foundation::{audit::write::Record, call::Call},
};

/// Stops a running import. The batch that is being processed is stored before or not at all.
///
/// Stopping a stopped import changes nothing. Needs `invitations.create`.
pub(crate) async fn stop(
    service: &Organisations,
    call: &Call,
    request: StopInvitationImportRequest,
) -> Result<StopInvitationImportResponse, Error> {
    let StopInvitationImportRequest { id, request_id: _ } = request;
    let id = Fields::only("id", parse_id(&id))?;

    let change = service.begin(call).await?;
    let mut import = lock_visible_to(service, &change, id, call).await?;
    match import.state {
        State::Stopped => {}
        State::Running => {
            import.state = State::Stopped;
            (import.next_batch_at, import.paused_until) = (None, None);
            let row = import.clone().into_active_model().reset_all();
            Entity::update(row).exec(change.connection()).await?;
            change.record(Record::of("invitation_import", id, import.organisation_id)).await?;
        }
        state => return Err(Error::ImportNotReady { state: state.as_str() }),
    }
    let invitation_import = to_proto(service, &change, import).await?;
    change.commit(StopInvitationImportResponse { invitation_import }).await
}
