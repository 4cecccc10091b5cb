//! Imports the line of a role.

use api::organisation::v1 as proto;
use kernel::{AuditAction, DisplayName, Fields, Mask, Time, Uuid};
use sea_orm::IntoActiveModel as _;
use transfer::{Outcome, Role};

use super::catalogue::Catalogue;
use crate::{
    Organisations,
    domain::role::{BuiltIn, RoleKey},
    entity::{imported_role, role},
    error::Error,
    foundation::grants::Grantor,
    members::roles::{definition, store, unique_name},
};

/// Creates the role, unless it exists or was deleted since an import. A dry run adds it to `planned` instead.
pub(super) async fn import(
    service: &Organisations,
    planned: &mut Catalogue,
    is_dry_run: bool,
    line: &Role,
    losses: &mut Vec<String>,
) -> Result<Outcome, Error> {
    let change = service.begin_as_usher(AuditAction::RolesCreate).await?;
    let organisations = [&*line.organisation].into();
    let catalogue = Catalogue::lock(&change, planned, organisations, [&*line.application].into());
    let catalogue = catalogue.await?;

    let (mut described, place) = match read(&catalogue, line, service.clock.new_id(), change.now) {
        Ok(read) => read,
        Err(reason) => return Ok(Outcome::Refused(reason)),
    };
    let key = (described.owner_id, described.folded_key.clone());
    let outcome = match catalogue.roles.get(&key) {
        Some(found) if found.permission_keys() != described.permission_keys() => {
            losses.push("the role exists with other permissions, and stays as it is".to_owned());
            Outcome::Unchanged
        }
        Some(found) if found.applies_below != described.applies_below => {
            losses
                .push("the role exists with another applies_below, and stays as it is".to_owned());
            Outcome::Unchanged
        }
        Some(_) => Outcome::Unchanged,
        None if catalogue.has_imported(&key) => {
            losses.push("the role was deleted in Usher, and does not return".to_owned());
            Outcome::Unchanged
        }
        None => Outcome::Created,
    };
    // A refusal would keep out all holders of the role, and other systems often call one `member`.
    if outcome == Outcome::Created && unique_name::is_taken(&described, catalogue.roles.values()) {
        let name = DisplayName::parse(&format!("{} ({})", described.display_name, described.key));
        if let Ok(name) = name {
            described.display_name = name.into();
        }
        if unique_name::is_taken(&described, catalogue.roles.values()) {
            return Ok(Outcome::Refused("display_name: another role has this name".to_owned()));
        }
        let name = &described.display_name;
        losses.push(format!("another role has its name, so the role is called {name:?}"));
    }
    match (is_dry_run, &outcome) {
        (true, Outcome::Created) => planned.add_role(described),
        (true, _) => {}
        (false, _) => {
            if outcome == Outcome::Created {
                store::write(&change, &Grantor::of_operator(), &described, place).await?;
            }
            let imported = imported_role::Model { owner_id: key.0, folded_key: key.1 };
            db::insert_all(&change, vec![imported.into_active_model()]).await?;
            change.commit_as_usher().await?;
        }
    }
    Ok(outcome)
}

/// Returns the role that the line describes, and the organisation whose audit log gets it.
fn read(
    catalogue: &Catalogue,
    line: &Role,
    id: Uuid,
    now: Time,
) -> Result<(role::Model, Uuid), String> {
    let (owner, place) = match (&*line.organisation, &*line.application) {
        ("", "") => return Err("a role needs an organisation or an application".to_owned()),
        ("", reference) => {
            catalogue.application(reference).map(|it| (it.id, it.organisation_id))?
        }
        (reference, "") => match catalogue.chain(reference)? {
            [root] if root.depth == 1 => (root.id, root.id),
            _ => return Err("only root organisations have roles of their own".to_owned()),
        },
        _ => return Err("a role has an organisation or an application, not both".to_owned()),
    };
    let mut fields = Fields::default();
    let key = fields.read("key", RoleKey::parse(&line.key));
    let name = fields
        .read("display_name", DisplayName::parse_optional(&kernel::one_line(&line.display_name)));
    let is_application_role = line.organisation.is_empty();
    let mut defined = role::Model { id, is_application_role, version: 1, ..Default::default() };
    let from = proto::Role {
        permissions: line.permissions.clone(),
        invitable: line.invitable,
        given_below: line.given_below,
        applies_below: line.applies_below,
        ..Default::default()
    };
    let paths = ["permissions", "invitable", "applies_below"]
        .into_iter()
        .chain(line.given_below.map(|_| "given_below"));
    definition::read(&mut fields, "", &Mask::of(&Vec::from_iter(paths)), &from, &mut defined);
    let (Some(key), Some(name), []) = (key, name, fields.violations()) else {
        return Err(fields.to_string());
    };
    if !is_application_role && BuiltIn::reserves(&key.folded()) {
        return Err("key: this role is built in".to_owned());
    }
    Ok((store::named(defined, owner, &key, name, now), place))
}
