//! No long chain overflows the stack of a parser.
//!
//! The chains go to the real program, so each is read behind its guards, and on the stack that production has.

mod parser;

use parser::{Parser, Scene};

/// Returns a construct that is opened and closed `count` times.
fn nested(open: &str, inner: &str, close: &str, count: usize) -> String {
    [&open.repeat(count), inner, &close.repeat(count)].concat()
}

/// Returns each chain with its parser, and words of the answer that show how far it has come.
#[rustfmt::skip]
fn chains() -> Vec<(Parser, Vec<u8>, &'static str)> {
    use Parser::*;
    let branches = |count| format!("{{%if link%}}{}{{%endif%}}", "\n{%elif link%}".repeat(count));
    let condition = |text: String| format!("{{%if {text} link%}}{{%endif%}}");
    let expression = |link: &str| format!("{{{{ link{} }}}}", link.repeat(60_000 / link.len()));
    let tables = |parts: usize| nested(&format!("a{}={{", ".a".repeat(parts - 1)), "", "}", 80);
    let phrase = "{% if link %}x{{ link }}{% else %}x{Link}x{Link}{% endif %}";
    let report = "Content-Type: multipart/report; boundary=b\n\n--b\nContent-Type: message/delivery-status\n\n";
    let long_tag = "line 5: expected a variable or condition of at most 512 bytes";

    let mut texts = vec![
        (Template, branches(4_000), "line 105: expected at most 100 `if`"),
        (SavedTemplate, branches(4_000), "line 105: expected at most 100 `if`"),
        (SavedTemplate, branches(99), "Ok("),
        (Template, "{%if link%}".repeat(5_000), "line 5: expected at most 100 `if`"),
        (Template, "{%else%}".repeat(7_000), "line 5: expected at most 100 `if`"),
        (Template, branches(1).repeat(1_000), "Ok("),
        // The deepest trees that are allowed.
        (Template, nested("{%if link%}", &condition("not ".repeat(126)), "{%endif%}", 99), "Ok("),
        (Template, nested("{%if link%}", &condition("''or".repeat(126)), "{%endif%}", 99), "Ok("),
        (Template, condition("not ".repeat(15_000)), long_tag),
        (Template, condition("link and ".repeat(7_000)), long_tag),
        (Template, condition("link==".repeat(10_000)), long_tag),
        (Template, condition("(".repeat(500)), "expected a condition of variables"),
        (Template, "{#a#}".repeat(12_000), "Ok("),
        (Template, ">".repeat(60_000), "expected less nesting"),
        (Template, "- ".repeat(30_000), "expected less nesting"),
        (Template, nested("*a ", "a", " a*", 10_000), "expected less nesting"),
        (Template, nested("[", "a", "]", 30_000), "Ok("),
        (Template, nested("![", "a", "](a)", 10_000), "pictures are not allowed"),
        (Template, "[a](".repeat(15_000), "a link is not complete"),
        (Template, "<a ".repeat(20_000), "Ok("),
        (Fields, format!("{{% if link %}}{}", "{{link}}\n\n".repeat(500)), "too long to be edited"),
        (Fields, format!("{{% if link %}}{}", "{{link}}\n\n".repeat(99)), "Changed x{{ link }}"),
        // The source of each phrase has the words of the others twice.
        (Fields, phrase.repeat(50), "Changed {% if link %}x"),
        (Json, nested("[", "", "]", 30_000), "BODY_MALFORMED"),
        (Json, nested(r#"{"a":"#, "1", "}", 9_000), "BODY_MALFORMED"),
        (Json, nested(r#"{"a":"#, "1", "}", 127), "INVALID_ARGUMENT"),
        (JwtHeader, nested(r#"{"a":["#, "", "]}", 350), "TOKEN_INVALID"),
        (ScimFilter, nested("(", "active eq true", ")", 1_000), "invalidFilter"),
        (ScimFilter, nested("not(", "active eq true", ")", 400), "invalidFilter"),
        (ScimFilter, nested("a[", "active eq true", "]", 600), "invalidFilter"),
        (ScimFilter, "a pr or ".repeat(250) + "a pr", "invalidFilter"),
        (ScimFilter, "active eq true and ".repeat(100) + "active eq true", "totalResults"),
        (ScimPath, format!("emails[{}]", nested("not(", "a pr", ")", 400)), "invalidFilter"),
        (ScimPath, nested("emails[", "a pr", "]", 100_000), "invalidFilter"),
        (ScimBody, nested(r#"{"a":"#, "1", "}", 40_000), "invalidSyntax"),
        (ScimBody, nested(r#"{"urn:ietf:params:scim:schemas:core:2.0:User":"#, "{}", "}", 126), "userName"),
        (LdapFilter, nested("(!", "(a=b)", ")", 600), "a filter such as"),
        (LdapFilter, nested("(&", "(a=b)", ")", 99), "people"),
        (Bounce, "Content-Type: message/rfc822\n\n".repeat(30_000), "Ok("),
        (Bounce, "Content-Type: multipart/mixed; boundary=b\n\n--b\n".repeat(20_000), "Ok("),
        (Bounce, format!("Content-Type: a/b {}\n\n", nested("(", "", ")", 2_000)), "Ok("),
        (Bounce, format!("{report}Diagnostic-Code: a{}", "\n (a".repeat(200_000)), "Ok("),
        (Csv, nested("\"", "ada@example.com", "\"", 30_000), "Ok("),
        (Csv, nested("<", "ada@example.com", ">", 30_000), "Ok("),
        (Csv, nested("(", "ada@example.com", ")", 900), "Ok("),
        (Csv, ",".repeat(60_000) + "ada@example.com", "Ok("),
        (Workbook, nested("<a>", "", "</a>", 20_000), "Ok("),
        (Workbook, format!("<c t='inlineStr'><is>{}</is></c>", nested("<r>", "", "</r>", 20_000)), "Ok("),
        (Workbook, format!("<c><f>{}</f></c>", nested("(", "", ")", 50_000)), "Ok("),
        (Workbook, format!("<c{}/>", " a=''".repeat(20_000)), "Ok("),
        (Saml, nested("<a>", "", "</a>", 19_000), "nested too deeply"),
        (Fluent, nested("{", "\"a\"", "}", 8_000), "80 pairs of brackets"),
        (Fluent, nested("{", "\"a\"", "}", 80), "language.ftl"),
        (Fluent, nested("{ 1 ->\n *[one] ", "a", "\n }", 80), "language.ftl"),
        (Fluent, format!("{{{}}}", nested("A(", "", ")", 79)), "functions are not supported"),
        (KeycloakRealm, nested(r#"{"name":"a","subGroups":["#, "", "]}", 20_000), "recursion limit"),
        (KeycloakRealm, nested(r#"{"name":"a","subGroups":["#, "", "]}", 62), "no rows"),
    ];
    for link in ["|a", ".a", "[0]", "()", "+1", "~a", ",a", " is a", " if a else a"] {
        texts.push((Template, expression(link), long_tag));
    }
    for (parser, unknown) in [(ApplyFile, "not known"), (Settings, "no such setting"), (Mapping, "unknown field")] {
        texts.extend([
            (parser, format!("a={}", nested("[", "", "]", 20_000)), "recurs"),
            (parser, nested("a={", "", "}", 20_000), "recurs"),
            (parser, tables(79), "a key of at most 10 parts"),
            (parser, tables(10), unknown),
        ]);
    }

    let cbor = |head: &[u8], count| [head.repeat(count), vec![0]].concat();
    // Each value has a length of four bytes, which covers all values behind it.
    let ber = |count: u32| {
        let headers = (0..count).rev().map(|behind| [&[0x30, 0x84], &(behind * 6).to_be_bytes()[..]].concat());
        headers.flatten().collect()
    };
    let mut chains = vec![
        (PasskeyStatement, b"\xa0".to_vec(), "Ok("),
        // Arrays, maps, tags, and arrays without a length.
        (PasskeyStatement, cbor(b"\x81", 10_000), "passkey"),
        (PasskeyStatement, cbor(b"\xa1\x00", 5_000), "passkey"),
        (PasskeyStatement, cbor(b"\xc6", 10_000), "passkey"),
        (PasskeyStatement, cbor(b"\x9f", 10_000), "passkey"),
        (LdapAnswer, ber(100_000), "DIRECTORY_UNAVAILABLE"),
    ];
    chains.extend(texts.into_iter().map(|(parser, text, words)| (parser, text.into(), words)));
    chains
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn no_long_chain_overflows_the_stack_of_a_parser() {
    let mut scene = Scene::start().await;
    let mut wrong = Vec::new();
    for (parser, chain, words) in chains() {
        let name = format!("{parser:?} {:.60}", chain.escape_ascii().to_string());
        // If the program ends, the last line names the chain.
        println!("{name}");
        let answer = scene.give(parser, &chain).await;
        scene.platform.process("usher").expect_running();
        if !answer.contains(words) {
            wrong.push(format!("{name}: expected {words:?} in {answer:.400}"));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}
