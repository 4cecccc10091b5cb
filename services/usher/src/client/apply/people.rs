//! People with passwords, for development and tests. They enrol and accept their invitations as real people do.

use std::collections::BTreeMap;

use anyhow::Context as _;
use api::{
    descriptors::reflect,
    identity::v1::{EnrolUserRequest, RevokeCurrentSessionRequest},
    organisation::v1::{
        AcceptInvitationRequest, ErrorReason, GetInvitationMailRequest, Invitation,
        InvitationState, ListApplicationAccessRequest,
    },
};
use prost_reflect::DynamicMessage;
use secrecy::{ExposeSecret as _, SecretString};
use tonic::Code;
use usher_client::Reason;

use super::{
    file::{Entry, Given, Problems, Setting},
    kind::Kind,
    message::text,
    remote::{Remote, has_code, has_reason},
};
use crate::client::credentials::Credentials;

/// Gives each table `people.KEY.access.APPLICATION` the organisation of its person. Without the person, it is dropped.
pub(super) fn place_access(entries: &mut Vec<Entry>) {
    let people = entries.iter().filter(|entry| entry.kind == Kind::Person);
    let organisations: BTreeMap<_, _> = people
        .filter_map(|person| {
            Some((person.key().to_owned(), person.text("organisation_id")?.to_owned()))
        })
        .collect();
    entries.retain(|entry| {
        entry.kind != Kind::PersonAccess || organisations.contains_key(&entry.keys[0])
    });
    for access in entries.iter_mut().filter(|entry| entry.kind == Kind::PersonAccess) {
        let keys = vec![organisations[&access.keys[0]].clone()];
        access.settings.push(Setting {
            path: "organisation_id".to_owned(),
            name: String::new(),
            line: access.line,
            given: Given::Reference { kind: Kind::Organisation, keys, is_list: false },
            item_numbers: Vec::new(),
        });
    }
}

fn password(entry: &Entry) -> Option<&SecretString> {
    match &entry.setting("password")?.given {
        Given::Secret(password) => Some(password),
        _ => None,
    }
}

fn pending(entry: &Entry, invitation: &DynamicMessage) -> Option<Invitation> {
    let invitation =
        invitation.transcode_to::<Invitation>().ok().filter(|_| entry.kind == Kind::Person);
    invitation.filter(|it| it.state() == InvitationState::Pending)
}

fn enrolment(entry: &Entry, link_token: String, name: &str) -> EnrolUserRequest {
    EnrolUserRequest {
        link_token,
        display_name: if name.is_empty() { entry.key() } else { name }.to_owned(),
        password: password(entry).map_or("", |it| it.expose_secret()).to_owned(),
        locale: entry.text("locale").unwrap_or_default().to_owned(),
        ..Default::default()
    }
}

impl Remote {
    /// Returns a person's access to another application, if they have it. It also learns their account.
    pub async fn read_person_access(
        &mut self,
        entry: &Entry,
    ) -> anyhow::Result<Option<DynamicMessage>> {
        let person = &entry.keys[0];
        let Some(id) = self.id(Kind::Person, person) else { return Ok(None) };
        let invitation = self.get(Kind::Person, id).await?;
        let invitation = invitation
            .context("the person's invitation was pruned, so their account is unknown")?;
        let user_id = text(&invitation, "invitee_id");
        self.users.insert(person.clone(), user_id.clone());
        let Some(application_id) = self.id(Kind::Application, entry.key()) else { return Ok(None) };
        let organisation_id = text(&invitation, "organisation_id");
        let request = ListApplicationAccessRequest {
            user_id,
            organisation_id,
            application_id,
            ..Default::default()
        };
        self.find(reflect(&request)).await
    }

    /// Notes why a person cannot enrol. Returns true if an earlier run has left their invitation pending.
    pub async fn check_person(
        &mut self,
        entry: &Entry,
        invitation: Option<&DynamicMessage>,
        problems: &mut Problems,
    ) -> anyhow::Result<bool> {
        if entry.kind != Kind::Person || invitation.is_some_and(|it| pending(entry, it).is_none()) {
            return Ok(false);
        }
        // The provisioning account can read the links of invitations only in development.
        let nothing = kernel::Uuid::nil().to_string();
        if self
            .link_token(nothing, 1)
            .await
            .is_err_and(|it| has_code(&it, &[Code::PermissionDenied]))
        {
            let text = "people with passwords need the provisioning account, and USHER_ENVIRONMENT=development";
            problems.add(entry.line, Kind::Person.section(), text);
        }
        let request = enrolment(entry, String::new(), "");
        let about = ["email", "display_name"].map(|path| entry.text(path).unwrap_or_default());
        let is_guessable = kernel::is_guessable(&request.password, &about);
        if let Err(error) = self.send(request).await {
            problems.refused(entry, error, "link_token")?;
        }
        if is_guessable {
            problems.at(entry, "password", "is too easy to guess");
        }
        Ok(invitation.is_some())
    }

    /// Lets a person enrol and accept their invitation, if it is pending.
    pub async fn finish_person(
        &mut self,
        entry: &Entry,
        invitation: &DynamicMessage,
    ) -> anyhow::Result<()> {
        let Some(Invitation { id, issue, email, display_name, first_name, last_name, .. }) =
            pending(entry, invitation)
        else {
            return Ok(());
        };
        let token = self.link_token(id.clone(), issue).await?;
        if token.is_empty() {
            return Ok(());
        }
        let already_enrolled = [
            Reason::Identity(api::identity::v1::ErrorReason::AlreadyEnrolled),
            Reason::Identity(api::identity::v1::ErrorReason::LinkInvalid),
            Reason::Organisation(ErrorReason::LinkInvalid),
        ];
        let request = EnrolUserRequest {
            given_name: first_name,
            family_name: last_name,
            ..enrolment(entry, token.clone(), &display_name)
        };
        let credentials = match self.send(request).await {
            Ok(enrolled) => Credentials::Token(text(&enrolled, "tokens.access_token").into()),
            // Another run may have accepted the invitation since.
            Err(error) if has_reason(&error, &already_enrolled) => Credentials::Person {
                email,
                password: password(entry).context("no password")?.clone(),
            },
            Err(error) => return Err(error),
        };
        let mut person = Self::new(self.session.with(credentials));
        person
            .send(AcceptInvitationRequest { id, link_token: token, ..Default::default() })
            .await?;
        person.send(RevokeCurrentSessionRequest::default()).await.map(drop)
    }

    /// Returns the token in the link of an invitation. It is empty if the invitation is no longer pending.
    pub async fn link_token(
        &mut self,
        invitation_id: String,
        issue: i32,
    ) -> anyhow::Result<String> {
        let mail = self
            .send(GetInvitationMailRequest { invitation_id, issue, ..Default::default() })
            .await?;
        Ok(text(&mail, "link").rsplit('/').next().unwrap_or_default().to_owned())
    }
}
