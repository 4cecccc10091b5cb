use proptest::{
    collection::vec,
    prelude::*,
    sample::{Index, select},
    test_runner::RngSeed,
};
use testkit::saml::{FIRST, metadata};

use super::{answer, signed, verify};
use crate::{Provider, canonical::canonical, xml};

/// Texts that mean something to a parser or to the verifier.
const INSERTS: [&str; 14] = [
    "",
    " ",
    "x",
    "é",
    "\r\n",
    "&#x41;",
    "<!-- -->",
    "<![CDATA[x]]>",
    "<?a?>",
    "<a/>",
    " xmlns=\"\"",
    " xmlns:p=\"urn:p\"",
    " ID=\"_assertion\"",
    "<NameID xmlns=\"urn:oasis:names:tc:SAML:2.0:assertion\">other</NameID>",
];

#[derive(Clone, Debug)]
enum Edit {
    /// Replaces a few characters.
    Text { at: Index, length: usize, by: &'static str },
    /// Inserts a text before a tag, or at its end.
    AtTag { tag: Index, text: &'static str },
    /// Copies or moves an element before a tag.
    Element { element: Index, to: Index, is_moved: bool },
}

impl Edit {
    fn any() -> impl Strategy<Value = Self> {
        let index = any::<Index>;
        prop_oneof![
            (index(), 0..4usize, select(&INSERTS)).prop_map(|(at, length, by)| Self::Text {
                at,
                length,
                by
            }),
            (index(), select(&INSERTS)).prop_map(|(tag, text)| Self::AtTag { tag, text }),
            (index(), index(), any::<bool>()).prop_map(|(element, to, is_moved)| Self::Element {
                element,
                to,
                is_moved
            }),
        ]
    }

    fn apply(&self, mut text: String) -> String {
        let positions = |text: &str, signs: &[char]| {
            Vec::from_iter(text.match_indices(signs).map(|(at, _)| at).chain([0]))
        };
        match self {
            Self::Text { at, length, by } => {
                let start = text.floor_char_boundary(at.index(text.len() + 1));
                text.replace_range(start..text.floor_char_boundary(start + length), by);
            }
            Self::AtTag { tag, text: extra } => {
                text.insert_str(*tag.get(&positions(&text, &['<', '>'])), extra);
            }
            Self::Element { element, to, is_moved } => {
                let Ok(document) = xml::parse(&text) else { return text };
                let elements =
                    Vec::from_iter(document.descendants().filter(|node| node.is_element()));
                let range = element.get(&elements).range();
                let copy = text[range.clone()].to_owned();
                if *is_moved {
                    text.replace_range(range, "");
                }
                text.insert_str(*to.get(&positions(&text, &['<'])), &copy);
            }
        }
        text
    }
}

/// Generates an element that uses the prefixes `a` and `b`, which a parent must declare.
pub(super) fn element() -> impl Strategy<Value = String> {
    let texts = [
        "x",
        " ",
        "\t\n",
        "\r\n",
        "&#13;",
        "&#9;&#10;",
        "&lt;&amp;&gt;",
        "&quot;&apos;",
        ">",
        "é€😀",
    ];
    let text = vec(select(texts.to_vec()), 0..4).prop_map(|parts| parts.concat());
    let declarations = [
        "",
        " xmlns=\"\"",
        " xmlns=\"urn:d\"",
        " xmlns='urn:a'",
        " xmlns:a=\"urn:a\"",
        " xmlns:a=\"urn:z\"",
        " xmlns:c=\"urn:c\" xmlns:b=\"urn:0\"",
    ];
    let names = ["z", "k", "a:k", "b:k", "b:é", "xml:lang"];
    let attributes = proptest::collection::btree_map(select(names.to_vec()), text.clone(), 0..4);
    let start = (select(vec!["e", "a:e", "b:f"]), select(declarations.to_vec()), attributes);
    let leaf =
        prop_oneof![text, Just("<![CDATA[<&\r\n]]>".to_owned()), Just("<!--c-->".to_owned())];
    let content = leaf.prop_recursive(5, 40, 4, move |inner| {
        (start.clone(), vec(inner, 0..4)).prop_map(|((name, declaration, attributes), children)| {
            let attributes = attributes.into_iter().rev();
            let attributes =
                String::from_iter(attributes.map(|(name, value)| format!("\n{name} = '{value}'")));
            match children.concat().as_str() {
                "" => format!("<{name}{attributes}{declaration}/>"),
                children => format!("<{name}{declaration}{attributes} >{children}</{name} >"),
            }
        })
    });
    vec(content, 1..4).prop_map(|children| format!("<e>{}</e>", children.concat()))
}

pub(super) fn config(cases: u32) -> ProptestConfig {
    ProptestConfig {
        cases,
        failure_persistence: None,
        rng_seed: RngSeed::Fixed(7),
        ..ProptestConfig::default()
    }
}

#[test]
fn no_change_to_a_signed_response_yields_another_person() {
    let responses = signed(&answer().assertion());
    let genuine = verify(&responses[0]).unwrap();
    let accepted = std::cell::Cell::new(0);
    proptest!(config(1_500), |(choice in 0..3usize, edits in vec(Edit::any(), 1..4))| {
        let changed = edits.iter().fold(responses[choice].clone(), |text, edit| edit.apply(text));
        if let Ok(person) = verify(&changed) {
            prop_assert_eq!(&person, &genuine, "{}", changed);
            accepted.set(accepted.get() + 1);
        }
    });
    assert!(accepted.get() > 30, "too few changes have got past the parser: {accepted:?}");
}

proptest! {
    #![proptest_config(config(200))]

    #[test]
    fn the_canonical_form_is_its_own_canonical_form(content in element()) {
        let text = format!("<r xmlns:a=\"urn:a\" xmlns:b=\"urn:b\">{content}</r>");
        let first = canonical(xml::parse(&text).unwrap().root_element(), None, &[]).unwrap();
        let second = canonical(xml::parse(&first).unwrap().root_element(), None, &[]).unwrap();
        prop_assert_eq!(first, second);
    }

    #[test]
    fn changed_metadata_is_refused_or_has_a_key(edits in vec(Edit::any(), 1..4)) {
        let changed = edits.iter().fold(metadata(&[FIRST]), |text, edit| edit.apply(text));
        if let Ok(provider) = Provider::from_metadata(&changed) {
            prop_assert!(!provider.certificates.is_empty() && !provider.entity_id.is_empty());
        }
    }
}
