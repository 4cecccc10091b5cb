use api::organisation::v1::{
    CountOrphanedInvitationsRequest, CountOrphanedInvitationsResponse, Invitation,
};
use kernel::{Time, Uuid};
use sea_orm::entity::prelude::*;

use crate::{
    Organisations,
    domain::permission::Permission,
    entity::{
        application,
        invitation::{BATCH, Model},
        organisation, person,
    },
    error::Error,
    foundation::call::Call,
    invitations::{
        answers::acceptance,
        orphans::{self, MAX_TAKE_OVER_CHOICES, Orphans},
    },
};

/// Counts the pending invitations whose inviter has left or lost the right to offer them, and lists the privileged
/// ones that the caller can take over.
///
/// Needs `invitations.read` at the organisation.
pub(crate) async fn count_orphaned(
    service: &Organisations,
    call: &Call,
    request: CountOrphanedInvitationsRequest,
) -> Result<CountOrphanedInvitationsResponse, Error> {
    let CountOrphanedInvitationsRequest { organisation_id, recursive, inviter_ids } = request;
    let (organisation, pending) = orphans::select(&organisation_id, recursive, &inviter_ids)?;
    let database = service.database.read_with_custom_plans();
    let rights = service.rights(call, service.database.read(), organisation).await?;
    rights.require(Permission::InvitationsRead)?;

    let now = service.clock.now();
    let (candidates, has_more) = orphans::find_candidates(database, pending, now).await?;
    let mut answer = CountOrphanedInvitationsResponse { has_more, ..Default::default() };
    let mut listed = Vec::new();
    for batch in candidates.chunks(BATCH) {
        let Orphans { count, ordinary, privileged } =
            Orphans::among(database, call, batch.to_vec(), now).await?;
        answer.count += count as i32;
        if rights.allow(Permission::InvitationsUpdate) {
            answer.takeable += (ordinary.len() + privileged.len()) as i32;
            answer.privileged_count += privileged.len() as i32;
            listed.extend(privileged);
            listed.truncate(MAX_TAKE_OVER_CHOICES);
        }
    }
    answer.privileged = build_protos(service, listed, now).await?;
    // Serves 0.6: without this, its command line refuses `--skip-privileged`.
    answer.can_skip_privileged = answer.takeable > 0;
    Ok(answer)
}

/// Converts invitations to their API form, with the names of their organisations, applications and inviters.
async fn build_protos(
    service: &Organisations,
    rows: Vec<Model>,
    now: Time,
) -> Result<Vec<Invitation>, DbErr> {
    if rows.is_empty() {
        return Ok(Vec::new());
    }
    let database = service.database.read();
    let organisations = Vec::from_iter(rows.iter().map(|it| it.organisation_id));
    let offered =
        Vec::from_iter(rows.iter().filter_map(|it| Some((it.organisation_id, it.application_id?))));
    let usable = application::find_usable_at_each(database, &offered).await?;
    let mut names = organisation::names(database, &organisations).await?;
    names.extend(usable.into_values().map(|it| (it.application.id, it.application.display_name)));
    let inviters =
        person::of(database, &Vec::from_iter(rows.iter().map(|it| it.inviter_id))).await?;
    names.extend(inviters.into_iter().map(|(id, it)| (id, it.display_name)));
    let mut invitations =
        acceptance::build_protos(service, database, rows.clone(), None, now).await?;
    let name = |id: Uuid| names.get(&id).cloned().unwrap_or_default();
    for (invitation, row) in invitations.iter_mut().zip(rows) {
        invitation.organisation_display_name = name(row.organisation_id);
        invitation.inviter_display_name = name(row.inviter_id);
        invitation.application_display_name = row.application_id.map(name).unwrap_or_default();
    }
    Ok(invitations)
}

#[cfg(test)]
mod tests {
    use testkit::TestInfra;

    use super::*;
    use crate::{
        invitations::tests::{demote, invite},
        testing::TestService,
    };

    testkit::on_both_databases!(a_privileged_orphan_names_its_inviter);

    async fn a_privileged_orphan_names_its_inviter(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        let (owner, root) = fixture.root("ABC").await;
        let mary = fixture.member("mary@example.com", &root, &["admin", "user"]).await;
        invite(&mary, &root, "private@example.com", &["admin"]).await.unwrap();
        demote(&fixture, &mary, &root).await;
        let request =
            CountOrphanedInvitationsRequest { organisation_id: root, ..Default::default() };
        let counted = owner.invitations().count_orphaned_invitations(request).await.unwrap();
        let counted = counted.into_inner();
        assert_eq!(counted.privileged[0].inviter_display_name, "mary");
        assert!(counted.can_skip_privileged);
    }
}
