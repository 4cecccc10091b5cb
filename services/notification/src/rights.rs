//! Authorisation: the permissions of callers, and the position of an organisation in the tree.
//!
//! The organisation service knows both. Every function here may call it, so no transaction may be open.

use api::organisation::v1::{
    BatchCheckPermissionsRequest, CheckPermissionRequest, GetOrganisationPathRequest,
    organisation_service_client::OrganisationServiceClient,
    permission_service_client::PermissionServiceClient,
};
use kernel::{Permission, Uuid, parse_id};
use service::Caller;
use tonic::{Code, Status};

pub(crate) use crate::domain::place::PLATFORM;
use crate::{Notification, error::Error};

/// The permission for reading templates and senders.
pub(crate) const READ_TEMPLATES: &str = Permission::TemplatesRead.as_str();
/// The permission for changing templates and senders.
pub(crate) const UPDATE_TEMPLATES: &str = Permission::TemplatesUpdate.as_str();

/// The scope, and the permission at the platform, of its operators.
pub(crate) const OPERATE: &str = Permission::OperationsManage.as_str();

/// Fails unless the caller is a platform operator. No transaction may be open.
pub(crate) async fn require_operator(
    notification: &Notification,
    caller: &Caller,
) -> Result<(), Error> {
    if is_operator(notification, caller).await? {
        return Ok(());
    }
    Err(Error::PermissionMissing(OPERATE).naming_scope(caller, OPERATE))
}

/// Returns true if the caller is a platform operator. No transaction may be open.
pub(crate) async fn is_operator(
    notification: &Notification,
    caller: &Caller,
) -> Result<bool, Error> {
    has_permission(notification, caller, PLATFORM, OPERATE).await
}

/// Returns true if the caller may see the deliveries of all organisations, to help people. No transaction may be
/// open.
///
/// That alone does not show what a mail server has replied: a spam filter can quote the email's link or code.
pub(crate) async fn is_help_desk(
    notification: &Notification,
    caller: &Caller,
) -> Result<bool, Error> {
    has_permission(notification, caller, PLATFORM, Permission::UsersSupport.as_str()).await
}

/// Returns true if the caller holds a permission at an organisation. No transaction may be open.
///
/// The scope of the same name is enough. Without it this asks the organisation service, with the caller's own
/// token.
pub(crate) async fn has_permission(
    notification: &Notification,
    caller: &Caller,
    organisation_id: Uuid,
    right: &str,
) -> Result<bool, Error> {
    notification.peers.allow(caller, organisation_id, right).await.map_err(unavailable)
}

/// Returns, for each of several organisations, true if the caller holds a permission there. It takes one
/// call.
pub(crate) async fn has_permission_at_each(
    notification: &Notification,
    caller: &Caller,
    organisation_ids: &[Uuid],
    right: &str,
) -> Result<Vec<bool>, Error> {
    if organisation_ids.is_empty() || caller.has_scope(right) {
        return Ok(vec![true; organisation_ids.len()]);
    }
    let checks = organisation_ids.iter().map(|id| CheckPermissionRequest {
        subject_id: String::new(),
        organisation_id: id.to_string(),
        permission: right.to_owned(),
    });
    let request = BatchCheckPermissionsRequest { checks: checks.collect() };
    let mut client = PermissionServiceClient::new(notification.peers.organisation(caller.auth()));
    let answer = client.batch_check_permissions(request).await.map_err(unavailable)?;
    Ok(answer.into_inner().allowed)
}

/// Fails unless the caller may read the templates of an organisation. The error says that there is no such
/// organisation.
pub(crate) async fn require_read(
    notification: &Notification,
    caller: &Caller,
    organisation_id: Uuid,
) -> Result<(), Error> {
    if has_permission(notification, caller, organisation_id, READ_TEMPLATES).await? {
        Ok(())
    } else {
        Err(Error::OrganisationNotFound.naming_scope(caller, READ_TEMPLATES))
    }
}

/// Fails unless the caller may change the templates of an organisation. A caller who may not even read them
/// is told that there is no such organisation.
pub(crate) async fn require_update(
    notification: &Notification,
    caller: &Caller,
    organisation_id: Uuid,
) -> Result<(), Error> {
    if has_permission(notification, caller, organisation_id, UPDATE_TEMPLATES).await? {
        return Ok(());
    }
    let refusal =
        match has_permission(notification, caller, organisation_id, READ_TEMPLATES).await? {
            true => Error::PermissionMissing(UPDATE_TEMPLATES),
            false => Error::OrganisationNotFound,
        };
    Err(refusal.naming_scope(caller, UPDATE_TEMPLATES))
}

/// Returns the organisations from the root down to this one. The path of the platform is empty.
pub(crate) async fn path(
    notification: &Notification,
    organisation_id: Uuid,
) -> Result<Vec<Uuid>, Error> {
    if organisation_id == PLATFORM {
        return Ok(Vec::new());
    }
    // The caller may not see the organisations above, so the service asks with its own token.
    let auth = notification.peers.own().await.map_err(unavailable)?;
    let mut client = OrganisationServiceClient::new(notification.peers.organisation(auth));
    let request = GetOrganisationPathRequest { id: organisation_id.to_string() };
    match client.get_organisation_path(request).await {
        Ok(answer) => {
            let ids = answer.into_inner().ids;
            let ids: Result<_, _> = ids.iter().map(|id| parse_id(id)).collect();
            ids.map_err(|_| Error::PeerUnavailable(Code::DataLoss))
        }
        Err(status) if status.code() == Code::NotFound => Err(Error::OrganisationNotFound),
        Err(status) => Err(unavailable(status)),
    }
}

fn unavailable(status: Status) -> Error {
    Error::PeerUnavailable(status.code())
}

#[cfg(test)]
mod tests {
    use api::notification::v1::*;
    use testkit::TestInfra;
    use tonic_types::StatusExt as _;

    use super::*;
    use crate::testing::{self, TestService};

    /// Returns the scope that each of several refusals names, with its message.
    async fn refusals(caller: &testing::Caller, place: &str, id: &str) -> Vec<(String, String)> {
        let organisation_id = place.to_owned();
        let list = ListDeliveriesRequest { organisation_id, ..Default::default() };
        let get = GetDeliveryRequest { id: id.to_owned() };
        let resend = ResendDeliveryRequest { id: id.to_owned(), ..Default::default() };
        let read = GetSenderRequest { organisation_id: place.to_owned(), inherited: false };
        let delete =
            DeleteSenderRequest { organisation_id: place.to_owned(), ..Default::default() };
        let all = ListDeliveriesRequest::default();
        let refusals = [
            caller.deliveries().list_deliveries(list).await.err(),
            caller.deliveries().get_delivery(get).await.err(),
            caller.deliveries().resend_delivery(resend).await.err(),
            caller.senders().get_sender(read).await.err(),
            caller.senders().delete_sender(delete).await.err(),
            caller.deliveries().list_deliveries(all).await.err(),
            caller.deliveries().count_deliveries(CountDeliveriesRequest {}).await.err(),
        ];
        let describe = |status: Option<Status>| {
            let status = status.unwrap();
            let scope = status.get_details_error_info().unwrap().metadata.remove("scope");
            (scope.unwrap_or_default(), status.message().to_owned())
        };
        refusals.map(describe).into()
    }

    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    async fn a_refusal_names_the_scope_whether_or_not_the_resource_exists() {
        let fixture = TestService::set(TestInfra::sqlite().await).await;
        let place = fixture.organisation_of_others();
        let mail = ClaimDeliveryRequest { organisation_id: place.clone(), ..fixture.new_mail() };
        let id = fixture.attempt(&mail, AttemptOutcome::Failed, "refused").await.id;
        let account = fixture.account("bounces.report");
        let hidden = refusals(&account, &place, &id).await;
        let scopes = [
            "deliveries.read",
            "deliveries.read",
            "deliveries.resend",
            READ_TEMPLATES,
            UPDATE_TEMPLATES,
            OPERATE,
            OPERATE,
        ];
        assert_eq!(Vec::from_iter(hidden.iter().map(|(scope, _)| scope.as_str())), scopes);
        assert!(hidden.iter().all(|(scope, message)| message.contains(&format!("scope {scope}"))));
        let nothing = fixture.id().to_string();
        assert_eq!(refusals(&account, &nothing, &nothing).await, hidden);
        let of_person = refusals(&fixture.person(), &place, &id).await;
        assert!(of_person.iter().all(|(scope, _)| scope.is_empty()), "{of_person:?}");
    }
}
