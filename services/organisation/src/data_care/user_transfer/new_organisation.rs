//! Imports the line of an organisation.

use std::collections::BTreeSet;

use db::resource_keys::{self, Claim};
use kernel::{Attributes, AuditAction, DisplayName, Fields, Uuid, parse_id, parse_key};
use sea_orm::{ColumnTrait as _, EntityTrait as _, QueryFilter as _};
use transfer::{Organisation, Outcome};

use super::{catalogue::Catalogue, restrictions::Restrictions};
use crate::{
    Organisations,
    entity::{
        applies_below,
        organisation::{self, Model, PLATFORM},
    },
    error::Error,
    foundation::{audit::write::Record, change::Change, resource_keys::ORGANISATION},
    tree::organisations::{depth_limit::require_depth, external_id, platform_attributes, store},
};

/// Creates the organisation, unless its key or its identifier exists. A dry run adds it to `planned` instead.
///
/// The applications whose roles it inherits are added to `outdated`, so that each gets one webhook for the whole file.
pub(super) async fn import(
    service: &Organisations,
    planned: &mut Catalogue,
    is_dry_run: bool,
    outdated: &mut BTreeSet<Uuid>,
    line: &Organisation,
    losses: &mut Vec<String>,
) -> Result<Outcome, Error> {
    let change = service.begin_as_usher(AuditAction::OrganisationsCreate).await?;
    let parent = if line.parent.is_empty() { transfer::PLATFORM } else { &line.parent };
    let named = [&*line.key, &*line.id, parent].into();
    let catalogue = Catalogue::lock(&change, planned, named, [&*line.id].into()).await?;

    let chain = match read(service, &change, &catalogue, line, parent) {
        Ok(chain) => chain,
        Err(reason) => return Ok(Outcome::Refused(reason)),
    };
    let with_key = catalogue.find_chain(&line.key);
    let found = with_key.or(catalogue.find_chain(&line.id)).and_then(<[_]>::first);
    let id = found.unwrap_or(&chain[0]).id;
    let restrictions = match Restrictions::read(line, found.unwrap_or(&chain[0])) {
        Ok(restrictions) => restrictions,
        Err(reason) => return Ok(Outcome::Refused(reason)),
    };
    let outcome = match found {
        Some(found) => {
            losses.extend(difference(found, &chain[0], line));
            if restrictions.is_empty() { Outcome::Unchanged } else { Outcome::Updated }
        }
        None => match refusal(service, &change, planned, &chain).await? {
            Some(reason) => return Ok(Outcome::Refused(reason)),
            None => Outcome::Created,
        },
    };
    let has_new_key = !line.key.is_empty() && with_key.is_none();
    if has_new_key
        && resource_keys::claim(&change, ORGANISATION, &line.key, id).await? == Claim::Taken
    {
        return Ok(Outcome::Refused("the organisation has another key".to_owned()));
    }
    planned.suspended_by_file.extend(line.suspended.then_some(id));
    if is_dry_run {
        planned.organisation_keys.extend(has_new_key.then(|| (line.key.clone(), id)));
        planned.chains.extend(found.is_none().then_some((id, chain)));
        return Ok(outcome);
    }
    if found.is_none() {
        let _ = store::write(&change, &chain[0]).await?;
        change.record(Record::of("organisation", id, id)).await?;
    }
    // An interrupted import may have created an existing one, and sent no webhook.
    outdated.extend(inherited_applications(&change, id).await?);
    change.commit_as_usher().await?;
    restrictions.write(service, id).await?;
    Ok(outcome)
}

async fn inherited_applications(tx: &db::Connection, id: Uuid) -> Result<Vec<Uuid>, db::DbErr> {
    applies_below::applications_inherited_at(id).into_tuple().all(tx).await
}

/// Returns the organisation that the line describes, with those above it.
fn read(
    service: &Organisations,
    change: &Change<'_>,
    catalogue: &Catalogue,
    line: &Organisation,
    parent: &str,
) -> Result<Vec<Model>, String> {
    let mut fields = Fields::default();
    let key = fields.read_optional("key", &line.key, parse_key);
    let id = fields.read_optional("id", &line.id, parse_id);
    let name =
        fields.read("display_name", DisplayName::parse(&kernel::one_line(&line.display_name)));
    let external_id = fields.read("external_id", external_id::parse(&line.external_id));
    let (Some(key), Some(id), Some(name), Some(external_id)) = (key, id, name, external_id) else {
        return Err(fields.to_string());
    };
    if key.is_none() && id.is_none() {
        return Err("an organisation needs a key or an id".to_owned());
    }
    let is_reserved =
        |id: Uuid| kernel::is_reserved_id(id) || catalogue.applications.contains_key(&id);
    if id.is_some_and(is_reserved) {
        return Err("id: expected an identifier that nothing else has".to_owned());
    }
    let above = catalogue.find_chain(parent);
    let Some(above @ [parent, ..]) = above else {
        return Err(format!("there is no organisation {parent:?}"));
    };
    let id = id.unwrap_or_else(|| service.clock.new_id());
    let mut row = store::new_row(id, parent, name.into(), external_id, change.now);
    row.is_suspended = parent.is_suspended;
    let attributes =
        platform_attributes::merge(&Attributes::default(), &line.attributes, row.depth == 1);
    row.attributes = attributes.map_err(|why| format!("attributes: {why}"))?.to_stored();
    let above = above.iter().filter(|it| it.id != PLATFORM).cloned();
    Ok([row].into_iter().chain(above).collect())
}

/// Returns the reason why the first organisation of a chain cannot be created, if there is one.
async fn refusal(
    service: &Organisations,
    change: &Change<'_>,
    planned: &Catalogue,
    chain: &[Model],
) -> Result<Option<String>, Error> {
    let new = &chain[0];
    if chain.iter().any(|it| it.archived_by.is_some()) {
        return Ok(Some("the parent is archived".to_owned()));
    }
    if planned.is_frozen(new) {
        return Ok(Some("the parent is suspended".to_owned()));
    }
    if require_depth(service, new.depth).is_err() {
        return Ok(Some(format!("organisation_depth ends at tier {}", service.max_depth)));
    }
    if new.external_id.is_empty() {
        return Ok(None);
    }
    let stored = organisation::Entity::find()
        .filter(organisation::Column::RootId.eq(new.root_id))
        .filter(organisation::has_external_id(&new.external_id));
    let is_same = |it: &Model| it.root_id == new.root_id && it.external_id == new.external_id;
    let is_taken = planned.chains.values().flat_map(|it| it.first()).any(is_same)
        || stored.one(change.connection()).await?.is_some();
    Ok(is_taken.then(|| "another organisation of the tree has this external_id".to_owned()))
}

/// Tells the operator if the people of the file join another organisation than the line describes.
fn difference(found: &Model, described: &Model, line: &Organisation) -> Option<String> {
    let name = &found.display_name;
    if !line.id.is_empty() && found.id != described.id {
        return Some(format!("the key is that of {name:?}, which keeps its id {}", found.id));
    }
    if found.parent_id != described.parent_id {
        return Some(format!("{name:?} exists, and keeps its parent"));
    }
    let has_attributes = described.attributes().is_subset_of(&found.attributes());
    (!has_attributes).then(|| format!("{name:?} exists, and keeps its attributes"))
}
