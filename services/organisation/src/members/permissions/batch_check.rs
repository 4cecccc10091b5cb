use std::collections::BTreeSet;

use api::organisation::v1::{BatchCheckPermissionsRequest, BatchCheckPermissionsResponse};
use kernel::{Fields, Malformed};

use super::{
    question::{Question, application_permissions},
    unknown,
};
use crate::{Organisations, entity::membership, error::Error, foundation::call::Call};

/// Permission checks in one batch.
const MAX_CHECKS: usize = 100;

/// Makes up to 100 permission checks at once. The answers are in the order of the checks.
///
/// Each answer is the same as that of a single check. One query answers all of them, and a second one those about
/// applications' permissions. If it denies one of these, a third finds out whether any role has it.
///
/// Everybody can ask about themselves. Asking about others needs `members.read` at each of those organisations, or the
/// scope `permissions.check`.
pub(crate) async fn batch_check(
    service: &Organisations,
    call: &Call,
    request: BatchCheckPermissionsRequest,
) -> Result<BatchCheckPermissionsResponse, Error> {
    let BatchCheckPermissionsRequest { checks } = request;
    let mut fields = Fields::default();
    if !(1..=MAX_CHECKS).contains(&checks.len()) {
        fields.reject("checks", Malformed("1 to 100 checks"));
        return Err(Error::Invalid(fields));
    }
    let read =
        |(index, check)| Question::read(call, &mut fields, &format!("checks[{index}]."), check);
    let questions: Vec<_> = checks.iter().enumerate().map(read).collect();
    let Some(questions) = questions.into_iter().collect::<Option<Vec<_>>>() else {
        return Err(Error::Invalid(fields));
    };
    let guarded: Vec<_> = questions.iter().filter(|it| it.needs_permission(call)).collect();
    let mut pairs: Vec<_> = questions.iter().map(|it| (it.subject, it.organisation)).collect();
    pairs.extend(guarded.iter().map(|it| (call.subject, it.organisation)));
    let database = service.database.read();
    let now = service.clock.now();
    let rights = membership::read_rights_of_all(database, &pairs, now, false).await?;
    let places = Vec::from_iter(questions.iter().map(|it| it.organisation));
    let bounds = call.bounds(database, &places).await?;
    let rights_of = |subject, at| rights.get(&(subject, at)).cloned().unwrap_or_default();
    for question in guarded {
        question.require_permission(
            call,
            &bounds,
            rights_of(call.subject, question.organisation),
        )?;
    }
    let granted = application_permissions(database, &questions, now).await?;
    let decide =
        |it: &Question| it.decide(call, &bounds, rights_of(it.subject, it.organisation), &granted);
    let allowed = Vec::from_iter(questions.iter().map(decide));
    let denied = questions.iter().zip(&allowed).filter(|(_, is_allowed)| !**is_allowed);
    let denied =
        Vec::from_iter(denied.filter_map(|(question, _)| question.permission.of_application()));
    let unknown = unknown::among(database, call, denied, now).await?;
    let named = checks.into_iter().zip(&questions).filter(|(_, question)| {
        question.permission.of_application().is_some_and(|permission| unknown.contains(&permission))
    });
    let unknown_permissions = BTreeSet::from_iter(named.map(|(check, _)| check.permission));
    Ok(BatchCheckPermissionsResponse {
        allowed,
        unknown_permissions: unknown_permissions.into_iter().collect(),
    })
}
