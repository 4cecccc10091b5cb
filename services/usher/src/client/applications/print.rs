use std::io;

use api::{
    descriptors::{Json, reflect},
    organisation::v1::{Application, ApplicationRegistration, TestCallbackResult},
};
use serde::Serialize;

use crate::client::output::{Out, Output, Table, format_time, json, json_list, plain};

/// The new secrets of an application. An empty one is not printed.
#[derive(Default, Serialize)]
pub(super) struct Secrets {
    #[serde(skip_serializing_if = "String::is_empty")]
    pub(super) client_secret: String,
    #[serde(skip_serializing_if = "String::is_empty")]
    pub(super) callback_secret: String,
}

/// An application and its new secrets, as JSON.
#[derive(Serialize)]
struct WithSecrets<A> {
    #[serde(flatten)]
    application: A,
    #[serde(flatten)]
    secrets: Secrets,
}

/// Prints applications, one in each line.
pub(super) fn many(found: Vec<Application>, output: Output, out: Out<'_>) -> anyhow::Result<()> {
    if output == Output::Json {
        return Ok(json_list(out, &found)?);
    }
    let mut table = Table::new(["CLIENT ID", "NAME", "ORGANISATION", "PUBLIC", "OPEN"]);
    for application in &found {
        let Application { client_id, display_name, organisation_id, public, open, .. } =
            application;
        table.row([client_id, display_name, organisation_id, yes_or_no(*public), yes_or_no(*open)]);
    }
    Ok(table.print(out)?)
}

/// Prints the results of a test webhook. Fails if a URL has not accepted it.
pub(super) fn test_results(
    results: &[TestCallbackResult],
    output: Output,
    out: Out<'_>,
) -> anyhow::Result<()> {
    if output == Output::Json {
        json_list(out, results)?;
    } else {
        let mut table = Table::new(["WEBHOOK", "RESULT"]);
        for TestCallbackResult { url_field, error } in results {
            table.row([
                url_field.as_str(),
                if error.is_empty() { "delivered" } else { error.as_str() },
            ]);
        }
        table.print(out)?;
    }
    anyhow::ensure!(results.iter().all(|it| it.error.is_empty()), "the test webhook has failed");
    Ok(())
}

/// Prints one application with all its settings, and its new secrets.
pub(super) fn one(
    application: Application,
    secrets: Secrets,
    output: Output,
    out: Out<'_>,
) -> anyhow::Result<()> {
    if output == Output::Json {
        return Ok(json(
            out,
            &WithSecrets { application: Json::with_exact_times(&reflect(&application)), secrets },
        )?);
    }
    let registration = match application.registration() {
        ApplicationRegistration::Everybody => "everybody",
        ApplicationRegistration::Directory => "directory",
        ApplicationRegistration::Nobody | ApplicationRegistration::Unspecified => "nobody",
    };
    let client_id = application.client_id;
    let apis = Vec::from_iter(application.apis.iter().map(|it| {
        let note = if it.client_permissions { " (client permissions)" } else { "" };
        format!("{}{note}", it.application_id)
    }));
    let values = [
        ("ID", if application.id == client_id { String::new() } else { application.id }),
        ("client ID", client_id),
        ("name", application.display_name),
        ("organisation", application.organisation_id),
        ("redirect URLs", application.redirect_urls.join(" ")),
        ("logout URLs", application.logout_urls.join(" ")),
        ("login URL", application.initiate_login_url),
        ("back-channel URL", application.backchannel_logout_url),
        ("access URL", application.access_url),
        ("changes URL", application.changes_url),
        ("callback hosts", application.callback_hosts.join(" ")),
        ("algorithm", application.id_token_algorithm),
        ("scopes", application.scopes.join(" ")),
        ("default role", application.default_role),
        ("public", yes_or_no(application.public).to_owned()),
        ("open", yes_or_no(application.open).to_owned()),
        ("organisation needed", yes_or_no(application.organisation_needed).to_owned()),
        ("assign on invite", yes_or_no(application.assign_on_invite).to_owned()),
        (
            "organisations below",
            yes_or_no(application.for_organisations_below != Some(false)).to_owned(),
        ),
        ("limited", yes_or_no(application.limited).to_owned()),
        ("ID token claims", yes_or_no(application.id_token_claims).to_owned()),
        ("JWT access tokens", yes_or_no(application.jwt_access_tokens).to_owned()),
        ("organisations claim", yes_or_no(application.organisations_claim).to_owned()),
        ("API application", application.api_application_id),
        ("APIs", apis.join(", ")),
        ("access from API", yes_or_no(application.access_from_api).to_owned()),
        ("device grant", yes_or_no(application.device_grant).to_owned()),
        ("attribute keys", application.attribute_keys.join(" ")),
        ("subject source", application.subject_source),
        ("registration", registration.to_owned()),
        ("old secret expires", format_time(application.earlier_client_secret_expires_at)),
        ("created", format_time(application.created_at)),
        ("updated", format_time(application.updated_at)),
    ];
    print_values(&values, out)?;
    secrets.print(output, out)
}

impl Secrets {
    /// Prints the secrets, and says that they are shown only once.
    pub(super) fn print(self, output: Output, out: Out<'_>) -> anyhow::Result<()> {
        if output == Output::Json {
            return Ok(json(out, &self)?);
        }
        let Self { client_secret, callback_secret } = self;
        if client_secret.is_empty() && callback_secret.is_empty() {
            return Ok(());
        }
        let values = [("client secret", client_secret), ("callback secret", callback_secret)];
        print_values(&values, out)?;
        Ok(writeln!(out, "\nSecrets are shown only once. Store them now.")?)
    }
}

/// Prints a line for each value that is not empty.
fn print_values(values: &[(&str, String)], out: Out<'_>) -> io::Result<()> {
    for (name, value) in values.iter().filter(|(_, value)| !value.is_empty()) {
        writeln!(out, "{name:<19}  {}", plain(value))?;
    }
    Ok(())
}

fn yes_or_no(answer: bool) -> &'static str {
    if answer { "yes" } else { "no" }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn application() -> Application {
        Application {
            id: "7".to_owned(),
            client_id: "7".to_owned(),
            organisation_id: "abc".to_owned(),
            display_name: "Payroll".to_owned(),
            redirect_urls: vec!["https://a.example".to_owned(), "https://b.example".to_owned()],
            open: true,
            ..Default::default()
        }
    }

    fn printed(print: impl FnOnce(Out<'_>) -> anyhow::Result<()>) -> String {
        let mut out = Vec::new();
        print(&mut out).unwrap();
        String::from_utf8(out).unwrap()
    }

    #[test]
    fn a_list_shows_one_application_in_each_line() {
        let expected = "\
CLIENT ID  NAME     ORGANISATION  PUBLIC  OPEN
7          Payroll  abc           no      yes
";
        assert_eq!(printed(|out| many(vec![application()], Output::Table, out)), expected);
    }

    #[test]
    fn a_new_application_is_shown_with_its_secrets() {
        let secrets = || Secrets {
            client_secret: "first".to_owned(),
            callback_secret: "whsec_second".to_owned(),
        };
        let expected = "\
client ID            7
name                 Payroll
organisation         abc
redirect URLs        https://a.example https://b.example
public               no
open                 yes
organisation needed  no
assign on invite     no
organisations below  yes
limited              no
ID token claims      no
JWT access tokens    no
organisations claim  no
access from API      no
device grant         no
registration         nobody
client secret        first
callback secret      whsec_second

Secrets are shown only once. Store them now.
";
        assert_eq!(printed(|out| one(application(), secrets(), Output::Table, out)), expected);
        let json = printed(|out| one(application(), secrets(), Output::Json, out));
        let json: serde_json::Value = serde_json::from_str(&json).unwrap();
        assert_eq!((&json["id"], &json["client_secret"]), (&"7".into(), &"first".into()));
    }
}
