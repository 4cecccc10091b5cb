//! Rule: each table that the change feed reports has one writer, and only the writers add to the feed.
//! Likewise, only `consequences` reports a change of rights, or ends an invitation.
//! No rule reads the audit log.

use crate::{
    layers::layers,
    source::{PathUse, Source, Token, paths},
};

/// The entities of the organisation service, with the modules that may write them.
const WRITERS: [(&str, &[&str]); 9] = [
    ("membership", &["grants"]),
    ("membership_role", &["grants"]),
    ("application_access", &["grants"]),
    ("invitation", &["writers/invitations"]),
    ("organisation", &["writers/organisations"]),
    // An application and its roles refer to each other, so they are inserted and deleted together.
    ("role", &["writers/roles", "writers/applications"]),
    ("application", &["writers/applications"]),
    ("booking", &["writers/bookings"]),
    ("feed_queue", &["entity/feed_queue", "feed/seal"]),
];

/// Names, with the modules that may use them.
const RESERVED: [(&str, &[&str]); 13] = [
    ("feed_queue", &["grants", "writers", "feed/seal", "entity/feed_entry"]),
    ("withdrawal::delete", &["grants", "consequences"]),
    ("webhooks::access", &["consequences", "webhooks"]),
    ("AccessChanged", &["webhooks"]),
    ("MembershipChanged", &["consequences"]),
    ("ApplicationAccessChanged", &["consequences"]),
    ("invitations::settle", &["consequences/settlement"]),
    ("InvitationSettled", &["consequences/settlement", "webhooks"]),
    // The audit log, its views and the replay. Rules ask `facts`.
    (
        "audit_record",
        &["audit", "entity/audit_fact", "memberships/history", "replay", "facts/released"],
    ),
    ("audit_fact", &["audit/prune", "facts/released"]),
    ("entity::fact", &["facts", "entity/membership"]),
    // No rule can read the SQL of these.
    ("execute_unprepared", &["grants"]),
    ("execute_raw", &["grants"]),
];

/// The beginnings of the functions of an entity or an active model that write.
const WRITES: [&str; 4] = ["insert", "update", "delete", "save"];

/// The functions of sea-query and sea-orm that name the table of a statement that writes.
const TARGETS: [&str; 4] = ["into_table", "from_table", "table", "many"];

/// Returns the places that could write a table, or that use a name, which belongs to another module.
///
/// Tests and migrations may do both.
#[must_use]
pub fn written_elsewhere(sources: &[Source]) -> Vec<String> {
    let mut violations = Vec::new();
    for source in sources {
        let Some(("services", "organisation", file)) = source.place() else { continue };
        let file = &without_area(file);
        // `entity.rs` only declares the modules.
        if file == "entity.rs" || is_in(file, &["migration", "testing"]) {
            continue;
        }
        let found = paths(&source.code);
        let mut report =
            |line, text: &str| violations.push(format!("{}:{line}: {text}", source.path));
        for (entity, _) in WRITERS.iter().filter(|(_, writers)| !is_in(file, writers)) {
            for line in writes(entity, file, &source.code, &found) {
                report(line, &format!("writes {entity}"));
            }
        }
        for (name, _) in RESERVED.iter().filter(|(_, users)| !is_in(file, users)) {
            let parts: Vec<_> = name.split("::").collect();
            let has_name =
                |path: &&PathUse| path.segments.windows(parts.len()).any(|it| it == parts);
            for path in found.iter().filter(has_name) {
                report(path.line, &format!("uses {name}"));
            }
        }
        for at in (0..source.code.len()).filter(|at| saves_row(&source.code[*at..])) {
            report(source.code[at].line, "writes a row without naming its entity");
        }
    }
    violations
}

/// Returns the path of a file without the folder of its area, as the tables above name it.
fn without_area(file: &str) -> String {
    let mut module: Vec<_> = file.trim_end_matches(".rs").split('/').collect();
    if let ["entity", _, _, ..] = module[..] {
        module.remove(1);
    } else if layers("organisation").iter().any(|it| it.len() == 2 && module.starts_with(it)) {
        module.remove(0);
    }
    module.join("/") + ".rs"
}

/// Returns true if a file belongs to one of these modules.
fn is_in(file: &str, modules: &[&str]) -> bool {
    modules.iter().filter_map(|it| file.strip_prefix(it)).any(|rest| rest.starts_with(['.', '/']))
}

/// Returns the lines of a file that could write an entity.
fn writes(entity: &str, file: &str, code: &[Token], found: &[PathUse]) -> Vec<usize> {
    // In the file of an entity, and after an import, its items need no prefix.
    let is_bare = is_in(file, &[&format!("entity/{entity}")])
        || found.iter().any(|path| {
            path.imported
                && matches!(&path.segments[..], [.., module, item]
                    if module == entity && ["Entity", "*"].contains(&item.as_str()))
        });
    // An application's settings are parsed into an active model.
    let holds_settings = entity == "application" && is_in(file, &["applications"]);
    let is_write = |name: &str| WRITES.iter().any(|it| name.starts_with(it));
    let calls = found.iter().filter(|path| {
        let segments: Vec<&str> = path.segments.iter().map(String::as_str).collect();
        match segments[..] {
            [.., module, "Entity" | "ActiveModel", name] if is_write(name) => module == entity,
            [.., module, "ActiveModel"] | [.., module, "ActiveModel", _] => {
                module == entity && !holds_settings
            }
            ["Entity", name] => is_bare && is_write(name),
            _ => false,
        }
    });
    let targets = code.windows(5).filter(|tokens| names_target(tokens, entity, is_bare));
    calls.map(|path| path.line).chain(targets.map(|tokens| tokens[0].line)).collect()
}

/// Returns true if five tokens begin with something like `into_table(membership::Entity`, or rename the entity.
fn names_target(tokens: &[Token], entity: &str, is_bare: bool) -> bool {
    match [0, 1, 2, 3, 4].map(|at| tokens[at].text.as_str()) {
        [call, "(", module, "::", "Entity"] => TARGETS.contains(&call) && module == entity,
        [call, "(", "Entity", ..] => TARGETS.contains(&call) && is_bare,
        ["Entity", "as", ..] => is_bare,
        _ => false,
    }
}

/// Returns true if the tokens begin with something like `.save(tx).await`, whose table no rule can tell.
fn saves_row(tokens: &[Token]) -> bool {
    let [dot, method, rest @ ..] = tokens else { return false };
    if dot.text != "." || !WRITES.contains(&method.text.as_str()) {
        return false;
    }
    let texts = rest.iter().map(|token| token.text.as_str());
    let call: String = texts.take_while(|text| ![",", ";", "await"].contains(text)).collect();
    ["tx).", "connection).", "connection()).", "write())."].iter().any(|end| call.ends_with(end))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn is_found(file: &str, code: &str) -> bool {
        let source = Source::parse(&format!("services/organisation/src/{file}"), code);
        !written_elsewhere(&[source]).is_empty()
    }

    #[test]
    fn each_way_to_write_rights_is_found_outside_grants() {
        for code in [
            "fn f() { membership::Entity::update_many().exec(tx); }",
            "fn f() { entity::membership_role::Entity::insert_many(rows); }",
            "fn f() { application_access::ActiveModel { ..row }; }",
            "use crate::entity::membership::{self, Entity}; fn f() { Entity::delete_by_id(id); }",
            "use crate::entity::membership::Entity as Members; fn f() { Members::insert(row); }",
            "fn f() { Query::insert().into_table(membership_role::Entity).values(row); }",
            "fn f() { tx.execute_unprepared(sql); }",
        ] {
            assert!(is_found("roles/delete.rs", code), "{code}");
            assert!(!is_found("foundation/grants/write.rs", code), "{code}");
        }
        assert!(is_found(
            "entity/members/membership/inherited_permissions.rs",
            "fn f() { Entity::update_many(); }"
        ));
    }

    #[test]
    fn a_table_is_written_only_by_its_own_writer() {
        for entity in ["invitation", "organisation", "role", "application"] {
            for code in [
                format!("fn f() {{ {entity}::Entity::update_many(); }}"),
                format!("fn f() {{ sea_orm::Update::many({entity}::Entity); }}"),
                format!("use crate::entity::{entity}::Entity; fn f() {{ Entity::insert(row); }}"),
            ] {
                assert!(is_found(&format!("{entity}s/update.rs"), &code), "{code}");
                assert!(is_found("foundation/grants/write.rs", &code), "{code}");
                assert!(!is_found(&format!("writers/{entity}s.rs"), &code), "{code}");
            }
        }
        assert!(is_found("writers/roles.rs", "fn f() { invitation::Entity::update_many(); }"));
    }

    #[test]
    fn settings_can_be_parsed_into_a_row_but_not_saved() {
        let file = "applications/update.rs";
        assert!(!is_found(file, "fn f(row: application::ActiveModel) { seen.insert(id); }"));
        assert!(is_found(file, "fn f() { row.update(change.connection()).await?; }"));
        assert!(is_found(file, "fn f() { found.delete(&*tx).await }"));
    }

    #[test]
    fn only_writers_add_to_the_feed() {
        let code = "use crate::entity::feed_queue::add_roles;";
        for file in ["roles/delete.rs", "entity/role.rs", "grants_of_groups.rs"] {
            assert!(is_found(file, code), "{file}");
        }
        assert!(!is_found("writers/roles.rs", code));
        assert!(!is_found("foundation/grants/write.rs", code));
    }

    #[test]
    fn only_consequences_reports_a_change_of_rights() {
        for code in [
            "use crate::grants::withdrawal::{delete, delete_access};",
            "fn f() { webhooks::access::about_member(change, subject, organisation); }",
            "use crate::webhooks::{access, health};",
            "use api::organisation::v1::MembershipChanged;",
        ] {
            assert!(is_found("memberships/remove.rs", code), "{code}");
            assert!(!is_found("consequences/endings.rs", code), "{code}");
        }
        assert!(!is_found("organisations/move_to.rs", "fn f() { withdrawal::delete_access(); }"));
    }

    #[test]
    fn only_the_settlement_ends_an_invitation() {
        for code in [
            "use crate::writers::invitations::settle;",
            "use api::organisation::v1::InvitationSettled;",
        ] {
            assert!(is_found("invitations/revoke.rs", code), "{code}");
            assert!(!is_found("consequences/settlement.rs", code), "{code}");
        }
    }

    #[test]
    fn no_rule_reads_the_audit_log() {
        for table in ["audit_record", "audit_fact", "fact"] {
            let code = format!("use crate::entity::{{{table}, role}};");
            assert!(is_found("consequences/erasure.rs", &code), "{code}");
            assert!(!is_found("facts/released.rs", &code), "{code}");
        }
        assert!(is_found("facts/questions.rs", "fn f() { audit_record::Entity::find(); }"));
    }

    #[test]
    fn reading_rights_and_writing_other_tables_is_allowed() {
        let code = "use crate::entity::logo::Entity; \
                    fn f() { membership::Entity::find(); Entity::update_many(); }";
        assert!(!is_found("roles/delete.rs", code));
    }
}
