use api::organisation::v1 as proto;
use sea_orm::{QueryOrder as _, entity::prelude::*};

/// A record of the audit log: something that was done or refused. It names people only by identifier.
#[derive(Clone, Debug, PartialEq, Eq, DeriveEntityModel)]
#[sea_orm(table_name = "audit_records")]
pub(crate) struct Model {
    #[sea_orm(primary_key, auto_increment = false)]
    pub id: Uuid,
    /// The record's place in the chain, from 1. `None` until it gets one.
    pub sequence: Option<i64>,
    pub at: DateTimeUtc,
    /// The person or service account that acted. `None` if Usher acted by itself.
    pub actor_id: Option<Uuid>,
    pub actor_kind: ActorKind,
    pub on_behalf_of: Option<Uuid>,
    /// The action, as `noun.verb`.
    pub action: String,
    /// The reason of a refusal. Empty if the action was done.
    pub refusal: String,
    pub organisation_id: Option<Uuid>,
    pub target_kind: String,
    pub target_id: Option<Uuid>,
    pub invitation_id: Option<Uuid>,
    pub access_request_id: Option<Uuid>,
    /// The details of the change, one on each line.
    pub details: String,
    pub previous_hash: Option<Vec<u8>>,
    pub hash: Option<Vec<u8>>,
    /// False if a release up to 0.4.0 wrote it, which stores no [`crate::foundation::facts`]. The hash does not cover
    /// this.
    pub has_facts: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, EnumIter, DeriveActiveEnum)]
#[sea_orm(rs_type = "String", db_type = "String(StringLen::N(16))", rename_all = "snake_case")]
pub(crate) enum ActorKind {
    Person,
    ServiceAccount,
    Usher,
}

#[derive(Copy, Clone, Debug, EnumIter, DeriveRelation)]
pub(crate) enum Relation {}

impl ActiveModelBehavior for ActiveModel {}

impl Model {
    /// Converts the record to its protobuf form. Its hash is calculated from the same form.
    pub(crate) fn into_proto(self) -> proto::AuditRecord {
        let id = |id: Option<Uuid>| id.map(|id| id.to_string()).unwrap_or_default();
        let actor_kind = match self.actor_kind {
            ActorKind::Person => proto::ActorKind::Person,
            ActorKind::ServiceAccount => proto::ActorKind::ServiceAccount,
            ActorKind::Usher => proto::ActorKind::Usher,
        };
        // Keep the row's exact text, so that the hash covers all of it.
        let details = match self.details.as_str() {
            "" => Vec::new(),
            lines => lines.split('\n').map(str::to_owned).collect(),
        };
        proto::AuditRecord {
            sequence: self.sequence.unwrap_or_default(),
            id: self.id.to_string(),
            at: Some(api::timestamp(self.at)),
            actor_id: id(self.actor_id),
            actor_kind: actor_kind.into(),
            on_behalf_of_id: id(self.on_behalf_of),
            action: self.action,
            refusal: self.refusal,
            organisation_id: id(self.organisation_id),
            target_kind: self.target_kind,
            target_id: id(self.target_id),
            invitation_id: id(self.invitation_id),
            access_request_id: id(self.access_request_id),
            details,
            previous_hash: self.previous_hash.unwrap_or_default(),
            hash: self.hash.unwrap_or_default(),
        }
    }
}

/// Returns the number of records before the first stored one.
pub(crate) async fn count_pruned(connection: &db::Connection) -> Result<i64, DbErr> {
    let first = Entity::find().filter(Column::Sequence.gt(0)).order_by_asc(Column::Sequence);
    Ok(first.one(connection).await?.and_then(|it| it.sequence).map_or(0, |it| it - 1))
}
