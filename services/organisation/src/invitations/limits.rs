//! Limits on the number of invitations: for each inviter, organisation and address.

use std::time::Duration;

use kernel::Uuid;
use service::{RECIPIENT_WINDOW, Settings, recipient_key};

use crate::{Organisations, call::Call, entity::invitation, error::Error};

const HOUR: Duration = Duration::from_secs(3_600);
const DAY: Duration = Duration::from_secs(86_400);
/// The number of results within an hour that tell one inviter if an address has an account.
const MAX_ACCOUNTS_TOLD: u64 = 200;
/// The number of times in a day that one expired link can ask for a new one.
const MAX_RENEWALS: u64 = 3;

/// The number of invitations, reissues and direct additions that are allowed in a period.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Limits {
    /// Invitations by one inviter in an hour.
    inviter: u64,
    /// Invitations into one organisation in a day.
    organisation: u64,
    /// Mails to one address in a day, from all inviters and organisations together. This protects mailboxes
    /// from floods. Mails that are sent again also count ([`recipient_key`]).
    recipient: u64,
}

impl Limits {
    pub(crate) fn of(settings: &Settings) -> Self {
        Self {
            inviter: settings.invitations_per_inviter_hour,
            organisation: settings.invitations_per_organisation_day,
            recipient: settings.mails_per_recipient_day,
        }
    }
}

/// The name of a limit, and the time until its period ends.
pub(crate) type ExceededLimit = (&'static str, Duration);

/// One counter with its limit.
struct Counted {
    limit: &'static str,
    key: String,
    window: Duration,
    most: u64,
}

impl Counted {
    fn new(limit: &'static str, whose: &str, window: Duration, most: u64) -> Self {
        Self { limit, key: format!("usher:invitations:{limit}:{whose}"), window, most }
    }
}

impl Organisations {
    /// Counts an invitation or a reissue, and refuses it with [`Error::TooManyInvitations`] if a limit is
    /// reached.
    ///
    /// Call it after the authorisation and before anything is written. A period begins with the first
    /// invitation that is counted in it; the error says when it ends. Invitations that fail later and
    /// repeated requests stay counted: the limits are far above normal use.
    ///
    /// Even above a limit, a repeated request gets its first answer, as [`Error::Repeated`].
    pub(crate) async fn count_invitation(
        &self,
        call: &Call,
        organisation: Uuid,
        email: &str,
    ) -> Result<(), Error> {
        let exceeded = self.count_against_limits(call.subject, organisation, email).await;
        self.require_within_limits(call, exceeded).await
    }

    /// Counts the renewal of an expired link like a reissue by its inviter. Returns the first limit that is exceeded.
    ///
    /// Refused calls count too, and they need no account. So a link gets only a few of them in a day.
    pub(crate) async fn count_renewal(&self, found: &invitation::Model) -> Option<ExceededLimit> {
        let own = [Counted::new(
            "recipient",
            &format!("{}:{}", found.id, found.issue),
            DAY,
            MAX_RENEWALS,
        )];
        match self.first_over(&own).await {
            None => {
                self.count_against_limits(found.inviter_id, found.organisation_id, &found.email)
                    .await
            }
            exceeded => exceeded,
        }
    }

    /// Does the counting of [`Self::count_invitation`]. Returns the first limit that is exceeded.
    pub(crate) async fn count_against_limits(
        &self,
        inviter: Uuid,
        organisation: Uuid,
        email: &str,
    ) -> Option<ExceededLimit> {
        let limits = self.limits;
        let counted = [
            Counted::new("inviter", &inviter.to_string(), HOUR, limits.inviter),
            Counted::new("organisation", &organisation.to_string(), DAY, limits.organisation),
            Counted {
                limit: "recipient",
                key: recipient_key(email),
                window: RECIPIENT_WINDOW,
                most: limits.recipient,
            },
        ];
        self.first_over(&counted).await
    }

    /// Increases all counters. Returns the first limit that is exceeded, and the time until its period ends.
    async fn first_over<const N: usize>(&self, counted: &[Counted; N]) -> Option<ExceededLimit> {
        let counters = self.cache.rate_limits();
        let counts = counters.count_each(counted.each_ref().map(|it| (&*it.key, it.window))).await;
        let (over, _) = counted.iter().zip(counts).find(|(it, count)| *count > it.most)?;
        Some((over.limit, counters.remaining(&over.key).await.max(Duration::from_secs(1))))
    }

    /// Refuses a call that has exceeded a limit, unless it is a repetition.
    pub(crate) async fn require_within_limits(
        &self,
        call: &Call,
        exceeded: Option<ExceededLimit>,
    ) -> Result<(), Error> {
        let Some((limit, retry_after)) = exceeded else { return Ok(()) };
        if call.request_key()?.is_some() {
            drop(self.begin(call).await?);
        }
        Err(Error::TooManyInvitations { limit, retry_after })
    }

    /// Counts a result of a dry run that tells the caller whether an address has an account. Returns false if the
    /// caller has had too many of them within an hour.
    ///
    /// Otherwise a dry run with thousands of addresses would reveal who has an account, without a single mail. If
    /// the cache is down, the answer is false. That prevents no invitation.
    pub(crate) async fn may_tell_account(&self, call: &Call) -> bool {
        let key = format!("usher:invitations:accounts:{}", call.subject);
        self.cache.count(&key, HOUR).await.is_ok_and(|count| count <= MAX_ACCOUNTS_TOLD)
    }
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use api::organisation::v1::{
        CreateInvitationRequest, Invitation, ReissueInvitationRequest, RevokeInvitationRequest,
    };
    use cache::{Cache, CacheUrl};
    use testkit::TestInfra;
    use tonic::{Code, Status};
    use tonic_types::StatusExt as _;

    use super::*;
    use crate::testing::{Account, TestService, reason};

    testkit::on_both_databases!(
        a_limit_of_ten_lets_ten_of_a_hundred_simultaneous_calls_through,
        the_mails_of_all_organisations_to_one_address_are_limited,
        the_invitations_of_an_organisation_are_limited,
        refused_callers_do_not_use_up_a_limit,
        a_repeated_request_gets_the_first_answer_even_above_the_limit,
        people_are_invited_within_the_limits_while_the_cache_is_down,
    );

    async fn fixture(mut test_infra: TestInfra, set: impl FnOnce(&mut Settings)) -> TestService {
        set(Arc::make_mut(&mut test_infra.infra.settings));
        TestService::set(test_infra).await
    }

    async fn invite(by: &Account, organisation: &str, email: &str) -> Result<Invitation, Status> {
        let request = CreateInvitationRequest {
            invitation: Some(Invitation {
                organisation_id: organisation.to_owned(),
                email: email.to_owned(),
                ..Default::default()
            }),
            ..Default::default()
        };
        let answer = by.invitations().create_invitation(request).await?;
        Ok(answer.into_inner().invitation.unwrap())
    }

    /// Returns the name of the limit that was exceeded. Checks that the error says how long to wait.
    fn limit(status: &Status) -> String {
        assert_eq!(status.code(), Code::ResourceExhausted, "{status:?}");
        let wait = status.get_details_retry_info().unwrap().retry_delay.unwrap();
        assert!(wait > Duration::ZERO && wait <= DAY, "{wait:?}");
        status.get_details_error_info().unwrap().metadata["limit"].clone()
    }

    async fn a_limit_of_ten_lets_ten_of_a_hundred_simultaneous_calls_through(
        test_infra: TestInfra,
    ) {
        let fixture =
            fixture(test_infra, |settings| settings.invitations_per_inviter_hour = 10).await;
        let (owner, root) = fixture.root("ABC").await;
        let answers = testkit::race(100, |number| {
            let (owner, root) = (owner.clone(), root.clone());
            async move { invite(&owner, &root, &format!("{number}@example.com")).await }
        });
        let (made, refused): (Vec<_>, Vec<_>) =
            answers.await.into_iter().partition(|it| it.is_ok());
        assert_eq!((made.len(), refused.len()), (10, 90));
        for answer in refused {
            assert_eq!(limit(&answer.unwrap_err()), "inviter");
        }
        // Other inviters are not affected.
        let other = fixture.member("admin@example.com", &root, &["admin"]).await;
        invite(&other, &root, "ada@example.com").await.unwrap();
    }

    async fn the_mails_of_all_organisations_to_one_address_are_limited(test_infra: TestInfra) {
        let fixture = fixture(test_infra, |settings| settings.mails_per_recipient_day = 3).await;
        let (owner, root) = fixture.root("ABC").await;
        let (other, elsewhere) = fixture.root("XYZ").await;
        let id = invite(&owner, &root, "ada@example.com").await.unwrap().id;
        let reissue = || async {
            let request = ReissueInvitationRequest { id: id.clone(), ..Default::default() };
            owner.invitations().reissue_invitation(request).await
        };
        reissue().await.unwrap();
        invite(&other, &elsewhere, "ADA@Example.com").await.unwrap();
        assert_eq!(limit(&reissue().await.unwrap_err()), "recipient");
        let request = RevokeInvitationRequest { id: id.clone(), ..Default::default() };
        owner.invitations().revoke_invitation(request).await.unwrap();
        let refused = invite(&owner, &root, "ada@example.com").await.unwrap_err();
        assert_eq!(limit(&refused), "recipient");
        invite(&owner, &root, "eve@example.com").await.unwrap();
    }

    async fn the_invitations_of_an_organisation_are_limited(test_infra: TestInfra) {
        let fixture =
            fixture(test_infra, |settings| settings.invitations_per_organisation_day = 2).await;
        let (owner, root) = fixture.root("ABC").await;
        let admin = fixture.member("admin@example.com", &root, &["admin"]).await;
        invite(&owner, &root, "ada@example.com").await.unwrap();
        invite(&admin, &root, "eve@example.com").await.unwrap();
        let refused = invite(&admin, &root, "joe@example.com").await.unwrap_err();
        assert_eq!(limit(&refused), "organisation");
    }

    async fn refused_callers_do_not_use_up_a_limit(test_infra: TestInfra) {
        let fixture =
            fixture(test_infra, |settings| settings.invitations_per_organisation_day = 1).await;
        let (owner, root) = fixture.root("ABC").await;
        let member = fixture.member("member@example.com", &root, &["user"]).await;
        for _ in 0..3 {
            let refused = invite(&member, &root, "ada@example.com").await;
            assert_eq!(reason(refused), "PERMISSION_MISSING");
        }
        invite(&owner, &root, "ada@example.com").await.unwrap();
    }

    async fn a_repeated_request_gets_the_first_answer_even_above_the_limit(test_infra: TestInfra) {
        let fixture = fixture(test_infra, |settings| settings.mails_per_recipient_day = 1).await;
        let (owner, root) = fixture.root("ABC").await;
        let request = CreateInvitationRequest {
            invitation: Some(Invitation {
                organisation_id: root.clone(),
                email: "ada@example.com".to_owned(),
                ..Default::default()
            }),
            request_id: fixture.test_infra.infra.clock.new_id().to_string(),
            ..Default::default()
        };
        let create = async |request: &CreateInvitationRequest| {
            owner.invitations().create_invitation(request.clone()).await
        };
        let first = create(&request).await.unwrap().into_inner();
        assert_eq!(create(&request).await.unwrap().into_inner(), first);
        let other = CreateInvitationRequest {
            request_id: fixture.test_infra.infra.clock.new_id().to_string(),
            ..request
        };
        assert_eq!(limit(&create(&other).await.unwrap_err()), "recipient");
    }

    async fn people_are_invited_within_the_limits_while_the_cache_is_down(
        mut test_infra: TestInfra,
    ) {
        // No server listens at this port.
        test_infra.infra.cache =
            Cache::open(&CacheUrl::Redis("redis://127.0.0.1:1".into()), None).unwrap();
        let fixture =
            fixture(test_infra, |settings| settings.invitations_per_inviter_hour = 1).await;
        let (owner, root) = fixture.root("ABC").await;
        invite(&owner, &root, "ada@example.com").await.unwrap();
        assert_eq!(limit(&invite(&owner, &root, "eve@example.com").await.unwrap_err()), "inviter");
    }
}
