//! A caller who may invite also sees, resends and revokes the invitations that they have sent.
//!
//! They gain no permission by that, so their grant ceiling stays as it is.

use kernel::Uuid;

use crate::{
    domain::{
        permission::Permission,
        rights::{Denied, Rights},
    },
    foundation::call::Call,
};

/// Returns true if the caller is this inviter, and may still invite. The scope `api` keeps its released limits.
pub(crate) fn applies(call: &Call, rights: &Rights, inviter: Uuid) -> bool {
    inviter == call.subject
        && call.acts_below()
        && rights.require(Permission::InvitationsCreate).is_ok()
}

/// Requires a permission for the invitations of an inviter, unless they are the caller's own.
pub(crate) fn or_require(
    call: &Call,
    rights: &Rights,
    inviter: Uuid,
    permission: Permission,
) -> Result<(), Denied> {
    if applies(call, rights, inviter) { Ok(()) } else { rights.require(permission) }
}

#[cfg(test)]
mod tests {
    use api::organisation::v1::*;
    use kernel::Strength;
    use testkit::TestInfra;

    use crate::{
        applications::tests as applications,
        invitations::tests::{accept, demote, invite, reissue, revoke},
        testing::{Account, TestService, reason},
    };

    testkit::on_both_databases!(an_inviter_manages_only_their_own_invitations);

    async fn an_inviter_manages_only_their_own_invitations(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        let (owner, root) = &fixture.root("Trust").await;
        let request = CreateRoleRequest {
            organisation_id: root.clone(),
            key: "host".to_owned(),
            permissions: ["organisations.read", "invitations.create"].map(str::to_owned).to_vec(),
            ..Default::default()
        };
        owner.roles().create_role(request).await.unwrap();
        let host = &fixture.member("host@example.com", root, &["host", "user"]).await;
        let ada = fixture.member("ada@example.com", root, &["user"]).await;
        let suspension = SuspendMembershipRequest {
            organisation_id: root.clone(),
            user_id: ada.id.to_string(),
            ..Default::default()
        };
        owner.memberships().suspend_membership(suspension).await.unwrap();
        let own = invite(host, root, &ada.email, &["host"]).await.unwrap().id;
        let other = fixture.invite(owner, root, "bob@example.com").await;
        let list = async |who: &Account, inviter_id: &str| {
            let request = ListInvitationsRequest {
                organisation_id: root.clone(),
                inviter_id: inviter_id.to_owned(),
                recursive: true,
                show_total: true,
                ..Default::default()
            };
            who.invitations().list_invitations(request).await.map(tonic::Response::into_inner)
        };

        let listed = list(host, "").await.unwrap();
        let [shown] = listed.invitations.as_slice() else { panic!("{listed:?}") };
        assert!(shown.id == own && shown.may_reissue && shown.may_revoke && !shown.may_update);
        assert_eq!(shown.obstacle, "", "the suspension stays hidden");
        assert_eq!(list(host, &owner.id.to_string()).await.unwrap().total_size, 0);
        let application = &fixture.application_for(host, root);
        assert_eq!(reason(list(application, "").await), "PERMISSION_MISSING");
        let shop = applications::create(owner, root).await.id;
        let managing = &fixture.managing(&shop, host, root, Strength::Strong);
        assert_eq!(list(managing, "").await.unwrap().total_size, 1);
        assert_eq!(reason(reissue(managing, &own).await), "CONFIRMATION_REQUIRED");
        for (who, id) in [(host, &other), (managing, &other), (application, &own)] {
            assert_eq!(reason(reissue(who, id).await), "INVITATION_NOT_FOUND");
            assert_eq!(reason(revoke(who, id).await), "INVITATION_NOT_FOUND");
        }
        reissue(host, &own).await.unwrap();
        revoke(managing, &own).await.unwrap();
        revoke(host, &own).await.unwrap();

        let eve = fixture.person("eve@example.com");
        let correction = CorrectInvitationEmailRequest {
            id: fixture.invite(host, root, "eve@exmaple.com").await,
            email: eve.email.clone(),
            ..Default::default()
        };
        let corrected = host.invitations().correct_invitation_email(correction).await.unwrap();
        let own = corrected.into_inner().invitation.unwrap().id;
        assert_eq!(reissue(host, &own).await.unwrap().issue, 2);
        accept(&eve, &own).await.unwrap();
        assert_eq!(reason(reissue(host, &own).await), "PERMISSION_MISSING");

        // A reader of all invitations still changes only their own.
        fixture.member(&host.email, root, &["approver"]).await;
        assert_eq!(reason(revoke(host, &other).await), "PERMISSION_MISSING");
        assert_eq!(reason(reissue(host, &other).await), "PERMISSION_MISSING");
        demote(&fixture, host, root).await;
        assert_eq!(reason(revoke(host, &own).await), "INVITATION_NOT_FOUND");
    }
}
