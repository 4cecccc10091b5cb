//! Rule: only the module `grants` of the organisation service writes rights.

use crate::source::{Source, Token, paths};

/// The modules of the entities that hold rights.
const ENTITIES: [&str; 3] = ["membership", "membership_role", "application_access"];

/// The beginnings of the functions of an entity that write.
const WRITES: [&str; 3] = ["insert", "update", "delete"];

/// The functions of sea-query that name the table of a statement that writes.
const TARGETS: [&str; 3] = ["into_table", "from_table", "table"];

/// The functions that run SQL which no rule can read.
const RAW: [&str; 2] = ["execute_unprepared", "execute_raw"];

/// Returns the places outside `grants` that could write memberships, their roles, or access to applications.
///
/// Tests and migrations may write them.
#[must_use]
pub fn written_elsewhere(sources: &[Source]) -> Vec<String> {
    let mut violations = Vec::new();
    for source in sources {
        let Some(("services", "organisation", inside)) = source.place() else { continue };
        if ["grants", "migration", "testing"].iter().any(|folder| inside.starts_with(folder)) {
            continue;
        }
        let found = paths(&source.code);
        let is_of_entity = |module: &str| ENTITIES.contains(&module);
        // In the file of an entity, and after an import, its items need no prefix.
        let own_module = inside.strip_prefix("entity/").and_then(|it| it.split(['.', '/']).next());
        let has_bare_entity = own_module.is_some_and(is_of_entity)
            || found.iter().any(|path| {
                path.imported
                    && matches!(&path.segments[..], [.., module, item]
                        if is_of_entity(module) && ["Entity", "*"].contains(&item.as_str()))
            });
        for path in &found {
            let segments: Vec<&str> = path.segments.iter().map(String::as_str).collect();
            let is_write = |name: &str| WRITES.iter().any(|it| name.starts_with(it));
            let violates = match segments[..] {
                [.., module, "ActiveModel"] | [.., module, "ActiveModel", _] => {
                    is_of_entity(module)
                }
                [.., module, "Entity", name] => is_of_entity(module) && is_write(name),
                ["Entity", name] => has_bare_entity && is_write(name),
                [name] => RAW.contains(&name),
                _ => false,
            };
            if violates {
                violations.push((source, path.line));
            }
        }
        let lines = source.code.windows(5).filter(|it| names_target(it, has_bare_entity));
        violations.extend(lines.map(|tokens| (source, tokens[0].line)));
    }
    let describe =
        |(source, line): (&Source, usize)| format!("{}:{line}: writes rights", source.path);
    violations.into_iter().map(describe).collect()
}

/// Returns true if five tokens begin with something like `into_table(membership::Entity`, or rename such an entity.
fn names_target(tokens: &[Token], has_bare_entity: bool) -> bool {
    let texts: Vec<&str> = tokens.iter().map(|token| token.text.as_str()).collect();
    match texts[..] {
        [call, "(", module, "::", "Entity"] => {
            TARGETS.contains(&call) && ENTITIES.contains(&module)
        }
        [call, "(", "Entity", ..] => TARGETS.contains(&call) && has_bare_entity,
        ["Entity", "as", ..] => has_bare_entity,
        _ => false,
    }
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
            "fn f() { application_access::ActiveModel { ..row }.save(tx); }",
            "use crate::entity::membership::{self, Entity}; fn f() { Entity::delete_by_id(id); }",
            "use crate::entity::membership::Entity as Members; fn f() { Members::insert(row); }",
            "fn f() { Query::insert().into_table(membership_role::Entity).values(row); }",
            "fn f() { tx.execute_unprepared(sql); }",
        ] {
            assert!(is_found("roles/delete.rs", code), "{code}");
            assert!(!is_found("grants/write.rs", code), "{code}");
        }
        assert!(is_found("entity/membership/rights.rs", "fn f() { Entity::update_many(); }"));
    }

    #[test]
    fn reading_rights_and_writing_other_tables_is_allowed() {
        let code = "use crate::entity::role::Entity; \
                    fn f() { membership::Entity::find(); Entity::update_many(); }";
        assert!(!is_found("roles/delete.rs", code));
    }
}
