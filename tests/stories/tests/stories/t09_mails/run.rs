//! One run of the story, and the mails that it sends.

use std::sync::Arc;

use api::{
    notification::v1::{Sender, UpdateSenderRequest, sender_service_client::SenderServiceClient},
    organisation::v1::{
        CreateApplicationRequest, CreateInvitationRequest, CreateRoleRequest, Invitation,
        application_service_client::ApplicationServiceClient,
        role_service_client::RoleServiceClient,
    },
};
use serde_json::json;
use stories::{Client, OWNER};
use testkit::{Mail, eventually, race, with_token};

use super::{
    scene::{Request, Scene},
    words::Words,
};

/// A mail that arrived, and what is expected of it.
pub(crate) struct ReceivedMail {
    pub(crate) what: &'static str,
    /// The address and the name of the recipient.
    pub(crate) to: String,
    pub(crate) name: String,
    /// The fields whose words the mail must show.
    pub(crate) fields: &'static [&'static str],
    pub(crate) mail: Mail,
}

/// One run of the story, with its words and its mails.
pub(crate) struct StoryRun {
    pub(crate) words: Words,
    pub(crate) mails: Vec<ReceivedMail>,
}

impl StoryRun {
    /// Runs the story with harmless words and with each attack.
    ///
    /// Four runs are concurrent. More would wait for SQLite's single writer until it refuses them.
    pub(crate) async fn run_all(scene: &Arc<Scene>, attacks: &[&'static str]) -> Vec<Self> {
        let mut runs = Vec::new();
        for words in Words::of(attacks).chunks(4) {
            let run = |index: usize| {
                let (scene, words) = (scene.clone(), words[index]);
                async move { Self::run(&scene, words).await }
            };
            runs.extend(race(words.len(), run).await);
        }
        runs
    }

    /// Runs the story once.
    ///
    /// It creates an organisation with its sender, an inviter, an application, a role and two invitees. One
    /// invitee requests access three times. One invitation and one request stay open.
    async fn run(scene: &Scene, words: Words) -> Self {
        let mut this = Self { words, mails: Vec::new() };
        // Sign in again, because a token expires after ten minutes.
        let owner = scene.platform.owner().await;
        let at = owner.create_organisation(&words.line("organisationname"), None).await;
        let sender = UpdateSenderRequest {
            organisation_id: at.clone(),
            sender: Some(Sender {
                display_name: words.line("sendername"),
                reply_to: this.reply_to(),
                from_address: this.sender_address(),
            }),
            ..Default::default()
        };
        let mut senders = SenderServiceClient::new(scene.platform.notification());
        senders
            .update_sender(with_token(owner.token(), sender))
            .await
            .expect("the request is accepted");

        let mallory = this.mallory(scene, &owner, &at).await;
        let application = this.application(scene, &mallory, &at).await;
        let ada = this.ada(scene, &mallory, &at, &application).await;
        this.bob(scene, &mallory, &at).await;

        let wanted = Request { role: "approver", application: "" };
        let request = this.ada_asks(scene, &ada, &at, &wanted).await;
        this.decide(scene, &mallory, &request, "rejected", "rejection").await;
        let wanted = Request { role: "", application: &application };
        let request = this.ada_asks(scene, &ada, &at, &wanted).await;
        this.decide(scene, &mallory, &request, "approved", "approval").await;
        let wanted = Request { role: "approver", application: "" };
        this.ada_asks(scene, &ada, &at, &wanted).await;
        this
    }

    pub(crate) fn mallory_email(&self) -> String {
        self.words.address("mallory", "example.com")
    }

    pub(crate) fn ada_email(&self) -> String {
        self.words.address("ada", "example.com")
    }

    pub(crate) fn bob_email(&self) -> String {
        self.words.address("bob", "example.com")
    }

    pub(crate) fn sender_address(&self) -> String {
        self.words.address("people", "abc.example")
    }

    pub(crate) fn reply_to(&self) -> String {
        self.words.address("help", "elsewhere.example")
    }

    /// Invites Mallory as an admin, who may invite others and who chooses their own name.
    async fn mallory(&mut self, scene: &Scene, owner: &Client, at: &str) -> Client {
        let words = self.words;
        let request = CreateInvitationRequest {
            invitation: Some(Invitation {
                organisation_id: at.to_owned(),
                email: self.mallory_email(),
                display_name: words.line("givenname"),
                roles: vec!["admin".to_owned()],
                personal_message: words.note("welcome"),
                ..Default::default()
            }),
            ..Default::default()
        };
        let invitation = scene.invite(owner, request).await;
        let fields = &["organisationname", "givenname", "welcome"];
        self.expect_mail(
            scene,
            "new user",
            &self.mallory_email(),
            &words.line("givenname"),
            fields,
        )
        .await;
        scene.join(&self.last().mail, &invitation, &words.line("invitername")).await
    }

    /// Creates an application and a role whose names contain the attack.
    async fn application(&self, scene: &Scene, mallory: &Client, at: &str) -> String {
        let request = CreateApplicationRequest {
            // Invitation emails name only an application that the invitee can enter.
            open: true,
            organisation_id: at.to_owned(),
            display_name: "Payroll".to_owned(),
            redirect_urls: vec!["https://payroll.example/".to_owned()],
            ..Default::default()
        };
        let mut applications = ApplicationServiceClient::new(scene.platform.organisation());
        let created = applications.create_application(with_token(mallory.token(), request)).await;
        let application = created.expect("created").into_inner().application.expect("it").id;
        let name = json!({ "display_name": self.words.line("applicationname") });
        mallory.patch(&format!("/api/applications/{application}"), &name).await.expect(200);

        let request = CreateRoleRequest {
            organisation_id: at.to_owned(),
            key: "clerk".to_owned(),
            display_name: self.words.line("rolename"),
            permissions: vec!["organisations.read".to_owned()],
            ..Default::default()
        };
        let mut roles = RoleServiceClient::new(scene.platform.organisation());
        roles
            .create_role(with_token(mallory.token(), request))
            .await
            .expect("the request is accepted");
        application
    }

    /// Invites Ada twice: as a new user, and again when she has an account.
    async fn ada(
        &mut self,
        scene: &Scene,
        mallory: &Client,
        at: &str,
        application: &str,
    ) -> Client {
        let words = self.words;
        let path = format!("/api/organisation-invitations?organisation_id={at}");
        let mut body = json!({
            "email": self.ada_email(),
            "role": "user",
            "first_name": words.line("firstname"),
            "last_name": words.line("lastname"),
            "institution": words.line("institution"),
            "source_id": words.line("sourceid"),
            "application_id": application,
            "personal_message": words.note("message"),
        });
        let invited = mallory.post(&path, &body).await.expect(201);
        let invitation = invited["id"].as_str().expect("an id");
        let name = format!("{} {}", words.line("firstname"), words.line("lastname"));
        let fields = &[
            "organisationname",
            "invitername",
            "firstname",
            "lastname",
            "applicationname",
            "message",
        ];
        self.expect_mail(scene, "new user with two names", &self.ada_email(), &name, fields).await;
        let ada = scene.join(&self.last().mail, invitation, &words.line("requestername")).await;

        body["role"] = json!("clerk");
        let invited = mallory.post(&path, &body).await.expect(201);
        let invitation = invited["id"].as_str().expect("an id");
        let name = words.line("requestername");
        let fields = &[
            "organisationname",
            "invitername",
            "requestername",
            "applicationname",
            "rolename",
            "message",
        ];
        self.expect_mail(scene, "existing user", &self.ada_email(), &name, fields).await;
        mallory.set_state(invitation, "revoked").await.expect(200);
        ada
    }

    /// Invites Bob without a message, then adds a message and reissues the invitation.
    async fn bob(&mut self, scene: &Scene, mallory: &Client, at: &str) {
        let words = self.words;
        let request = CreateInvitationRequest {
            invitation: Some(Invitation {
                organisation_id: at.to_owned(),
                email: self.bob_email(),
                display_name: words.line("bobsname"),
                roles: vec!["user".to_owned()],
                ..Default::default()
            }),
            ..Default::default()
        };
        let invitation = scene.invite(mallory, request).await;
        let name = words.line("bobsname");
        let fields = &["organisationname", "invitername", "bobsname"];
        self.expect_mail(scene, "without a message", &self.bob_email(), &name, fields).await;
        let path = format!("/api/organisation-invitations/{invitation}");
        let changed = json!({ "personal_message": words.note("changedmessage") });
        mallory.patch(&path, &changed).await.expect(200);
        mallory.post(&format!("{path}/reissue"), &json!({})).await.expect(200);
        let fields = &["organisationname", "invitername", "bobsname", "changedmessage"];
        self.expect_mail(scene, "reissued", &self.bob_email(), &name, fields).await;
    }

    /// Ada requests access. She gets a receipt, and everybody who can decide gets a mail.
    async fn ada_asks(
        &mut self,
        scene: &Scene,
        ada: &Client,
        at: &str,
        wanted: &Request<'_>,
    ) -> String {
        let words = self.words;
        let request = scene.ask(ada, at, wanted, words.note("reason")).await;
        let name = words.line("requestername");
        let (received, asked): (&[_], &[_]) = match wanted.application {
            "" => (
                &["organisationname", "requestername", "reason"],
                &["organisationname", "requestername", "reason", "invitername"],
            ),
            _ => (
                &["organisationname", "requestername", "reason", "applicationname"],
                &["organisationname", "requestername", "reason", "invitername", "applicationname"],
            ),
        };
        self.expect_mail(scene, "received", &self.ada_email(), &name, received).await;
        self.expect_mail_to_deciders(scene, "asked", asked).await;
        request
    }

    /// Mallory decides a request. Ada and the platform owner, who could also have decided, get a mail.
    async fn decide(
        &mut self,
        scene: &Scene,
        mallory: &Client,
        request: &str,
        status: &str,
        field: &'static str,
    ) {
        let words = self.words;
        let decision = json!({ "status": status, "reason": words.note(field) });
        mallory.patch(&format!("/api/access-requests/{request}"), &decision).await.expect(200);
        let fields: &[_] = match field {
            "rejection" => &["organisationname", "requestername", "invitername", "rejection"],
            _ => {
                &["organisationname", "requestername", "invitername", "approval", "applicationname"]
            }
        };
        self.expect_mail(scene, "decided", &self.ada_email(), &words.line("requestername"), fields)
            .await;
        self.expect_mail(scene, "settled", OWNER, "Platform owner", fields).await;
    }

    /// Waits for a mail to Mallory and one to the platform owner. The latter need not show Mallory's name.
    pub(crate) async fn expect_mail_to_deciders(
        &mut self,
        scene: &Scene,
        what: &'static str,
        fields: &'static [&'static str],
    ) {
        let name = self.words.line("invitername");
        self.expect_mail(scene, what, &self.mallory_email(), &name, fields).await;
        self.expect_mail(scene, what, OWNER, "Platform owner", &fields[..3]).await;
    }

    /// Waits for the next mail of this run to an address.
    pub(crate) async fn expect_mail(
        &mut self,
        scene: &Scene,
        what: &'static str,
        to: &str,
        name: &str,
        fields: &'static [&'static str],
    ) {
        let received = self.mails.iter().filter(|mail| mail.to == to).count();
        let mark = self.words.mark("organisationname");
        let awaited = format!("{what}: mail {} to {to}", received + 1);
        let mail = eventually(&awaited, async || {
            let mails = scene.sink().mails_to(to);
            mails.into_iter().filter(|mail| mail.text().contains(&mark)).nth(received)
        });
        let mail = mail.await;
        self.mails.push(ReceivedMail {
            what,
            to: to.to_owned(),
            name: name.to_owned(),
            fields,
            mail,
        });
    }

    fn last(&self) -> &ReceivedMail {
        self.mails.last().expect("an email")
    }
}
