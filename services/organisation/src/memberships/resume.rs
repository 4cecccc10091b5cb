use api::organisation::v1::{ResumeMembershipRequest, ResumeMembershipResponse};
use sea_orm::sea_query::Expr;

use super::{changes, parse_key, rules::Rules, view};
use crate::{
    Organisations,
    audit::write::Record,
    call::Call,
    domain::permission::Permission,
    entity::membership::{Column, State},
    error::Error,
};

/// Makes a suspended membership active again. If it is not suspended, nothing changes.
///
/// Needs `members.suspend` at the organisation. The grant ceiling applies as if the caller gave the roles
/// again: they need every permission of the roles, and a service account can resume only members with
/// invitable roles. Nobody can resume themselves. Event: `organisation.membership.resumed.v1`.
pub(crate) async fn resume(
    service: &Organisations,
    call: &Call,
    request: ResumeMembershipRequest,
) -> Result<ResumeMembershipResponse, Error> {
    let ResumeMembershipRequest { organisation_id, user_id, request_id: _ } = request;
    let (organisation, subject) = parse_key(&organisation_id, &user_id)?;

    let change = service.begin(call).await?;
    let rights = service.rights(call, &*change, organisation).await?;
    rights.require(Permission::MembersSuspend)?;
    let locked = changes::lock_membership_and_roles(&change, subject, organisation).await?;
    let (found, roles) = locked.ok_or(Error::MembershipNotFound)?;
    Rules { call, rights: &rights, member: &found, roles: &roles, now: change.now }.resume()?;
    if found.state == State::Suspended {
        let resumed = changes::update(&found)
            .col_expr(Column::State, Expr::value(State::Active))
            .exec(&*change)
            .await?;
        if resumed.rows_affected == 0 {
            return Err(Error::EtagMismatch);
        }
        let key = "organisation.membership.resumed.v1";
        changes::announce_change(&change, key, subject, organisation).await?;
        change.record(Record::of("membership", subject, organisation)).await?;
    }
    let membership = view::find_proto(&*change, subject, organisation, change.now).await?;
    change.commit(ResumeMembershipResponse { membership }).await
}
