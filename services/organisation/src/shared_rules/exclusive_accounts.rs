//! The rule whether an account belongs only to one root. Only then may that root's export or deletion take it, and
//! only then do its administrators count towards an MFA reset.
//!
//! An account belongs elsewhere if:
//!
//! - the person has a membership, a pending invitation or a pending access request outside the tree;
//! - they signed up at another tenant's application, or use an open one, which needs no membership;
//! - a directory provisions it that is not the root's own. An own directory is one that the root manages, or
//!   one whose enabled mappings all lead to the tree.
//!
//! The platform's applications serve all tenants, so they do not count.

use std::collections::{BTreeMap, HashMap, HashSet};

use api::{
    identity::v1::{ExportAccountUsageRequest, copy_service_client::CopyServiceClient},
    operations::v1::AccountUsage,
};
use kernel::parse_id;
use sea_orm::{
    ExprTrait as _, QuerySelect as _, QueryTrait as _, entity::prelude::*, sea_query::Query,
};

use crate::{
    Organisations,
    entity::{
        access_request::{self, Column as Request},
        ancestor,
        application::{self, Column as Application},
        directory,
        group_mapping::{self, Column as Mapping},
        invitation::{self, Column as Invitation},
        membership::{self, Column as Member},
        organisation::PLATFORM,
    },
    error::Error,
};

/// The claim of one root to accounts.
pub(crate) struct Ownership {
    pub root: Uuid,
    /// The directories that the root manages, or that have a mapping to the tree.
    ///
    /// Those without a mapping to another tree are the root's own.
    pub directories: Vec<Uuid>,
}

impl Ownership {
    pub(crate) async fn read(connection: &db::Connection, root: Uuid) -> Result<Self, DbErr> {
        let mapped = mapped_directories().filter(is_inside(root, Mapping::OrganisationId));
        let mut directories: Vec<Uuid> = mapped.into_tuple().all(connection).await?;
        let managed = directory::of_root(root).all(connection).await?;
        directories.extend(managed.iter().map(|directory| directory.id));
        directories.sort();
        directories.dedup();
        Ok(Self { root, directories })
    }

    /// Returns those of the accounts that belong nowhere else.
    pub(crate) async fn find_exclusive(
        &self,
        connection: &db::Connection,
        accounts: &[AccountUsage],
    ) -> Result<HashSet<Uuid>, DbErr> {
        let directories = self.find_own_directories(connection, accounts).await?;
        let foreign = self.find_foreign_applications(connection, accounts).await?;
        let is_used_elsewhere = |account: &AccountUsage| {
            foreign.contains_key(&account.sign_up_application_id)
                || account.application_ids.iter().any(|id| foreign.get(id) == Some(&true))
                || parse_id(&account.provisioned_by_id).is_ok_and(|id| !directories.contains(&id))
        };
        let remaining = accounts.iter().filter(|it| !is_used_elsewhere(it));
        let ids = Vec::from_iter(remaining.filter_map(|it| parse_id(&it.user_id).ok()));
        if ids.is_empty() {
            return Ok(HashSet::new());
        }
        // An invitee has no row in `people`.
        let user = Expr::col(("accounts", "column1"));
        let select = Query::select()
            .expr(user.clone())
            .from_values(ids, "accounts")
            .and_where(has_place_elsewhere(self.root, &user).not())
            .to_owned();
        connection.query_all(&select).await?.iter().map(|row| row.try_get_by_index(0)).collect()
    }

    async fn find_own_directories(
        &self,
        connection: &db::Connection,
        accounts: &[AccountUsage],
    ) -> Result<HashSet<Uuid>, DbErr> {
        let ids = accounts.iter().filter_map(|it| parse_id(&it.provisioned_by_id).ok());
        let mut own: HashSet<_> = ids.filter(|id| self.directories.contains(id)).collect();
        let shared = mapped_directories()
            .filter(Mapping::DirectoryId.is_in(own.iter().copied()))
            .filter(is_inside(self.root, Mapping::OrganisationId).not());
        for id in shared.into_tuple::<Uuid>().all(connection).await? {
            own.remove(&id);
        }
        Ok(own)
    }

    /// Returns the accounts' applications of other tenants, and whether each is open.
    async fn find_foreign_applications(
        &self,
        connection: &db::Connection,
        accounts: &[AccountUsage],
    ) -> Result<HashMap<String, bool>, DbErr> {
        let ids = accounts
            .iter()
            .flat_map(|it| it.application_ids.iter().chain([&it.sign_up_application_id]));
        let ids: HashSet<_> = ids.filter_map(|id| parse_id(id).ok()).collect();
        let foreign = application::Entity::find()
            .select_only()
            .columns([Application::Id, Application::IsOpen])
            .filter(Application::Id.is_in(ids))
            .filter(Application::OrganisationId.ne(PLATFORM))
            .filter(is_inside(self.root, Application::OrganisationId).not());
        let foreign = foreign.into_tuple::<(Uuid, bool)>().all(connection).await?;
        Ok(foreign.into_iter().map(|(id, is_open)| (id.to_string(), is_open)).collect())
    }
}

/// Reads up to 100 accounts from the identity service, and returns those that belong nowhere else.
pub(crate) async fn fetch_exclusive(
    service: &Organisations,
    ownership: &Ownership,
    ids: &[Uuid],
) -> Result<BTreeMap<Uuid, AccountUsage>, Error> {
    let of_peer = |status| Error::Peer(Box::new(status));
    let auth = service.peers.own().await.map_err(of_peer)?;
    let mut identity = CopyServiceClient::new(service.peers.identity(auth));
    let request = ExportAccountUsageRequest { user_ids: ids.iter().map(Uuid::to_string).collect() };
    let answer = identity.export_account_usage(request).await.map_err(of_peer)?;
    let accounts = answer.into_inner().accounts;
    let exclusive = ownership.find_exclusive(service.database.read(), &accounts).await?;
    let by_id = accounts.into_iter().filter_map(|it| Some((parse_id(&it.user_id).ok()?, it)));
    Ok(by_id.filter(|(id, _)| exclusive.contains(id)).collect())
}

/// Returns the condition that a user has a membership, a pending invitation or a pending request outside a tree.
///
/// This part of the rule only narrows a selection. [`Ownership::find_exclusive`] decides.
pub(crate) fn has_place_elsewhere(root: Uuid, user: &Expr) -> Expr {
    let memberships = membership::Entity::find()
        .filter(Member::SubjectId.into_expr().eq(user.clone()))
        .filter(is_inside(root, Member::OrganisationId).not());
    let invitations = invitation::Entity::find()
        .filter(Invitation::InviteeId.into_expr().eq(user.clone()))
        .filter(Invitation::State.eq(invitation::State::Pending))
        .filter(is_inside(root, Invitation::OrganisationId).not());
    let requests = access_request::Entity::find()
        .filter(Request::RequesterId.into_expr().eq(user.clone()))
        .filter(Request::State.eq(access_request::State::Pending))
        .filter(is_inside(root, Request::OrganisationId).not());
    Expr::exists(memberships.into_query())
        .or(Expr::exists(invitations.into_query()))
        .or(Expr::exists(requests.into_query()))
}

fn is_inside(root: Uuid, organisation: impl ColumnTrait) -> Expr {
    let path = ancestor::Entity::find()
        .filter(ancestor::Column::OrganisationId.into_expr().eq(organisation.into_expr()))
        .filter(ancestor::Column::AncestorId.eq(root));
    Expr::exists(path.into_query())
}

/// Selects the directories of enabled mappings. A disabled one is left over from a move, and proves nothing.
fn mapped_directories() -> Select<group_mapping::Entity> {
    group_mapping::Entity::find()
        .select_only()
        .column(Mapping::DirectoryId)
        .distinct()
        .filter(Mapping::FoldedName.ne(""))
}
