use api::organisation::v1::{
    CreateOrganisationRequest, CreateOrganisationResponse, OrganisationChanged,
};
use kernel::{DisplayName, Fields, Uuid, fold, parse_id};
use sea_orm::{EntityTrait as _, IntoActiveModel as _};
use service::Event;

use super::{
    parse_external_id,
    policy::{PolicyChange, add_unknown_role, default_role},
    view::find_proto,
    write_error,
};
use crate::{
    Organisations,
    audit::write::Record,
    call::Call,
    change::Change,
    domain::{permission::Permission, sign_in_policy::INHERIT},
    entity::{
        ancestor,
        organisation::{self, ExistingAccount, PLATFORM},
    },
    error::Error,
    grants::{Grant, NewMember},
    people,
};

const POLICY: &str = "invitation_policy";

/// Creates a root organisation, or a sub-organisation of a parent.
///
/// Needs `organisations.create` at the parent. For a root, the caller needs it at the platform and without an
/// end. The creator of a root becomes its owner. A sub-organisation needs no owner of its own, because rights
/// are inherited from its parent. The default role in the invitation policy must be one that can be granted at
/// the new organisation. The external identifier must be unique in the tree, and for a sub-organisation it
/// also needs `organisations.update` at the root. Event: `organisation.organisation.created.v1`.
pub(crate) async fn create(
    service: &Organisations,
    call: &Call,
    request: CreateOrganisationRequest,
) -> Result<CreateOrganisationResponse, Error> {
    let CreateOrganisationRequest {
        display_name,
        parent_id,
        request_id: _,
        invitation_policy,
        external_id,
    } = request;
    let mut fields = Fields::default();
    let name = fields.read("display_name", DisplayName::parse(&display_name));
    let parent = fields.read_optional("parent_id", &parent_id, parse_id);
    let policy = invitation_policy.unwrap_or_default();
    let policy = PolicyChange::read(&mut fields, POLICY, policy, |_| true);
    let external_id = fields.read("external_id", parse_external_id(&external_id));
    // To callers the platform is not an organisation.
    if parent == Some(Some(PLATFORM)) {
        return Err(Error::OrganisationNotFound);
    }
    let (Some(name), Some(parent), Some(external_id), true) =
        (name, parent, external_id, fields.violations().is_empty())
    else {
        if let Some(parent) = parent {
            let parent = parent.unwrap_or(PLATFORM);
            add_unknown_role(service, call, &mut fields, parent, &policy, POLICY).await?;
        }
        return Err(Error::Invalid(fields));
    };
    let is_root = parent.is_none();
    let parent = parent.unwrap_or(PLATFORM);

    let change = service.begin(call).await?;
    organisation::lock_tree(&change, false).await?;
    let rights = service.rights(call, &change, parent).await?;
    if !is_root {
        rights.require(Permission::OrganisationsCreate)?;
    } else {
        // Everybody may know that there is a platform.
        rights.require_at_known(Permission::OrganisationsCreate)?;
        rights.require_permanently(Permission::OrganisationsCreate)?;
    }
    let above = organisation::Entity::find_by_id(parent).one(change.connection()).await?;
    let above = above.ok_or(Error::OrganisationNotFound)?;
    if !is_root && !external_id.is_empty() {
        rights.require_to_set_external_id(above.depth)?;
    }
    let depth = above.depth + 1;
    if depth > service.max_depth {
        return Err(Error::DepthExceeded { max_depth: service.max_depth });
    }
    let default_role = default_role(&change, parent, &policy, POLICY).await?;
    let default_role = default_role.map_err(Error::Invalid)?;
    let id = service.clock.new_id();
    let now = change.now;
    let created = organisation::Model {
        id,
        parent_id: Some(parent),
        depth,
        root_id: if is_root { id } else { above.root_id },
        search_name: fold(name.as_str()).into_bytes(),
        display_name: name.into(),
        external_id,
        archived_by: None,
        allowed_domains: policy.allowed_domains.unwrap_or_default(),
        approval_required: policy.approval_required.unwrap_or_default(),
        default_role,
        existing_account: policy.existing_account.unwrap_or(ExistingAccount::Inherit),
        life_hours: policy.life_hours.unwrap_or_default(),
        required_fields: policy.required_fields.unwrap_or_default(),
        reply_to_inviter: policy.reply_to_inviter.unwrap_or_default(),
        sign_in_factor: INHERIT,
        is_factor_exception: false,
        phone_number: INHERIT,
        is_phone_exception: false,
        password_accounts: INHERIT,
        is_password_exception: false,
        minimum_factor: INHERIT,
        minimum_phone: INHERIT,
        minimum_passwords: INHERIT,
        help_text: String::new(),
        colour: String::new(),
        time_zone: String::new(),
        logo_id: None,
        version: 1,
        created_at: now,
        updated_at: now,
    };
    organisation::Entity::insert(created.clone().into_active_model())
        .exec_without_returning(change.connection())
        .await
        .map_err(|error| write_error(error, &created.external_id))?;
    ancestor::insert(&change, id, parent).await?;
    created.write_words(&change).await?;
    if is_root {
        make_owner(service, call, &change, id).await?;
    }
    let event = OrganisationChanged { organisation_id: id.to_string() };
    change.publish([Event::optional("organisation.organisation.created.v1", id, &event)]).await?;
    change.record(Record::of("organisation", id, id)).await?;
    let answer = find_proto(&change, id, &rights.at_child()).await?;
    change.commit(CreateOrganisationResponse { organisation: Some(answer) }).await
}

async fn make_owner(
    service: &Organisations,
    call: &Call,
    change: &Change<'_>,
    root: Uuid,
) -> Result<(), Error> {
    people::remember_caller(change, call).await?;
    let grant = Grant::of_founder(NewMember {
        subject: call.subject,
        organisation: root,
        id: service.clock.new_id(),
        is_service_account: !call.is_person(),
        lacks_consent: false,
        joined_at: change.now,
    });
    change.write(&grant).await
}
