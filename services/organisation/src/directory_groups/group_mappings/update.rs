use api::organisation::v1::{UpdateGroupMappingRequest, UpdateGroupMappingResponse};
use kernel::{Fields, Mask, parse_id};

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

/// Changes the fields of a mapping that the mask names. Needs a manager, within their grant ceiling.
///
/// While `group_name` stays, so does the group, even if the directory has renamed it. With `group_id` in the mask,
/// the name is looked up again. A disabled mapping stays disabled.
pub(crate) async fn update(
    service: &Organisations,
    call: &Call,
    request: UpdateGroupMappingRequest,
) -> Result<UpdateGroupMappingResponse, Error> {
    let UpdateGroupMappingRequest { group_mapping, update_mask, validate_only, request_id: _ } =
        request;
    let wanted = group_mapping.unwrap_or_default();
    let mut fields = Fields::default();
    let id = fields.read("group_mapping.id", parse_id(&wanted.id));
    let changeable = ["group_name", "group_id", "organisation_id", "roles", "applications"];
    let mask = Mask::read(&mut fields, update_mask.unwrap_or_default().paths, &changeable);
    if mask.has("group_id") && !wanted.group_id.is_empty() {
        fields.reject("group_mapping.group_id", "it can only be cleared");
    }
    let Some(id) = id else { return Err(Error::Invalid(fields)) };

    let change = service.begin(call).await?;
    require_to_change(&change, call, directory_of(&change, id).await?).await?;
    let before = store::lock(&change, id).await?.ok_or(Error::GroupMappingNotFound)?;
    if !db::etag_matches(&wanted.etag, before.row.version) {
        return Err(Error::EtagMismatch);
    }
    let mut after = before.shown.clone();
    if mask.has("group_name") {
        after.group_name = wanted.group_name;
    }
    if mask.has("organisation_id") {
        after.organisation_id = wanted.organisation_id;
    }
    if mask.has("roles") {
        after.roles = wanted.roles;
    }
    if mask.has("applications") {
        after.applications = wanted.applications;
    }
    let Some(mut draft) = Draft::parse(&mut fields, &after) else {
        return Err(Error::Invalid(fields));
    };

    let stored = before.row.clone().into_enabled();
    let keeps_group =
        draft.group_name.to_lowercase() == stored.folded_name && !mask.has("group_id");
    let earlier = Draft::parse(&mut Fields::default(), &before.shown);
    draft.is_narrowing = keeps_group && earlier.is_some_and(|earlier| draft.is_within(&earlier));
    let directory = before.row.directory_id;
    let named = draft.find_group(&change, directory).await?;
    let group = stored.group_id.filter(|_| keeps_group).or(named);
    let is_disabled = before.row.is_disabled();
    let target = Target { id, directory, group, before: Some(before.row.clone()), is_disabled };
    let (mapping, impact) = store::save(call, &change, target, draft).await?;
    store::keep_for_undo(service, &change, before, false, impact).await?;
    let answer = UpdateGroupMappingResponse { group_mapping: Some(mapping), impact: Some(impact) };
    change.commit_unless(validate_only, answer).await
}
