use api::organisation::v1 as proto;
use kernel::{Duration, Fields, Malformed, Uuid, parse_id};
use sea_orm::DbErr;

use crate::{
    Organisations,
    domain::{
        invitation_lifetime::parse_lifetime,
        invitation_policy::{REQUIRABLE_FIELDS, read_domains},
        permission::Permission,
        role::RoleKey,
    },
    entity::{application, organisation::ExistingAccount, role},
    error::Error,
    foundation::call::Call,
};

/// The changes to an organisation's invitation policy in a request. A field is `None` if the request does not
/// name it, or if it is malformed.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct PolicyChange {
    /// The normalised domains separated by spaces, as the database stores them.
    pub allowed_domains: Option<String>,
    pub approval_required: Option<bool>,
    /// The key of the default role. `Some(None)` inherits it.
    pub default_role: Option<Option<RoleKey>>,
    /// `Some(None)` inherits it.
    pub default_application: Option<Option<Uuid>>,
    pub existing_account: Option<ExistingAccount>,
    /// `Some(0)` inherits the time.
    pub life_hours: Option<i32>,
    /// The names of the fields, separated by spaces.
    pub required_fields: Option<String>,
    pub reply_to_inviter: Option<bool>,
}

impl PolicyChange {
    /// Reads the named fields of a policy. Violations are reported below `path`.
    pub(crate) fn read(
        fields: &mut Fields,
        path: &str,
        policy: proto::InvitationPolicy,
        named: impl Fn(&str) -> bool,
    ) -> Self {
        let existing = policy.existing_account();
        let proto::InvitationPolicy {
            allowed_domains,
            approval_required,
            default_role,
            default_application_id,
            existing_account,
            life_hours,
            required_fields,
            reply_to_inviter,
        } = policy;
        let mut change = Self::default();
        if named("allowed_domains") {
            let path = format!("{path}.allowed_domains");
            change.allowed_domains = read_domains(fields, &path, &allowed_domains);
        }
        if named("approval_required") {
            change.approval_required = Some(approval_required);
        }
        if named("reply_to_inviter") {
            change.reply_to_inviter = Some(reply_to_inviter);
        }
        if named("default_role") {
            let path = format!("{path}.default_role");
            change.default_role = fields.read_optional(path, &default_role, RoleKey::parse);
        }
        if named("default_application_id") {
            let path = format!("{path}.default_application_id");
            change.default_application =
                fields.read_optional(path, &default_application_id, parse_id);
        }
        if named("existing_account") {
            let known = proto::ExistingAccountPolicy::try_from(existing_account)
                .map_err(|_| Malformed("an ExistingAccountPolicy"));
            change.existing_account =
                fields.read(format!("{path}.existing_account"), known).map(|_| existing.into());
        }
        if named("life_hours") {
            let life = match life_hours {
                0 => Ok(0),
                hours => parse_lifetime(Duration::hours(hours.into())).map(|_| hours),
            };
            change.life_hours = fields.read(format!("{path}.life_hours"), life);
        }
        if named("required_fields") {
            let is_known =
                required_fields.iter().all(|it| REQUIRABLE_FIELDS.contains(&it.as_str()));
            let named = REQUIRABLE_FIELDS
                .into_iter()
                .filter(|field| required_fields.iter().any(|it| it == field));
            let text = is_known.then(|| Vec::from_iter(named).join(" "));
            let expected = Malformed("any of first_name, last_name, institution and role");
            change.required_fields =
                fields.read(format!("{path}.required_fields"), text.ok_or(expected));
        }
        change
    }
}

impl From<proto::ExistingAccountPolicy> for ExistingAccount {
    fn from(policy: proto::ExistingAccountPolicy) -> Self {
        match policy {
            proto::ExistingAccountPolicy::Unspecified => Self::Inherit,
            proto::ExistingAccountPolicy::Associate => Self::Associate,
            proto::ExistingAccountPolicy::Refuse => Self::Refuse,
        }
    }
}

/// Returns the key of the new default role as the database stores it. It is empty if the role is inherited.
///
/// For a new organisation, `organisation` is its parent. A role that cannot be given at the new or changed
/// organisation is a violation below `path`.
pub(crate) async fn default_role(
    connection: &db::Connection,
    organisation: Uuid,
    policy: &PolicyChange,
    path: &str,
) -> Result<Result<String, Fields>, DbErr> {
    let Some(key) = policy.default_role.as_ref().and_then(Option::as_ref) else {
        return Ok(Ok(String::new()));
    };
    let found = role::find_one(connection, role::assignable_below(organisation), key).await?;
    Ok(found.map(|role| role.key).ok_or_else(|| {
        Fields::rejected(format!("{path}.default_role"), "expected a role that can be granted here")
    }))
}

/// Checks that an organisation can make an application its default. A violation is reported below `path`.
pub(crate) async fn require_default_application(
    connection: &db::Connection,
    organisation: Uuid,
    application: Uuid,
    path: &str,
) -> Result<(), Error> {
    let usable = application::find_usable(connection, application, organisation).await?;
    if usable.is_none_or(|usable| !usable.takes_invitees()) {
        let expected = Malformed(
            "an application that the organisation can use, and that people can sign in to",
        );
        return Err(Fields::rejected(format!("{path}.default_application_id"), expected).into());
    }
    Ok(())
}

/// Adds a violation for an unknown default role, if the caller may read the organisation.
pub(crate) async fn add_unknown_role(
    service: &Organisations,
    call: &Call,
    fields: &mut Fields,
    organisation: Uuid,
    policy: &PolicyChange,
    path: &str,
) -> Result<(), DbErr> {
    let database = service.database.read();
    let rights = service.rights(call, database, organisation).await?;
    if rights.allow(Permission::OrganisationsRead)
        && let Err(unknown) = default_role(database, organisation, policy, path).await?
    {
        fields.append(unknown);
    }
    Ok(())
}
