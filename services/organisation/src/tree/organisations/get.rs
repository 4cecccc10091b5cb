use api::organisation::v1::{
    ExistingAccountPolicy, GetOrganisationRequest, GetOrganisationResponse, InvitationPolicy,
    Organisation,
};
use kernel::{Duration, Fields, parse_id};
use sea_orm::{
    ColumnTrait as _, DbErr, EntityTrait as _, QueryFilter as _, QuerySelect as _, QueryTrait as _,
    sea_query::Expr,
};

use super::{depth_limit::require_depth, platform_attributes, reservation, view::build_proto};
use crate::{
    Organisations,
    domain::{
        invitation_policy::{self, NodePolicy},
        permission::Permission,
        rights::Rights,
    },
    entity::{
        organisation::{self, Model, PLATFORM},
        root_deletion, sign_in_policy,
    },
    error::Error,
    foundation::{
        call::Call,
        facts,
        resource_keys::{is_platform_owner, protection},
    },
    members::roles,
};

/// Returns one organisation, with the rules that apply to invitations there. Needs `organisations.read`
/// there.
///
/// The platform can be read, too. It has no rules for invitations.
pub(crate) async fn get(
    service: &Organisations,
    call: &Call,
    request: GetOrganisationRequest,
) -> Result<GetOrganisationResponse, Error> {
    let GetOrganisationRequest { id } = request;
    let id = Fields::only("id", parse_id(&id))?;
    let database = service.database.read();
    let rights = service.rights(call, database, id).await?;
    rights.require(Permission::OrganisationsRead)?;
    if id == PLATFORM {
        let row = organisation::Entity::find_by_id(id).one(database).await?;
        let row = row.ok_or(Error::OrganisationNotFound)?;
        let mut platform = row.clone().into_proto(Vec::new());
        platform.effective_appearance.clone_from(&platform.appearance);
        platform.may_choose_client_id = is_platform_owner(call, &rights, 0);
        add_sign_in_policy(database, &mut platform, &row, &rights).await?;
        return Ok(GetOrganisationResponse {
            organisation: Some(platform),
            max_depth: service.max_depth,
        });
    }

    let mut chain = organisation::chain_with_platform(database, id).await?;
    let appearance = organisation::appearance(&chain);
    chain.pop();
    let mut organisation = build_proto(&chain, &rights)?;
    let depth = chain.first().map_or(0, |it| it.depth);
    organisation.root = depth == 1;
    organisation.may_list_api_credentials = service.api_credentials_per_root > 0
        && rights.allow_from(depth - 1, Permission::MembersRead);
    organisation.allows_join_links = service.allows_join_links;
    organisation.may_set_platform_attributes =
        organisation.root && platform_attributes::may_write(&rights);
    organisation.may_reserve_roles = organisation.root && reservation::may_change(call, &rights);
    organisation.may_manage_sso =
        organisation.allows_own_sso && rights.pass_check(Permission::SsoManage);
    organisation.may_suspend =
        organisation.root && call.may_bill(&rights, Permission::OrganisationsUpdate);
    if let [_, .., root] = chain.as_slice() {
        organisation.inherited_attributes = root.attributes().of_platform().into();
    }
    if organisation.root && organisation.archived {
        let deletion = root_deletion::Entity::find_by_id(id).one(database).await?;
        organisation.delete_at = deletion.map(|it| api::timestamp(it.due_at));
        organisation.may_delete = call.is_person() && is_platform_owner(call, &rights, depth);
    }
    organisation.may_choose_client_id = is_platform_owner(call, &rights, depth);
    organisation.can_have_sub_organisations = require_depth(service, depth + 1).is_ok();
    organisation.may_move =
        !rights.archived && !rights.suspended && rights.require_to_move().is_ok();
    add_subtree(database, &mut organisation, &chain[0], &rights).await?;
    let is_delegated = organisation.external_id.is_empty()
        && chain.last().is_some_and(|root| root.delegates_external_ids);
    organisation.may_set_external_id =
        !rights.archived && rights.require_to_set_external_id(depth, is_delegated).is_ok();
    organisation.effective_appearance = Some(appearance);
    add_sign_in_policy(database, &mut organisation, &chain[0], &rights).await?;
    let policy = effective_policy(database, chain, service.link_lifetime).await?;
    organisation.effective_invitation_policy = Some(policy);
    Ok(GetOrganisationResponse { organisation: Some(organisation), max_depth: service.max_depth })
}

/// Adds whether an organisation has sub-organisations or has had API credentials, and what a protected resource in it
/// keeps the caller from.
async fn add_subtree(
    connection: &db::Connection,
    to: &mut Organisation,
    own: &Model,
    rights: &Rights,
) -> Result<(), DbErr> {
    let is_tenants =
        |needed: Permission| rights.allow(needed) && !rights.allow_from(own.depth, needed);
    let archives = is_tenants(Permission::OrganisationsArchive);
    let moves = is_tenants(Permission::OrganisationsMove);
    let protection_matters = archives || moves;
    if !to.can_have_sub_organisations && !protection_matters && !to.may_list_api_credentials {
        return Ok(());
    }
    let below = organisation::Entity::find().filter(organisation::Column::ParentId.eq(own.id));
    let protected = match protection_matters {
        true => Expr::exists(protection::in_subtree(own.id).into_query()),
        false => Expr::value(false),
    };
    // Every page of an organisation reads this, so it is one statement.
    let found = organisation::Entity::find_by_id(own.id)
        .select_only()
        .expr_as(Expr::exists(below.into_query()), "has_below")
        .expr_as(protected, "has_protected")
        .expr_as(facts::has_had_credentials(own.id), "has_credentials")
        .into_tuple::<(bool, bool, bool)>();
    let (has_below, has_protected, has_credentials) =
        found.one(connection).await?.unwrap_or_default();
    to.has_sub_organisations = to.can_have_sub_organisations && has_below;
    to.has_had_api_credentials = has_credentials && rights.allow(Permission::MembersRead);
    to.archiving_reserved = archives && has_protected;
    to.may_move &= !(moves && has_protected);
    Ok(())
}

/// Adds the sign-in policies that an organisation inherits, and those that apply there.
async fn add_sign_in_policy(
    connection: &db::Connection,
    to: &mut Organisation,
    own: &Model,
    rights: &Rights,
) -> Result<(), DbErr> {
    let inherited = sign_in_policy::above(connection, own.id).await?;
    to.inherited_sign_in_policy = Some(inherited.into());
    let settings = sign_in_policy::settings(own);
    to.effective_sign_in_policy = Some(inherited.below(settings).into());
    to.minimum_sign_in_policy = Some(settings.minimum().into());
    to.may_loosen_sign_in_policy = rights.allow_to_loosen();
    Ok(())
}

/// The allowed domain if the organisations have no allowed domain in common, because an empty list would
/// allow all. No email address has this domain (RFC 6761).
const NO_DOMAIN: &str = "invalid";

/// Returns the rules of an organisation and of those above it, as invitations follow them.
async fn effective_policy(
    connection: &db::Connection,
    chain: Vec<Model>,
    default_lifetime: Duration,
) -> Result<InvitationPolicy, DbErr> {
    let default_role = roles::default_role_of(connection, &chain).await?.to_string();
    let policy = invitation_policy::InvitationPolicy::of(chain.into_iter().map(NodePolicy::from));
    let allowed_domains = match policy.allowed_domains() {
        None => Vec::new(),
        Some(none) if none.is_empty() => vec![NO_DOMAIN.to_owned()],
        Some(allowed) => allowed.into_iter().map(str::to_owned).collect(),
    };
    let existing_account = match policy.refuses_accounts() {
        true => ExistingAccountPolicy::Refuse,
        false => ExistingAccountPolicy::Associate,
    };
    Ok(InvitationPolicy {
        allowed_domains,
        approval_required: policy.approval_required(),
        reply_to_inviter: policy.reply_to_inviter(),
        required_fields: policy.required_fields().map(str::to_owned).collect(),
        default_role,
        default_application_id: api::optional_id(policy.default_application()),
        existing_account: existing_account.into(),
        life_hours: i32::try_from(policy.life().unwrap_or(default_lifetime).num_hours())
            .unwrap_or_default(),
    })
}
