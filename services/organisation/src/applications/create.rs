use api::organisation::v1::{
    Application, ApplicationChanged, CreateApplicationRequest, CreateApplicationResponse,
};
use kernel::{Fields, Mask, Sealed, Time, Uuid, parse_id};
use sea_orm::{ActiveValue::Set, DbErr, TryIntoModel as _};
use service::Event;

use super::{
    apis,
    chosen_credentials::{Chosen, NEVER_USED},
    platform_only_settings::{require_api, require_subject_source, settle_registration},
    require_feed_access,
    settings::{
        FIELDS, Settings, check_confidential, check_limited, check_webhook_hosts, require_callable,
    },
};
use crate::{
    Organisations,
    domain::{
        client_scope,
        permission::{Permission, Permissions},
        role::{BuiltIn, RoleKey},
    },
    entity::{application, callback_rotation::xor, organisation::PLATFORM, role},
    error::Error,
    foundation::{
        audit::write::Record,
        call::Call,
        change::Change,
        facts::{self, Kind},
        resource_keys, writers,
    },
};

/// Creates an application with its default role.
///
/// The default role gives no permissions at the organisation. Service accounts cannot grant it until somebody
/// marks it invitable.
///
/// It gets a callback secret, and a client secret unless it is public. Only the first answer contains them:
/// they are not stored, and a repeated request returns none. The operator can choose them, and the client ID.
///
/// Needs `applications.manage` at the organisation, and at the platform for the scope `api`, for registration and for
/// a `subject_source`. Event: `organisation.application.created.v1`.
pub(crate) async fn create(
    service: &Organisations,
    call: &Call,
    request: CreateApplicationRequest,
) -> Result<CreateApplicationResponse, Error> {
    let mut fields = Fields::default();
    let organisation = fields.read("organisation_id", parse_id(&request.organisation_id));
    let public = request.public;
    let resource_key = resource_keys::read(&mut fields, &request.resource_key);
    let chosen = Chosen::read(&mut fields, &request);
    let application = with_defaults(request, organisation);
    let mask = Mask::of(FIELDS);
    let mut settings = Settings::read(&mut fields, "", &mask, &application);
    if !public {
        check_confidential(&mut fields, "", &mask, &application);
    }
    check_webhook_hosts(&mut fields, "", &settings.row, None);
    apis::check_default(&mut fields, "", &settings.row, None);
    apis::check_access_from_api(&mut fields, "", &settings.row, None);
    check_limited(&mut fields, "", organisation, &settings.row, None);
    let (Some(organisation), Some(key), []) =
        (organisation, settings.default_role, fields.violations())
    else {
        // The operator gets all wrong fields in one answer.
        chosen.reserve_client_id(service, call, &mut fields).await?;
        let now = service.clock.now();
        if matches!(chosen.is_available(service.database.read(), call, now).await, Ok(false)) {
            fields.reject("client_id", NEVER_USED);
        }
        return Err(Error::Invalid(fields));
    };
    require_callable(&service.webhooks, &settings.row, None)?;
    let client_secret = chosen.client_secret.clone().unwrap_or_else(kernel::random_secret);
    let client_secret = (!public).then_some(client_secret);

    let id = chosen.id.unwrap_or_else(|| service.clock.new_id());
    let target = Target { id, organisation, resource_key: resource_key.as_deref() };
    if chosen.client_id.is_some() {
        // A reservation is permanent, so all checks run first, in a transaction that is rolled back.
        drop(begin(service, call, target, &chosen, &mut settings.row).await?);
        chosen.reserve_client_id(service, call, &mut fields).await?;
        if !fields.violations().is_empty() {
            return Err(Error::Invalid(fields));
        }
    }

    let change = begin(service, call, target, &chosen, &mut settings.row).await?;
    let now = change.now;
    let pad = service.callback_key.secret(Sealed { id, generation: 1 });
    let encrypted = chosen.callback_secret.map(|secret| xor(pad, &secret).to_vec());
    let default = default_role_row(service.clock.new_id(), id, &key, now);
    let created = application::ActiveModel {
        id: Set(id),
        chosen_client_id: Set(chosen.client_id),
        organisation_id: Set(organisation),
        default_role_id: Set(default.id),
        secret_generation: Set(1),
        chosen_callback_secret: Set(encrypted),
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
    // A concurrent call may have taken a chosen client ID.
    let taken = |error: DbErr| match db::is_unique_violation(&error) {
        true => Error::from(Fields::rejected("client_id", NEVER_USED)),
        false => error.into(),
    };
    writers::applications::insert(&change, &created, default).await.map_err(taken)?;
    let event = ApplicationChanged {
        application_id: id.to_string(),
        organisation_id: organisation.to_string(),
    };
    change.publish([Event::optional(api::events::APPLICATION_CREATED, id, &event)]).await?;
    facts::write(&change, &[Kind::IdUsed.about(id, change.now)]).await?;
    if key != BuiltIn::User.key() {
        facts::note_shaped(&change, id).await?;
    }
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

/// The identifiers of the application to create.
#[derive(Clone, Copy)]
struct Target<'a> {
    id: Uuid,
    organisation: Uuid,
    resource_key: Option<&'a str>,
}

/// Begins the change, runs every check that needs the database, and claims the resource key.
async fn begin<'a>(
    service: &'a Organisations,
    call: &'a Call,
    target: Target<'_>,
    chosen: &Chosen,
    row: &mut application::ActiveModel,
) -> Result<Change<'a>, Error> {
    let Target { id, organisation, resource_key } = target;
    let change = service.begin(call).await?;
    let rights = service.rights(call, &change, organisation).await?;
    rights.require(Permission::ApplicationsManage)?;
    require_api(service, call, &change, "", row.scopes.as_ref()).await?;
    require_subject_source(service, call, &change, "", row).await?;
    require_feed_access(&change, call, organisation, "", row).await?;
    settle_registration(service, call, &change, row, None, "registration").await?;
    let mut fields = Fields::default();
    apis::lock_named(&change, &mut fields, "", row, id, organisation).await?;
    if !fields.violations().is_empty() {
        return Err(Error::Invalid(fields));
    }
    let kind = resource_keys::APPLICATION;
    resource_keys::claim(&change, call, kind, resource_key, id).await?;
    if !chosen.is_available(&change, call, change.now).await? {
        return Err(Fields::rejected("client_id", NEVER_USED).into());
    }
    Ok(change)
}

/// Returns the settings of a request, with the defaults for those that are empty.
fn with_defaults(request: CreateApplicationRequest, organisation: Option<Uuid>) -> Application {
    let CreateApplicationRequest {
        organisation_id: _,
        request_id: _,
        public: _,
        resource_key: _,
        client_id: _,
        client_secret: _,
        callback_secret: _,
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
        changes_url,
        mut scopes,
        for_organisations_below,
        limited,
        id_token_claims,
        jwt_access_tokens,
        organisations_claim,
        access_from_api,
        device_grant,
        api_application_id,
        apis,
        registration,
        subject_source,
        attribute_keys,
    } = request;
    if default_role.is_empty() {
        BuiltIn::User.key().clone_into(&mut default_role);
    }
    if scopes.is_empty() {
        scopes = client_scope::default();
    }
    // Below the platform are all customers, whose administrators could grant themselves access.
    let for_organisations_below = for_organisations_below.or(Some(organisation != Some(PLATFORM)));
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
        changes_url,
        scopes,
        for_organisations_below,
        limited,
        id_token_claims,
        jwt_access_tokens,
        organisations_claim,
        access_from_api,
        device_grant,
        api_application_id,
        apis,
        registration,
        subject_source,
        attribute_keys,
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
        applies_below: false,
        version: 1,
        created_at: now,
        updated_at: now,
    }
}
