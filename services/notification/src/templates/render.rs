use api::notification::v1::{
    BatchRenderMailsRequest, BatchRenderMailsResponse, RenderMailRequest, RenderMailResponse,
    TranslatedValue,
};
use db::DbErr;
use kernel::Fields;
use languages::ENGLISH;
use service::{Caller, batch};

use super::fill;
use crate::{
    Notification,
    deliveries::require_worker,
    domain::{
        place::Place,
        template::{Language, Locale, Template, TemplateKey},
        variable::Variables,
    },
    engine::{self, Rendered},
    entity::template,
    error::Error,
};

/// Internal: emails in one `BatchRenderMails` call. Each can have half a megabyte, and a gRPC client takes four.
const MAX_MAILS: usize = 6;

/// Fills the template that applies, and returns the email with its sender.
///
/// Each variable is plain text, and is escaped for the place where it is shown. Only optional variables may be
/// missing, and unknown ones are refused. Every email needs this call, so it makes only one query.
///
/// Needs the scope `deliveries.write`.
pub(crate) async fn render_mail(
    notification: &Notification,
    caller: &Caller,
    request: RenderMailRequest,
) -> Result<RenderMailResponse, Error> {
    let mail = parse(notification, caller, request)?;
    batch::only(render_all(notification, &[mail]).await?)
}

/// Renders up to six emails, each as [`render_mail`] does.
pub(crate) async fn render_mails(
    notification: &Notification,
    caller: &Caller,
    request: BatchRenderMailsRequest,
) -> Result<BatchRenderMailsResponse, Error> {
    let BatchRenderMailsRequest { requests } = request;
    batch::require_at_most(&requests, MAX_MAILS)?;
    require_worker(caller)?;
    let (indices, mails) = batch::parse(requests, |request| parse(notification, caller, request));
    let outcomes = render_all(notification, &mails).await?;
    Ok(BatchRenderMailsResponse { responses: batch::responses(indices, outcomes) })
}

/// The values that decide which template and which sender apply to an email.
#[derive(PartialEq)]
struct TemplateSelector {
    place: Place,
    template: Template,
    reader: Language,
}

/// An email to render.
struct Mail {
    selector: TemplateSelector,
    variables: Variables,
    /// The variables for an English template, if they differ.
    in_english: Option<Variables>,
}

/// Returns an outcome for each email. Emails with the same selector share their query.
async fn render_all(
    notification: &Notification,
    mails: &[Mail],
) -> Result<Vec<Result<RenderMailResponse, Error>>, DbErr> {
    let database = notification.database.read();
    let mut chosen = Vec::new();
    let mut outcomes = Vec::with_capacity(mails.len());
    for Mail { selector, variables, in_english } in mails {
        let TemplateSelector { place, template, reader } = selector;
        let index = chosen.iter().position(|(known, _)| *known == selector).unwrap_or(chosen.len());
        if index == chosen.len() {
            let order = notification.engine.search_order(*template, reader);
            let found = template::find_applying_with_sender(database, place, *template, &order);
            chosen.push((selector, found.await?));
        }
        let (_, (found, settings)) = &chosen[index];
        let branding =
            notification.branding.recent(&notification.peers, place.organisation()).await;
        let filled = fill(&notification.engine, *template, reader, found.as_ref(), |language| {
            let in_english = in_english.as_ref().filter(|_| language.tag() == ENGLISH);
            let variables = in_english.unwrap_or(variables).clone();
            variables.complete(branding.platform_name(), branding.time_zone)
        });
        outcomes.push(filled.map(|Rendered { subject, text, html, language }| {
            let settings = settings.clone().unwrap_or_else(|| branding.default_sender());
            let sender = Some(notification.sender(settings));
            let logo_url = branding.logo.is_some().then_some("cid:logo@usher");
            let html = engine::brand(html, branding.colour, logo_url);
            let logo = branding.logo.unwrap_or_default();
            let language = language.tag().to_owned();
            RenderMailResponse { subject, text, html, sender, logo, language }
        }));
    }
    Ok(outcomes)
}

fn parse(
    notification: &Notification,
    caller: &Caller,
    request: RenderMailRequest,
) -> Result<Mail, Error> {
    let RenderMailRequest {
        template,
        locale,
        organisation_id,
        mut variables,
        organisation_path,
        application_id,
        mut english_variables,
        newer_variables,
    } = request;
    // Serves 0.6: its mailer sends the lists of roles by kind in this field.
    for (name, TranslatedValue { text, english }) in newer_variables {
        if english != text {
            english_variables.insert(name.clone(), english);
        }
        variables.insert(name, text);
    }
    let mut fields = Fields::default();
    let key = fields.read("template", TemplateKey::parse(&template));
    let locale = if locale.is_empty() { notification.engine.default_tag() } else { &locale };
    let locale = fields.read("locale", Locale::parse(locale));
    let place = Place::parse(&mut fields, &organisation_id, &organisation_path, &application_id);
    // The template decides which variables are required. If it is unknown, they are not checked.
    let template = key.as_ref().and_then(Template::find);
    let differs = !english_variables.is_empty();
    let in_english = differs.then(|| variables.clone().into_iter().chain(english_variables));
    let variables = template.and_then(|it| Variables::parse(&mut fields, it, variables));
    // A violation that both have is reported once.
    let in_english = in_english.filter(|_| variables.is_some());
    let in_english =
        in_english.and_then(|it| Variables::parse(&mut fields, template?, it.collect()));
    let (Some(locale), Some(place), true) = (locale, place, fields.violations().is_empty()) else {
        return Err(Error::Invalid(fields));
    };
    require_worker(caller)?;
    let (Some(template), Some(variables)) = (template, variables) else {
        return Err(Error::TemplateNotFound);
    };
    let selector = TemplateSelector { place, template, reader: locale.language() };
    Ok(Mail { selector, variables, in_english })
}

#[cfg(test)]
mod tests {
    use api::notification::v1::{Sender, UpdateSenderRequest};
    use html5gum::{Token, Tokenizer, emitters::default::DefaultEmitter};
    use testkit::TestInfra;

    use super::*;
    use crate::{
        domain::variable::{Kind, Variable},
        testing::{TestService, reason, violations},
    };

    testkit::on_both_databases!(
        #[long_on_postgres]
        a_mail_shows_every_variable_in_both_parts,
        #[long_on_postgres]
        a_mail_reads_well_without_the_optional_variables,
        #[long_on_postgres]
        an_invitation_promises_no_entry_or_new_account,
        #[long_on_postgres]
        a_quotation_keeps_its_lines_and_is_marked_in_both_parts,
        #[long_on_postgres]
        each_of_the_four_outcomes_has_its_own_subject,
        #[long_on_sqlite]
        t09_html_in_a_value_stays_text,
        #[long_on_sqlite]
        t09_a_value_stays_on_its_line,
        a_locale_falls_back_to_its_language_and_then_to_english,
        #[long_on_postgres]
        every_missing_or_wrong_variable_is_named_at_once,
        #[long_on_postgres]
        strangers_and_unknown_templates_are_refused,
        #[long_on_postgres]
        each_mail_of_a_batch_is_the_same_as_alone,
        #[long_on_postgres]
        an_email_has_the_platform_name_and_the_time_zone_of_its_organisation,
    );

    async fn an_email_has_the_platform_name_and_the_time_zone_of_its_organisation(
        test_infra: TestInfra,
    ) {
        let fixture = TestService::set(test_infra).await;
        fixture.brand("Northfield ID", "Europe/London");
        let invitation = render(&fixture, request(Template::InvitationNewUser, "en")).await;
        assert!(invitation.text.contains("until 3 June 2026, 13:00 BST"), "{}", invitation.text);

        let mut security = requests();
        security.retain_mut(|(_, request)| request.variables.remove("platform_name").is_some());
        assert_eq!(security.len(), 2 * 18);
        for (_, request) in security {
            let mail = render(&fixture, request).await;
            assert!(mail.subject.contains("Northfield ID"), "{}", mail.subject);
            assert!(mail.text.contains("ada@example.com"), "{}", mail.text);
            assert_eq!(mail.sender.unwrap().display_name, "Northfield ID");
        }
    }

    async fn each_mail_of_a_batch_is_the_same_as_alone(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        let organisation_id = fixture.organisation.to_string();
        let sender = Some(Sender { display_name: "ABC".to_owned(), ..Default::default() });
        let update = UpdateSenderRequest {
            organisation_id: organisation_id.clone(),
            sender,
            ..Default::default()
        };
        fixture.person().senders().update_sender(update).await.unwrap();
        let first = request(Template::ALL[0], "en");
        let mut requests = vec![
            RenderMailRequest::default(),
            first.clone(),
            RenderMailRequest { organisation_id, ..first.clone() },
            with(&first, "recipient_name", "Eve"),
            request(Template::ALL[0], "de"),
            request(Template::ALL[1], "en"),
        ];
        let mut mailer = fixture.account("deliveries.write").templates();
        let together =
            mailer.batch_render_mails(BatchRenderMailsRequest { requests: requests.clone() });
        let mut together = together.await.unwrap().into_inner().responses;
        assert_eq!(together.len(), 5);
        for (index, request) in (0..).zip(&requests).skip(1) {
            assert_eq!(
                together.remove(&index),
                Some(render(&fixture, request.clone()).await),
                "{index}"
            );
        }
        requests.push(first);
        assert_eq!(
            violations(mailer.batch_render_mails(BatchRenderMailsRequest { requests }).await),
            ["requests"]
        );
    }

    /// Returns a request for each template in each language, with every variable.
    fn requests() -> Vec<(Template, RenderMailRequest)> {
        let both = |template| ["en", "de"].map(|locale| (template, request(template, locale)));
        Template::ALL.into_iter().flat_map(both).collect()
    }

    fn request(template: Template, locale: &str) -> RenderMailRequest {
        RenderMailRequest {
            template: template.key().to_owned(),
            locale: locale.to_owned(),
            organisation_id: "01890a5d-ac96-774b-bcce-b302099a8057".to_owned(),
            variables: template
                .variables()
                .iter()
                .map(|it| (it.name.to_owned(), it.sample().to_owned()))
                .collect(),
            ..Default::default()
        }
    }

    fn with(request: &RenderMailRequest, name: &str, text: &str) -> RenderMailRequest {
        let mut request = request.clone();
        request.variables.insert(name.to_owned(), text.to_owned());
        request
    }

    async fn render(fixture: &TestService, request: RenderMailRequest) -> RenderMailResponse {
        let mut mailer = fixture.account("deliveries.write").templates();
        mailer.render_mail(request).await.unwrap().into_inner()
    }

    async fn refused(fixture: &TestService, request: RenderMailRequest) -> Vec<String> {
        let mut mailer = fixture.account("deliveries.write").templates();
        violations(mailer.render_mail(request).await)
    }

    /// A page as a browser reads it: its tags, what it shows, and where its links lead.
    #[derive(Default)]
    struct Page {
        tags: Vec<String>,
        text: String,
        links: Vec<String>,
    }

    fn read(html: &str) -> Page {
        let mut emitter = DefaultEmitter::default();
        emitter.naively_switch_states(true);
        let mut page = Page::default();
        let words = |bytes: &[u8]| String::from_utf8(bytes.to_vec()).unwrap();
        for token in Tokenizer::new_with_emitter(html, emitter) {
            match token.unwrap() {
                Token::StartTag(tag) => {
                    let mut read = words(&tag.name);
                    for (name, value) in tag.attributes {
                        let (name, value) = (words(&name), words(&value.value));
                        match name.as_str() {
                            "href" => page.links.push(value),
                            _ => read += &format!(" {name}={value}"),
                        }
                    }
                    page.tags.push(read);
                }
                Token::EndTag(tag) => page.tags.push(format!("/{}", words(&tag.name))),
                Token::String(text) => page.text += &words(&text.value),
                Token::Doctype(_) => {}
                other => panic!("neither tag nor text: {other:?}"),
            }
        }
        page
    }

    /// Returns the variables that an email shows if it gets all. An invitation has `roles` only in reserve.
    fn shown_variables(template: Template) -> impl Iterator<Item = &'static Variable> {
        let all = template.variables();
        let names_roles_apart = all.iter().any(|variable| variable.name == "application_roles");
        all.iter().filter(move |variable| !(names_roles_apart && variable.name == "roles"))
    }

    async fn a_mail_shows_every_variable_in_both_parts(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        for (template, request) in requests() {
            let locale = request.locale.clone();
            let RenderMailResponse { subject, text, html, .. } = render(&fixture, request).await;
            assert!(!subject.is_empty());
            let page = read(&html);
            assert!(page.tags.contains(&format!("html lang={locale}")), "{html}");
            let links = template.variables().iter().filter(|it| it.kind == Kind::Link);
            let links: Vec<_> = links.map(Variable::sample).collect();
            assert_eq!(page.links, links, "a button");
            for link in links {
                assert!(text.lines().any(|line| line == link), "a line of its own: {text}");
            }
            for variable in shown_variables(template) {
                let expected = match (variable.name, locale.as_str()) {
                    ("begins_at", "en") => "2 June 2026, 12:00 UTC",
                    ("begins_at", _) => "02.06.2026, 12:00 Uhr (UTC)",
                    ("expires_at", "en") => "3 June 2026, 12:00 UTC",
                    ("expires_at", _) => "03.06.2026, 12:00 Uhr (UTC)",
                    ("due_at", "en") => "4 June 2026, 12:00 UTC",
                    ("due_at", _) => "04.06.2026, 12:00 Uhr (UTC)",
                    ("changed_at" | "signed_in_at" | "settled_at", "en") => {
                        "1 June 2026, 12:00 UTC"
                    }
                    ("changed_at" | "signed_in_at" | "settled_at", _) => {
                        "01.06.2026, 12:00 Uhr (UTC)"
                    }
                    ("undecidable", "en") => "Nobody can decide",
                    ("undecidable", _) => "Noch kann niemand",
                    ("confirms_address", "en") => "is not confirmed yet",
                    ("confirms_address", _) => "noch nicht bestätigt",
                    ("moved", "en") => "You have been moved",
                    ("moved", _) => "hierher versetzt",
                    ("added", "en") => "was added",
                    ("added", _) => "hinzugefügt",
                    ("linked" | "unlinked", "en") => "sign-in methods have changed",
                    ("linked" | "unlinked", _) => "Anmeldemethoden wurden geändert",
                    // The email names one change, the first one.
                    (
                        "removed" | "phone_changed" | "codes_renewed" | "code_used" | "all_removed",
                        _,
                    ) => "",
                    ("outcome", "en") => "rejected",
                    ("outcome", _) => "abgelehnt",
                    _ => variable.sample(),
                };
                for line in expected.lines() {
                    assert!(text.contains(line), "{line:?} is not in {text}");
                    assert!(page.text.contains(line), "{line:?} is not in {html}");
                }
            }
        }
    }

    async fn a_mail_reads_well_without_the_optional_variables(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        for (template, mut request) in requests() {
            for variable in template.variables().iter().filter(|variable| !variable.is_required) {
                request.variables.insert(variable.name.to_owned(), " ".to_owned());
            }
            let empty = render(&fixture, request.clone()).await;
            let is_required = |name: &String| {
                template.variables().iter().any(|it| it.is_required && it.name == *name)
            };
            request.variables.retain(|name, _| is_required(name));
            assert_eq!(render(&fixture, request).await, empty);
            let visible = read(&empty.html).text;
            for gap in ["  ", " ,", " .", ": \n", "\n\n\n", ">", "{", "}"] {
                assert!(!empty.text.contains(gap), "{gap:?} is in {}", empty.text);
            }
            for gap in ["  ", " ,", " .", "{", "}"] {
                assert!(!visible.contains(gap), "{gap:?} is in {visible}");
            }
        }
        let mut request = request(Template::InvitationNewUser, "en");
        request.variables.retain(|name, _| {
            ["organisation_name", "roles", "link", "expires_at"].contains(&name.as_str())
        });
        let mail = render(&fixture, request).await;
        assert_eq!(mail.subject, "You are invited to ABC Holdings");
        let begins = "You are invited to ABC Holdings\n\nHello,\n\nYou are invited to join ABC Holdings.\n\n\
             Your role: Teacher, Approver\n\nTo accept, open this link.";
        assert!(mail.text.starts_with(begins), "{}", mail.text);
    }

    /// People who use SSO, need approval or start later get this email too.
    async fn an_invitation_promises_no_entry_or_new_account(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        for template in [Template::InvitationNewUser, Template::InvitationReminder] {
            for (locale, wait, account) in [
                ("en", "approval or a start date", "account"),
                ("de", "Genehmigung oder ein Startdatum", "Konto"),
            ] {
                let text = render(&fixture, request(template, locale)).await.text;
                assert!(text.contains(wait) && !text.contains(account), "{text}");
            }
        }
    }

    async fn a_quotation_keeps_its_lines_and_is_marked_in_both_parts(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        for (template, request) in requests() {
            let quotation = template.variables().iter().find(|it| it.kind == Kind::Quotation);
            let Some(Variable { name, .. }) = quotation else { continue };
            let mail = render(&fixture, with(&request, name, "One\r\n& all\r\n\r\n<b>")).await;
            assert!(mail.text.contains("\n\n> One\n> & all\n>\n> <b>\n\n"), "{}", mail.text);
            let quoted =
                ">One<br>\n&amp; all</p>\n<p style=\"margin:0 0 8px;\">&lt;b&gt;</p>\n</block";
            assert!(mail.html.contains(quoted), "{}", mail.html);
            // Empty lines cost no fuel.
            let long = format!("a{}b", "\n".repeat(1_998));
            assert!(render(&fixture, with(&request, name, &long)).await.text.contains("\n> b\n"));
        }
    }

    async fn each_of_the_four_outcomes_has_its_own_subject(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        for template in [Template::AccessRequestDecided, Template::AccessRequestSettled] {
            for locale in ["en", "de"] {
                let request = request(template, locale);
                let mut subjects = Vec::new();
                for outcome in ["approved", "rejected", "expired", "withdrawn"] {
                    subjects
                        .push(render(&fixture, with(&request, "outcome", outcome)).await.subject);
                }
                subjects.sort_unstable();
                subjects.dedup();
                assert_eq!(subjects.len(), 4, "{subjects:?}");
                let wrong = with(&request, "outcome", "pending");
                assert_eq!(refused(&fixture, wrong).await, ["variables[outcome]"]);
            }
        }
    }

    /// The tags are the same with every value, so no tag comes from a value.
    async fn t09_html_in_a_value_stays_text(test_infra: TestInfra) {
        const ATTACKS: [&str; 20] = [
            r#"</title></p><script>alert(1)</script><a href="https://evil.example">x</a>"#,
            r#"" onclick='y' style="x"#,
            "{{ link }}{% raw %}{# x",
            "</strong></blockquote></td><!-- x",
            "&lt;img src=x onerror=alert(1)&gt;",
            "[x](https://evil.example)",
            "](https://evil.example) [y",
            "![x](https://evil.example/x.png)",
            "<https://evil.example>",
            "<eve@evil.example>",
            "**x** __y__ *z* _z_",
            "**",
            "`x` ```",
            "# x",
            "- x",
            "1. x",
            "2",
            "> x",
            "    x",
            "&#60;b&#62; &copy; \\",
        ];
        let fixture = TestService::set(test_infra).await;
        // In the main suite, each variable gets the next three attacks.
        let mut attacks = ATTACKS.into_iter().cycle();
        for (template, request) in requests() {
            let harmless = read(&render(&fixture, request.clone()).await.html);
            for variable in shown_variables(template) {
                for attack in attacks.by_ref().take(testkit::size(3, ATTACKS.len())) {
                    let given = match variable.kind {
                        Kind::Line => attack.to_owned(),
                        Kind::Quotation => format!("{attack}\n{attack}"),
                        Kind::Link => format!("https://a.example/{}", attack.replace(' ', "")),
                        Kind::Timestamp | Kind::Outcome | Kind::Flag | Kind::Code => continue,
                    };
                    let mail = render(&fixture, with(&request, variable.name, &given)).await;
                    let page = read(&mail.html);
                    assert_eq!(page.tags, harmless.tags, "{}: {}", variable.name, mail.html);
                    match variable.kind {
                        Kind::Link => {
                            let links = harmless
                                .links
                                .iter()
                                .map(|it| it.replace(variable.sample(), &given));
                            assert_eq!(page.links, Vec::from_iter(links));
                        }
                        _ => assert_eq!(page.links, harmless.links),
                    }
                    for line in given.lines().map(str::trim) {
                        assert!(page.text.contains(line), "the HTML shows it as it is: {line}");
                        assert!(mail.text.contains(line), "the text shows it as it is: {line}");
                    }
                }
            }
        }
    }

    /// No text that a person writes can add a header, or look like the email's own text.
    async fn t09_a_value_stays_on_its_line(test_infra: TestInfra) {
        const ENDS: [&str; 7] = ["\r\n", "\n", "\r", "\0", "\u{85}", "\u{2028}", "\u{2029}"];
        let fixture = TestService::set(test_infra).await;
        // In the main suite, each variable gets the next two line ends.
        let mut ends = ENDS.into_iter().cycle();
        for (template, request) in requests() {
            let harmless = render(&fixture, request.clone()).await;
            for variable in template.variables() {
                let path = format!("variables[{}]", variable.name);
                for end in ends.by_ref().take(testkit::size(2, ENDS.len())) {
                    let given = format!("https://a.example{end}Bcc: eve@evil.example");
                    let hostile = with(&request, variable.name, &given);
                    if variable.kind != Kind::Quotation {
                        assert_eq!(refused(&fixture, hostile).await, [path.as_str()], "{end:?}");
                        continue;
                    }
                    let mail = render(&fixture, hostile).await;
                    assert_eq!(mail.subject, harmless.subject);
                    let mut lines = mail.text.split(['\n', '\r', '\u{85}', '\u{2028}', '\u{2029}']);
                    assert!(lines.all(|line| line.starts_with("> ") || !line.contains("eve@")));
                }
            }
        }
    }

    async fn a_locale_falls_back_to_its_language_and_then_to_english(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        for (locale, greeting) in [
            ("de-AT", "Guten Tag"),
            ("de", "Guten Tag"),
            ("fr-CA", "Bonjour"),
            ("it", "Hello"),
            ("", "Hello"),
        ] {
            let mail = render(&fixture, request(Template::InvitationNewUser, locale)).await;
            assert!(mail.text.contains(greeting), "{locale}: {}", mail.text);
        }
    }

    async fn every_missing_or_wrong_variable_is_named_at_once(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        assert_eq!(
            refused(&fixture, RenderMailRequest::default()).await,
            ["template", "organisation_id"],
        );
        for (template, request) in requests() {
            let nothing = RenderMailRequest { variables: [].into(), ..request.clone() };
            let needed = template.variables().iter().filter(|variable| variable.is_required);
            let paths: Vec<_> = needed.map(|it| format!("variables[{}]", it.name)).collect();
            assert_eq!(refused(&fixture, nothing).await, paths);
            let unknown = with(&request, "recipients_name", "Ada");
            assert_eq!(refused(&fixture, unknown).await, ["variables"]);
        }
        let mut wrong = request(Template::InvitationNewUser, "en");
        for (name, text) in [
            ("link", "javascript:alert(1)"),
            ("expires_at", "tomorrow"),
            ("roles", &"x".repeat(2_001)),
            ("Roles", ""),
        ] {
            wrong = with(&wrong, name, text);
        }
        assert_eq!(
            refused(&fixture, wrong).await,
            ["variables[roles]", "variables[link]", "variables[expires_at]", "variables"],
        );
        let mut many = request(Template::InvitationNewUser, "en");
        many.variables.extend((0..25).map(|n| (format!("more_{n}"), String::new())));
        assert_eq!(refused(&fixture, many).await, ["variables"]);
    }

    async fn strangers_and_unknown_templates_are_refused(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        let known = request(Template::InvitationNewUser, "en");
        let unknown = RenderMailRequest { template: "lottery".to_owned(), ..known.clone() };
        let mut mailer = fixture.account("deliveries.write").templates();
        assert_eq!(reason(mailer.render_mail(unknown.clone()).await), "TEMPLATE_NOT_FOUND");
        for request in [known, unknown] {
            let stranger =
                fixture.account("deliveries.read").templates().render_mail(request).await;
            assert_eq!(reason(stranger), "SCOPE_MISSING");
        }
    }
}
