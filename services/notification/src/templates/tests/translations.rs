//! Tests of emails in added and reworded languages.

use std::fs;

use languages::Languages;

use super::*;

testkit::on_both_databases!(
    #[long_on_postgres]
    an_english_override_hides_a_translation_and_is_wholly_english,
    an_operators_email_applies_unless_it_is_broken,
);

async fn an_english_override_hides_a_translation_and_is_wholly_english(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let tree = Tree::grow(&fixture);
    let [root, _, leaf] = tree.path;
    let hidden = async || {
        let request =
            ListTemplatesRequest { organisation_id: leaf.to_string(), ..Default::default() };
        let list = tree.operator.templates().list_templates(request).await.unwrap();
        list.into_inner().templates.remove(0).hidden_translations.join(" ")
    };
    let mut request = tree.request("fr-CA", None);
    request.variables.insert("roles".to_owned(), "Membre".to_owned());
    request.english_variables.insert("roles".to_owned(), "Member".to_owned());
    assert_eq!(tree.render(request.clone()).await.language, "fr");
    assert_eq!(hidden().await, "");

    let text = "Subject: {{ roles }}, {{ expires_at }}\n\n[Go]({{ link }})\n";
    for (place, subject, still_hidden) in [
        (at(leaf), "Member, 3 June 2026", "es fr"),
        (OverridePlace { language: "fr", ..at(root) }, "Membre, 3", "es"),
    ] {
        tree.operator.templates().update_template(place.update(text)).await.unwrap();
        let mail = tree.render(request.clone()).await;
        assert_eq!(mail.language, place.language);
        assert!(mail.subject.starts_with(subject), "{}", mail.subject);
        assert_eq!(mail.subject.contains("juin"), place.language == "fr");
        assert_eq!(mail.html.contains("If the button"), place.language == "en");
        assert_eq!(hidden().await, still_hidden);
        for language in ["en", "de", "it", "es", "fr"] {
            let request = OverridePlace { language, ..at(leaf) }.get();
            let answer = tree.operator.templates().get_template(request).await.unwrap();
            let source = answer.into_inner().template.unwrap().hidden_source;
            assert_eq!(!source.is_empty(), still_hidden.contains(language), "{language}");
            assert!(!source.contains("Hello"), "{source}");
        }
    }

    // Serves 0.6: its mailer sends some variables in a field of their own.
    let roles = TranslatedValue { text: "Invité".to_owned(), english: "Guest".to_owned() };
    request.newer_variables.insert("roles".to_owned(), roles);
    assert!(tree.render(request.clone()).await.subject.starts_with("Invité, 3"));

    request.english_variables.insert("link".to_owned(), "no address".to_owned());
    let refused = tree.operator.templates().render_mail(request).await;
    assert_eq!(violations(refused), ["variables[link]"]);
}

async fn an_operators_email_applies_unless_it_is_broken(test_infra: TestInfra) {
    // The sandbox could fill this one, but the checks refuse it.
    let computed = source("{{ 1 + 1 }}");
    let conditional = "Subject: Croeso\n\n\
        {% if inviter_name and not application_name %}x{% else %}[Go]({{ link }}){% endif %}\n";
    let folder = tempfile::tempdir().unwrap();
    for (tag, text) in [
        ("en", source("Join the school")),
        ("de", computed.clone()),
        ("it", source("{{ gone }}")),
        ("cy", conditional.to_owned()),
        ("pt-BR", source("Convite")),
    ] {
        let path = folder.path().join(tag);
        fs::create_dir_all(path.join("emails")).unwrap();
        fs::write(path.join("language.ftl"), format!("language-name = {tag}\n")).unwrap();
        fs::write(path.join("emails/invitation-new-user.md"), text).unwrap();
    }
    let mut fixture = TestService::set(test_infra).await;
    fixture.restart_with_languages(Languages::load(Some(folder.path()))).await;
    let tree = Tree::grow(&fixture);
    for (locale, language, subject) in [
        ("en", "en", "Join the school"),
        ("de", "de", BUILT_IN_GERMAN),
        ("it", "en", "Join the school"),
        ("cy-GB", "cy", "Croeso"),
        ("pt", "pt-BR", "Convite"),
    ] {
        let mail = tree.mail(locale, None).await;
        assert_eq!(mail.subject, subject);
        assert!(mail.html.contains(&format!("<html lang=\"{language}\">")), "{}", mail.html);
    }

    let mut hides_its_link = tree.request("cy", None);
    hides_its_link.variables.remove("application_name");
    assert_eq!(tree.render(hides_its_link).await.subject, "Join the school");

    tree.save(OverridePlace { language: "pt-BR", ..at(tree.path[0]) }, "Nosso").await;
    assert_eq!(tree.subject("pt", None).await, "Nosso");

    assert!(crate::check_email(NEW_USER, conditional).is_empty());
    assert_eq!(crate::check_email(NEW_USER, &computed)[0].0, 1);
    assert_eq!(crate::check_email("lottery", conditional).len(), 1);
}
