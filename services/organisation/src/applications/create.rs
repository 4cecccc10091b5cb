use api::organisation::v1::{
    Application, ApplicationChanged, CreateApplicationRequest, CreateApplicationResponse,
};
use kernel::{Fields, Mask, Time, Uuid, parse_id};
use sea_orm::{
    ActiveValue::Set, ColumnTrait as _, EntityTrait as _, IntoActiveModel as _, TryIntoModel as _,
};
use service::Event;

use super::{
    OWN_API, lock_api, new_client_secret, require_api, require_callable,
    settings::{FIELDS, Settings, check_access_host},
    settle_registration,
};
use crate::{
    Organisations,
    audit::write::Record,
    call::Call,
    domain::{
        client_scope,
        permission::{Permission, Permissions},
        role::{BuiltIn, RoleKey},
    },
    entity::{application, feed_queue, organisation, role},
    error::Error,
};

/// Creates an application with its default role.
///
/// The default role gives no permissions at the organisation. Service accounts cannot grant it until somebody
/// marks it invitable.
///
/// It gets a callback secret, and a client secret unless it is public. Only the first answer contains them:
/// they are not stored, and a repeated request returns none.
///
/// Needs `applications.manage` at the organisation, and at the platform for the scope `api` and for registration.
/// Event: `organisation.application.created.v1`.
pub(crate) async fn create(
    service: &Organisations,
    call: &Call,
    request: CreateApplicationRequest,
) -> Result<CreateApplicationResponse, Error> {
    let mut fields = Fields::default();
    let organisation = fields.read("organisation_id", parse_id(&request.organisation_id));
    let public = request.public;
    let mut settings = Settings::read(&mut fields, "", &Mask::of(FIELDS), &with_defaults(request));
    check_access_host(&mut fields, "access_url", &settings.row, None);
    let (Some(organisation), Some(key), []) =
        (organisation, settings.default_role, fields.violations())
    else {
        return Err(Error::Invalid(fields));
    };
    require_callable(&service.webhooks, &settings.row, None)?;
    let client_secret = if public { None } else { Some(new_client_secret()?) };

    let change = service.begin(call).await?;
    let rights = service.rights(call, &change, organisation).await?;
    rights.require(Permission::ApplicationsManage)?;
    organisation::require_not_platform(organisation)?;
    require_api(service, call, &change, "", settings.row.scopes.as_ref()).await?;
    settle_registration(service, call, &change, &mut settings.row, None, "registration").await?;
    if !lock_api(&change, &settings.row, organisation).await? {
        return Err(Fields::rejected("api_application_id", OWN_API).into());
    }
    let id = service.clock.new_id();
    let now = change.now;
    let default = default_role_row(service.clock.new_id(), id, &key, now);
    let created = application::ActiveModel {
        id: Set(id),
        organisation_id: Set(organisation),
        default_role_id: Set(default.id),
        secret_generation: Set(1),
        is_public: Set(public),
        client_secret_hash: Set(client_secret.as_deref().map(application::hash_client_secret)),
        earlier_client_secret_hash: Set(None),
        earlier_client_secret_expires_at: Set(None),
        registration_closed_at: Set(None),
        version: Set(1),
        created_at: Set(now),
        updated_at: Set(now),
        ..settings.row
    };
    let created = created.try_into_model()?;
    let key = default.key.clone();
    let insert = role::Entity::insert(default.into_active_model());
    insert.exec_without_returning(change.connection()).await?;
    let insert = application::Entity::insert(created.clone().into_active_model());
    insert.exec_without_returning(change.connection()).await?;
    feed_queue::add_applications(&change, application::Column::Id.eq(id)).await?;
    feed_queue::add_roles(&change, role::Column::OwnerId.eq(id)).await?;
    let event = ApplicationChanged {
        application_id: id.to_string(),
        organisation_id: organisation.to_string(),
    };
    change.publish([Event::optional("organisation.application.created.v1", id, &event)]).await?;
    change.record(Record::of("application", id, organisation)).await?;
    let callback_secret = created.callback_secret(&service.callback_key);
    // The answer is stored for repeated requests. The secrets must not be stored.
    let answer = CreateApplicationResponse {
        application: Some(created.into_proto(key, now)),
        ..Default::default()
    };
    let CreateApplicationResponse { application, .. } = change.commit(answer).await?;
    let client_secret = client_secret.unwrap_or_default();
    Ok(CreateApplicationResponse { application, callback_secret, client_secret })
}

/// Returns the settings of a request, with the defaults for those that are empty.
fn with_defaults(request: CreateApplicationRequest) -> Application {
    let CreateApplicationRequest {
        organisation_id: _,
        request_id: _,
        public: _,
        display_name,
        redirect_urls,
        callback_hosts,
        mut default_role,
        assign_on_invite,
        open,
        organisation_needed,
        logout_urls,
        initiate_login_url,
        id_token_algorithm,
        backchannel_logout_url,
        access_url,
        mut scopes,
        for_organisations_below,
        id_token_claims,
        jwt_access_tokens,
        api_application_id,
        registration,
    } = request;
    if default_role.is_empty() {
        BuiltIn::User.key().clone_into(&mut default_role);
    }
    if scopes.is_empty() {
        scopes = client_scope::default();
    }
    Application {
        display_name,
        redirect_urls,
        callback_hosts,
        default_role,
        assign_on_invite,
        open,
        organisation_needed,
        logout_urls,
        initiate_login_url,
        id_token_algorithm,
        backchannel_logout_url,
        access_url,
        scopes,
        for_organisations_below,
        id_token_claims,
        jwt_access_tokens,
        api_application_id,
        registration,

        ..Default::default()
    }
}

fn default_role_row(id: Uuid, application: Uuid, key: &RoleKey, now: Time) -> role::Model {
    role::Model {
        id,
        owner_id: application,
        is_application_role: true,
        display_name: key.as_str().to_owned(),
        key: key.as_str().to_owned(),
        folded_key: key.folded(),
        permissions: Permissions::NONE.bits(),
        application_permissions: String::new(),
        invitable: false,
        given_below: None,
        version: 1,
        created_at: now,
        updated_at: now,
    }
}
