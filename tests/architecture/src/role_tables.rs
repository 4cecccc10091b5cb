//! Rule: each table of the organisation service that stores roles is classified, so that no right waits unnoticed.

use std::{collections::BTreeSet, fs, path::Path};

use self::Class::{History, Live, Waiting};

#[derive(PartialEq)]
enum Class {
    /// Its roles are held now, or are read again for each grant.
    Live,
    /// Its roles can reach a person later. [`PLACES`] must name it.
    Waiting,
    /// Its roles never reach a person without a new decision.
    History,
}

const CLASSES: [(&str, Class); 17] = [
    ("roles", Live),
    ("organisations", Live),
    ("applications", Live),
    ("group_mappings", Live),
    ("mapped_applications", Live),
    ("join_links", Live),
    // These two are live while their membership is active, and their application can be used.
    ("membership_roles", Waiting),
    ("application_access", Waiting),
    ("invitations", Waiting),
    ("invitation_import_rows", Waiting),
    ("access_requests", Waiting),
    ("removals", Waiting),
    ("lapsed_memberships", Waiting),
    ("imported_memberships", History),
    ("access_review_items", History),
    ("group_mapping_changes", History),
    ("audit_records", History),
];

const ENTITIES: &str = "services/organisation/src/entity";
const PLACES: &str = "services/organisation/src/shared_rules/consequences/waiting.rs";

/// Returns the tables that lack a class, and the waiting ones that the list of places does not name.
///
/// # Panics
///
/// A file cannot be read.
#[must_use]
pub fn unclassified(root: &Path) -> Vec<String> {
    let read = |path: &Path| fs::read_to_string(path).expect(ENTITIES);
    let list = |folder: &Path| {
        fs::read_dir(folder).expect(ENTITIES).map(|entry| entry.expect(ENTITIES).path())
    };
    let files =
        list(&root.join(ENTITIES)).flat_map(|area| list(&area)).filter(|path| path.is_file());
    check(&Vec::from_iter(files.map(|path| read(&path))), &read(&root.join(PLACES)))
}

fn check(entities: &[String], places: &str) -> Vec<String> {
    let mut violations = Vec::new();
    let mut tables = BTreeSet::new();
    for (table, columns) in entities.iter().filter_map(|text| model(text)) {
        tables.insert(table);
        let names_roles =
            columns.iter().any(|name| name.contains("role") || name.contains("rights"));
        if names_roles && CLASSES.iter().all(|(known, _)| *known != table) {
            violations.push(format!("{table}: stores roles, and has no class"));
        }
    }
    for (table, class) in &CLASSES {
        if !tables.contains(table) {
            violations.push(format!("{table}: has a class, and no entity"));
        } else if *class == Waiting && !places.contains(&format!("`{table}`")) {
            violations.push(format!("{table}: is waiting, and no place in {PLACES}"));
        }
    }
    violations
}

/// Returns the table and the columns of an entity.
fn model(text: &str) -> Option<(&str, Vec<&str>)> {
    let (table, rest) = text.split_once("table_name = \"")?.1.split_once('"')?;
    let fields = rest.lines().take_while(|line| *line != "}");
    let columns =
        fields.filter_map(|line| Some(line.trim().strip_prefix("pub ")?.split_once(':')?.0));
    Some((table, columns.collect()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_new_table_with_roles_needs_a_class_and_a_waiting_one_a_place() {
        let entity = |table: &str, column: &str| {
            format!(
                "#[sea_orm(table_name = \"{table}\")]\nstruct Model {{\n    pub {column}: String,\n}}\n"
            )
        };
        let mut entities = Vec::from_iter(CLASSES.iter().map(|(table, _)| entity(table, "roles")));
        let places = String::from_iter(CLASSES.iter().map(|(table, _)| format!("`{table}`")));
        entities.push(entity("logos", "png"));
        assert_eq!(check(&entities, &places), [""; 0]);
        assert_eq!(check(&entities, &places.replace("`removals`", "")).len(), 1);
        entities.push(entity("vouchers", "role_keys"));
        assert_eq!(check(&entities, &places), ["vouchers: stores roles, and has no class"]);
    }
}
