use std::collections::BTreeMap;

use kernel::Time;
use serde::{Deserialize, Serialize};
use serde_json::Value;

/// What people and programs know when the program of the release ends. With it, they go on in a later version.
///
/// Everybody's password is [`stories::PASSWORD`], unless they were imported.
#[derive(Debug, Serialize, Deserialize)]
pub struct Notes {
    /// The time at which the program ended.
    pub ended_at: Time,
    /// The organisation in which people are invited.
    pub organisation: String,
    /// The path of Eve's invitation link.
    pub invitation_link: String,
    /// The access token of Ada's session. It expires ten minutes after its creation.
    pub access_token: String,
    /// The refresh token of Ada's session.
    pub refresh_token: String,
    /// The application that Ada uses.
    pub application: String,
    /// The secret with which Usher signs its calls to the application.
    pub callback_secret: String,
    /// Ada's sign-in to the application. `None` if the release has no OpenID Connect.
    pub open_id: Option<OpenId>,
    /// The organisation with branding and MFA. `None` for releases before 0.2.0.
    pub school: Option<School>,
    /// The organisation with imported and provisioned people. `None` for releases before 0.3.0.
    pub company: Option<Company>,
    /// The organisation that uses a platform application. `None` for releases before 0.4.0.
    pub customer: Option<Customer>,
    /// The organisation that has booked an application. `None` for releases before 0.5.0.
    pub trust: Option<Trust>,
    /// The organisation with a join link. `None` for releases before 0.6.0.
    pub college: Option<College>,
    /// The secret of the service account [`super::PORTAL`].
    pub portal_secret: String,
    /// The head of the history, as `usher audit verify` shows it.
    pub history_head: String,
    /// Responses of the REST API to the platform owner, by path.
    pub responses: BTreeMap<String, Value>,
    /// The output of commands that the service account has run, by command.
    pub outputs: BTreeMap<String, Value>,
}

/// A person's sign-in to an application, and the session of their browser.
#[derive(Debug, Serialize, Deserialize)]
pub struct OpenId {
    /// The secret with which the application authenticates.
    pub client_secret: String,
    /// The refresh token of the application.
    pub refresh_token: String,
    /// The session cookie of the browser.
    pub cookie: String,
}

/// An organisation with branding and a sign-in policy, and the people who use the features of 0.2.0.
#[derive(Debug, Serialize, Deserialize)]
pub struct School {
    /// The identifier of the organisation.
    pub id: String,
    /// Judy's factors.
    pub factors: Factors,
    /// The identifier of the directory at which Ken signs in.
    pub directory: String,
    /// The issuer of that directory. Its port was free then.
    pub issuer: String,
    /// The identifier of Ken's account.
    pub ken: String,
    /// The path of Lena's invitation link. The invitation offers the role `auditor` of the application.
    pub invitation_link: String,
}

/// An organisation that `usher apply` has created, and the people who came by the features of 0.3.0.
#[derive(Debug, Serialize, Deserialize)]
pub struct Company {
    /// The identifier of the organisation.
    pub id: String,
    /// The files that the operator has applied and imported, and those with the chosen secrets, by name.
    pub files: BTreeMap<String, String>,
    /// The application that gets former subjects. Its webhook about Mia has failed.
    pub wiki: String,
    /// The identifier of Mia's imported account.
    pub mia: String,
    /// The identifier of Noah's imported account.
    pub noah: String,
    /// A cursor of the change feed, from after the import and before the first SCIM request.
    pub cursor: String,
    /// The SCIM token of the school's directory.
    pub scim_token: String,
    /// The SCIM group that gives the role `clerk`.
    pub group: String,
    /// The active member of that group.
    pub olga: String,
    /// The deactivated member of that group.
    pub paul: String,
}

/// A root that uses a platform application, and what else the features of 0.4.0 have left.
#[derive(Debug, Default, Serialize, Deserialize)]
pub struct Customer {
    /// The identifier of the organisation.
    pub id: String,
    /// The identifier of the platform application, which has a text as its client ID.
    pub invoices: String,
    /// The secret with which that application authenticates.
    pub client_secret: String,
    /// A removed application, whose audit records are pruned.
    pub removed_application: String,
    /// The path of Vera's invitation link, which expired before her access was withdrawn.
    pub expired_link: String,
    /// The member whom the closed review has kept.
    pub uma: String,
    /// The path of the open review.
    pub open_review: String,
    /// The path of another root's scheduled deletion.
    pub deletion: String,
}

/// A root that has booked an application, and what else the features of 0.5.0 have left.
#[derive(Debug, Serialize, Deserialize)]
pub struct Trust {
    /// The identifier of the root. It has attributes, and the role `approver` is reserved there.
    pub id: String,
    /// The identifier of the organisation below it.
    pub school: String,
    /// The limited application that the root has booked. Its role `head` applies below.
    pub ledger: String,
    /// The application that lists the ledger as its API.
    pub desk: String,
    /// Yara's sign-in to the desk.
    pub open_id: OpenId,
    /// The name of the root's API credential for the ledger.
    pub credential_name: String,
    /// The secret of that credential.
    pub credential_secret: String,
    /// The identifier of the social provider.
    pub provider: String,
    /// The issuer of that provider. Its port was free then.
    pub issuer: String,
    /// The identifier of Zoe's account.
    pub zoe: String,
    /// The private key of Quinn's passkey: PKCS #8, in Base64.
    pub passkey: String,
    /// The user handle that the passkey was created for.
    pub user_handle: Value,
    /// The identifier of another root, which is suspended.
    pub suspended: String,
}

/// A root in Vancouver, and what the features of 0.6.0 have left.
#[derive(Debug, Serialize, Deserialize)]
pub struct College {
    /// The identifier of the root, which has the time zone.
    pub id: String,
    /// The identifier of the organisation below it, where Hana has a last day.
    pub faculty: String,
    /// The identifier of Hana's account.
    pub hana: String,
    /// The root's default application, a public client with the device grant.
    pub library: String,
    /// The refresh token of Hana's sign-in there.
    pub refresh_token: String,
    /// The path of the join link's page.
    pub join_link: String,
    /// The path of the invitation link that Ines got from it.
    pub invitation_link: String,
    /// The identifier of an invitation with a first and a last day.
    pub dated_invitation: String,
    /// The identifier of a directory that has an open conflict of each kind.
    pub directory: String,
}

/// The secrets of a person's second factors.
#[derive(Debug, Serialize, Deserialize)]
pub struct Factors {
    /// The `otpauth` URL of the authenticator app.
    pub totp_url: String,
    /// One of the recovery codes.
    pub recovery_code: String,
    /// The private key of the passkey: PKCS #8, in Base64.
    pub passkey: String,
    /// The user handle that the passkey was created for.
    pub user_handle: Value,
}
