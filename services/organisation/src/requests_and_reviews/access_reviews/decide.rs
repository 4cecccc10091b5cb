use std::collections::BTreeMap;

use api::organisation::v1::{
    AccessReviewChoice, AccessReviewDecision, AccessReviewRefusal, DecideAccessReviewItemsRequest,
    DecideAccessReviewItemsResponse, ErrorReason,
};
use kernel::{AuditAction, AuditDetail, Fields, Malformed, parse_id};
use sea_orm::entity::prelude::*;

use super::{current_rights, hide, lock, require_open, save_item, who_may_review};
use crate::{
    Organisations,
    domain::{permission::Permission, rights::Rights},
    entity::{
        access_review::Model,
        access_review_item::{self as item, Decision},
        membership, reach,
    },
    error::Error,
    foundation::{audit::write::Record, call::Call, change::Change, grants::Member},
    members::memberships::departure,
    shared_rules::consequences::settlement,
};

/// Items of an access review that one call decides.
const MAX_CHOICES: usize = 100;

struct Choice {
    decision: Decision,
    etag: String,
}

/// Decides items of a review, in one transaction. Each succeeds or is refused independently.
pub(crate) async fn decide(
    service: &Organisations,
    call: &Call,
    request: DecideAccessReviewItemsRequest,
) -> Result<DecideAccessReviewItemsResponse, Error> {
    let id = Fields::only("id", parse_id(&request.id))?;
    // The audit log records the ordinary actions, which are replayed after a restore.
    let removal = call.with_action(AuditAction::MembersRemove);
    let withdrawal = call.with_action(AuditAction::ApplicationsWithdrawAccess);
    let suspension = call.with_action(AuditAction::MembersSuspend);

    let mut change = service.begin(call).await?;
    let now = change.now;
    let review = lock(&change, id).await?.ok_or(Error::AccessReviewNotFound)?;
    let top = review.organisation_id;
    call.set_organisation(top);
    if !reach::into(&change, call.subject, Permission::MembersRemove, top, now).await? {
        let rights = service.rights(call, &change, top).await?;
        rights.require(Permission::MembersRemove).map_err(hide)?;
    }
    require_open(&review)?;
    let mut choices = parse_choices(request.choices)?;
    let rows = item::of(id).filter(item::Column::Id.is_in(choices.keys().copied()));
    let mut rows = rows.all(change.connection()).await?;
    let places = Vec::from_iter(rows.iter().map(|it| it.organisation_id));
    let rights = who_may_review::rights_at_each(&change, call, &places, now).await?;
    rows.retain(|it| rights[&it.organisation_id].require(Permission::MembersRead).is_ok());
    rows.sort_by_key(item::Model::member);
    // All invitations come before the first membership in the lock order.
    for row in &rows {
        if choices[&row.id].decision != Decision::Keep {
            settlement::lock_offered_below(&change, row.subject_id, row.organisation_id).await?;
        }
    }
    for row in &rows {
        membership::lock_membership(&change, row.subject_id, row.organisation_id).await?;
    }
    let present = current_rights::Present::read(&change, &review, &rows, now).await?;

    let mut errors = Vec::new();
    for row in rows {
        let item_id = row.id;
        let Some(choice) = choices.remove(&item_id) else { continue };
        change.act_for(match (choice.decision, review.application_id) {
            (Decision::Suspend, _) => &suspension,
            (_, Some(_)) => &withdrawal,
            _ => &removal,
        });
        let rights = &rights[&row.organisation_id];
        match Box::pin(execute(call, &change, &review, rights, &present, row, choice)).await {
            Ok(()) => {}
            Err(error) if error.reason().is_some() => errors.push((item_id, error)),
            Err(error) => return Err(error),
        }
    }
    errors.extend(choices.into_keys().map(|item_id| (item_id, Error::AccessReviewNotFound)));
    let refusals = Vec::from_iter(errors.iter().map(|(item_id, error)| AccessReviewRefusal {
        item_id: item_id.to_string(),
        reason: error.reason().map_or("", ErrorReason::as_str).to_owned(),
    }));
    let missing_right = errors.iter().find_map(|(_, error)| error.missing_right());
    change.act_for(call);
    let answer = change.commit(DecideAccessReviewItemsResponse { refusals }).await?;
    if let Some(reason) = missing_right {
        service.note_refusal(call, reason).await;
    }
    Ok(answer)
}

fn parse_choices(choices: Vec<AccessReviewChoice>) -> Result<BTreeMap<Uuid, Choice>, Fields> {
    if !(1..=MAX_CHOICES).contains(&choices.len()) {
        return Err(Fields::rejected("choices", Malformed("1 to 100 decisions")));
    }
    let mut parsed = BTreeMap::new();
    for (index, choice) in choices.into_iter().enumerate() {
        let field = |name: &str| format!("choices[{index}].{name}");
        let id = Fields::only(field("item_id"), parse_id(&choice.item_id))?;
        let decision = match choice.decision() {
            AccessReviewDecision::Keep => Ok(Decision::Keep),
            AccessReviewDecision::Remove => Ok(Decision::Remove),
            AccessReviewDecision::Suspend => Ok(Decision::Suspend),
            _ => Err(Malformed("keep, remove or suspend")),
        };
        let decision = Fields::only(field("decision"), decision)?;
        if parsed.insert(id, Choice { decision, etag: choice.etag }).is_some() {
            return Err(Fields::rejected(field("item_id"), "is named twice"));
        }
    }
    Ok(parsed)
}

/// Carries out one decision. All checks come before the first write, so the transaction continues after a refusal.
async fn execute(
    call: &Call,
    change: &Change<'_>,
    review: &Model,
    rights: &Rights,
    present: &current_rights::Present,
    mut row: item::Model,
    choice: Choice,
) -> Result<(), Error> {
    let (subject, place) = row.member();
    let held = present.held(&row).ok_or(Error::MembershipNotFound)?;
    who_may_review::require(review, call.subject, rights, held)?;
    if choice.etag != current_rights::etag(&held.membership) {
        return Err(Error::EtagMismatch);
    }
    match (choice.decision, review.application_id) {
        (Decision::Remove, None) => {
            departure::end(call, change, rights, subject, place, None).await?;
        }
        (Decision::Remove, Some(application)) => {
            let member = Member::lock(change, subject, place).await?;
            departure::withdraw_access(change, row.member(), member.as_ref(), application).await?;
        }
        (Decision::Suspend, _) => departure::suspend(call, change, rights, subject, place).await?,
        _ => {}
    }
    row.rights = held.encode();
    row.decision = choice.decision;
    row.decider_id = Some(call.subject);
    row.decided_at = Some(change.now);
    row.is_outdated = false;
    row.is_moved = false;
    save_item(change, row).await?;
    let details =
        [AuditDetail::Review(review.id), AuditDetail::Decision(choice.decision.to_value())];
    let record = Record::of("membership", subject, place).action(call.action);
    Ok(change.record(record.details(details)).await?)
}
