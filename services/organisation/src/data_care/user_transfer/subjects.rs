//! The former subjects of imported people. No application may know two people by one `sub`.

use std::collections::{HashMap, HashSet};

use db::{DbErr, by_keys};
use kernel::{Fields, Uuid, parse_key};
use sea_orm::IntoActiveModel as _;
use transfer::{Entry, Outcome, Person, parse_subject, subject_as_id};

use crate::entity::{
    application,
    former_subject::{Column, Entity, Model},
    organisation,
};

/// Former subjects in one line of `usher users import`.
const MAX_FORMER_SUBJECTS: usize = 20;

/// The subject of the line that names each subject, while those lines are not stored.
pub(super) type Claims = HashMap<(String, String), String>;

/// Checks the form of a line's subjects.
pub(super) fn parse(person: &Person) -> Result<(), String> {
    let mut fields = Fields::default();
    fields.read("subject", parse_subject(&person.subject));
    if person.former_subjects.len() > MAX_FORMER_SUBJECTS {
        return Err(format!("former_subjects: expected at most {MAX_FORMER_SUBJECTS}"));
    }
    for (source, subject) in &person.former_subjects {
        fields.read("former_subjects", parse_key(source).and(parse_subject(subject)));
    }
    if fields.violations().is_empty() { Ok(()) } else { Err(fields.to_string()) }
}

/// Tells each entry who has its subjects already. Refuses those that belong to several people, or to no person.
pub(super) async fn find_holders(
    connection: &db::Connection,
    source: &str,
    claims: &mut Claims,
    mut entries: Vec<&mut Entry>,
) -> Result<(), DbErr> {
    let subjects = entries.iter().flat_map(|it| it.person.subjects(source)).map(|(_, it)| it);
    let subjects = Vec::from_iter(subjects);
    let ids = Vec::from_iter(subjects.iter().filter_map(|it| subject_as_id(it)));
    let stored = by_keys::<Entity, _>(connection, &[Column::Subject], subjects).all(connection);
    let mut holders = HashMap::<_, HashSet<_>>::new();
    for row in stored.await? {
        holders.entry(scoped(&row.source, &row.subject)).or_default().insert(row.user_id);
    }
    let mut others =
        HashSet::<Uuid>::from_iter(organisation::names(connection, &ids).await?.into_keys());
    others.extend(application::names(connection, &ids).await?.into_keys());

    for entry in &mut entries {
        let person = &entry.person;
        let keys = Vec::from_iter(person.subjects(source).map(|(source, it)| scoped(source, it)));
        let users: HashSet<_> = keys.iter().filter_map(|it| holders.get(it)).flatten().collect();
        let is_taken = |key: &(String, String)| {
            claims.get(key).is_some_and(|by| *by != person.subject)
                || subject_as_id(&key.1).is_some_and(|id| others.contains(&id))
        };
        if users.len() > 1 || keys.iter().any(is_taken) {
            let reason = "a subject belongs to another person, an organisation or an application";
            entry.outcome = Outcome::Refused(reason.to_owned());
            continue;
        }
        claims.extend(keys.into_iter().map(|key| (key, person.subject.clone())));
        entry.holder = users.into_iter().next().copied();
    }
    Ok(())
}

/// Frees the former subjects of a line that was refused.
pub(super) fn release(claims: &mut Claims, person: &Person) {
    for (source, subject) in &person.former_subjects {
        let key = scoped(source, subject);
        if claims.get(&key) == Some(&person.subject) {
            claims.remove(&key);
        }
    }
}

/// A UUID could become an identifier, which every application gets. So it is unique in all sources together.
fn scoped(source: &str, subject: &str) -> (String, String) {
    let source = if subject_as_id(subject).is_some() { "" } else { source };
    (source.to_owned(), subject.to_owned())
}

/// Returns the rows for the subjects that are new, and are not the person's identifier.
pub(super) async fn new_rows(
    connection: &db::Connection,
    source: &str,
    entries: &mut [(Uuid, &mut Entry)],
) -> Result<Vec<<Entity as sea_orm::EntityTrait>::ActiveModel>, DbErr> {
    let users = Vec::from_iter(entries.iter().map(|(user, _)| *user));
    let stored = by_keys::<Entity, _>(connection, &[Column::UserId], users).all(connection).await?;
    let mut held: HashMap<_, _> =
        stored.into_iter().map(|it| ((it.user_id, it.source), it.subject)).collect();
    let mut rows = Vec::new();
    for (user_id, entry) in entries {
        let Entry { person, outcome, losses, .. } = entry;
        for (source, subject) in person.subjects(source) {
            let key = (*user_id, source.to_owned());
            match held.get(&key) {
                _ if subject_as_id(subject) == Some(*user_id) => {}
                Some(other) if other == subject => {}
                Some(_) => losses.push(format!("the person keeps another subject from {source}")),
                None => {
                    let subject = subject.to_owned();
                    let row =
                        Model { subject, source: key.1.clone(), user_id: key.0, erased_at: None };
                    held.insert(key, row.subject.clone());
                    rows.push(row.into_active_model());
                    outcome.note_change();
                }
            }
        }
    }
    Ok(rows)
}
