use api::organisation::v1::{CreateGroupMappingRequest, CreateGroupMappingResponse};
use kernel::{Fields, parse_id};

use super::{
    draft::Draft,
    store::{self, Target},
};
use crate::{
    Organisations,
    directory_groups::managers::require_to_change,
    entity::directory,
    error::Error,
    foundation::{
        call::Call,
        resource_keys::{self, GROUP_MAPPING},
    },
};

/// Maps a group to roles. Needs a manager, within their grant ceiling.
///
/// The organisation's approval policy does not apply: the directory decides who is in the group.
pub(crate) async fn create(
    service: &Organisations,
    call: &Call,
    request: CreateGroupMappingRequest,
) -> Result<CreateGroupMappingResponse, Error> {
    let CreateGroupMappingRequest { group_mapping, validate_only, request_id: _, resource_key } =
        request;
    let wanted = group_mapping.unwrap_or_default();
    let mut fields = Fields::default();
    let directory = fields.read("group_mapping.directory_id", parse_id(&wanted.directory_id));
    let key = resource_keys::read(&mut fields, &resource_key);
    let (Some(directory), Some(draft)) = (directory, Draft::parse(&mut fields, &wanted)) else {
        return Err(Error::Invalid(fields));
    };

    let change = service.begin(call).await?;
    require_to_change(&change, call, directory).await?;
    if !directory::lock(&change, directory).await? {
        return Err(Error::DirectoryNotFound);
    }
    let id = service.clock.new_id();
    resource_keys::claim(&change, call, GROUP_MAPPING, key.as_deref(), id).await?;
    let group = draft.find_group(&change, directory).await?;
    let target = Target { id, directory, group, before: None, is_disabled: false };
    let (mapping, impact) = store::save(call, &change, target, draft).await?;
    let answer = CreateGroupMappingResponse { group_mapping: Some(mapping), impact: Some(impact) };
    change.commit_unless(validate_only, answer).await
}
