//! What Usher has already of the people in a batch, read with one query for each table.

use std::collections::{HashMap, HashSet};

use db::{DbErr, by_keys};
use kernel::Uuid;
use sea_orm::{ColumnTrait as _, QueryFilter as _};

use crate::entity::{directory, former_user, imported_person, service_account, user};

#[derive(Default)]
pub(super) struct Known {
    /// The people of earlier runs, by the hash of their subject.
    pub imported: HashMap<Vec<u8>, imported_person::Model>,
    pub users: HashMap<Uuid, user::Model>,
    pub user_of_email: HashMap<String, Uuid>,
    /// The users who have a subject in this source.
    pub of_source: HashSet<Uuid>,
    /// The identifiers of former users and service accounts.
    pub reserved: HashSet<Uuid>,
    /// Those directories of the users that a root manages itself.
    pub directories_of_roots: Vec<Uuid>,
}

impl Known {
    pub(super) async fn read(
        connection: &db::Connection,
        source: &str,
        subject_hashes: Vec<Vec<u8>>,
        emails: Vec<&str>,
        ids: Vec<Uuid>,
    ) -> Result<Self, DbErr> {
        use imported_person::Column::{Source, SubjectHash, UserId};
        let imported =
            by_keys::<imported_person::Entity, _>(connection, &[SubjectHash], subject_hashes);
        let imported = imported.all(connection).await?;

        let holders = by_keys::<user::Entity, _>(connection, &[user::Column::Email], emails);
        let mut users = holders.all(connection).await?;
        let found: HashSet<_> = users.iter().map(|user| user.id).collect();
        let others = ids.iter().copied().chain(imported.iter().map(|it| it.user_id));
        let others = Vec::from_iter(others.filter(|id| !found.contains(id)));
        let others = by_keys::<user::Entity, _>(connection, &[user::Column::Id], others);
        users.extend(others.all(connection).await?);

        let pairs = Vec::from_iter(found.iter().map(|id| (*id, source)));
        let of_source = by_keys::<imported_person::Entity, _>(connection, &[UserId, Source], pairs);
        let of_source = of_source.all(connection).await?;

        let former =
            by_keys::<former_user::Entity, _>(connection, &[former_user::Column::Id], ids.clone());
        let mut reserved = HashSet::from_iter(former.all(connection).await?.iter().map(|it| it.id));
        let accounts =
            by_keys::<service_account::Entity, _>(connection, &[service_account::Column::Id], ids);
        reserved.extend(accounts.all(connection).await?.iter().map(|it| it.id));

        let bound =
            users.iter().flat_map(|user| [user.directory_id, user.provisioned_by]).flatten();
        let of_roots = directory::of_roots()
            .filter(directory::Column::Id.is_in(HashSet::<Uuid>::from_iter(bound)));

        Ok(Self {
            directories_of_roots: of_roots.into_tuple().all(connection).await?,
            imported: imported.into_iter().map(|it| (it.subject_hash.clone(), it)).collect(),
            user_of_email: users.iter().map(|user| (user.email.clone(), user.id)).collect(),
            users: users.into_iter().map(|user| (user.id, user)).collect(),
            of_source: of_source.iter().map(|it| it.user_id).collect(),
            reserved,
        })
    }
}
