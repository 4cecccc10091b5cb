//! The steps of employees, staff and the platform owner.

use api::{
    identity::v1::{
        answer_factor_challenge_request::Answer, begin_directory_sign_in_request::Person,
    },
    organisation::v1::{Invitation, InvitationState},
};
use testkit::Signature;

use super::*;
use crate::testing::metadata;

impl Scene {
    /// Signs in with a verified address. Returns the account, [`PROOF`], or the failure.
    pub(super) async fn sso(&self, subject: &str, email: &str) -> String {
        self.sso_with(verified(subject, email)).await
    }

    pub(super) async fn sso_with(&self, claims: Value) -> String {
        self.outcome(self.fixture.return_from(&self.issuer, claims).await).await
    }

    /// Signs in from another beginning than the address of `STAFF`.
    pub(super) async fn sso_from(&self, caller: &Caller, person: Person, claims: Value) -> String {
        self.issuer.answer_with(claims, Signature::Genuine);
        let callback = self.fixture.sso_callback_as(caller, &self.issuer, person).await;
        self.outcome(self.fixture.come_back(callback).await.unwrap()).await
    }

    pub(super) async fn sso_by_link(&self, claims: Value) -> String {
        self.sso_from(&self.fixture.person(), Person::LinkToken("link".to_owned()), claims).await
    }

    async fn outcome(&self, answer: FinishDirectorySignInResponse) -> String {
        if !answer.challenge_token.is_empty() {
            assert!(self.fixture.read(&answer.challenge_token).await.unwrap().proves_holder);
            return PROOF.to_owned();
        }
        let failure = format!("{:?}", answer.failure());
        answer.user.map_or(failure, |user| user.id)
    }

    /// Signs in, and gives the account's password if Usher asks for it. Returns the account.
    pub(super) async fn prove(&self, subject: &str, email: &str) -> String {
        let answer = self.fixture.sign_in_at(&self.issuer, verified(subject, email)).await;
        assert_eq!(answer.failure(), DirectoryFailure::Unspecified);
        answer.user.unwrap().id
    }

    /// Signs in, and says that the holder's proof is impossible.
    pub(super) async fn cannot_prove(&self, subject: &str, email: &str) {
        let answer = self.fixture.return_from(&self.issuer, verified(subject, email)).await;
        self.fixture.answer(&answer.challenge_token, Answer::CannotProve(true)).await.unwrap();
    }

    /// Provisions a person, and signs them in.
    pub(super) async fn employ(&self, email: &str, external_id: &str, subject: &str) -> String {
        let id = self.create(identified(email, external_id)).await;
        assert_eq!(self.sso(subject, email).await, id);
        id
    }

    /// Binds a SCIM user to the account at `ADA`, which keeps its password.
    pub(super) async fn adopt_ada(&self, external_id: &str) -> String {
        self.create(identified(ADA, external_id)).await;
        self.vouch_for(&self.ada).await;
        self.ada.clone()
    }

    /// Makes every link lead to an invitation of this account.
    pub(super) fn set_invitation(&self, id: &str, email: &str) {
        self.fixture.organisations().invitation = Some(Invitation {
            invitee_id: id.to_owned(),
            email: email.to_owned(),
            state: InvitationState::Pending.into(),
            ..Default::default()
        });
    }

    /// Enrols an invitee with the password of `STAFF`, and returns the outcome, such as `suspended`.
    pub(super) async fn try_enrol(&self, id: &str, email: &str) -> String {
        self.set_invitation(id, email);
        let request = EnrolUserRequest {
            link_token: "link".to_owned(),
            display_name: "Enrolled".to_owned(),
            password: STAFF.1.to_owned(),
            ..Default::default()
        };
        let answer = self.fixture.person().users().enrol_user(request).await;
        metadata(answer.as_ref().map_err(Clone::clone), "account").unwrap_or(reason(answer))
    }

    /// Creates an account in use that has the password of `STAFF`.
    pub(super) async fn enrol(&self, email: &str) -> String {
        let id = self.invite(email).await;
        assert_eq!(self.try_enrol(&id, email).await, "OK");
        id
    }

    pub(super) async fn session_of_ada(&self) -> Caller {
        let tokens = self.fixture.sign_in(STAFF).await.unwrap().tokens.unwrap();
        self.fixture.caller(&tokens.access_token)
    }

    pub(super) async fn is_suspended(&self, id: &str) -> bool {
        self.user(id).await.status() == UserStatus::Suspended
    }

    pub(super) async fn is_provisioned(&self, id: &str) -> bool {
        self.user(id).await.provisioned_by_id == self.directory.id
    }

    pub(super) async fn suspend(&self, id: &str) {
        let request = SuspendUserRequest { id: id.to_owned() };
        self.fixture.manager().users().suspend_user(request).await.unwrap();
    }

    pub(super) async fn resume(&self, id: &str) -> String {
        let request = ResumeUserRequest { id: id.to_owned() };
        reason(self.fixture.manager().users().resume_user(request).await)
    }

    pub(super) async fn unlink(&self, id: &str) {
        let request = RemoveDirectoryIdentityRequest { user_id: id.to_owned() };
        self.fixture.manager().directories().remove_directory_identity(request).await.unwrap();
    }

    pub(super) async fn erase(&self, id: &str) {
        let request = EraseUserRequest { id: id.to_owned(), ..Default::default() };
        self.fixture.manager().users().erase_user(request).await.unwrap();
    }

    /// Moves the clock forward, and signs the platform owner in again.
    pub(super) async fn pass_days(&mut self, days: i64) {
        self.fixture.pass(kernel::Duration::days(days));
        self.owner = self.fixture.owner().await;
    }

    pub(super) async fn conflicts(&self) -> Vec<DirectoryConflict> {
        let directory_id = self.directory.id.clone();
        let request = ListDirectoryConflictsRequest { directory_id, ..Default::default() };
        let listed = self.owner.directories().list_directory_conflicts(request).await.unwrap();
        listed.into_inner().conflicts
    }

    /// Returns the kind and the account of each conflict.
    pub(super) async fn questions(&self) -> Vec<(DirectoryConflictKind, String)> {
        let conflicts = self.conflicts().await.into_iter();
        conflicts.map(|conflict| (conflict.kind(), conflict.account.unwrap().id)).collect()
    }

    /// Decides the oldest conflict, and returns the outcome.
    pub(super) async fn resolve(&self, decision: ConflictDecision) -> String {
        let id = self.conflicts().await.first().expect("a conflict").id.clone();
        let request = ResolveDirectoryConflictRequest { id, decision: decision.into() };
        reason(self.owner.directories().resolve_directory_conflict(request).await)
    }

    /// Reads all pages of the accounts for which the platform owner can vouch, by their identifiers.
    pub(super) async fn vouchable(&self, show_bound: bool) -> HashMap<String, VouchableAccount> {
        let mut request = ListVouchableAccountsRequest {
            directory_id: self.directory.id.clone(),
            page_size: 2,
            page_token: String::new(),
            show_bound,
        };
        let mut rows = HashMap::new();
        loop {
            let page = self.owner.directories().list_vouchable_accounts(request.clone()).await;
            let page = page.unwrap().into_inner();
            for row in page.accounts {
                assert_eq!(rows.insert(row.account.clone().unwrap().id, row), None);
            }
            request.page_token = page.next_page_token;
            if request.page_token.is_empty() {
                return rows;
            }
        }
    }

    /// Vouches for an account as it was listed. Returns false if it was skipped.
    pub(super) async fn vouch(&self, id: &str, etag: &str) -> bool {
        let vouches = vec![Vouch { user_id: id.to_owned(), etag: etag.to_owned() }];
        let request = VouchForAccountsRequest { directory_id: self.directory.id.clone(), vouches };
        let answer = self.owner.directories().vouch_for_accounts(request).await.unwrap();
        answer.into_inner().skipped_user_ids != [id]
    }

    pub(super) async fn vouch_for(&self, id: &str) {
        assert!(self.vouch(id, &self.vouchable(true).await[id].etag).await);
    }

    /// Creates a group with one member, and returns its path.
    pub(super) async fn create_group(&self, member: &str) -> String {
        let group = json!({"displayName": "Admins", "members": [{"value": member}]});
        let (status, group) = self.send("POST /Groups", group).await;
        assert_eq!(status, 201);
        format!("/Groups/{}", group["id"].as_str().unwrap())
    }

    /// The members of the first group.
    pub(super) fn members(&self) -> Vec<String> {
        self.fixture.organisations().groups[0].member_ids.clone()
    }
}
