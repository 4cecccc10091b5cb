//! Reads and checks the fields of a directory, for a new one and for a change.

use std::collections::BTreeSet;

use api::identity::v1::Directory;
use db::Transaction;
use kernel::{DisplayName, Fields, MailDomain, Malformed, Mask, parse_id};
use sea_orm::{
    ColumnTrait, EntityTrait, IntoActiveModel, QueryFilter, QueryOrder as _, QuerySelect as _,
    QueryTrait as _, SelectExt as _,
    sea_query::{Expr, OnConflict},
};
use url::Url;

use super::{ldap, secret_health::parse_expiry, secrets};
use crate::{
    Identity,
    domain::issuer::IssuerKind,
    entity::{
        directory,
        directory_domain::{self, Column},
        domain_claim, domain_proof, user,
    },
    error::Error,
    sso_and_scim::domain_proofs,
};

/// Size of a directory's CA certificates.
const MAX_CA_BYTES: usize = 32_000;
/// Size of a directory's issuer, client ID, secret or LDAP name.
const MAX_FIELD_BYTES: usize = 500;

/// Domains of one directory, and organisations that may search it.
const MAX_ITEMS: usize = 100;

/// A directory with its domains.
#[derive(Default)]
pub(super) struct Settings {
    pub row: directory::Model,
    pub domains: Vec<String>,
}

impl Settings {
    /// Takes over the fields that the mask names, and notes every wrong one.
    pub(super) fn apply(
        &mut self,
        identity: &Identity,
        wanted: &Directory,
        mask: &Mask,
        fields: &mut Fields,
    ) -> Result<(), Error> {
        let row = &mut self.row;
        if mask.has("is_off") {
            row.is_off = wanted.is_off;
        }
        let mask = &own_fields(row, wanted, mask, fields);
        let earlier_url = row.ldap_url.clone();
        let texts: [(&str, &str, &mut String, Parser); 10] = [
            ("display_name", &wanted.display_name, &mut row.display_name, |it| {
                DisplayName::parse(it).map(String::from)
            }),
            ("client_id", &wanted.client_id, &mut row.client_id, parse_required),
            (
                "client_secret_expires_on",
                &wanted.client_secret_expires_on,
                &mut row.client_secret_expires_on,
                parse_expiry,
            ),
            ("ldap_url", &wanted.ldap_url, &mut row.ldap_url, ldap::parse_url),
            ("ldap_bind_name", &wanted.ldap_bind_name, &mut row.ldap_bind_name, parse_line),
            ("ldap_base", &wanted.ldap_base, &mut row.ldap_base, parse_line),
            ("ldap_filter", &wanted.ldap_filter, &mut row.ldap_filter, ldap::parse_filter),
            ("authorities", &wanted.authorities, &mut row.authorities, parse_authorities),
            ("scope", &wanted.scope, &mut row.scope, parse_scope),
            (
                "saml_subject_attribute",
                &wanted.saml_subject_attribute,
                &mut row.saml_subject_attribute,
                parse_line,
            ),
        ];
        for (name, text, stored, parse) in texts.into_iter().filter(|(name, ..)| mask.has(name)) {
            *stored = fields
                .read(format!("directory.{name}"), parse(text.trim()))
                .unwrap_or_else(|| text.to_owned());
        }
        if mask.has("form_post") {
            row.uses_form_post = wanted.form_post;
        }
        if mask.has("requires_equal_ids") {
            row.requires_equal_ids = wanted.requires_equal_ids;
        }
        if mask.has("trusts_mfa") {
            row.trusts_mfa = wanted.trusts_mfa;
        }
        if mask.has("client_secret") {
            let secret =
                fields.read("directory.client_secret", parse_required(wanted.client_secret.trim()));
            row.client_secret = secrets::encrypt(identity, row.id, &secret.unwrap_or_default())?;
        }
        // Otherwise a thief of the owner's session could send the stored password to a server of their own.
        if mask.has("ldap_password") || row.ldap_url != earlier_url {
            row.ldap_password.clear();
        }
        if mask.has("ldap_password") && !wanted.ldap_password.is_empty() && !row.ldap_url.is_empty()
        {
            fields.read("directory.ldap_password", parse_line(&wanted.ldap_password));
            row.ldap_password = secrets::encrypt(identity, row.id, &wanted.ldap_password)?;
        }
        if mask.has("domains") {
            let parse = |text: &str| MailDomain::parse(text).map(|it| it.as_str().to_owned());
            self.domains = read_list(fields, "directory.domains", &wanted.domains, parse);
            if wanted.domains.is_empty() {
                fields.reject("directory.domains", Malformed("at least one domain"));
            }
            // Under a public suffix, anybody could register the name of the record that proves it.
            let is_public = |domain: &String| psl::domain_str(domain).is_none();
            if row.root_id.is_some() && self.domains.iter().any(is_public) {
                let expected = Malformed("your own domains, and no public suffix such as co.uk");
                fields.reject("directory.domains", expected);
            }
        }
        if mask.has("search_organisation_ids") {
            let parse = |text: &str| parse_id(text).map(|id| id.to_string());
            row.search_organisations = read_list(
                fields,
                "directory.search_organisation_ids",
                &wanted.search_organisation_ids,
                parse,
            )
            .join(" ");
        }
        require_whole_search(row, fields);
        Ok(())
    }

    /// Stores the domains in place of the earlier ones. A draft gets none, and a root's directory no new ones.
    ///
    /// Errors: another directory has one of them.
    pub(super) async fn save_domains(&self, tx: &Transaction) -> Result<(), Error> {
        let Self { row, domains } = self;
        if row.root_id.is_some() {
            domain_proofs::want(tx, row.id, domains).await?;
        }
        match (row.is_draft(), row.root_id) {
            // Several roots may want a domain, or a squatter would block its owner.
            (true, Some(_)) => Ok(()),
            (true, None) => require_free(tx, row, domains).await,
            (false, None) => store_domains(tx, row, domains).await,
            (false, Some(_)) => {
                let mut kept = directory_domain::of(tx, row.id).await?;
                kept.retain(|domain| domains.contains(domain));
                if kept.is_empty() {
                    let expected = Malformed("at least one domain that is in use");
                    return Err(Fields::rejected("directory.domains", expected).into());
                }
                store_domains(tx, row, &kept).await
            }
        }
    }
}

/// Gives a locked, active directory exactly these domains. A root's own releases those that it drops.
///
/// Errors: another directory has one of them.
pub(crate) async fn store_domains(
    tx: &Transaction,
    row: &directory::Model,
    domains: &[String],
) -> Result<(), Error> {
    let former = directory_domain::Entity::delete_many().filter(Column::DirectoryId.eq(row.id));
    let former = former.exec_with_returning(&**tx).await?;
    let rows = domains.iter().map(|domain| {
        directory_domain::Model { domain: domain.clone(), directory_id: row.id }.into_active_model()
    });
    let taken = OnConflict::column(Column::Domain).do_nothing().to_owned();
    directory_domain::Entity::insert_many(rows)
        .on_conflict(taken)
        .exec_without_returning(&**tx)
        .await?;
    require_free(tx, row, domains).await?;
    let is_added = |domain: &&String| former.iter().all(|known| known.domain != **domain);
    let added = Vec::from_iter(domains.iter().filter(is_added));
    if row.root_id.is_some() {
        require_none_provisioned(tx, &added).await?;
    }
    domain_claim::follow(tx, row, domains).await?;
    // Staff have confirmed a domain for another root without knowing of this claim.
    let update = domain_proof::Entity::update_many()
        .col_expr(domain_proof::Column::IsConfirmed, Expr::value(false))
        .filter(domain_proof::Column::Domain.is_in(added))
        .filter(domain_proof::Column::DirectoryId.ne(row.id));
    Ok(update.exec(&**tx).await.map(drop)?)
}

/// Refuses a root a domain at which a directory of the platform still provisions an account.
///
/// Two directories would manage it. The platform's groups could give it a platform role, or keep it from leaving the root.
async fn require_none_provisioned(tx: &Transaction, domains: &[&String]) -> Result<(), Error> {
    let of_platform = directory::Entity::find().select_only().column(directory::Column::Id);
    let of_platform = of_platform.filter(directory::Column::RootId.is_null()).into_query();
    for domain in domains {
        let provisioned = user::Entity::find()
            .filter(user::Column::ProvisionedBy.in_subquery(of_platform.clone()))
            .filter(user::Column::Email.ends_with(format!("@{domain}")));
        if provisioned.exists(&**tx).await? {
            return Err(Error::DirectoryDomainTaken((*domain).clone(), None));
        }
    }
    Ok(())
}

async fn require_free(
    tx: &Transaction,
    row: &directory::Model,
    domains: &[String],
) -> Result<(), Error> {
    let taken = directory_domain::Entity::find()
        .filter(Column::Domain.is_in(domains))
        .filter(Column::DirectoryId.ne(row.id))
        .order_by_asc(Column::Domain);
    let Some(taken) = taken.one(&**tx).await? else { return Ok(()) };
    // A root must not learn of another's directory.
    let holder = row.root_id.is_none().then_some(taken.directory_id);
    Err(Error::DirectoryDomainTaken(taken.domain, holder))
}

/// Notes each field that a root has changed, although only staff may: they reach private networks, or stop the root.
pub(super) fn reject_staff_fields(
    before: &directory::Model,
    after: &directory::Model,
    fields: &mut Fields,
) {
    let changes = [
        ("authorities", before.authorities != after.authorities),
        ("ldap_url", before.ldap_url != after.ldap_url),
        ("ldap_bind_name", before.ldap_bind_name != after.ldap_bind_name),
        ("ldap_password", before.ldap_password != after.ldap_password),
        ("ldap_base", before.ldap_base != after.ldap_base),
        ("ldap_filter", before.ldap_filter != after.ldap_filter),
        ("search_organisation_ids", before.search_organisations != after.search_organisations),
        ("is_off", before.is_off != after.is_off),
    ];
    for (name, _) in changes.into_iter().filter(|(_, has_changed)| *has_changed) {
        fields.reject(format!("directory.{name}"), "only the platform can change it");
    }
}

/// Returns a mask without the fields of the other protocol, and notes each of them that has a value.
fn own_fields(
    row: &directory::Model,
    wanted: &Directory,
    mask: &Mask,
    fields: &mut Fields,
) -> Mask {
    let foreign: &[_] = match row.is_saml {
        true => &[
            ("client_id", !wanted.client_id.is_empty()),
            ("client_secret", !wanted.client_secret.is_empty()),
            ("client_secret_expires_on", !wanted.client_secret_expires_on.is_empty()),
            ("scope", !wanted.scope.is_empty()),
            ("form_post", wanted.form_post),
        ],
        false => &[
            ("saml_metadata_url", !wanted.saml_metadata_url.is_empty()),
            ("saml_metadata", !wanted.saml_metadata.is_empty()),
            ("saml_subject_attribute", !wanted.saml_subject_attribute.is_empty()),
        ],
    };
    for (name, _) in foreign.iter().filter(|(name, has_value)| mask.has(name) && *has_value) {
        fields.reject(format!("directory.{name}"), "the directory's protocol has no such setting");
    }
    let is_own = |name: &&str| mask.has(name) && foreign.iter().all(|(other, _)| other != name);
    Mask::of(&Vec::from_iter(Directory::CHANGEABLE.into_iter().filter(is_own)))
}

pub(crate) type Parser = fn(&str) -> Result<String, Malformed>;

/// Parses an issuer, but refuses one that Microsoft's tenants share.
pub(crate) fn parse_issuer(identity: &Identity, text: &str) -> Result<String, Malformed> {
    let issuer = parse_issuer_url(identity, text)?;
    IssuerKind::of(text).map(|_| issuer)
}

/// Parses the issuer of a directory. That of a root must be on the public internet.
pub(super) fn parse_own_issuer(
    identity: &Identity,
    row: &directory::Model,
    text: &str,
) -> Result<String, Malformed> {
    let issuer = parse_issuer(identity, text)?;
    let http = identity.directories.http_of(row.root_id);
    match Url::parse(&issuer).is_ok_and(|url| http.check(&url).is_ok()) {
        true => Ok(issuer),
        false => Err(Malformed("an https URL on the public internet")),
    }
}

/// Parses the URL of an issuer. It stays as it is, because tokens must name exactly this text.
pub(crate) fn parse_issuer_url(identity: &Identity, text: &str) -> Result<String, Malformed> {
    let is_plain = |url: &Url| {
        url.query().is_none() && url.fragment().is_none() && !url.authority().contains('@')
    };
    let url = Url::parse(text)
        .ok()
        .filter(|url| is_plain(url) && identity.directories.http.check(url).is_ok());
    if url.is_none()
        || text.len() > MAX_FIELD_BYTES
        || !text.bytes().all(|it| it.is_ascii_graphic())
        || text.contains("/.well-known/")
    {
        return Err(Malformed(
            "an https URL, without a query and without /.well-known/openid-configuration",
        ));
    }
    Ok(text.to_owned())
}

/// Notes the fields that a search lacks. An empty password would make the bind anonymous.
fn require_whole_search(row: &directory::Model, fields: &mut Fields) {
    if row.ldap_url.is_empty() {
        if !row.search_organisations.is_empty() {
            fields.reject(
                "directory.ldap_url",
                Malformed("a server, because organisations may search"),
            );
        }
        return;
    }
    let parts = [
        ("ldap_bind_name", row.ldap_bind_name.is_empty()),
        ("ldap_password", row.ldap_password.is_empty()),
        ("ldap_base", row.ldap_base.is_empty()),
    ];
    for (name, _) in parts.into_iter().filter(|(_, is_missing)| *is_missing) {
        fields.reject(format!("directory.{name}"), Malformed("a value for this ldap_url"));
    }
}

/// Reads a list. The result is sorted, and has no duplicates.
fn read_list(fields: &mut Fields, name: &str, texts: &[String], parse: Parser) -> Vec<String> {
    if texts.len() > MAX_ITEMS {
        fields.reject(name, Malformed("at most 100"));
        return Vec::new();
    }
    let read =
        |(index, text): (usize, &String)| fields.read(format!("{name}[{index}]"), parse(text));
    BTreeSet::from_iter(texts.iter().enumerate().filter_map(read)).into_iter().collect()
}

fn parse_line(text: &str) -> Result<String, Malformed> {
    let fits = text.len() <= MAX_FIELD_BYTES && !text.contains(char::is_control);
    if fits { Ok(text.to_owned()) } else { Err(Malformed("one line of at most 500 characters")) }
}

/// Parses scopes (RFC 6749, 3.3). A comma is allowed there, but is far more likely a mistake.
pub(crate) fn parse_scope(text: &str) -> Result<String, Malformed> {
    if !text.is_ascii() || text.contains(['"', '\\', ',']) {
        return Err(Malformed("scopes separated by spaces, such as `email name`"));
    }
    parse_line(text)
}

pub(crate) fn parse_required(text: &str) -> Result<String, Malformed> {
    if text.is_empty() {
        Err(Malformed("the value that the identity provider issued for Usher"))
    } else {
        parse_line(text)
    }
}

/// Parses certificates. A text with a private key is refused, because answers show it.
pub(crate) fn parse_authorities(text: &str) -> Result<String, Malformed> {
    let fits = text.len() <= MAX_CA_BYTES
        && !text.contains("PRIVATE KEY")
        && !text.contains('\0')
        && (text.is_empty() || service::tls_client(text).is_ok());
    if fits {
        Ok(text.to_owned())
    } else {
        Err(Malformed("certificates in PEM, of at most 32,000 characters"))
    }
}
