//! Bidi isolation of right-to-left (RTL) values (Unicode Standard Annex 9).
//!
//! Without it, such a name changes places with the numbers, punctuation and names next to it.

use std::borrow::Cow;

/// FIRST STRONG ISOLATE: the text after it has the direction of its own first letter.
const OPEN: char = '\u{2068}';
/// POP DIRECTIONAL ISOLATE.
const CLOSE: char = '\u{2069}';

/// True if the text has a character of a script that is written from right to left, such as Arabic or Hebrew.
pub fn has_right_to_left(text: &str) -> bool {
    text.chars().any(|c| {
        matches!(c, '\u{590}'..='\u{8ff}' | '\u{fb1d}'..='\u{fdff}' | '\u{fe70}'..='\u{fefc}')
            || matches!(c, '\u{10800}'..='\u{10fff}' | '\u{1e800}'..='\u{1efff}')
    })
}

/// Puts invisible marks of isolation around a value if it [`has_right_to_left`]. Other values stay as they are.
pub fn isolate(value: &str) -> Cow<'_, str> {
    if has_right_to_left(value) { format!("{OPEN}{value}{CLOSE}").into() } else { value.into() }
}

/// Removes the marks of [`isolate`], for machine-readable text.
pub fn without_isolation(text: &str) -> String {
    text.replace([OPEN, CLOSE], "")
}

/// Turns the marks of [`isolate`] in HTML into `<bdi>` elements, so that people do not copy them with a name.
///
/// Attributes and text areas lose the marks, because forms send them back. Titles and options keep the marks,
/// because they cannot contain elements. Every `<` and `>` that is not part of a tag must be escaped.
pub fn isolate_in_html(html: String) -> String {
    if !html.contains([OPEN, CLOSE]) {
        return html;
    }
    let mut page = String::with_capacity(html.len());
    for (index, piece) in html.split('<').enumerate() {
        if index > 0 {
            page.push('<');
        }
        let (tag, text) = piece.split_at(piece.find('>').map_or(0, |at| at + 1));
        page.push_str(&without_isolation(tag));
        match tag.split([' ', '\n', '>']).next() {
            Some("title" | "option") => page.push_str(text),
            Some("textarea") => page.push_str(&without_isolation(text)),
            _ => write_elements(&mut page, text),
        }
    }
    page
}

/// Writes the text between two tags. Every element is closed, even if a person typed a single mark.
fn write_elements(page: &mut String, text: &str) {
    let mut depth = 0;
    for c in text.chars() {
        match c {
            OPEN => {
                depth += 1;
                page.push_str("<bdi>");
            }
            CLOSE if depth == 0 => {}
            CLOSE => {
                depth -= 1;
                page.push_str("</bdi>");
            }
            _ => page.push(c),
        }
    }
    page.push_str(&"</bdi>".repeat(depth));
}

#[cfg(test)]
mod tests {
    use proptest::{prelude::*, test_runner::RngSeed};

    use super::*;

    #[test]
    fn only_values_from_right_to_left_are_isolated() {
        for plain in ["", "Zoë (HR)", "山田", "Ольга"] {
            assert_eq!(isolate(plain), plain);
        }
        for name in ["נועה", "ليلى 2", "Acme بيت"] {
            assert_eq!(isolate(name), format!("\u{2068}{name}\u{2069}"));
        }
    }

    #[test]
    fn each_place_in_a_page_gets_the_isolation_that_it_can_hold() {
        for (place, expected) in [
            ("<p>By {}, 3 May</p>", "<bdi>נועה</bdi>"),
            ("<input value=\"{}\">", "נועה"),
            ("<textarea rows=\"2\">{}</textarea>", "נועה"),
            ("<title>{}</title>", "\u{2068}נועה\u{2069}"),
            ("<option value=\"1\">{}</option>", "\u{2068}נועה\u{2069}"),
        ] {
            let page = isolate_in_html(place.replace("{}", &isolate("נועה")));
            assert_eq!(page, place.replace("{}", expected));
        }
    }

    proptest! {
        #![proptest_config(ProptestConfig {
            failure_persistence: None,
            rng_seed: RngSeed::Fixed(1),
            ..ProptestConfig::default()
        })]

        #[test]
        fn typed_marks_leave_no_element_open(text in "[a\u{5d0}\u{2068}\u{2069}]{0,8}") {
            let html = format!("<p title=\"{text}\">{text}</p>");
            let page = isolate_in_html(html.clone());
            prop_assert_eq!(page.matches("<bdi>").count(), page.matches("</bdi>").count());
            let bare = page.replace("<bdi>", "").replace("</bdi>", "");
            prop_assert_eq!(bare, without_isolation(&html));
        }
    }
}
