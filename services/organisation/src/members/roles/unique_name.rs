//! No role of a root gets the name of another. People and imported files choose roles by their names.

use kernel::Fields;
use sheet::folded_role_names;

use crate::{
    domain::role::BuiltIn,
    entity::{organisation, role},
    error::Error,
};

/// Refuses the name of a new or renamed role as a violation of `field`, if it [is taken](is_taken).
///
/// It locks the roles of the root, so that two calls cannot take one name.
pub(super) async fn require(
    tx: &db::Transaction,
    role: &role::Model,
    field: &str,
) -> Result<(), Error> {
    if role.is_application_role {
        return Ok(());
    }
    organisation::lock_roles(tx, role.owner_id, true).await?;
    let others = role::of_root(role.owner_id).all(&**tx).await?;
    if is_taken(role, &others) {
        return Err(Fields::rejected(field, "expected a name that no other role has").into());
    }
    Ok(())
}

/// Returns true if a built-in role, or another role of the same root among these, has the name of a root's role.
///
/// Names are compared as those in an imported file are. A built-in role has a name in each built-in language. It keeps
/// them while the root has its own version, because it returns when that is deleted.
pub(crate) fn is_taken<'a>(
    role: &role::Model,
    others: impl IntoIterator<Item = &'a role::Model>,
) -> bool {
    let built_in = BuiltIn::ALL.into_iter().filter(|built_in| built_in.can_be_given(false));
    let own = others.into_iter().filter(|other| other.owner_id == role.owner_id);
    let names = folded_role_names(&role.display_name);
    !role.is_application_role
        && built_in
            .map(|built_in| (built_in.key(), built_in.key()))
            .chain(own.map(|other| (&*other.folded_key, &*other.display_name)))
            .filter(|(key, _)| *key != role.folded_key)
            .any(|(_, name)| !names.is_disjoint(&folded_role_names(name)))
}
