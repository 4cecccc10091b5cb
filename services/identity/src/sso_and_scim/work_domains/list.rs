use api::identity::v1::{ListWorkDomainsRequest, ListWorkDomainsResponse, WorkDomain};
use db::PageRequest;
use kernel::Fields;
use sea_orm::{QueryOrder as _, QuerySelect as _, QueryTrait as _, entity::prelude::*};
use service::Caller;

use crate::{
    Identity,
    entity::{
        directory_domain,
        domain_claim::{Column, Entity},
    },
    error::Error,
    foundation::permissions::require_manager,
};

/// Lists the work domains that no directory has any more. Needs `users.manage` at the platform.
pub(crate) async fn list(
    identity: &Identity,
    caller: &Caller,
    request: ListWorkDomainsRequest,
) -> Result<ListWorkDomainsResponse, Error> {
    let ListWorkDomainsRequest { page_size, page_token } = request;
    let mut fields = Fields::default();
    let page =
        PageRequest::parse_ordered(&mut fields, page_size, &page_token, "domain", &["domain"]);
    let page = page.ok_or(Error::Invalid(fields))?;
    require_manager(identity, caller).await?;

    let held =
        directory_domain::Entity::find().select_only().column(directory_domain::Column::Domain);
    // PostgreSQL refuses a text with NUL.
    let after = String::from_utf8_lossy(&page.after_key).replace('\0', "");
    let claims = Entity::find()
        .filter(Column::IsReleased.eq(false))
        .filter(Column::Domain.not_in_subquery(held.into_query()))
        .filter(Column::Domain.gt(after))
        .order_by_asc(Column::Domain)
        .limit(page.limit());
    let claims = claims.all(identity.database.read()).await?;
    let page = page.cut_ordered(claims, |claim| (claim.domain.clone().into(), claim.directory_id));
    let work_domains = page.rows.into_iter().map(|claim| WorkDomain { domain: claim.domain });
    Ok(ListWorkDomainsResponse {
        work_domains: work_domains.collect(),
        next_page_token: page.next_page_token,
    })
}
