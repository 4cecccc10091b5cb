//! Pages show an international domain as people write it, unless it could pass for another domain.
//!
//! The services store and return Punycode, such as `xn--mller-kva.example`, and accept both forms.

use kernel::{MailDomain, isolate};
use unicode_security::{GeneralSecurityProfile as _, MixedScript as _, skeleton};

const PUNYCODE: &str = "xn--";

/// Cyrillic and Greek letters that look like ASCII ones, beyond those of UTS 39.
const FURTHER_LOOKALIKES: &str = "кпъьηκχω";

/// Rewrites the domains in a page's texts and ARIA labels. Code, and all that a form sends back, stay as they are.
///
/// Every `<` and `>` that is not part of a tag must be escaped.
pub(crate) fn in_html(html: String) -> String {
    if !html.contains(PUNYCODE) {
        return html;
    }
    let rewrite = |piece: &str| {
        let (tag, text) = piece.split_at(piece.find('>').map_or(0, |at| at + 1));
        match tag.split([' ', '\n', '>']).next() {
            Some("code" | "pre" | "script" | "textarea") => piece.to_owned(),
            _ => in_label(tag).unwrap_or_else(|| tag.to_owned()) + &in_text(text),
        }
    };
    html.split_inclusive('<').map(rewrite).collect()
}

/// Rewrites the domains in a text, except those in URLs.
pub fn in_text(text: &str) -> String {
    let is_separator = |c: char| !c.is_ascii_alphanumeric() && !"-./".contains(c);
    let rewrite = |piece: &str| {
        let word = piece.trim_end_matches(|c: char| !c.is_ascii_alphanumeric());
        match decode(word) {
            Some(domain) => format!("{}{}", isolate(&domain), &piece[word.len()..]),
            None => piece.to_owned(),
        }
    };
    let mut rewritten = String::with_capacity(text.len());
    for word in text.split_inclusive(char::is_whitespace) {
        // The part before an `@` is never Punycode.
        let (local, rest) = word.split_at(word.rfind('@').unwrap_or(0));
        rewritten.push_str(local);
        rewritten.extend(rest.split_inclusive(is_separator).map(rewrite));
    }
    rewritten
}

fn in_label(tag: &str) -> Option<String> {
    let (before, rest) = tag.split_once(" aria-label=\"")?;
    let (label, after) = rest.split_once('"')?;
    Some(format!("{before} aria-label=\"{}\"{after}", in_text(label)))
}

/// Returns the domain that a word has in Punycode, if it is safe to show.
fn decode(word: &str) -> Option<String> {
    if !word.contains(PUNYCODE) {
        return None;
    }
    let domain = MailDomain::parse(word).ok()?.to_unicode();
    let top = domain.rsplit('.').next()?;
    let is_safe = domain.split('.').all(|label| label.is_ascii() || is_distinct(label, top));
    is_safe.then_some(domain)
}

/// Returns true if a label has the ordinary letters of one script, and does not look like ASCII.
fn is_distinct(label: &str, top: &str) -> bool {
    let is_ordinary = |letter: char| match letter {
        // A missing dot, or one below, is easily overlooked outside the countries that write it.
        'ı' => matches!(top, "tr" | "az"),
        '\u{1e00}'..='\u{1eff}' => top == "vn",
        // Loose accents, and signs that look like punctuation.
        '·' | '\u{1c0}'..='\u{1c3}' | '\u{2b0}'..='\u{36f}' | '\u{2000}'..='\u{206f}' => false,
        _ => letter.identifier_allowed(),
    };
    // Below `.рф`, people expect Cyrillic.
    let is_expected = !looks_like_ascii(top) && format!("{label}{top}").as_str().is_single_script();
    label.chars().all(is_ordinary)
        && label.is_single_script()
        && (is_expected || !looks_like_ascii(label))
}

fn looks_like_ascii(label: &str) -> bool {
    label.chars().all(|letter| match letter {
        // UTS 39 likens these to ASCII, but European languages cannot do without them.
        'æ' | 'œ' | 'þ' | 'ß' | 'ı' => false,
        _ if FURTHER_LOOKALIKES.contains(letter) => true,
        _ => skeleton(&letter.to_string()).all(|it| it.is_ascii()),
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn stored(domain: &str) -> String {
        format!("max@{}", MailDomain::parse(domain).unwrap())
    }

    #[test]
    fn a_domain_is_shown_as_written() {
        let domains = "müller.example straßenbau.example næring.no łódź-24.pl yıldız.com.tr \
            пример.example сахар.рф παράδειγμα.gr 例え.jp डाटामेल.भारत";
        for domain in domains.split(' ') {
            assert_eq!(in_text(&format!("To {}.", stored(domain))), format!("To max@{domain}."));
        }
    }

    #[test]
    fn a_lookalike_stays_in_punycode() {
        for domain in [
            "p\u{430}ypal.com",
            "\u{430}\u{440}\u{440}\u{4cf}\u{435}.com",
            "example.\u{441}\u{43e}",
            "\u{261}oogle.com",
            "gma\u{131}l.com",
            "\u{1ea1}pple.com",
            "m\u{fc}ll\u{435}r.example",
            "my\u{2010}b\u{e4}nk.com",
        ] {
            assert_eq!(in_text(&stored(domain)), stored(domain));
        }
    }

    #[test]
    fn only_the_text_of_a_page_is_rewritten() {
        let page = "<p title=\"KEPT\" aria-label=\"a@SHOWN\">KEPT@SHOWN, https://KEPT/ SHOWN</p>\
            <code>KEPT</code><textarea>KEPT</textarea>xn--.xn--";
        let page = page.replace("KEPT", "xn--mller-kva.de");
        let html = page.replace("SHOWN", "xn--mller-kva.de");
        assert_eq!(in_html(html), page.replace("SHOWN", "müller.de"));
    }
}
