use std::collections::BTreeSet;

use api::organisation::v1::{
    BatchGetInvitationMailsRequest, BatchGetInvitationMailsResponse, GetInvitationMailRequest,
    GetInvitationMailResponse, Invitation,
};
use db::DbErr;
use kernel::{Fields, Uuid, parse_id};
use service::batch;

use crate::{
    Organisations,
    domain::invitation_policy::InvitationPolicy,
    entity::{
        application::admits_invitee,
        invitation::{self, InvitationDetails, State},
        organisation::{self, PLATFORM},
        root_deletion,
    },
    error::Error,
    foundation::call::Call,
    invitations::{links::emailed_url::url_for_email, offer::access::offered_access},
};

/// Returns the contents of an invitation's email.
///
/// The link is computed here, and is the same at every attempt. No event and no table contains it.
///
/// The answer is `superseded`, and no email must be sent, if there is a later issue or the invitation is no
/// longer pending. The email about an expired invitation has no link, and is superseded if the invitation has
/// not expired. That email and a reminder are also superseded if the invitee has all that is offered, or if the
/// root is to be deleted with its accounts.
///
/// Needs the scope `invitations.mail`.
pub(crate) async fn get_mail(
    service: &Organisations,
    call: &Call,
    request: GetInvitationMailRequest,
) -> Result<GetInvitationMailResponse, Error> {
    let mail = parse(request)?;
    call.require_scope("invitations.mail").map_err(Error::ScopeMissing)?;
    batch::only(find_all(service, &[mail]).await?)
}

/// Returns the contents of up to 100 emails, each as [`get_mail`] does.
pub(crate) async fn get_mails(
    service: &Organisations,
    call: &Call,
    request: BatchGetInvitationMailsRequest,
) -> Result<BatchGetInvitationMailsResponse, Error> {
    let BatchGetInvitationMailsRequest { requests } = request;
    batch::require_at_most(&requests, batch::MAX_REQUESTS)?;
    call.require_scope("invitations.mail").map_err(Error::ScopeMissing)?;
    let (indices, mails) = batch::parse(requests, parse);
    let outcomes = find_all(service, &mails).await?;
    Ok(BatchGetInvitationMailsResponse { responses: batch::responses(indices, outcomes) })
}

/// One issue of an invitation, and the state that its email is about.
struct InvitationMail {
    id: Uuid,
    issue: i32,
    state: State,
    /// True for a reminder and for the email about the expiry.
    is_notice: bool,
}

fn parse(request: GetInvitationMailRequest) -> Result<InvitationMail, Fields> {
    let GetInvitationMailRequest { invitation_id, issue, expired, reminder } = request;
    let id = Fields::only("invitation_id", parse_id(&invitation_id))?;
    let state = if expired { State::Expired } else { State::Pending };
    Ok(InvitationMail { id, issue, state, is_notice: expired || reminder })
}

/// Returns an outcome for each email.
async fn find_all(
    service: &Organisations,
    mails: &[InvitationMail],
) -> Result<Vec<Result<GetInvitationMailResponse, Error>>, DbErr> {
    let database = service.database.read();
    let found = InvitationDetails::find_all(database, mails.iter().map(|mail| mail.id)).await?;
    let rows: Vec<_> = found.iter().map(|it| it.invitation.clone()).collect();
    let roles = invitation::find_roles(database, &rows).await?;
    let application_roles = invitation::find_application_roles(database, &rows).await?;
    let places: BTreeSet<_> = rows.iter().map(|it| it.organisation_id).collect();
    let chains = organisation::chains(database, places).await?;
    let now = service.clock.now();
    let has_notice = |id: Uuid| mails.iter().any(|mail| mail.is_notice && mail.id == id);
    let noticed = Vec::from_iter(rows.iter().filter(|it| has_notice(it.id)));
    let covered = invitation::find_covered(database, &noticed, now).await?;
    let noticed_places = noticed.iter().map(|it| it.organisation_id).collect();
    let erasing = root_deletion::find_erasing(database, noticed_places).await?;
    let answer = |&InvitationMail { id, issue, state, is_notice }| {
        let InvitationDetails {
            invitation,
            organisation_name,
            inviter_name,
            inviter_email,
            application,
        } = found.iter().find(|it| it.invitation.id == id).ok_or(Error::InvitationNotFound)?;
        let is_erasing = erasing.contains(&invitation.organisation_id);
        if invitation.issue != issue
            || invitation.state_at(now) != state
            || is_notice && (is_erasing || covered.contains_key(&id))
        {
            return Ok(GetInvitationMailResponse { superseded: true, ..Default::default() });
        }
        let link = if state == State::Expired {
            String::new()
        } else {
            url_for_email(service, invitation)?
        };
        let at = invitation.organisation_id;
        let role_display_names = roles.names(at, invitation.roles.split_whitespace());
        let offered_application = application
            .as_ref()
            .and_then(|application| offered_access(invitation, application, &application_roles));
        let keys = invitation.offered_application_roles();
        let application_role_display_names = application
            .as_ref()
            .map_or_else(Vec::new, |it| application_roles.names(it.id, keys.split_whitespace()));
        let chain = chains.get(&at).map_or(&[][..], Vec::as_slice);
        let path = chain.iter().rev().filter(|it| it.id != PLATFORM).map(|it| it.id.to_string());
        let policy = InvitationPolicy::of(chain.iter().cloned().map(Into::into));
        // Without the name, no template promises access, not even a custom one.
        let promised = application.as_ref().filter(|it| admits_invitee(Some(it), !keys.is_empty()));
        let application_name = promised.map(|it| it.display_name.clone());
        Ok(GetInvitationMailResponse {
            superseded: false,
            organisation_display_name: organisation_name.clone(),
            inviter_display_name: inviter_name.clone(),
            link,
            organisation_path: path.collect(),
            reply_to: if policy.reply_to_inviter() { inviter_email.clone() } else { String::new() },
            invitation: Some(Invitation {
                role_display_names,
                application_role_display_names,
                gives_no_access: invitation.application_id.is_some() && promised.is_none(),
                // No email has them.
                attributes: Default::default(),
                ..invitation.clone().into_proto(now)
            }),
            application_display_name: application_name.unwrap_or_default(),
            offered_application,
        })
    };
    Ok(mails.iter().map(answer).collect())
}

#[cfg(test)]
mod tests {
    use api::organisation::v1::{self as proto, Organisation, UpdateOrganisationRequest};
    use kernel::Duration;
    use prost_types::FieldMask;
    use testkit::TestInfra;

    use super::*;
    use crate::{
        invitations::tests::{application, invite_with},
        testing::TestService,
    };

    testkit::on_both_databases!(
        #[long_on_postgres]
        the_mail_about_an_expired_invitation_has_no_link,
        #[long_on_postgres]
        each_mail_of_a_batch_is_the_same_as_alone,
        #[long_on_postgres]
        an_invitation_email_has_the_roles_that_the_application_gives,
        replies_go_to_the_inviter_only_below_an_organisation_that_wants_it,
    );

    async fn mail_of(fixture: &TestService, id: &str) -> GetInvitationMailResponse {
        let request = GetInvitationMailRequest {
            invitation_id: id.to_owned(),
            issue: 1,
            ..Default::default()
        };
        let mut mailer = fixture.account("mailer", "invitations.mail").invitations();
        mailer.get_invitation_mail(request).await.unwrap().into_inner()
    }

    async fn an_invitation_email_has_the_roles_that_the_application_gives(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        let (owner, root) = fixture.root("ABC Holdings").await;
        for (name, assigns, keys, expected) in [
            ("Shop", true, &[][..], &["Customer"][..]),
            ("Bank", false, &["customer"][..], &["Customer"][..]),
            ("Club", false, &[][..], &[][..]),
        ] {
            let id = application(&fixture, &root, name, assigns).await;
            let invited = invite_with(&owner, &root, &format!("{name}@example.com"), |it| {
                it.application_id = id;
                it.application_roles = keys.iter().map(|key| (*key).to_owned()).collect();
            })
            .await;
            let invitation = mail_of(&fixture, &invited.unwrap().id).await.invitation.unwrap();
            assert_eq!(invitation.application_role_display_names, expected, "{name}");
        }
    }

    async fn replies_go_to_the_inviter_only_below_an_organisation_that_wants_it(
        test_infra: TestInfra,
    ) {
        let fixture = TestService::set(test_infra).await;
        let (owner, root) = fixture.root("ABC Holdings").await;
        let child = fixture.organisation(&owner, "Child", &root).await;
        let admin = fixture.member("grace@example.com", &child, &["admin"]).await;
        let id = fixture.invite(&admin, &child, "ada@example.com").await;
        assert_eq!(mail_of(&fixture, &id).await.reply_to, "");

        let invitation_policy =
            Some(proto::InvitationPolicy { reply_to_inviter: true, ..Default::default() });
        let paths = vec!["invitation_policy.reply_to_inviter".to_owned()];
        let request = UpdateOrganisationRequest {
            organisation: Some(Organisation { id: root, invitation_policy, ..Default::default() }),
            update_mask: Some(FieldMask { paths }),
            ..Default::default()
        };
        owner.organisations().update_organisation(request).await.unwrap();
        assert_eq!(mail_of(&fixture, &id).await.reply_to, "grace@example.com");
    }

    async fn each_mail_of_a_batch_is_the_same_as_alone(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        let (owner, root) = fixture.root("ABC Holdings").await;
        let child = fixture.organisation(&owner, "Child", &root).await;
        let admin = fixture.member("grace@example.com", &child, &["admin"]).await;
        let shop = application(&fixture, &root, "Shop", false).await;
        let ada =
            invite_with(&owner, &root, "ada@example.com", |it| it.application_id = shop).await;
        let eve = fixture.invite(&admin, &child, "eve@example.com").await;
        let mails = [("no id", 1), (&eve, 1), (&root, 1), (&ada.unwrap().id, 1), (&eve, 2)];
        let requests = mails.map(|(id, issue)| GetInvitationMailRequest {
            invitation_id: id.to_owned(),
            issue,
            ..Default::default()
        });
        let mut mailer = fixture.account("mailer", "invitations.mail").invitations();
        let request = BatchGetInvitationMailsRequest { requests: requests.to_vec() };
        let mut together =
            mailer.batch_get_invitation_mails(request).await.unwrap().into_inner().responses;
        assert_eq!(together.len(), 3);
        for (index, request) in (0..).zip(requests) {
            let alone = mailer.get_invitation_mail(request).await.ok().map(|it| it.into_inner());
            assert_eq!(together.remove(&index), alone, "{index}");
        }
    }

    async fn the_mail_about_an_expired_invitation_has_no_link(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        let (owner, root) = fixture.root("ABC Holdings").await;
        let child = fixture.organisation(&owner, "Child", &root).await;
        let id = fixture.invite(&owner, &child, "ada@example.com").await;
        let ask = async |issue, expired| {
            let mailer = fixture.account("mailer", "invitations.mail");
            let request = GetInvitationMailRequest {
                invitation_id: id.clone(),
                issue,
                expired,
                reminder: false,
            };
            mailer.invitations().get_invitation_mail(request).await.unwrap().into_inner()
        };
        let invites = ask(1, false).await;
        assert!(invites.link.contains("/invitations/"));
        assert_eq!(invites.organisation_path, [root, child]);
        assert!(ask(1, true).await.superseded, "it waits");

        fixture.pass(Duration::hours(48));
        assert!(ask(1, false).await.superseded);
        assert!(ask(2, true).await.superseded, "another issue");
        let tells = ask(1, true).await;
        assert_eq!((tells.superseded, tells.link.as_str()), (false, ""));
        assert_eq!(tells.invitation.unwrap().email, "ada@example.com");
        assert_eq!(tells.organisation_path, invites.organisation_path);
    }
}
