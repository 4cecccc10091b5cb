use api::organisation::v1::{
    InvitationUpdated, TakeOverInvitationsRequest, TakeOverInvitationsResponse,
};
use kernel::{AuditDetail, Fields, Uuid};
use sea_orm::{QuerySelect as _, entity::prelude::*, sea_query::LockType};
use service::Event;

use super::orphans::{self, Orphans};
use crate::{
    Organisations,
    domain::permission::Permission,
    entity::invitation::{self, Column, InviterKind, Model},
    error::Error,
    foundation::{audit::write::Record, call::Call, change::Change, writers::Update},
    shared_rules::people,
};

/// Makes the caller the inviter of pending invitations whose inviter has left or lost the right to offer
/// them.
///
/// Nobody could accept these invitations any more. Their links stay the same, and no email is sent. The request must
/// name each privileged one, because it could be for the inviter's private address.
///
/// Needs `invitations.update` at the organisation. An invitation that the caller may not offer, or that the inviter
/// has sent to themselves, is only counted. Event for each changed invitation: `organisation.invitation.updated.v1`.
pub(crate) async fn take_over(
    service: &Organisations,
    call: &Call,
    request: TakeOverInvitationsRequest,
) -> Result<TakeOverInvitationsResponse, Error> {
    let TakeOverInvitationsRequest {
        organisation_id,
        recursive,
        request_id: _,
        inviter_ids,
        skip_privileged: _,
        privileged_ids,
    } = request;
    let (organisation, selected) = orphans::select(&organisation_id, recursive, &inviter_ids)?;
    let chosen = Fields::only("privileged_ids", orphans::parse_choices(&privileged_ids))?;

    let change = service.begin(call).await?;
    let rights = service.rights(call, &change, organisation).await?;
    rights.require(Permission::InvitationsUpdate)?;
    people::remember_caller(&change, call).await?;
    let mut after = Uuid::nil();
    let mut answer = TakeOverInvitationsResponse::default();
    loop {
        let batch = orphans::next_batch(&selected, after).lock(LockType::NoKeyUpdate);
        let pending = batch.all(change.connection()).await?;
        let Some(last) = pending.last() else { break };
        after = last.id;
        let Orphans { count, ordinary, privileged } =
            Orphans::among(&change, call, pending, change.now).await?;
        let takeable = ordinary.len() + privileged.len();
        let mut taken = ordinary;
        taken.extend(privileged.into_iter().filter(|invitation| chosen.contains(&invitation.id)));
        save(&change, call, &taken).await?;
        answer.taken_over += taken.len() as i32;
        answer.skipped += (takeable - taken.len()) as i32;
        answer.left += (count - takeable) as i32;
    }
    change.commit(answer).await
}

/// Stores the new inviter, publishes the events and writes the audit records.
async fn save(change: &Change<'_>, call: &Call, taken: &[Model]) -> Result<(), DbErr> {
    if taken.is_empty() {
        return Ok(());
    }
    Update::new(invitation::Entity, Column::Id.is_in(taken.iter().map(|it| it.id)), change.now)
        .set(Column::InviterId, call.subject)
        .set(Column::InviterKind, InviterKind::from(call.grantor_kind()))
        .exec(change)
        .await?;
    let event = |it: &Model| {
        let event = InvitationUpdated {
            invitation_id: it.id.to_string(),
            organisation_id: it.organisation_id.to_string(),
        };
        Event::optional(api::events::INVITATION_UPDATED, it.id, &event)
    };
    let events: Vec<_> = taken.iter().map(event).collect();
    change.publish(events).await?;
    let record = |it: &Model| {
        let record = Record::of("invitation", it.id, it.organisation_id).invitation(it.id);
        record.detail(AuditDetail::InviterBefore(it.inviter_id))
    };
    change.record_each(taken.iter().map(record).collect()).await
}

#[cfg(test)]
mod tests {
    use api::organisation::v1::{
        CountOrphanedInvitationsRequest, GetInvitationRequest, Invitation, ListInvitationsRequest,
    };
    use testkit::TestInfra;

    use super::*;
    use crate::{
        applications::tests::{add_role, grant},
        invitations::tests::{
            accept, application, demote, get, invite, invite_with, policy, reissue, update,
        },
        testing::{Account, TestService, reason},
    };

    testkit::on_both_databases!(
        one_call_takes_over_the_invitations_of_former_members,
        #[long_on_postgres]
        an_invitation_to_the_inviter_is_neither_taken_over_nor_reissued,
        #[long_on_postgres]
        an_invitation_to_the_inviter_keeps_its_inviter_in_an_edit,
        #[long_on_postgres]
        an_expired_invitation_to_a_demoted_inviter_offers_no_reissue,
        #[long_on_postgres]
        an_edit_revives_a_privileged_orphan_only_if_it_names_the_roles,
        #[long_on_postgres]
        privileged_invitations_are_listed_and_taken_over_only_if_chosen,
    );

    async fn take_over(
        by: &Account,
        at: &str,
        privileged: &[&str],
    ) -> Result<TakeOverInvitationsResponse, tonic::Status> {
        let request = TakeOverInvitationsRequest {
            organisation_id: at.to_owned(),
            recursive: true,
            privileged_ids: privileged.iter().map(|id| (*id).to_owned()).collect(),
            ..Default::default()
        };
        Ok(by.invitations().take_over_invitations(request).await?.into_inner())
    }

    async fn one_call_takes_over_the_invitations_of_former_members(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        let (owner, root) = fixture.root("ABC").await;
        let child = fixture.organisation(&owner, "Child", &root).await;
        let second = fixture.member("second@example.com", &root, &["owner"]).await;
        let admin = fixture.member("admin@example.com", &root, &["admin"]).await;
        let offered = invite(&second, &child, "ada@example.com", &["admin"]).await.unwrap();
        let above = invite(&second, &root, "eve@example.com", &["owner"]).await.unwrap();
        let fine = invite(&owner, &root, "joe@example.com", &["user"]).await.unwrap();
        assert!(offered.acceptable && offered.obstacle.is_empty());
        let request = api::organisation::v1::RemoveMembershipRequest {
            organisation_id: root.clone(),
            user_id: second.id.to_string(),
            ..Default::default()
        };
        owner.memberships().remove_membership(request).await.unwrap();

        // The list shows their obstacle, and can be filtered by it.
        let request = ListInvitationsRequest {
            organisation_id: root.clone(),
            recursive: true,
            obstacle: "INVITER_LOST_RIGHT".to_owned(),
            ..Default::default()
        };
        let listed = admin.invitations().list_invitations(request).await.unwrap().into_inner();
        let listed: Vec<_> = listed.invitations.iter().map(|it| it.id.as_str()).collect();
        assert_eq!(listed, [&*offered.id, &*above.id]);
        let ada = fixture.person("ada@example.com");
        assert_eq!(reason(accept(&ada, &offered.id).await), "INVITER_LOST_RIGHT");

        let member = fixture.member("member@example.com", &root, &["user"]).await;
        assert_eq!(reason(take_over(&member, &root, &[]).await), "PERMISSION_MISSING");
        let count = async |by: &Account, recursive, inviter_ids| {
            let organisation_id = root.clone();
            let request =
                CountOrphanedInvitationsRequest { organisation_id, recursive, inviter_ids };
            let counted = by.invitations().count_orphaned_invitations(request).await?.into_inner();
            Ok::<_, tonic::Status>((counted.count, counted.takeable))
        };
        assert_eq!(reason(count(&member, true, vec![]).await), "PERMISSION_MISSING");
        assert_eq!(count(&admin, true, vec![]).await.unwrap(), (2, 1));
        assert_eq!(count(&admin, false, vec![second.id.to_string()]).await.unwrap(), (1, 0));
        assert_eq!(count(&admin, true, vec![owner.id.to_string()]).await.unwrap(), (0, 0));
        // An admin cannot offer the role owner.
        let taken = take_over(&admin, &root, &[&offered.id, &above.id]).await.unwrap();
        assert_eq!((taken.taken_over, taken.left), (1, 1));
        let now = get(&owner, &offered.id).await;
        assert_eq!((now.inviter_id, now.issue), (admin.id.to_string(), 1));
        assert!(now.acceptable);
        assert_eq!(get(&owner, &fine.id).await.inviter_id, owner.id.to_string());
        accept(&ada, &offered.id).await.unwrap();
        let taken = take_over(&owner, &root, &[&above.id]).await.unwrap();
        assert_eq!((taken.taken_over, taken.left), (1, 0));
    }

    async fn an_invitation_to_the_inviter_is_neither_taken_over_nor_reissued(
        test_infra: TestInfra,
    ) {
        let fixture = TestService::set(test_infra).await;
        let (owner, root) = fixture.root("ABC").await;
        let school = fixture.organisation(&owner, "School", &root).await;
        let mary = fixture.member("mary@example.com", &root, &["admin", "user"]).await;
        let own = invite(&mary, &school, &mary.email, &["admin"]).await.unwrap();
        demote(&fixture, &mary, &root).await;

        let taken = take_over(&owner, &root, &[&own.id]).await.unwrap();
        assert_eq!((taken.taken_over, taken.left), (0, 1));
        assert_eq!(reason(reissue(&owner, &own.id).await), "INVITER_LOST_RIGHT");
        assert_eq!(reason(accept(&mary, &own.id).await), "INVITER_LOST_RIGHT");
    }

    /// Returns `may_update` and `may_reissue`.
    async fn allowed(by: &Account, id: &str) -> [bool; 2] {
        let request = GetInvitationRequest { id: id.to_owned() };
        let answer = by.invitations().get_invitation(request).await.unwrap().into_inner();
        let found = answer.invitation.unwrap();
        [found.may_update, found.may_reissue]
    }

    async fn an_invitation_to_the_inviter_keeps_its_inviter_in_an_edit(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        let (owner, root) = fixture.root("ABC").await;
        let school = fixture.organisation(&owner, "School", &root).await;
        let payroll = application(&fixture, &root, "Payroll", true).await;
        let mary = fixture.member("mary@example.com", &root, &["admin", "user"]).await;
        let own = invite(&mary, &school, &mary.email, &["admin"]).await.unwrap();
        assert_eq!(allowed(&owner, &own.id).await, [true, true]);
        let own = update(&owner, own, &["roles"]).await.unwrap();
        assert_eq!(own.inviter_id, mary.id.to_string());
        let above_her = Invitation { roles: vec!["owner".to_owned()], ..own.clone() };
        assert_eq!(reason(update(&owner, above_her, &["roles"]).await), "INVITER_LOST_RIGHT");

        demote(&fixture, &mary, &root).await;
        assert_eq!(allowed(&owner, &own.id).await, [false, false]);
        for field in ["roles", "application_roles", "expires_at"] {
            assert_eq!(reason(update(&owner, own.clone(), &[field]).await), "INVITER_LOST_RIGHT");
        }
        let request = grant(&payroll, &school, &mary, &["customer"]);
        let granted = owner.applications().grant_application_access(request).await;
        assert_eq!(reason(granted), "INVITER_LOST_RIGHT");
        assert_eq!(reason(accept(&mary, &own.id).await), "INVITER_LOST_RIGHT");
    }

    async fn an_expired_invitation_to_a_demoted_inviter_offers_no_reissue(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        let (owner, root) = fixture.root("ABC").await;
        let school = fixture.organisation(&owner, "School", &root).await;
        let mary = fixture.member("mary@example.com", &root, &["admin", "user"]).await;
        let own = invite(&mary, &school, &mary.email, &["admin"]).await.unwrap();
        fixture.pass(fixture.service.link_lifetime);
        let owner = fixture.renew(&owner);
        assert_eq!(allowed(&owner, &own.id).await, [false, true]);
        demote(&fixture, &mary, &root).await;
        assert_eq!(allowed(&owner, &own.id).await, [false, false]);
    }

    async fn an_edit_revives_a_privileged_orphan_only_if_it_names_the_roles(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        let (owner, root) = fixture.root("ABC").await;
        let payroll = application(&fixture, &root, "Payroll", true).await;
        add_role(&fixture, &payroll, "chief", false).await;
        let mary = fixture.member("mary@example.com", &root, &["admin", "user"]).await;
        let as_chief = |it: &mut Invitation| {
            it.application_id.clone_from(&payroll);
            it.application_roles = vec!["chief".to_owned()];
        };
        let admin = invite(&mary, &root, "private@example.com", &["admin"]).await.unwrap();
        let chief = invite_with(&mary, &root, "bob@example.com", as_chief).await.unwrap();
        let mut ordinary = invite(&mary, &root, "ada@example.com", &["user"]).await.unwrap();
        demote(&fixture, &mary, &root).await;

        for (orphan, named, other) in
            [(admin, "roles", "application_roles"), (chief, "application_roles", "roles")]
        {
            for field in [other, "expires_at"] {
                let refused = update(&owner, orphan.clone(), &[field]).await;
                assert_eq!(reason(refused), "INVITER_LOST_RIGHT");
            }
            assert!(update(&owner, orphan, &[named]).await.unwrap().acceptable);
        }
        // This role is the owner's own choice.
        as_chief(&mut ordinary);
        let changed = update(&owner, ordinary, &["application_id", "application_roles"]).await;
        assert!(changed.unwrap().acceptable);
    }

    async fn privileged_invitations_are_listed_and_taken_over_only_if_chosen(
        test_infra: TestInfra,
    ) {
        let fixture = TestService::set(test_infra).await;
        let (owner, root) = fixture.root("ABC").await;
        let school = fixture.organisation(&owner, "School", &root).await;
        policy(&fixture, &school, |it| it.default_role = "admin".to_owned()).await;
        let payroll = application(&fixture, &root, "Payroll", true).await;
        add_role(&fixture, &payroll, "chief", false).await;
        let mary = fixture.member("mary@example.com", &root, &["admin", "user"]).await;
        let to_payroll = async |email, role: &str| {
            let offer = invite_with(&mary, &root, email, |it| {
                it.application_id.clone_from(&payroll);
                it.application_roles = vec![role.to_owned()];
            });
            offer.await.unwrap().id
        };
        let ordinary = to_payroll("ada@example.com", "customer").await;
        let chief = to_payroll("bob@example.com", "chief").await;
        let admin = invite(&mary, &root, "private@example.com", &["admin"]).await.unwrap().id;
        let by_default = invite(&mary, &school, "eve@example.com", &[]).await.unwrap().id;
        demote(&fixture, &mary, &root).await;

        let request = CountOrphanedInvitationsRequest {
            organisation_id: root.clone(),
            recursive: true,
            ..Default::default()
        };
        let counted =
            owner.invitations().count_orphaned_invitations(request).await.unwrap().into_inner();
        assert_eq!((counted.takeable, counted.privileged_count), (4, 3));
        assert_eq!(
            Vec::from_iter(counted.privileged.iter().map(|it| &it.id)),
            [&chief, &admin, &by_default]
        );
        assert_eq!(counted.privileged[0].application_display_name, "Payroll");
        assert_eq!(counted.privileged[2].organisation_display_name, "School");

        let taken = take_over(&owner, &root, &[]).await.unwrap();
        assert_eq!((taken.taken_over, taken.skipped, taken.left), (1, 3, 0));
        let taken = take_over(&owner, &root, &[&chief]).await.unwrap();
        assert_eq!((taken.taken_over, taken.skipped, taken.left), (1, 2, 0));
        for (id, works) in [(ordinary, true), (chief, true), (admin, false), (by_default, false)] {
            assert_eq!(get(&owner, &id).await.acceptable, works);
        }
    }
}
