//! Tests of overrides. This file has those for the people who write them.

mod mails;
mod translations;

use api::notification::v1::*;
use kernel::Uuid;
use testkit::TestInfra;
use tonic_types::StatusExt as _;

use super::update::MAX_OVERRIDES;
use crate::{
    domain::template::{Locale, Template as TemplateName},
    entity::template::{NewVersion, OverrideKey, save},
    testing::{Caller, TestService, reason, violations},
};

testkit::on_both_databases!(
    the_latest_fifty_versions_can_be_read,
    one_of_two_parallel_saves_is_refused,
    #[long_on_postgres]
    a_wrong_override_is_refused_with_the_lines_of_its_violations,
    #[long_on_postgres]
    a_preview_shows_an_unsaved_text_or_the_template_that_applies,
    a_list_shows_the_origin_only_to_callers_who_may_see_it,
    strangers_learn_nothing_and_readers_cannot_write,
    #[long_on_postgres]
    an_organisation_has_a_limit_of_overrides,
    #[long_on_postgres]
    only_successful_changes_are_published_with_their_author,
);

const NEW_USER: &str = "invitation-new-user";

/// A template that names itself in its subject.
fn source(subject: &str) -> String {
    format!("Subject: {subject}\n\nHello\n\n[Go]({{{{ link }}}})\n")
}

/// The place and the language of an override.
#[derive(Clone, Copy)]
struct OverridePlace {
    organisation: Uuid,
    application: Option<Uuid>,
    language: &'static str,
}

impl OverridePlace {
    fn update(self, source: &str) -> UpdateTemplateRequest {
        UpdateTemplateRequest {
            organisation_id: self.organisation.to_string(),
            application_id: self.application(),
            template: NEW_USER.to_owned(),
            language: self.language.to_owned(),
            source: source.to_owned(),
            ..Default::default()
        }
    }

    fn delete(self) -> DeleteTemplateRequest {
        DeleteTemplateRequest {
            organisation_id: self.organisation.to_string(),
            application_id: self.application(),
            template: NEW_USER.to_owned(),
            language: self.language.to_owned(),
            ..Default::default()
        }
    }

    fn get(self) -> GetTemplateRequest {
        GetTemplateRequest {
            organisation_id: self.organisation.to_string(),
            application_id: self.application(),
            template: NEW_USER.to_owned(),
            language: self.language.to_owned(),
            ..Default::default()
        }
    }

    fn application(self) -> String {
        self.application.map(|id| id.to_string()).unwrap_or_default()
    }
}

fn at(organisation: Uuid) -> OverridePlace {
    OverridePlace { organisation, application: None, language: "en" }
}

/// Three organisations in one line, the root first, and an application.
struct Tree {
    path: [Uuid; 3],
    application: Uuid,
    operator: Caller,
}

impl Tree {
    fn grow(fixture: &TestService) -> Self {
        let path = [fixture.id(), fixture.id(), fixture.organisation];
        fixture.place(&path);
        let operator = fixture.account("templates.read templates.update deliveries.write");
        Self { path, application: fixture.id(), operator }
    }

    async fn save(&self, at: OverridePlace, subject: &str) -> Template {
        let answer = self.operator.templates().update_template(at.update(&source(subject))).await;
        answer.unwrap().into_inner().template.unwrap()
    }

    async fn delete(&self, at: OverridePlace) {
        self.operator.templates().delete_template(at.delete()).await.unwrap();
    }

    /// Returns the subject of an email about the last organisation of the tree and an application.
    async fn subject(&self, locale: &str, application: Option<Uuid>) -> String {
        self.mail(locale, application).await.subject
    }

    async fn mail(&self, locale: &str, application: Option<Uuid>) -> RenderMailResponse {
        self.render(self.request(locale, application)).await
    }

    fn request(&self, locale: &str, application: Option<Uuid>) -> RenderMailRequest {
        let name = TemplateName::InvitationNewUser;
        let variables = name.variables().iter();
        RenderMailRequest {
            template: NEW_USER.to_owned(),
            locale: locale.to_owned(),
            organisation_id: self.path[2].to_string(),
            organisation_path: self.path.iter().map(Uuid::to_string).collect(),
            application_id: application.map(|id| id.to_string()).unwrap_or_default(),
            variables: variables.map(|it| (it.name.to_owned(), it.sample().to_owned())).collect(),
            ..Default::default()
        }
    }

    async fn render(&self, request: RenderMailRequest) -> RenderMailResponse {
        self.operator.templates().render_mail(request).await.unwrap().into_inner()
    }
}

const BUILT_IN: &str = "Grace Hopper invites you to ABC Holdings";
const BUILT_IN_GERMAN: &str = "Grace Hopper lädt Sie zu ABC Holdings ein";

async fn the_latest_fifty_versions_can_be_read(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let tree = Tree::grow(&fixture);
    let leaf = at(tree.path[2]);
    for number in 1..=2 {
        let saved = tree.save(leaf, &format!("version {number}")).await;
        assert_eq!((saved.version, saved.etag), (number, format!("v{number}")));
    }
    tree.delete(leaf).await;
    for number in 4..=53 {
        tree.save(leaf, &format!("version {number}")).await;
    }
    let mut request = ListTemplateVersionsRequest {
        organisation_id: leaf.organisation.to_string(),
        template: NEW_USER.to_owned(),
        page_size: 30,
        order_by: "created_at desc".to_owned(),
        ..Default::default()
    };
    let mut numbers = Vec::new();
    for _ in 0..2 {
        let page = tree.operator.templates().list_template_versions(request.clone()).await;
        let page = page.unwrap().into_inner();
        numbers.extend(page.versions.iter().map(|it| it.version));
        request.page_token = page.next_page_token;
    }
    assert_eq!(request.page_token, "");
    assert_eq!(numbers, (4..=53).rev().collect::<Vec<_>>());

    let read = async |version| {
        let request = GetTemplateRequest { version, ..leaf.get() };
        tree.operator.templates().get_template(request).await
    };
    let old = read(7).await.unwrap().into_inner().template.unwrap();
    assert!(old.source.starts_with("Subject: version 7\n"), "{}", old.source);
    assert_eq!(reason(read(3).await), "TEMPLATE_NOT_FOUND");
    assert_eq!(reason(read(54).await), "TEMPLATE_NOT_FOUND");
    assert_eq!(violations(read(-1).await), ["version"]);

    tree.save(at(tree.path[0]), "from above").await;
    let inherited = async |version| {
        let request = GetTemplateRequest { inherited: true, version, ..leaf.get() };
        tree.operator.templates().get_template(request).await
    };
    let above = inherited(0).await.unwrap().into_inner().template.unwrap();
    assert!(above.source.starts_with("Subject: from above\n"), "{}", above.source);
    assert_eq!(above.etag, "");
    assert_eq!(violations(inherited(7).await), ["inherited"]);

    tree.delete(leaf).await;
    request.page_size = 1;
    let page = tree.operator.templates().list_template_versions(request).await.unwrap();
    let last = &page.into_inner().versions[0];
    assert_eq!((last.version, last.deleted), (54, true));
    assert!(!last.created_by.is_empty());
    let again = tree.operator.templates().delete_template(leaf.delete()).await;
    assert_eq!(reason(again), "TEMPLATE_NOT_FOUND");
}

async fn one_of_two_parallel_saves_is_refused(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let tree = Tree::grow(&fixture);
    let leaf = at(tree.path[2]);
    let none_yet = UpdateTemplateRequest { etag: "v1".to_owned(), ..leaf.update(&source("x")) };
    let answer = tree.operator.templates().update_template(none_yet).await;
    assert_eq!(reason(answer), "ETAG_MISMATCH");
    // `v0` stands for no override.
    let mut etag = "v0".to_owned();
    for _ in 0..=10 {
        let (mut one, mut two) = (tree.operator.templates(), tree.operator.templates());
        let update =
            |name: &str| UpdateTemplateRequest { etag: etag.clone(), ..leaf.update(&source(name)) };
        let answers =
            tokio::join!(one.update_template(update("one")), two.update_template(update("two")),);
        let mut reasons = [reason(answers.0), reason(answers.1)];
        reasons.sort_unstable();
        assert_eq!(reasons, ["ETAG_MISMATCH", "OK"]);
        let current = tree.operator.templates().get_template(leaf.get()).await.unwrap();
        etag = current.into_inner().template.unwrap().etag;
    }
    assert_eq!(etag, "v11");
    let stale = DeleteTemplateRequest { etag: "v1".to_owned(), ..leaf.delete() };
    let answer = tree.operator.templates().delete_template(stale).await;
    assert_eq!(reason(answer), "ETAG_MISMATCH");
}

async fn a_wrong_override_is_refused_with_the_lines_of_its_violations(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let tree = Tree::grow(&fixture);
    let leaf = at(tree.path[2]);
    let wrong = "Subject: {{ nobody }}\r\n\r\n<b>\r\n\r\n[x](javascript:y)\r\n";
    let update = tree.operator.templates().update_template(leaf.update(wrong)).await;
    let preview = PreviewTemplateRequest {
        organisation_id: leaf.organisation.to_string(),
        template: NEW_USER.to_owned(),
        source: wrong.to_owned(),
        ..Default::default()
    };
    let preview = tree.operator.templates().preview_template(preview).await;
    for refused in [update.map(|_| ()), preview.map(|_| ())] {
        let status = refused.unwrap_err();
        let violations_found = status.get_details_bad_request().unwrap().field_violations;
        assert!(violations_found.iter().all(|it| it.field == "source"));
        let lines: Vec<_> =
            violations_found.iter().map(|it| it.description.split(": ").next().unwrap()).collect();
        assert_eq!(lines, ["line 1", "line 3", "line 5"], "{violations_found:?}");
    }
    assert_eq!(tree.subject("en", None).await, BUILT_IN);

    let nothing = UpdateTemplateRequest::default();
    let answer = tree.operator.templates().update_template(nothing).await;
    assert_eq!(violations(answer), ["organisation_id", "template"]);
    let unknown = UpdateTemplateRequest {
        template: "lottery".to_owned(),
        application_id: "7".to_owned(),
        language: "de_AT".to_owned(),
        ..leaf.update(&source("x"))
    };
    let answer = tree.operator.templates().update_template(unknown).await;
    assert_eq!(violations(answer), ["application_id", "template", "language"]);
}

async fn a_preview_shows_an_unsaved_text_or_the_template_that_applies(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let tree = Tree::grow(&fixture);
    let preview = async |template: &str, language: &str, source: &str| {
        let request = PreviewTemplateRequest {
            organisation_id: tree.path[2].to_string(),
            template: template.to_owned(),
            language: language.to_owned(),
            source: source.to_owned(),
            ..Default::default()
        };
        tree.operator.templates().preview_template(request).await.unwrap().into_inner()
    };
    let mail =
        preview(NEW_USER, "en", "Subject: Dear {{ recipient_name }}\n\n[Go]({{ link }})").await;
    assert_eq!(mail.subject, "Dear Ada Lovelace");
    assert!(mail.text.starts_with("Go:\n\nhttps://"), "{}", mail.text);
    assert!(mail.html.contains(">Go</a>"), "{}", mail.html);
    assert_eq!(preview(NEW_USER, "de-AT", "").await.subject, BUILT_IN_GERMAN);
    tree.save(at(tree.path[0]), "of the root").await;
    assert_eq!(preview(NEW_USER, "en", "").await.subject, "of the root");
    for template in TemplateName::ALL {
        assert!(!preview(template.key(), "de", "").await.text.is_empty());
    }

    let branded = |colour: &str| PreviewTemplateRequest {
        organisation_id: tree.path[2].to_string(),
        template: NEW_USER.to_owned(),
        source: "Subject: Hello\n\n[Go]({{ link }})".to_owned(),
        colour: colour.to_owned(),
        logo: b"logo".to_vec(),
        ..Default::default()
    };
    let mut templates = tree.operator.templates();
    let html = templates.preview_template(branded("#0b5d4b")).await.unwrap().into_inner().html;
    assert!(html.contains("color:#0b5d4b") && html.contains("base64,bG9nbw=="), "{html}");
    assert_eq!(violations(templates.preview_template(branded("red")).await), ["colour"]);
}

async fn a_list_shows_the_origin_only_to_callers_who_may_see_it(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let tree = Tree::grow(&fixture);
    let [root, _, leaf] = tree.path;
    tree.save(OverridePlace { language: "it", ..at(root) }, "of the root").await;
    tree.save(at(root), "of the root").await;
    tree.save(OverridePlace { application: Some(tree.application), ..at(leaf) }, "of the leaf")
        .await;
    let list = async |who: &Caller, application: Option<Uuid>| {
        let request = ListTemplatesRequest {
            organisation_id: leaf.to_string(),
            application_id: application.map(|id| id.to_string()).unwrap_or_default(),
            ..Default::default()
        };
        who.templates().list_templates(request).await.unwrap().into_inner().templates
    };
    let person = fixture.person();
    let templates = list(&person, None).await;
    let names: Vec<_> = templates.iter().map(|it| it.template.as_str()).collect();
    assert_eq!(names, TemplateName::ALL.map(TemplateName::key));
    let first = &templates[0];
    assert_eq!((first.origin(), first.version), (Origin::Organisation, 1));
    assert_eq!(
        (first.organisation_id.as_str(), first.etag.as_str()),
        ("", ""),
        "not theirs to see"
    );
    assert_eq!(first.languages, ["de", "en", "es", "fr", "it"]);
    assert_eq!(templates[1].origin(), Origin::BuiltIn);
    assert!(templates.iter().all(|it| it.source.is_empty()));

    let got = person.templates().get_template(at(leaf).get()).await.unwrap().into_inner();
    assert_eq!(got.template.unwrap().organisation_id, "");

    fixture.allow("templates.read", root);
    let first = list(&person, None).await.remove(0);
    assert_eq!((first.organisation_id, first.etag), (root.to_string(), String::new()));
    let first = list(&person, Some(tree.application)).await.remove(0);
    assert_eq!((first.origin(), first.etag.as_str()), (Origin::Application, "v1"));
    assert_eq!(first.application_id, tree.application.to_string());

    // A single template has the same origin, and also its text.
    let got = person.templates().get_template(at(leaf).get()).await.unwrap();
    let got = got.into_inner().template.unwrap();
    assert_eq!((got.origin(), got.organisation_id), (Origin::Organisation, root.to_string()));
    assert_eq!(got.source, source("of the root"));
    let german = OverridePlace { language: "de-AT", ..at(leaf) };
    let got = person.templates().get_template(german.get()).await.unwrap().into_inner();
    let got = got.template.unwrap();
    assert_eq!((got.origin(), got.language.as_str()), (Origin::BuiltIn, "de"));
    assert!(got.source.starts_with("Subject: "));
}

/// Returns the answer of every call at one place.
async fn every_call(who: &Caller, at: OverridePlace) -> Vec<String> {
    let mut templates = who.templates();
    let list =
        ListTemplatesRequest { organisation_id: at.organisation.to_string(), ..Default::default() };
    let versions = ListTemplateVersionsRequest {
        organisation_id: at.organisation.to_string(),
        template: NEW_USER.to_owned(),
        ..Default::default()
    };
    let preview = PreviewTemplateRequest {
        organisation_id: at.organisation.to_string(),
        template: NEW_USER.to_owned(),
        source: source("x"),
        ..Default::default()
    };
    vec![
        reason(templates.list_templates(list).await),
        reason(templates.get_template(at.get()).await),
        reason(templates.list_template_versions(versions).await),
        reason(templates.preview_template(preview).await),
        reason(templates.update_template(at.update("rubbish")).await),
        reason(templates.delete_template(at.delete()).await),
    ]
}

async fn strangers_learn_nothing_and_readers_cannot_write(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let tree = Tree::grow(&fixture);
    let [root, middle, _] = tree.path;
    tree.save(at(root), "of the root").await;
    fixture.allow("templates.read", middle);
    let hidden = vec!["ORGANISATION_NOT_FOUND".to_owned(); 6];
    for stranger in [fixture.person(), fixture.account("deliveries.write deliveries.read")] {
        for place in [root, fixture.id(), Uuid::nil()] {
            assert_eq!(every_call(&stranger, at(place)).await, hidden);
        }
    }
    let refused = ["OK", "OK", "OK", "OK", "PERMISSION_MISSING", "PERMISSION_MISSING"];
    let reader = fixture.person();
    assert_eq!(every_call(&reader, at(middle)).await, refused);
    assert_eq!(every_call(&fixture.account("templates.read"), at(middle)).await, refused);
    assert_eq!(every_call(&fixture.account("templates.update"), at(root)).await[5], "OK");
    let asked = fixture.asked();
    assert!(asked.contains(&format!("Bearer {}", reader.token)), "in their own name");
}

async fn an_organisation_has_a_limit_of_overrides(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let tree = Tree::grow(&fixture);
    let leaf = tree.path[2];
    let database = &fixture.notification.database;
    let tx = database.begin().await.unwrap();
    for number in 0..MAX_OVERRIDES {
        let key = OverrideKey {
            organisation_id: leaf,
            application_id: Uuid::nil(),
            template: TemplateName::InvitationReminder,
            language: Locale::parse(&format!("aa-{number}")).unwrap().language(),
        };
        let (id, by) = (fixture.id(), fixture.id());
        let saved = NewVersion { id, source: None, by, now: kernel::Time::UNIX_EPOCH };
        save(&tx, &key, None, saved).await.unwrap();
    }
    tx.commit().await.unwrap();
    let answer = tree.operator.templates().update_template(at(leaf).update(&source("x"))).await;
    assert_eq!(reason(answer), "TEMPLATE_LIMIT_REACHED");
    // An application has its own limit, and an existing override can still be changed.
    tree.save(OverridePlace { application: Some(tree.application), ..at(leaf) }, "x").await;
    let known = UpdateTemplateRequest {
        template: "invitation-reminder".to_owned(),
        language: "aa-7".to_owned(),
        ..at(leaf).update(&source("x"))
    };
    tree.operator.templates().update_template(known).await.unwrap();
}

async fn only_successful_changes_are_published_with_their_author(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let tree = Tree::grow(&fixture);
    let here = OverridePlace { application: Some(tree.application), ..at(fixture.organisation) };
    let person = fixture.person();
    let mut templates = person.templates();
    templates.update_template(here.update(&source("first"))).await.unwrap();
    let stale = UpdateTemplateRequest { etag: "v9".to_owned(), ..here.update(&source("second")) };
    assert_eq!(reason(templates.update_template(stale).await), "ETAG_MISMATCH");
    assert!(templates.update_template(here.update("no template")).await.is_err());
    tree.delete(here).await;

    let changed = |version, by_service_account| TemplateChanged {
        organisation_id: fixture.organisation.to_string(),
        application_id: tree.application.to_string(),
        template: NEW_USER.to_owned(),
        language: "en".to_owned(),
        version,
        actor_id: String::new(),
        by_service_account,
    };
    for (key, expected) in [("updated", changed(1, false)), ("deleted", changed(2, true))] {
        let mut events: Vec<TemplateChanged> =
            fixture.events(&format!("notification.template.{key}.v1")).await;
        for event in &mut events {
            let actor = std::mem::take(&mut event.actor_id);
            assert!(kernel::parse_id(&actor).is_ok(), "{actor}");
        }
        assert_eq!(events, [expected]);
    }
}
