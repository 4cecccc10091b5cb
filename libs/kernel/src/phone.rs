//! Phone numbers (E.164).

use crate::{Malformed, is_blank};

/// Parses a phone number and returns it in the form of E.164: a plus sign and 7 to 15 digits.
///
/// People write numbers with spaces, hyphens, dots and brackets, which are dropped. The country code is
/// needed. `00` in place of the plus sign is accepted, and `(0)` is dropped, because it is dialled only at
/// home. Invisible marks and `tel:` come along when people copy a number, and are dropped too.
pub fn parse_phone(text: &str) -> Result<String, Malformed> {
    let expected = Malformed("a phone number with its country code, such as +44 20 7946 0000");
    if text.len() > 1_000 {
        return Err(expected);
    }
    let text = text.to_ascii_lowercase().replace(is_blank, "").replace("(0)", "");
    let is_dash = |c| matches!(c, '-' | '\u{2010}'..='\u{2015}' | '\u{2212}');
    let text = text.replace(|c| is_dash(c) || "./()".contains(c), "");
    let number = text.strip_prefix("tel:").unwrap_or(&text);
    let digits = number.strip_prefix('+').or_else(|| number.strip_prefix("00")).ok_or(expected)?;
    let fits = (7..=15).contains(&digits.len())
        && !digits.starts_with('0')
        && digits.bytes().all(|byte| byte.is_ascii_digit());
    if fits { Ok(format!("+{digits}")) } else { Err(expected) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_copied_number_is_cleaned() {
        for copied in [
            "\u{202a}+44 20 7946 0000\u{202c}",
            "\u{200e}+44\u{202f}20\u{2011}7946\u{2013}0000\n",
            "tel:+44-20-7946-0000",
            "tel://+442079460000",
            "\u{feff} Tel.: +44 (0) 20 7946 0000",
        ] {
            assert_eq!(parse_phone(copied).unwrap(), "+442079460000", "{copied:?}");
        }
        for bad in ["tel:", "+44 20 tel:7946 0000", "tel:+442079460000;ext=1"] {
            assert!(parse_phone(bad).is_err(), "{bad}");
        }
    }

    #[test]
    fn an_invisible_mark_changes_nothing_wherever_it_stands() {
        let number = "tel:+44 (0)20 7946 0000";
        for mark in ['\u{61c}', '\u{200b}', '\u{200d}', '\u{202d}', '\u{2066}', '\u{fe0f}'] {
            for at in 0..=number.len() {
                let marked = format!("{}{mark}{}", &number[..at], &number[at..]);
                assert_eq!(parse_phone(&marked).unwrap(), "+442079460000", "{marked:?}");
            }
        }
    }

    #[test]
    fn a_number_is_normalised_and_needs_its_country_code() {
        for fine in
            ["+44 20 7946 0000", "0044-20-7946-0000", "+44 (20) 7946.0000", "+44 (0)20-7946-0000"]
        {
            assert_eq!(parse_phone(fine).unwrap(), "+442079460000", "{fine}");
        }
        for bad in ["020 7946 0000", "+0 20 7946 0000", "+44 20", "+4420794600001234", "+44 x", ""]
        {
            assert!(parse_phone(bad).is_err(), "{bad}");
        }
    }
}
