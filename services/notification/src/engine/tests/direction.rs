//! Tests of values and emails that are written from right to left.

use super::*;

fn invitation(name: &'static str, value: Value) -> Rendered {
    let mut variables = Variables::samples(INVITATION);
    variables.0.insert(name, value);
    let (email, _) = engine().defaults(INVITATION, &language("en")).remove(0);
    engine().render_override(&email.source, &language("en"), &variables).unwrap()
}

#[test]
fn a_name_is_isolated_in_each_part_of_a_mail() {
    let mail = invitation("organisation_name", Value::Line("בית (2)".to_owned()));
    assert_eq!(mail.subject, "Grace Hopper invites you to \u{2068}בית (2)\u{2069}");
    assert!(mail.text.contains("at \u{2068}בית (2)\u{2069} as"), "{}", mail.text);
    assert!(mail.html.contains("<strong><bdi>בית (2)</bdi></strong>"), "{}", mail.html);
}

#[test]
fn a_quoted_paragraph_has_its_own_direction() {
    let mail = invitation("personal_message", Value::Quotation("שלום!\n\nHello!".to_owned()));
    assert!(mail.html.contains(" dir=\"auto\">שלום!</p>"), "{}", mail.html);
    assert_eq!(mail.html.matches("dir=").count(), 1);
    assert!(mail.text.contains("\n> שלום!\n"), "{}", mail.text);
}

#[test]
fn a_link_gets_no_marks() {
    let mail = invitation("link", Value::Line("https://a.example/בית".to_owned()));
    assert!(mail.text.contains("\nhttps://a.example/בית\n"), "{}", mail.text);
    assert!(!mail.html.contains("<bdi>"), "{}", mail.html);
}

#[test]
fn an_email_from_right_to_left_is_mirrored_but_its_values_are_not() {
    let folder = tempfile::tempdir().unwrap();
    std::fs::create_dir(folder.path().join("he")).unwrap();
    let messages = "language-name = עברית\nlanguage-direction = rtl\n";
    std::fs::write(folder.path().join("he/language.ftl"), messages).unwrap();
    let engine = Engine::load(Languages::load(Some(folder.path()))).unwrap();
    let render = |template| {
        let (email, _) = engine.defaults(template, &language("en")).remove(0);
        engine
            .render_override(&email.source, &language("he"), &Variables::samples(template))
            .unwrap()
    };
    let html = render(INVITATION).html;
    for expected in [
        "<html lang=\"he\" dir=\"rtl\">",
        // Webmail drops the `html` element.
        "<td dir=\"rtl\"",
        "border-right:4px",
        "dir=\"auto\">Welcome aboard",
        "<bdi>ABC Holdings</bdi>",
        "<span dir=\"ltr\">https:",
    ] {
        assert!(html.contains(expected), "{expected} is not in {html}");
    }
    assert!(render(Template::SignInCode).text.contains("\n482916\n"));
}
