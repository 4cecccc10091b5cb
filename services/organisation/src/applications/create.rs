use api::organisation::v1::{
    ApplicationChanged, CreateApplicationRequest, CreateApplicationResponse,
};
use kernel::{DisplayName, Fields, Time, Uuid, parse_id};
use sea_orm::{EntityTrait as _, IntoActiveModel as _};
use service::Event;

use super::{
    new_client_secret, parse_algorithm, parse_return_url, parse_url, read_all, read_callback_hosts,
    require_api, require_callable,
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
    entity::{application, organisation, role},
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
/// Needs `applications.manage` at the organisation, and at the platform for the scope `api`. Event:
/// `organisation.application.created.v1`.
pub(crate) async fn create(
    service: &Organisations,
    call: &Call,
    request: CreateApplicationRequest,
) -> Result<CreateApplicationResponse, Error> {
    let CreateApplicationRequest {
        organisation_id,
        display_name,
        redirect_urls,
        callback_hosts,
        default_role,
        assign_on_invite,
        request_id: _,
        public,
        open,
        organisation_needed,
        logout_urls,
        initiate_login_url,
        id_token_algorithm,
        backchannel_logout_url,
        scopes,
        for_organisations_below,
    } = request;
    let mut fields = Fields::default();
    let organisation = fields.read("organisation_id", parse_id(&organisation_id));
    let name = fields.read("display_name", DisplayName::parse(&display_name));
    let urls = read_all(&mut fields, "redirect_urls", &redirect_urls, parse_return_url);
    let hosts = read_callback_hosts(&mut fields, "callback_hosts", &callback_hosts);
    let key = fields.read_optional("default_role", &default_role, RoleKey::parse);
    let logout_urls = read_all(&mut fields, "logout_urls", &logout_urls, parse_return_url);
    let login_url = fields.read_optional("initiate_login_url", &initiate_login_url, parse_url);
    let algorithm = fields.read("id_token_algorithm", parse_algorithm(&id_token_algorithm));
    let field = "backchannel_logout_url";
    let backchannel_url = fields.read_optional(field, &backchannel_logout_url, parse_url);
    let scopes = match &*scopes {
        [] => Some(client_scope::DEFAULT.map(str::to_owned).to_vec()),
        scopes => read_all(&mut fields, "scopes", scopes, client_scope::parse),
    };
    let scopes = scopes.map(|scopes| client_scope::to_text(&scopes));
    let (
        Some(organisation),
        Some(name),
        Some(urls),
        Some(hosts),
        Some(key),
        Some(logout_urls),
        Some(login_url),
        Some(algorithm),
        Some(backchannel_url),
        Some(scopes),
    ) = (
        organisation,
        name,
        urls,
        hosts,
        key,
        logout_urls,
        login_url,
        algorithm,
        backchannel_url,
        scopes,
    )
    else {
        return Err(Error::Invalid(fields));
    };
    let backchannel_url = backchannel_url.unwrap_or_default();
    require_callable(&service.webhooks, &hosts.join("\n"), &backchannel_url, None)?;
    let client_secret = if public { None } else { Some(new_client_secret()?) };

    let change = service.begin(call).await?;
    let rights = service.rights(call, &*change, organisation).await?;
    rights.require(Permission::ApplicationsManage)?;
    organisation::require_not_platform(organisation)?;
    require_api(service, call, &change, "", &scopes).await?;
    let (id, now) = (service.clock.new_id(), change.now);
    let default = default_role_row(service.clock.new_id(), id, key.as_ref(), now);
    let created = application::Model {
        id,
        organisation_id: organisation,
        display_name: name.into(),
        redirect_urls: urls.join("\n"),
        callback_hosts: hosts.join("\n"),
        default_role_id: default.id,
        assign_on_invite,
        secret_generation: 1,
        is_public: public,
        is_open: open,
        is_organisation_needed: organisation_needed,
        logout_urls: logout_urls.join("\n"),
        initiate_login_url: login_url.unwrap_or_default(),
        backchannel_logout_url: backchannel_url,
        id_token_algorithm: algorithm,
        scopes,
        client_secret_hash: client_secret.as_deref().map(application::hash_client_secret),
        earlier_client_secret_hash: None,
        earlier_client_secret_expires_at: None,
        for_organisations_below: for_organisations_below.unwrap_or(true),
        version: 1,
        created_at: now,
        updated_at: now,
    };
    let key = default.key.clone();
    let insert = role::Entity::insert(default.into_active_model());
    insert.exec_without_returning(&*change).await?;
    let insert = application::Entity::insert(created.clone().into_active_model());
    insert.exec_without_returning(&*change).await?;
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

fn default_role_row(id: Uuid, application: Uuid, key: Option<&RoleKey>, now: Time) -> role::Model {
    let default = BuiltIn::User.key();
    let (text, folded) = key.map_or((default.to_owned(), default.to_owned()), |it| {
        (it.as_str().to_owned(), it.folded())
    });
    role::Model {
        id,
        owner_id: application,
        is_application_role: true,
        display_name: text.clone(),
        key: text,
        folded_key: folded,
        permissions: Permissions::NONE.bits(),
        application_permissions: String::new(),
        invitable: false,
        given_below: None,
        version: 1,
        created_at: now,
        updated_at: now,
    }
}
