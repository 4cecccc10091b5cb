//! Rule: each room of the gateway uses only the rooms before it.

use crate::source::{Source, paths};

/// The rooms, from the ground to the roof.
const ROOMS: [&str; 6] = ["http", "web", "api", "openid", "mailbox", "pages"];

/// Returns the files of the gateway that are in no room, and the places where a room uses a later one.
#[must_use]
pub fn out_of_order(sources: &[Source]) -> Vec<String> {
    let level = |name: &str| ROOMS.iter().position(|room| *room == name);
    let mut violations = Vec::new();
    for source in sources.iter().filter(|source| !source.code.is_empty()) {
        let Some((_, "gateway", inside)) = source.place().filter(|it| it.2 != "lib.rs") else {
            continue;
        };
        let Some(own) = inside.split(['/', '.']).next().and_then(level) else {
            violations.push(format!("{}: is in no room", source.path));
            continue;
        };
        for path in paths(&source.code) {
            let mut segments = path.segments.iter();
            let is_ours = segments.next().is_some_and(|it| it == "crate" || it == "super");
            let room = segments.find(|it| *it != "super").filter(|_| is_ours);
            if let Some(room) = room.filter(|room| level(room) > Some(own)) {
                violations.push(format!("{}:{}: uses {room}", source.path, path.line));
            }
        }
    }
    violations.dedup();
    violations
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_later_room_and_a_file_in_no_room_are_found() {
        let files = [
            ("lib.rs", "use crate::pages;"),
            ("web/form.rs", "use crate::{http::input, pages::sign_in};\nuse super::super::api;"),
            ("http.rs", "use api::identity;\nfn f() { crate::web::page() }"),
            ("pages/home.rs", "use crate::{openid, web};"),
            ("tools.rs", "fn f() {}"),
        ];
        let sources =
            files.map(|(path, text)| Source::parse(&format!("services/gateway/src/{path}"), text));
        assert_eq!(
            out_of_order(&sources),
            [
                "services/gateway/src/web/form.rs:1: uses pages",
                "services/gateway/src/web/form.rs:2: uses api",
                "services/gateway/src/http.rs:2: uses web",
                "services/gateway/src/tools.rs: is in no room",
            ]
        );
    }
}
