use api::organisation::v1::{
    Application, ApplicationChanged, UpdateApplicationRequest, UpdateApplicationResponse,
};
use kernel::{DisplayName, Fields, Malformed, Uuid, parse_id};
use sea_orm::{ConnectionTrait, ExprTrait as _, entity::prelude::*, sea_query::Expr};
use service::Event;

use super::{
    find_managed, parse_algorithm, parse_return_url, parse_url, read_all, read_callback_hosts,
    require_api, require_callable,
};
use crate::{
    Organisations,
    audit::write::Record,
    call::Call,
    change::Change,
    domain::{client_scope, role::RoleKey},
    entity::{
        application::{self, Column, IdTokenAlgorithm},
        role,
    },
    error::Error,
};

/// The fields of an application that can be changed.
const CHANGEABLE: [&str; 13] = [
    "display_name",
    "redirect_urls",
    "callback_hosts",
    "default_role",
    "assign_on_invite",
    "open",
    "organisation_needed",
    "logout_urls",
    "initiate_login_url",
    "id_token_algorithm",
    "backchannel_logout_url",
    "scopes",
    "for_organisations_below",
];

/// Changes the fields of an application that the mask names (AIP-134).
///
/// A non-empty etag must be the current one (AIP-154). The default role must be a role of the application.
///
/// Needs `applications.manage` at its organisation, and at the platform to add the scope `api`. Event:
/// `organisation.application.updated.v1`.
pub(crate) async fn update(
    service: &Organisations,
    call: &Call,
    request: UpdateApplicationRequest,
) -> Result<UpdateApplicationResponse, Error> {
    let UpdateApplicationRequest { application, update_mask, request_id: _ } = request;
    let mut fields = Fields::default();
    let application = application.unwrap_or_default();
    let id = fields.read("application.id", parse_id(&application.id));
    let mask = update_mask.unwrap_or_default().paths;
    let changes = Changes::read(&mut fields, application, &mask);
    let (Some(id), true) = (id, fields.violations().is_empty()) else {
        return Err(Error::Invalid(fields));
    };

    let change = service.begin(call).await?;
    let found = find_managed(&change, call, id).await?;
    if !db::etag_matches(&changes.etag, found.version) {
        return Err(Error::EtagMismatch);
    }
    if let Some(scopes) = &changes.scopes {
        require_api(service, call, &change, &found.scopes, scopes).await?;
    }
    let hosts = changes.callback_hosts.as_ref().unwrap_or(&found.callback_hosts);
    let backchannel_url = changes.backchannel_logout_url.as_ref();
    let backchannel_url = backchannel_url.unwrap_or(&found.backchannel_logout_url);
    require_callable(&service.webhooks, hosts, backchannel_url, Some(&found))?;
    save(&change, &found, changes).await?;
    let changed = application::Entity::find_by_id(id).one(&*change).await?;
    let changed = changed.ok_or(Error::ApplicationNotFound)?;
    let event = ApplicationChanged {
        application_id: id.to_string(),
        organisation_id: changed.organisation_id.to_string(),
    };
    change.publish([Event::optional("organisation.application.updated.v1", id, &event)]).await?;
    let record = Record::of("application", id, changed.organisation_id);
    change.record(record.detail(mask.join(" "))).await?;
    let default = role::by_id(&*change, [changed.default_role_id]).await?.to_string();
    let application = Some(changed.into_proto(default, change.now));
    change.commit(UpdateApplicationResponse { application }).await
}

/// The new values of the fields that the mask names, and the etag.
#[derive(Default)]
struct Changes {
    display_name: Option<String>,
    redirect_urls: Option<String>,
    callback_hosts: Option<String>,
    default_role: Option<RoleKey>,
    assign_on_invite: Option<bool>,
    open: Option<bool>,
    organisation_needed: Option<bool>,
    logout_urls: Option<String>,
    initiate_login_url: Option<String>,
    id_token_algorithm: Option<IdTokenAlgorithm>,
    backchannel_logout_url: Option<String>,
    scopes: Option<String>,
    for_organisations_below: Option<bool>,
    etag: String,
}

impl Changes {
    fn read(fields: &mut Fields, application: Application, mask: &[String]) -> Self {
        let Application {
            id: _,
            organisation_id: _,
            display_name,
            redirect_urls,
            callback_hosts,
            default_role,
            assign_on_invite,
            created_at: _,
            updated_at: _,
            etag,
            public: _,
            open,
            organisation_needed,
            logout_urls,
            initiate_login_url,
            id_token_algorithm,
            earlier_client_secret_expires_at: _,
            backchannel_logout_url,
            scopes,
            for_organisations_below,
        } = application;
        if mask.is_empty() || mask.iter().any(|path| !CHANGEABLE.contains(&path.as_str())) {
            let expected = Malformed(
                "display_name, redirect_urls, callback_hosts, default_role, assign_on_invite, open, \
                 organisation_needed, logout_urls, initiate_login_url, id_token_algorithm, \
                 backchannel_logout_url, scopes or for_organisations_below",
            );
            fields.reject("update_mask", expected);
        }
        let names = |path: &str| mask.iter().any(|named| named == path);
        let mut changes = Self { etag, ..Self::default() };
        if names("display_name") {
            let name = fields.read("application.display_name", DisplayName::parse(&display_name));
            changes.display_name = name.map(String::from);
        }
        if names("redirect_urls") {
            let urls =
                read_all(fields, "application.redirect_urls", &redirect_urls, parse_return_url);
            changes.redirect_urls = urls.map(|urls| urls.join("\n"));
        }
        if names("callback_hosts") {
            let hosts = read_callback_hosts(fields, "application.callback_hosts", &callback_hosts);
            changes.callback_hosts = hosts.map(|hosts| hosts.join("\n"));
        }
        if names("default_role") {
            let key = fields.read("application.default_role", RoleKey::parse(&default_role));
            changes.default_role = key;
        }
        if names("logout_urls") {
            let urls = read_all(fields, "application.logout_urls", &logout_urls, parse_return_url);
            changes.logout_urls = urls.map(|urls| urls.join("\n"));
        }
        if names("initiate_login_url") {
            let field = "application.initiate_login_url";
            let url = fields.read_optional(field, &initiate_login_url, parse_url);
            changes.initiate_login_url = url.map(Option::unwrap_or_default);
        }
        if names("id_token_algorithm") {
            let algorithm = parse_algorithm(&id_token_algorithm);
            changes.id_token_algorithm = fields.read("application.id_token_algorithm", algorithm);
        }
        if names("backchannel_logout_url") {
            let field = "application.backchannel_logout_url";
            let url = fields.read_optional(field, &backchannel_logout_url, parse_url);
            changes.backchannel_logout_url = url.map(Option::unwrap_or_default);
        }
        if names("scopes") {
            let scopes = read_all(fields, "application.scopes", &scopes, client_scope::parse);
            changes.scopes = scopes.map(|scopes| client_scope::to_text(&scopes));
        }
        changes.assign_on_invite = names("assign_on_invite").then_some(assign_on_invite);
        changes.open = names("open").then_some(open);
        changes.organisation_needed = names("organisation_needed").then_some(organisation_needed);
        changes.for_organisations_below =
            names("for_organisations_below").then_some(for_organisations_below.unwrap_or(true));
        changes
    }
}

async fn save(
    change: &Change<'_>,
    found: &application::Model,
    changes: Changes,
) -> Result<(), Error> {
    let default = find_default_role(&**change, found, changes.default_role.as_ref()).await?;
    // Whether the caller may add the scope `api` depends on the scopes that were read.
    let is_for_version = !changes.etag.is_empty() || changes.scopes.is_some();
    let mut update = application::Entity::update_many()
        .col_expr(Column::UpdatedAt, Expr::value(change.now))
        .col_expr(Column::Version, Expr::col(Column::Version).add(1))
        .col_expr(Column::DefaultRoleId, Expr::value(default))
        .filter(Column::Id.eq(found.id));
    for (column, value) in [
        (Column::DisplayName, changes.display_name.map(Expr::value)),
        (Column::RedirectUrls, changes.redirect_urls.map(Expr::value)),
        (Column::CallbackHosts, changes.callback_hosts.map(Expr::value)),
        (Column::AssignOnInvite, changes.assign_on_invite.map(Expr::value)),
        (Column::IsOpen, changes.open.map(Expr::value)),
        (Column::IsOrganisationNeeded, changes.organisation_needed.map(Expr::value)),
        (Column::LogoutUrls, changes.logout_urls.map(Expr::value)),
        (Column::InitiateLoginUrl, changes.initiate_login_url.map(Expr::value)),
        (Column::IdTokenAlgorithm, changes.id_token_algorithm.map(Expr::value)),
        (Column::BackchannelLogoutUrl, changes.backchannel_logout_url.map(Expr::value)),
        (Column::Scopes, changes.scopes.map(Expr::value)),
        (Column::ForOrganisationsBelow, changes.for_organisations_below.map(Expr::value)),
    ] {
        if let Some(value) = value {
            update = update.col_expr(column, value);
        }
    }
    if is_for_version {
        update = update.filter(Column::Version.eq(found.version));
    }
    let written = update.exec(&**change).await?.rows_affected == 1;
    if written { Ok(()) } else { Err(Error::EtagMismatch) }
}

async fn find_default_role(
    connection: &impl ConnectionTrait,
    found: &application::Model,
    key: Option<&RoleKey>,
) -> Result<Uuid, Error> {
    let Some(key) = key else { return Ok(found.default_role_id) };
    let among = role::of_application(found.id);
    let role = role::find_one(connection, among, key).await?;
    role.map(|role| role.id).ok_or_else(|| {
        let expected = Malformed("a role of the application");
        Fields::rejected("application.default_role", expected).into()
    })
}
