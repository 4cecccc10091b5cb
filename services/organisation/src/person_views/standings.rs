//! How accounts stand to a root, which limits what its own directory may do with them.

use std::collections::{BTreeSet, HashMap};

use api::organisation::v1::{
    AccountStanding, CountMembersAtDomainsRequest, CountMembersAtDomainsResponse,
    GetAccountStandingsRequest, GetAccountStandingsResponse,
};
use kernel::{Fields, MailDomain, Malformed, Time, Uuid, parse_id};
use sea_orm::{
    Condition, ExprTrait as _, QueryOrder as _, QuerySelect as _, QueryTrait as _,
    entity::prelude::*,
};
use service::batch;

use crate::{
    Organisations,
    domain::{MAX_UNDO_TIME, permission::Permission},
    entity::{
        access_request, ancestor,
        membership::{self, Column},
        organisation::{self, PLATFORM},
        person, removal,
    },
    error::Error,
    foundation::call::Call,
    shared_rules::exclusive_accounts::{Ownership, fetch_exclusive},
};

/// Other organisations that are named to a person before a customer's SSO binds their account.
const MAX_NAMED_ORGANISATIONS: u64 = 20;

/// Returns the standing of each account. Needs the scope `clients.read`.
pub(crate) async fn get(
    service: &Organisations,
    call: &Call,
    request: GetAccountStandingsRequest,
) -> Result<GetAccountStandingsResponse, Error> {
    let GetAccountStandingsRequest { root_id, user_ids, show_names } = request;
    let root = Fields::only("root_id", parse_id(&root_id))?;
    batch::require_at_most(&user_ids, batch::MAX_REQUESTS)?;
    let users: Vec<Uuid> =
        Fields::only("user_ids", user_ids.iter().map(|id| parse_id(id)).collect())?;
    call.require_scope("clients.read").map_err(Error::ScopeMissing)?;

    let database = service.database.read();
    let exclusive =
        fetch_exclusive(service, &Ownership::read(database, root).await?, &users).await?;
    let members_where = async |condition: Condition| {
        let found = membership::Entity::find().select_only().column(Column::SubjectId).distinct();
        let found = found.filter(Column::SubjectId.is_in(users.iter().copied())).filter(condition);
        found.into_tuple::<Uuid>().all(database).await.map(BTreeSet::from_iter)
    };
    let staff = members_where(Condition::all().add(Column::OrganisationId.eq(PLATFORM))).await?;
    let in_root = Condition::all().add(ancestor::is_within(Column::OrganisationId, root));
    let members = members_where(in_root.add(Column::LacksConsent.eq(false))).await?;

    let recallable = recallable_elsewhere(database, root, &users, service.clock.now()).await?;

    let mut standings = HashMap::new();
    for user in &users {
        let standing = AccountStanding {
            is_staff: staff.contains(user),
            is_member: members.contains(user),
            is_exclusive: exclusive.contains_key(user) && !recallable.contains(user),
            other_organisation_names: if show_names {
                other_organisations(database, *user, root).await?
            } else {
                Vec::new()
            },
        };
        standings.insert(user.to_string(), standing);
    }
    let root_name = match show_names {
        true => organisation::names(database, &[root]).await?.remove(&root).unwrap_or_default(),
        false => String::new(),
    };
    Ok(GetAccountStandingsResponse { standings, root_name })
}

/// Returns those of the people whom another tenant can bring back without them, by undoing a removal or a rejection.
async fn recallable_elsewhere(
    connection: &db::Connection,
    root: Uuid,
    users: &[Uuid],
    now: Time,
) -> Result<Vec<Uuid>, DbErr> {
    use access_request::{Column as Request, State};
    let removed = removal::undoable(now)
        .select_only()
        .column(removal::Column::SubjectId)
        .filter(removal::Column::SubjectId.is_in(users.iter().copied()))
        .filter(ancestor::is_within(removal::Column::OrganisationId, root).not());
    let rejected = access_request::Entity::find()
        .select_only()
        .column(Request::RequesterId)
        .filter(Request::RequesterId.is_in(users.iter().copied()))
        .filter(Request::State.eq(State::Rejected))
        .filter(Request::DecidedAt.gt(now - MAX_UNDO_TIME))
        .filter(ancestor::is_within(Request::OrganisationId, root).not());
    let mut people: Vec<Uuid> = removed.into_tuple().all(connection).await?;
    people.extend(rejected.into_tuple::<Uuid>().all(connection).await?);
    Ok(people)
}

/// Returns the names of a person's organisations outside a root.
async fn other_organisations(
    connection: &db::Connection,
    user: Uuid,
    root: Uuid,
) -> Result<Vec<String>, DbErr> {
    let own = membership::Entity::find().select_only().column(Column::OrganisationId);
    let found = organisation::Entity::find()
        .select_only()
        .column(organisation::Column::DisplayName)
        .filter(
            organisation::Column::Id
                .in_subquery(own.filter(Column::SubjectId.eq(user)).into_query()),
        )
        .filter(organisation::Column::RootId.ne(root))
        .filter(organisation::Column::ArchivedBy.is_null())
        .order_by_asc(organisation::Column::SearchName);
    found.limit(MAX_NAMED_ORGANISATIONS).into_tuple().all(connection).await
}

/// Counts the people in a root whose address is at one of some domains. Needs `sso.manage` there.
pub(crate) async fn count_at_domains(
    service: &Organisations,
    call: &Call,
    request: CountMembersAtDomainsRequest,
) -> Result<CountMembersAtDomainsResponse, Error> {
    let CountMembersAtDomainsRequest { organisation_id, domains } = request;
    let root = Fields::only("organisation_id", parse_id(&organisation_id))?;
    let database = service.database.read();
    service.rights(call, database, root).await?.require(Permission::SsoManage)?;
    let domains = match domains.len() {
        1..=100 => domains.iter().map(|domain| MailDomain::parse(domain)).collect(),
        _ => Err(Malformed("1 to 100 domains")),
    };
    let domains: Vec<MailDomain> = Fields::only("domains", domains)?;

    let members = membership::Entity::find().select_only().column(Column::SubjectId);
    let members = members.filter(ancestor::is_within(Column::OrganisationId, root));
    let at_domains = domains
        .iter()
        .map(|domain| person::Column::Email.ends_with(format!("@{}", domain.as_str())));
    let people = person::Entity::find()
        .filter(person::Column::UserId.in_subquery(members.into_query()))
        .filter(at_domains.fold(Condition::any(), Condition::add));
    Ok(CountMembersAtDomainsResponse { member_count: db::count(database, people).await? })
}
