use api::organisation::v1::{
    ConfirmGroupMappingRequest, ConfirmGroupMappingResponse, MappingImpact,
};
use kernel::{Fields, parse_id};

use super::{
    draft::Draft,
    store::{self, Target},
};
use crate::{
    Organisations,
    directory_groups::managers::{directory_of, require_to_change},
    error::Error,
    foundation::call::Call,
};

/// Enables a mapping that a move has disabled, with the checks of a new one. Needs a manager.
///
/// The mapping keeps its group. Without one, it gets the group that has its name now.
pub(crate) async fn confirm(
    service: &Organisations,
    call: &Call,
    request: ConfirmGroupMappingRequest,
) -> Result<ConfirmGroupMappingResponse, Error> {
    let ConfirmGroupMappingRequest { id, etag, validate_only } = request;
    let id = Fields::only("id", parse_id(&id))?;

    let change = service.begin(call).await?;
    require_to_change(&change, call, directory_of(&change, id).await?).await?;
    let before = store::lock(&change, id).await?.ok_or(Error::GroupMappingNotFound)?;
    if !db::etag_matches(&etag, before.row.version) {
        return Err(Error::EtagMismatch);
    }
    let (mapping, impact) = if before.row.is_disabled() {
        let mut fields = Fields::default();
        let draft = Draft::parse(&mut fields, &before.shown).ok_or(fields)?;
        let directory = before.row.directory_id;
        let group = before.row.disabled_group_id.or(draft.find_group(&change, directory).await?);
        let target = Target { id, directory, group, before: Some(before.row), is_disabled: false };
        store::save(call, &change, target, draft).await?
    } else {
        (before.shown, MappingImpact::default())
    };
    let answer = ConfirmGroupMappingResponse { group_mapping: Some(mapping), impact: Some(impact) };
    change.commit_unless(validate_only, answer).await
}
