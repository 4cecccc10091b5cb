//! The ways by which people's input reaches each parser.

use std::io::{Cursor, Write as _};

use api::{
    identity::v1::{
        AnswerFactorChallengeRequest, BeginLinkChallengeRequest, PreparePasskeyRequest,
        RotateScimTokenRequest, answer_factor_challenge_request::Answer,
        factor_service_client::FactorServiceClient, scim_service_client::ScimServiceClient,
    },
    notification::v1::{
        PreviewTemplateRequest, ReportBounceRequest, UpdateTemplateRequest,
        delivery_service_client::DeliveryServiceClient,
        template_service_client::TemplateServiceClient,
    },
    organisation::v1::{
        CreateInvitationImportRequest,
        invitation_import_service_client::InvitationImportServiceClient,
    },
};
use base64::{Engine as _, engine::general_purpose::URL_SAFE_NO_PAD};
use reqwest::Method;
use serde_json::{Value, json};
use stories::{Client, OWNER, PASSWORD, Platform, Process, ScimClient, add_directory};
use testkit::{Authenticator, with_token};
use tokio::{
    io::{AsyncReadExt as _, AsyncWriteExt as _},
    net::TcpListener,
};
use zip::{CompressionMethod, ZipWriter, write::SimpleFileOptions};

/// Passkeys need a host name. Nothing connects to it.
const PUBLIC_URL: &str = "http://localhost";
const TEMPLATE: &str = "invitation-new-user";

#[derive(Clone, Copy, Debug)]
pub enum Parser {
    /// The Jinja and Markdown of a previewed email, from its line 5.
    Template,
    SavedTemplate,
    /// The page that edits an email with fields.
    Fields,
    Json,
    JwtHeader,
    ScimFilter,
    ScimPath,
    ScimBody,
    LdapFilter,
    LdapAnswer,
    /// The XML of a SAML provider's metadata. Responses have the same parser.
    Saml,
    /// The CBOR of a new passkey's attestation statement.
    PasskeyStatement,
    Bounce,
    /// A row of an import.
    Csv,
    /// The XML in a row of a workbook.
    Workbook,
    Fluent,
    /// The groups in Keycloak's export.
    KeycloakRealm,
    ApplyFile,
    Settings,
    /// The mapping of `usher users import`.
    Mapping,
}

pub struct Scene {
    pub platform: Platform,
    owner: Client,
    directory: String,
    scim: ScimClient,
    organisation: String,
    cookie: String,
    link: String,
    bounce_token: String,
}

impl Scene {
    pub async fn start() -> Self {
        let platform = Platform::up(&[("USHER_PUBLIC_URL", PUBLIC_URL)]).await;
        let owner = platform.owner().await;
        let (_, directory) = add_directory(&platform).await;
        let request = RotateScimTokenRequest { directory_id: directory.clone(), overlap: None };
        let mut tokens = ScimServiceClient::new(platform.identity());
        let token = tokens.rotate_scim_token(with_token(owner.token(), request)).await;
        let organisation = owner.create_organisation("Chains", None).await;
        owner.invite(&organisation, "grace@example.com", "user").await;
        Self {
            cookie: platform.anonymous().sign_in_at_the_page(OWNER, PASSWORD).await,
            link: platform.link_mailed_to("grace@example.com").await,
            bounce_token: platform.service_token("bounces", &["bounces.report"]).await,
            scim: ScimClient::new(
                &owner.url("/scim/v2"),
                &token.expect("a token").get_ref().secret,
            ),
            platform,
            owner,
            directory,
            organisation,
        }
    }

    /// Gives a chain to a parser, and returns the answer as text.
    pub async fn give(&self, parser: Parser, chain: &[u8]) -> String {
        let Self { owner, scim, .. } = self;
        let text = &*String::from_utf8_lossy(chain);
        let import = "users import --source a --dry-run --data-dir {}/data --format keycloak";
        match parser {
            Parser::Template => self.preview(text).await,
            Parser::SavedTemplate => self.save(text).await,
            Parser::Fields => self.edit_with_fields(text).await,
            Parser::Json => owner.post_raw("/api/organisations", text).await.body.to_string(),
            Parser::JwtHeader => {
                let token = format!("{}.e30.AA", URL_SAFE_NO_PAD.encode(chain));
                owner.with_token(&token).get("/api/organisations").await.body.to_string()
            }
            Parser::ScimFilter => scim.get(&format!("/Users?filter={text}")).await.body.to_string(),
            Parser::ScimPath => {
                let path = format!("/Users/{}", kernel::random_id());
                scim.patch(&path, json!([{"op": "remove", "path": text}])).await.body.to_string()
            }
            Parser::ScimBody => {
                scim.send(Method::POST, "/Users", text.to_owned()).await.0.body.to_string()
            }
            Parser::LdapFilter => {
                // The ID, the operation, and success without a name or a text.
                let done =
                    |id, operation| vec![48, 12, 2, 1, id, operation, 7, 10, 1, 0, 4, 0, 4, 0];
                self.search(text, vec![done(1, 0x61), done(2, 0x65), done(3, 0x65)]).await
            }
            Parser::LdapAnswer => self.search("", vec![chain.to_vec()]).await,
            Parser::Saml => {
                let draft = json!({"display_name": "A", "protocol": "saml", "domains": ["a.example"], "saml_metadata": text});
                owner.post("/api/directory-drafts", &draft).await.body.to_string()
            }
            Parser::PasskeyStatement => self.create_passkey(chain).await,
            Parser::Bounce => {
                let raw = format!("From: mailer-daemon@example.com\n{text}").into();
                let request = with_token(&self.bounce_token, ReportBounceRequest { raw });
                let mut deliveries = DeliveryServiceClient::new(self.platform.notification());
                format!("{:?}", deliveries.report_bounce(request).await)
            }
            Parser::Csv => self.import(format!("email\nbob@example.com\n{text}").into()).await,
            Parser::Workbook => self.import(workbook(text)).await,
            Parser::Fluent => {
                self.write("languages/de/language.ftl", &format!("month-1 = {text}\n"));
                self.run("languages check {}/languages").await
            }
            Parser::KeycloakRealm => {
                self.write("realm", &format!(r#"{{"realm":"a","groups":[{text}],"users":[]}}"#));
                self.run(&format!("{import} {{}}/realm")).await
            }
            Parser::ApplyFile => {
                self.write("file", text);
                self.run("apply --dry-run {}/file").await
            }
            Parser::Settings => {
                self.write("file", text);
                self.run("doctor --data-dir {}/data --config {}/file").await
            }
            Parser::Mapping => {
                self.write("file", text);
                self.write("realm", r#"{"realm":"a","users":[]}"#);
                self.run(&format!("{import} --mapping {{}}/file {{}}/realm")).await
            }
        }
    }

    async fn preview(&self, body: &str) -> String {
        let request = PreviewTemplateRequest {
            organisation_id: self.organisation.clone(),
            template: TEMPLATE.to_owned(),
            source: source(body),
            ..Default::default()
        };
        let request = with_token(self.owner.token(), request);
        let mut templates = TemplateServiceClient::new(self.platform.notification());
        format!("{:?}", templates.preview_template(request).await)
    }

    async fn save(&self, body: &str) -> String {
        let request = UpdateTemplateRequest {
            organisation_id: self.organisation.clone(),
            template: TEMPLATE.to_owned(),
            source: source(body),
            ..Default::default()
        };
        let request = with_token(self.owner.token(), request);
        let mut templates = TemplateServiceClient::new(self.platform.notification());
        format!("{:?}", templates.update_template(request).await)
    }

    /// Changes the first words of a text that was written from this source.
    async fn edit_with_fields(&self, body: &str) -> String {
        let browser = self.platform.anonymous();
        let path = format!("/organisations/{}/settings/mails/{TEMPLATE}", self.organisation);
        let base = source(body);
        let form = [
            ("language", "en"),
            ("view", "fields"),
            ("base", &base),
            ("subject", "Hello"),
            ("body", "Changed x{Link}"),
        ];
        browser.submit_with_cookie(&browser.url(&path), &form, &self.cookie).await.page
    }

    /// Searches at an LDAP server that gives these answers, one to each request.
    async fn search(&self, filter: &str, answers: Vec<Vec<u8>>) -> String {
        let listener = TcpListener::bind("127.0.0.1:0").await.expect("a port");
        let settings = json!({
            "ldap_url": format!("ldap://{}", listener.local_addr().expect("an address")),
            "ldap_bind_name": "usher",
            "ldap_password": "secret",
            "ldap_base": "dc=example",
            "ldap_filter": filter,
            "search_organisation_ids": [self.organisation],
        });
        tokio::spawn(async move {
            while let Ok((mut stream, _)) = listener.accept().await {
                for answer in &answers {
                    // Usher may have closed the connection.
                    let _ = stream.read(&mut [0; 4_096]).await;
                    let _ = stream.write_all(answer).await;
                }
            }
        });
        let Self { owner, directory, .. } = self;
        let saved = owner.patch(&format!("/api/directories/{directory}"), &settings).await;
        if saved.status != 200 {
            return saved.body.to_string();
        }
        let path = format!("/api/organisations/{}/directory-people?query=ada", self.organisation);
        owner.get(&path).await.body.to_string()
    }

    async fn create_passkey(&self, statement: &[u8]) -> String {
        let token = self.link.rsplit('/').next().and_then(|last| last.split('?').next());
        let request = BeginLinkChallengeRequest {
            link_token: token.expect("a token").to_owned(),
            passwordless: true,
            ..Default::default()
        };
        let mut factors = FactorServiceClient::new(self.platform.identity());
        let begun = factors.begin_link_challenge(request).await.expect("a challenge");
        let challenge_token = begun.into_inner().challenge.expect("a challenge").token;
        let request = PreparePasskeyRequest { challenge_token, device: None };
        let prepared = factors.prepare_passkey(request).await.expect("options").into_inner();
        let options = serde_json::from_str(&prepared.options).expect("options");
        let credential = Authenticator::new(PUBLIC_URL).create(&options);
        let mut credential: Value = serde_json::from_str(&credential).expect("a credential");

        let object = &mut credential["response"]["attestationObject"];
        let mut cbor = URL_SAFE_NO_PAD.decode(object.as_str().expect("a text")).expect("base64");
        let start = b"\xa3\x63fmt\x64none\x67attStmt".len();
        cbor.splice(start..=start, statement.iter().copied());
        *object = URL_SAFE_NO_PAD.encode(cbor).into();
        let request = AnswerFactorChallengeRequest {
            challenge_token: prepared.challenge_token,
            answer: Some(Answer::Passkey(credential.to_string())),
            ..Default::default()
        };
        format!("{:?}", factors.answer_factor_challenge(request).await)
    }

    async fn import(&self, content: Vec<u8>) -> String {
        let request = CreateInvitationImportRequest {
            organisation_id: self.organisation.clone(),
            file_name: "people".to_owned(),
            content,
            ..Default::default()
        };
        let request = with_token(self.owner.token(), request);
        let mut imports = InvitationImportServiceClient::new(self.platform.organisation());
        format!("{:?}", imports.create_invitation_import(request).await)
    }

    fn write(&self, name: &str, text: &str) {
        let path = self.platform.folder().join(name);
        std::fs::create_dir_all(path.parent().expect("a folder")).expect("a folder");
        std::fs::write(path, text).expect("a file");
    }

    /// Runs a command, in which `{}` stands for the platform's folder. Returns all its output.
    async fn run(&self, command: &str) -> String {
        let folder = self.platform.folder().display().to_string();
        let words: Vec<_> = command.split(' ').map(|word| word.replace("{}", &folder)).collect();
        let arguments: Vec<_> = words.iter().map(String::as_str).collect();
        let [identity, organisation] = self.platform.identity_and_organisation_urls();
        let environment = [
            ("USHER_IDENTITY_URL", identity.as_str()),
            ("USHER_ORGANISATION_URL", &organisation),
            ("USHER_NOTIFICATION_URL", self.platform.notification_url()),
            ("USHER_TOKEN", self.owner.token()),
        ];
        let output = Process::run(&arguments, &environment, "").await;
        let text = String::from_utf8_lossy(&[output.stderr, output.stdout].concat()).into_owned();
        assert!(output.status.code().is_some(), "it was aborted: {text}");
        text
    }
}

fn source(body: &str) -> String {
    format!("Subject: Hello\n\n{{{{ link }}}}\n\n{body}")
}

/// Returns a workbook whose only row has an address, and then this XML.
fn workbook(xml: &str) -> Vec<u8> {
    let schema = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";
    let link = |kind, target| {
        format!(
            "<Relationships><Relationship Id='a' Type='{schema}/{kind}' Target='{target}'/></Relationships>"
        )
    };
    let sheets = "<sheets><sheet name='People' sheetId='1' r:id='a'/></sheets>";
    let row = format!("<row><c t='inlineStr'><is><t>bob@example.com</t></is></c>{xml}</row>");
    let mut archive = ZipWriter::new(Cursor::new(Vec::new()));
    let options = SimpleFileOptions::default().compression_method(CompressionMethod::Stored);
    for (name, text) in [
        ("_rels/.rels", link("officeDocument", "xl/workbook.xml")),
        ("xl/_rels/workbook.xml.rels", link("worksheet", "worksheets/a.xml")),
        ("xl/workbook.xml", format!("<workbook xmlns:r='{schema}'>{sheets}</workbook>")),
        ("xl/worksheets/a.xml", format!("<worksheet><sheetData>{row}</sheetData></worksheet>")),
    ] {
        archive.start_file(name, options).expect("a part");
        archive.write_all(text.as_bytes()).expect("a part");
    }
    archive.finish().expect("a workbook").into_inner()
}
