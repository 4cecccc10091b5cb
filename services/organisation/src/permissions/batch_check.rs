use api::organisation::v1::{BatchCheckPermissionsRequest, BatchCheckPermissionsResponse};
use kernel::{Fields, Malformed};

use super::{Question, read_question};
use crate::{Organisations, call::Call, entity::membership, error::Error};

/// Permission checks in one batch.
const MAX_CHECKS: usize = 100;

/// Makes up to 100 permission checks at once. The answers are in the order of the checks.
///
/// Each answer is the same as that of a single check. One query answers all of them, for the same time.
///
/// Everybody can ask about themselves. A service account with the scope `permissions.check` can ask about
/// others.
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
        |(index, check)| read_question(call, &mut fields, &format!("checks[{index}]."), check);
    let questions: Vec<_> = checks.iter().enumerate().map(read).collect();
    let Some(questions) = questions.into_iter().collect::<Option<Vec<_>>>() else {
        return Err(Error::Invalid(fields));
    };
    questions.iter().try_for_each(|question| question.require_asker(call))?;
    let pairs: Vec<_> = questions.iter().map(|it| (it.subject, it.organisation)).collect();
    let rights =
        membership::rights_of_all(service.database.read(), &pairs, service.clock.now()).await?;
    let decide = |it: &Question| {
        it.decide(call, rights.get(&(it.subject, it.organisation)).cloned().unwrap_or_default())
    };
    Ok(BatchCheckPermissionsResponse { allowed: questions.iter().map(decide).collect() })
}
