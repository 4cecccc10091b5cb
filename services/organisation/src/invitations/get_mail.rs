use api::organisation::v1::{
    BatchGetInvitationMailsRequest, BatchGetInvitationMailsResponse, GetInvitationMailRequest,
    GetInvitationMailResponse, Invitation,
};
use db::DbErr;
use kernel::{Fields, Sealed, Uuid, parse_id};
use service::batch;

use crate::{
    Organisations,
    call::Call,
    entity::{
        invitation::{self, InvitationDetails, State},
        organisation,
    },
    error::Error,
};

/// Returns the contents of an invitation's email.
///
/// The link is computed here, and is the same at every attempt. No event and no table contains it.
///
/// The answer is `superseded`, and no email must be sent, if there is a later issue or the invitation is no
/// longer pending. The email about an expired invitation has no link, and is superseded if the invitation has
/// not expired.
///
/// Needs the scope `invitations.mail`.
pub(crate) async fn get_mail(
    service: &Organisations,
    call: &Call,
    request: GetInvitationMailRequest,
) -> Result<GetInvitationMailResponse, Error> {
    let mail = parse(request)?;
    require_scope(call)?;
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
    require_scope(call)?;
    let (indices, mails) = batch::parse(requests, parse);
    let outcomes = find_all(service, &mails).await?;
    Ok(BatchGetInvitationMailsResponse { responses: batch::responses(indices, outcomes) })
}

/// One issue of an invitation, and the state that its email is about.
struct InvitationMail {
    id: Uuid,
    issue: i32,
    state: State,
}

fn parse(request: GetInvitationMailRequest) -> Result<InvitationMail, Fields> {
    let GetInvitationMailRequest { invitation_id, issue, expired } = request;
    let id = Fields::only("invitation_id", parse_id(&invitation_id))?;
    Ok(InvitationMail { id, issue, state: if expired { State::Expired } else { State::Pending } })
}

fn require_scope(call: &Call) -> Result<(), Error> {
    const SCOPE: &str = "invitations.mail";
    if call.has_scope(SCOPE) { Ok(()) } else { Err(Error::ScopeMissing(SCOPE)) }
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
    let paths =
        organisation::paths(database, rows.iter().map(|it| it.organisation_id).collect()).await?;
    let now = service.clock.now();
    let answer = |&InvitationMail { id, issue, state }| {
        let InvitationDetails { invitation, organisation_name, inviter_name, application } =
            found.iter().find(|it| it.invitation.id == id).ok_or(Error::InvitationNotFound)?;
        if invitation.issue != issue || invitation.state_at(now) != state {
            return Ok(GetInvitationMailResponse { superseded: true, ..Default::default() });
        }
        let link = if state == State::Expired {
            String::new()
        } else {
            let token = service.link_key.seal(Sealed { id, generation: issue });
            format!("{}/invitations/{token}", service.public_url)
        };
        let at = invitation.organisation_id;
        let role_display_names = roles.names(at, invitation.roles.split_whitespace());
        let application_name = application.as_ref().map(|it| it.display_name.clone());
        Ok(GetInvitationMailResponse {
            superseded: false,
            organisation_display_name: organisation_name.clone(),
            inviter_display_name: inviter_name.clone(),
            link,
            organisation_path: paths.get(&at).cloned().unwrap_or_default(),
            invitation: Some(Invitation {
                role_display_names,
                ..invitation.clone().into_proto(now)
            }),
            application_display_name: application_name.unwrap_or_default(),
        })
    };
    Ok(mails.iter().map(answer).collect())
}

#[cfg(test)]
mod tests {
    use kernel::Duration;
    use testkit::TestInfra;

    use super::*;
    use crate::{
        invitations::tests::{application, invite_with},
        testing::TestService,
    };

    testkit::on_both_databases!(
        the_mail_about_an_expired_invitation_has_no_link,
        each_mail_of_a_batch_is_the_same_as_alone
    );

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
            expired: false,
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
            let request = GetInvitationMailRequest { invitation_id: id.clone(), issue, expired };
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
