use api::organisation::v1::{CheckPermissionRequest, CheckPermissionResponse};
use db::DbErr;
use kernel::Uuid;
use service::batch::{Batched, with_half_deadline};

use super::{
    question::{AnyPermission, Question, application_permissions},
    unknown,
};
use crate::{
    Organisations, domain::rights::Rights, entity::membership, error::Error, foundation::call::Call,
};

/// Checks if a subject has a permission at an organisation.
///
/// Everybody can ask about themselves. Asking about others needs `members.read` at the organisation, or the scope
/// `permissions.check`. The check reads the database, so a change has an effect as soon as it is committed. For an
/// organisation that does not exist, the answer is false.
pub(crate) async fn check(
    service: &Organisations,
    call: &Call,
    request: CheckPermissionRequest,
) -> Result<CheckPermissionResponse, Error> {
    let question = Question::parse(call, &request)?;
    let organisation = question.organisation;
    let bounds = call.bounds(service.database.read(), &[organisation]).await?;
    let rights_of = |subject| {
        service.checks.run(RightsQuery { subject, organisation, with_origins: false }, service)
    };
    if question.needs_permission(call) {
        question.require_permission(call, &bounds, rights_of(call.subject).await?)?;
    }
    let allowed = match question.permission {
        AnyPermission::Usher(_) => {
            question.decide(call, &bounds, rights_of(question.subject).await?, &Default::default())
        }
        AnyPermission::Application(..) => {
            let questions = std::slice::from_ref(&question);
            let query =
                application_permissions(service.database.read(), questions, service.clock.now());
            // Boxed, so that the future of the other checks stays small.
            question.decide(call, &bounds, Rights::default(), &Box::pin(query).await?)
        }
    };
    let is_unknown = match question.permission.of_application().filter(|_| !allowed) {
        None => false,
        denied => {
            let query = unknown::among(service.database.read(), call, denied, service.clock.now());
            !Box::pin(query).await?.is_empty()
        }
    };
    Ok(CheckPermissionResponse { allowed, is_unknown })
}

/// A lookup of a subject's rights at an organisation. One query serves all that wait.
#[derive(Clone)]
pub(crate) struct RightsQuery {
    pub subject: Uuid,
    pub organisation: Uuid,
    /// See [`membership::read_rights`].
    pub with_origins: bool,
}

impl Batched for RightsQuery {
    type Context = Organisations;
    type Answer = Result<Rights, DbErr>;

    async fn run_one(self, service: &Organisations) -> Self::Answer {
        let Self { subject, organisation, with_origins } = self;
        let now = service.clock.now();
        membership::read_rights(service.database.read(), subject, organisation, now, with_origins)
            .await
    }

    async fn run_batch(
        queries: Vec<Self>,
        service: &Organisations,
    ) -> anyhow::Result<Vec<Option<Self::Answer>>> {
        let pairs: Vec<_> = queries.iter().map(|it| (it.subject, it.organisation)).collect();
        let with_origins = queries.iter().any(|it| it.with_origins);
        let now = service.clock.now();
        let query =
            membership::read_rights_of_all(service.database.read(), &pairs, now, with_origins);
        let rights = with_half_deadline(query).await??;
        Ok(pairs
            .iter()
            .map(|pair| Some(Ok(rights.get(pair).cloned().unwrap_or_default())))
            .collect())
    }
}

#[cfg(test)]
mod tests {
    use testkit::TestInfra;

    use super::*;
    use crate::{domain::permission::Permission, testing::TestService};

    testkit::on_both_databases!(
        #[long_on_postgres]
        rights_are_inherited_downward_only,
        #[long_on_postgres]
        each_check_of_a_batch_gets_its_own_answer
    );

    async fn each_check_of_a_batch_gets_its_own_answer(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        let (owner, root) = fixture.root("ABC Holdings").await;
        let child = fixture.organisation(&owner, "Child", &root).await;
        let ada = fixture.member("ada@example.com", &child, &["admin"]).await;
        let checks = [(&ada, &root), (&owner, &child), (&ada, &child), (&ada, &root)];
        let queries = checks.map(|(who, at)| RightsQuery {
            subject: who.id,
            organisation: at.parse().unwrap(),
            with_origins: who.id == owner.id,
        });
        let answers = RightsQuery::run_batch(queries.to_vec(), &fixture.service).await.unwrap();
        let rights: Vec<_> = answers.into_iter().map(|it| it.unwrap().unwrap()).collect();
        let allowed: Vec<_> =
            rights.iter().map(|it| it.allow(Permission::InvitationsCreate)).collect();
        assert_eq!(allowed, [false, true, true, false]);
        assert!(!rights[1].held[0].is_from_group, "the owner's lookup has asked for origins");
    }

    async fn rights_are_inherited_downward_only(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        let (owner, root) = fixture.root("ABC Holdings").await;
        let child = fixture.organisation(&owner, "Child 1", &root).await;
        let sibling = fixture.organisation(&owner, "Child 2", &root).await;
        let ada = fixture.member("ada@example.com", &child, &["admin"]).await;
        for (who, organisation, allowed) in [
            (&owner, &root, true),
            (&owner, &child, true),
            (&ada, &child, true),
            (&ada, &root, false),
            (&ada, &sibling, false),
        ] {
            let answer = fixture.allows(who, organisation, "members.read").await;
            assert_eq!(answer, allowed, "{organisation}");
        }
    }
}
