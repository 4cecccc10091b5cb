use api::{
    identity::v1::{ListApiCredentialsRequest, ListApiCredentialsResponse},
    organisation::v1::{ApiCredentialAction, CheckApiCredentialAccessRequest},
};
use db::PageRequest;
use kernel::{Fields, parse_id};
use service::Caller;

use super::{authorise, of_organisation, to_protos};
use crate::{Identity, entity::service_account::Column, error::Error};

/// Lists the credentials of an organisation, and what the caller may do with them. Needs `members.read` there.
pub(crate) async fn list(
    identity: &Identity,
    caller: &Caller,
    request: ListApiCredentialsRequest,
) -> Result<ListApiCredentialsResponse, Error> {
    let ListApiCredentialsRequest { organisation_id, page_size, page_token } = request;
    let mut fields = Fields::default();
    let organisation = fields.read("organisation_id", parse_id(&organisation_id));
    let page = PageRequest::parse(&mut fields, page_size, &page_token);
    let (Some(organisation), Some(page)) = (organisation, page) else {
        return Err(Error::Invalid(fields));
    };
    let rows = page.apply(of_organisation(organisation), None::<Column>, Column::Id);
    let page = page.cut(rows.all(identity.database.read()).await?, |row| row.id);
    let check = CheckApiCredentialAccessRequest {
        organisation_id,
        action: ApiCredentialAction::List.into(),
        credential_ids: page.rows.iter().map(|row| row.id.to_string()).collect(),
        ..Default::default()
    };
    let allowed = authorise(identity, caller, check).await?;
    Ok(ListApiCredentialsResponse {
        api_credentials: to_protos(identity, page.rows).await?,
        next_page_token: page.next_page_token,
        limit: allowed.limit,
        may_create: allowed.may_create,
        may_delete: allowed.may_delete,
        rotatable_ids: allowed.rotatable_ids,
    })
}

#[cfg(test)]
mod tests {
    use testkit::TestInfra;

    use super::*;
    use crate::testing::{TestService, reason};

    /// The fake organisation service answers `CheckApiCredentialAccess` with `UNIMPLEMENTED`.
    #[tokio::test]
    async fn nothing_is_listed_while_the_rights_of_the_caller_are_unknown() {
        let fixture = TestService::without_jobs(TestInfra::sqlite().await).await;
        let organisation_id = fixture.new_id().to_string();
        let request = ListApiCredentialsRequest { organisation_id, ..Default::default() };
        let answer = fixture.person().api_credentials().list_api_credentials(request).await;
        assert_eq!(reason(answer), "Unavailable");
    }
}
