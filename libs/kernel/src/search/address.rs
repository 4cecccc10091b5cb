//! The search for the beginning of an email address.

use crate::{SearchTerm, fold, visible};

/// Returns the beginnings of the folded addresses that a query finds. `None` if it has no `@`.
///
/// Domains are stored in Punycode, in which a label begins with its ASCII letters: `müller` is `xn--mller-kva`. The
/// last label of a query may be incomplete, so only those letters of it count.
pub fn address_term(query: &str) -> Option<SearchTerm> {
    let query = visible(query);
    let (local, typed) = query.rsplit_once(['@', '＠', '﹫'])?;
    let local = fold(local);
    let domain = idna::domain_to_ascii(typed.trim()).unwrap_or_else(|_| fold(typed));
    let (complete, last) = domain.split_at(domain.rfind('.').map_or(0, |at| at + 1));
    let mut beginnings = vec![format!("{local}@{domain}")];
    match last.strip_prefix("xn--") {
        Some(encoded) if !typed.is_ascii() => {
            let letters = encoded.rsplit_once('-').unwrap_or_default().0;
            beginnings = vec![format!("{local}@{complete}xn--{letters}")];
        }
        None if complete.is_empty() && !last.is_empty() => {
            beginnings.push(format!("{local}@xn--{last}"));
        }
        _ => {}
    }
    Some(SearchTerm(beginnings))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::EmailAddress;

    fn finds(query: &str, address: &str) -> bool {
        let stored = fold(EmailAddress::parse(address).unwrap().as_str());
        address_term(query).unwrap().0.iter().any(|it| stored.starts_with(it))
    }

    #[test]
    fn an_address_is_found_by_each_beginning() {
        for domain in ["straßenbau.example", "MÜLLER-bau.example", "пример.рф", "xn--mller-kva.de"]
        {
            for end in (0..=domain.len()).filter(|at| domain.is_char_boundary(*at)) {
                let query = format!("Zoë@{}", &domain[..end]);
                assert!(finds(&query, &format!("zoë@{domain}")), "{query}");
            }
        }
        assert!(!finds("max@straßenbau.example", "max@strassenbau.example"));
        assert!(!finds("max@möller.example", "max@müller.example"));
    }
}
