use askama::Template;
use axum::{extract::State, http::StatusCode, response::Response};
use gateway_web::{
    http::{input::Id, problem::Problem, security_headers::allow_inline_styles},
    page,
};
use kernel::parse_id;
use mail::{Mailbox, MailboxEntry};

use super::read::mail;

#[derive(Template)]
#[template(path = "mailbox/show.html")]
struct Show {
    mail: MailboxEntry,
    /// The HTML part, changed so that its links open in a new tab.
    html: String,
    text: Vec<Piece>,
}

/// A part of an email's text: plain text or a link.
#[derive(Debug, PartialEq, Eq)]
enum Piece {
    Plain(String),
    /// A web address, shown as a link.
    Link(String),
}

/// `GET /mailbox/{id}`: shows one email.
///
/// Errors: 404 if there is no such email.
pub(super) async fn show(State(mailbox): State<Mailbox>, Id(id): Id) -> Result<Response, Problem> {
    let id = parse_id(&id).map_err(|_| Problem::path_unknown())?;
    let mail = mail(mailbox, id).await?;
    let text = pieces(&mail.text);
    let html = mail.html.replace("<a ", "<a target=\"_blank\" rel=\"noreferrer\" ");
    // The frame can do nothing but open links in a new tab.
    Ok(allow_inline_styles(page(StatusCode::OK, Show { mail, html, text })))
}

/// Splits a text into plain text and links.
///
/// Only addresses that begin with `http://` or `https://` become links: a template of a tenant could contain
/// `javascript:`.
fn pieces(text: &str) -> Vec<Piece> {
    let mut pieces = Vec::new();
    for word in text.split_inclusive(char::is_whitespace) {
        let address = word.trim_end().trim_end_matches(['.', ',', ';', ':', '!', '?', ')', '>']);
        if address.starts_with("http://") || address.starts_with("https://") {
            pieces.push(Piece::Link(address.to_owned()));
            pieces.push(Piece::Plain(word[address.len()..].to_owned()));
        } else {
            pieces.push(Piece::Plain(word.to_owned()));
        }
    }
    pieces
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_web_addresses_become_links() {
        let text = "Open https://usher.example/invitations/abc.\nOr javascript:alert(1) http:x";
        let links: Vec<_> = pieces(text)
            .into_iter()
            .filter_map(|piece| match piece {
                Piece::Link(address) => Some(address),
                Piece::Plain(_) => None,
            })
            .collect();
        assert_eq!(links, ["https://usher.example/invitations/abc"]);
    }

    #[test]
    fn the_pieces_contain_the_whole_text() {
        let text = "a  b\r\n\nhttps://x.example/y), end \u{a0}\n";
        let whole: String = pieces(text)
            .into_iter()
            .map(|piece| match piece {
                Piece::Link(text) | Piece::Plain(text) => text,
            })
            .collect();
        assert_eq!(whole, text);
    }
}
