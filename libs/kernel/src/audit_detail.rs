//! The details of audit records: one line of text for each, such as `roles=admin user`.
//!
//! The lines are stored, hashed and public, so their spelling never changes. Other releases write lines and values
//! that this one does not know. So a reader asks for one [`DetailKind`], and gets its value as text.

use std::fmt;

use crate::{Mask, Time, Uuid, misleads, parse_id};

macro_rules! details {
    ($(
        $(#[$doc:meta])*
        $kind:ident $(($($field:ident: $type:ty),+))? = $prefix:literal $(+ $value:expr)?,
    )*) => {
        /// A detail of an audit record, which `Display` writes as one line. It must not contain personal data.
        #[derive(Clone, Debug)]
        pub enum AuditDetail {
            $($(#[$doc])* $kind $(($($type),+))?,)*
        }

        /// The kind of an [`AuditDetail`], by which readers find its value.
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum DetailKind {
            $($kind,)*
        }

        impl fmt::Display for AuditDetail {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                match self {
                    $(Self::$kind $(($($field),+))? => {
                        f.write_str($prefix)?;
                        // A line break would begin another detail.
                        $(f.write_str(&$value.to_string().replace('\n', "\u{fffd}"))?;)?
                    })*
                }
                Ok(())
            }
        }

        impl DetailKind {
            #[cfg(test)]
            const ALL: &[Self] = &[$(Self::$kind,)*];

            const fn prefix(self) -> &'static str {
                match self {
                    $(Self::$kind => $prefix,)*
                }
            }
        }
    };
}

details! {
    Access(application: Uuid, roles: String) = "access=" + format!("{application}:{roles}"),
    AccountsTold(count: u32) = "accounts_told=" + count,
    Added(count: usize) = "added=" + count,
    AddedIds(users: Vec<Uuid>) = "added_ids=" + join(users),
    AddedScopes(scopes: Vec<String>) = "added_scopes=" + join(scopes),
    Application(id: Uuid) = "application=" + id,
    ApplicationAccessWithdrawn(count: usize) = "application_access_withdrawn=" + count,
    ApplicationRoles(keys: String) = "application_roles=" + keys,
    AppliesBelow(flag: bool) = "applies_below=" + flag,
    /// The roles before the change.
    Before(keys: String) = "before=" + keys,
    /// The application that has acted for the actor.
    ByApplication(id: Uuid) = "by_application=" + id,
    ByLink = "by=link",
    Changed(fields: Mask) = "changed=" + fields,
    Count(count: u64) = "count=" + count,
    Credentials(flag: bool) = "credentials=" + flag,
    Decision(name: String) = "decision=" + name,
    Delivery(id: Uuid) = "delivery=" + id,
    DisplayName = "display_name",
    DueAt(at: Time) = "due_at=" + at.to_rfc3339(),
    EraseAccounts(flag: bool) = "erase_accounts=" + flag,
    ExpiresAt(at: Option<Time>) = "expires_at=" + time_or_empty(*at),
    /// The end of the audit export that a restore has replayed.
    Export(head: String) = "export=" + head,
    Field(name: String) = "field=" + name,
    /// The parent before a move.
    From(id: Uuid) = "from=" + id,
    Gaining(count: i32) = "gaining=" + count,
    GivenBelow(flag: Option<bool>) = "given_below=" + flag_or_default(*flag),
    /// The name of a directory's group. It is free text, so characters that could reverse a line are replaced.
    Group(name: String) = "group=" + name.replace(misleads, "\u{fffd}"),
    Invitable(flag: bool) = "invitable=" + flag,
    InviterBefore(id: Uuid) = "inviter_before=" + id,
    /// The number of an invitation's new link.
    Issue(number: i32) = "issue=" + number,
    JoinLink(id: Uuid) = "join_link=" + id,
    Key(role: String) = "key=" + role,
    Language(tag: String) = "language=" + tag,
    /// The place in the chain of the last pruned record.
    LastRemoved(head: String) = "last_removed=" + head,
    LinkedIdentity(id: Uuid) = "linked_identity=" + id,
    Logo = "logo",
    Losing(count: i32) = "losing=" + count,
    /// The member for whom somebody else has made an access request.
    Member(id: Uuid) = "member=" + id,
    Organisations(count: usize) = "organisations=" + count,
    Overdue = "overdue",
    PasswordAccounts(level: &'static str) = "password_accounts=" + level,
    PasswordAccountsBefore(level: &'static str) = "password_accounts_before=" + level,
    Permissions(keys: String) = "permissions=" + keys,
    PhoneNumber(level: &'static str) = "phone_number=" + level,
    PhoneNumberBefore(level: &'static str) = "phone_number_before=" + level,
    Protected(flag: bool) = "protected=" + flag,
    Reason(reason: AuditReason) = "reason=" + reason.as_str(),
    RecoveryCode(id: Uuid) = "recovery_code=" + id,
    Removed(count: usize) = "removed=" + count,
    RemovedIds(users: Vec<Uuid>) = "removed_ids=" + join(users),
    RemovedScopes(scopes: Vec<String>) = "removed_scopes=" + join(scopes),
    RepeatMonths(count: i32) = "repeat_months=" + count,
    ReplacedBy(id: Uuid) = "replaced_by=" + id,
    Replacement(role: String) = "replacement=" + role,
    RequestedApplication(id: Uuid) = "application:" + id,
    RequestedInvitation(id: Uuid) = "invitation:" + id,
    RequestedRole(key: String) = "role:" + key,
    Review(id: Uuid) = "review=" + id,
    /// Role keys, separated by spaces like every list.
    Roles(keys: String) = "roles=" + keys,
    Scope(name: &'static str) = "scope=" + name,
    Settings(names: Vec<&'static str>) = "settings=" + join(names),
    SignInFactor(level: &'static str) = "sign_in_factor=" + level,
    SignInFactorBefore(level: &'static str) = "sign_in_factor_before=" + level,
    /// The system that a user was imported from.
    Source(name: String) = "source=" + name,
    State(name: &'static str) = "state=" + name,
    /// The error reason that has stopped an import.
    StopReason(reason: &'static str) = "reason=" + reason,
    SuppressionReason(name: String) = "suppression_reason=" + name,
    TakenOver(count: i32) = "taken_over=" + count,
    Template(name: String) = "template=" + name,
    /// The parent after a move.
    To(id: Uuid) = "to=" + id,
    /// The line has no prefix, so it cannot be read back.
    UpdateMask(fields: Mask) = "" + fields,
    ValidFrom(at: Option<Time>) = "valid_from=" + time_or_empty(*at),
    Version(number: i32) = "version=" + number,
    Webhooks(count: usize) = "webhooks=" + count,
    WorkloadIssuer(issuer: String) = "workload_issuer=" + issuer,
    WorkloadSubject(subject: String) = "workload_subject=" + subject,
}

impl DetailKind {
    /// Returns the name, such as `roles`.
    pub fn name(self) -> &'static str {
        AuditDetail::split(self.prefix()).0
    }

    /// Returns the value of a line of this kind. It is empty for a kind without a value.
    pub fn read(self, line: &str) -> Option<&str> {
        let has_value = self.prefix().ends_with(['=', ':']);
        line.strip_prefix(self.prefix()).filter(|value| has_value || value.is_empty())
    }

    /// Returns the value of the first line of this kind.
    pub fn find<'a, L: AsRef<str> + ?Sized + 'a>(
        self,
        lines: impl IntoIterator<Item = &'a L>,
    ) -> Option<&'a str> {
        lines.into_iter().find_map(|line| self.read(line.as_ref()))
    }

    /// Returns the words of all lines of this kind.
    pub fn words(self, lines: &[String]) -> impl Iterator<Item = &str> {
        lines.iter().filter_map(move |line| self.read(line)).flat_map(str::split_whitespace)
    }
}

impl AuditDetail {
    /// Splits any line, known or not, into its name and its value.
    pub fn split(line: &str) -> (&str, &str) {
        line.split_once('=').unwrap_or((line, ""))
    }

    /// Returns the identifier of the application that a change or an access request is about.
    pub fn find_application<'a, L: AsRef<str> + ?Sized + 'a>(
        lines: impl IntoIterator<Item = &'a L>,
    ) -> Option<&'a str> {
        lines.into_iter().map(L::as_ref).find_map(|line| {
            DetailKind::Application.read(line).or(DetailKind::RequestedApplication.read(line))
        })
    }

    /// Returns the identifiers of the people and things that a line names.
    ///
    /// The name of a group names nothing: it could be the identifier of another tenant's person.
    pub fn mentioned_ids(line: &str) -> impl Iterator<Item = Uuid> {
        let line = if DetailKind::Group.read(line).is_some() { "" } else { line };
        line.split([' ', '=', ':']).filter_map(|word| parse_id(word).ok())
    }

    /// Returns true if a line's value contains an identifier.
    pub fn has_id_value(line: &str) -> bool {
        line.split([' ', '=', ':']).any(|word| parse_id(word).is_ok())
    }
}

/// The cause of a change that the action of its audit record does not tell.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AuditReason {
    AccessWithdrawn,
    AccountDeleted,
    AddressReplaced,
    ApplicationRemoved,
    FullSync,
    Granted,
    JoinLinkRevoked,
    Joined,
    MemberMoved,
    MembershipEnded,
    OrganisationMoved,
    Replaced,
    RoleDeleted,
    RoleLost,
}

impl AuditReason {
    const ALL: [Self; 14] = [
        Self::AccessWithdrawn,
        Self::AccountDeleted,
        Self::AddressReplaced,
        Self::ApplicationRemoved,
        Self::FullSync,
        Self::Granted,
        Self::JoinLinkRevoked,
        Self::Joined,
        Self::MemberMoved,
        Self::MembershipEnded,
        Self::OrganisationMoved,
        Self::Replaced,
        Self::RoleDeleted,
        Self::RoleLost,
    ];

    /// Returns the reason among these lines. `None` if there is none, or if this release does not know it.
    pub fn find<'a, L: AsRef<str> + ?Sized + 'a>(
        lines: impl IntoIterator<Item = &'a L>,
    ) -> Option<Self> {
        let text = DetailKind::Reason.find(lines)?;
        Self::ALL.into_iter().find(|it| it.as_str() == text)
    }

    const fn as_str(self) -> &'static str {
        match self {
            Self::AccessWithdrawn => "access_withdrawn",
            Self::AccountDeleted => "account_deleted",
            Self::AddressReplaced => "address_replaced",
            Self::ApplicationRemoved => "application_removed",
            Self::FullSync => "full_sync",
            Self::Granted => "granted",
            Self::JoinLinkRevoked => "join_link_revoked",
            Self::Joined => "joined",
            Self::MemberMoved => "member_moved",
            Self::MembershipEnded => "membership_ended",
            Self::OrganisationMoved => "organisation_moved",
            Self::Replaced => "replaced",
            Self::RoleDeleted => "role_deleted",
            Self::RoleLost => "role_lost",
        }
    }
}

fn join(words: &[impl ToString]) -> String {
    Vec::from_iter(words.iter().map(ToString::to_string)).join(" ")
}

fn time_or_empty(at: Option<Time>) -> String {
    at.map(|at| at.to_rfc3339()).unwrap_or_default()
}

fn flag_or_default(flag: Option<bool>) -> String {
    flag.map_or("default".to_owned(), |it| it.to_string())
}

#[cfg(test)]
mod tests {
    use proptest::{collection::vec, prelude::*, sample::select, test_runner::RngSeed};

    use super::{AuditDetail::*, *};

    const ID: Uuid = Uuid::from_u128(7);
    const AT: Time = Time::UNIX_EPOCH;

    #[test]
    fn details_keep_their_released_spelling() {
        let cases = [
            (Access(ID, "a b".into()), "access=ID:a b"),
            (AccountsTold(2), "accounts_told=2"),
            (Added(2), "added=2"),
            (AddedIds(vec![ID, ID]), "added_ids=ID ID"),
            (AddedScopes(vec!["a".into(), "b".into()]), "added_scopes=a b"),
            (Application(ID), "application=ID"),
            (ApplicationAccessWithdrawn(2), "application_access_withdrawn=2"),
            (ApplicationRoles("admin user".into()), "application_roles=admin user"),
            (AppliesBelow(true), "applies_below=true"),
            (Before("admin user".into()), "before=admin user"),
            (ByApplication(ID), "by_application=ID"),
            (ByLink, "by=link"),
            (Changed(Mask::of(&["roles", "expires_at"])), "changed=roles expires_at"),
            (Count(2), "count=2"),
            (Credentials(true), "credentials=true"),
            (Decision("keep".into()), "decision=keep"),
            (Delivery(ID), "delivery=ID"),
            (DisplayName, "display_name"),
            (DueAt(AT), "due_at=1970-01-01T00:00:00+00:00"),
            (EraseAccounts(true), "erase_accounts=true"),
            (ExpiresAt(Some(AT)), "expires_at=1970-01-01T00:00:00+00:00"),
            (ExpiresAt(None), "expires_at="),
            (Export("2:ab".into()), "export=2:ab"),
            (Field("phone".into()), "field=phone"),
            (From(ID), "from=ID"),
            (Gaining(3), "gaining=3"),
            (GivenBelow(Some(false)), "given_below=false"),
            (GivenBelow(None), "given_below=default"),
            (Group("a\u{202e}b".into()), "group=a\u{fffd}b"),
            (Invitable(true), "invitable=true"),
            (InviterBefore(ID), "inviter_before=ID"),
            (Issue(2), "issue=2"),
            (JoinLink(ID), "join_link=ID"),
            (Key("admin".into()), "key=admin"),
            (Language("de".into()), "language=de"),
            (LastRemoved("2:ab".into()), "last_removed=2:ab"),
            (LinkedIdentity(ID), "linked_identity=ID"),
            (Logo, "logo"),
            (Losing(3), "losing=3"),
            (Member(ID), "member=ID"),
            (Organisations(2), "organisations=2"),
            (Overdue, "overdue"),
            (PasswordAccounts("inherit"), "password_accounts=inherit"),
            (PasswordAccountsBefore("inherit"), "password_accounts_before=inherit"),
            (Permissions("a b".into()), "permissions=a b"),
            (PhoneNumber("inherit"), "phone_number=inherit"),
            (PhoneNumberBefore("inherit"), "phone_number_before=inherit"),
            (Protected(true), "protected=true"),
            (RecoveryCode(ID), "recovery_code=ID"),
            (Removed(2), "removed=2"),
            (RemovedIds(vec![ID, ID]), "removed_ids=ID ID"),
            (RemovedScopes(vec!["a".into(), "b".into()]), "removed_scopes=a b"),
            (RepeatMonths(3), "repeat_months=3"),
            (ReplacedBy(ID), "replaced_by=ID"),
            (Replacement("admin".into()), "replacement=admin"),
            (RequestedApplication(ID), "application:ID"),
            (RequestedInvitation(ID), "invitation:ID"),
            (RequestedRole("admin".into()), "role:admin"),
            (Review(ID), "review=ID"),
            (Roles("admin user".into()), "roles=admin user"),
            (Scope("root"), "scope=root"),
            (Settings(vec!["a", "b"]), "settings=a b"),
            (SignInFactor("inherit"), "sign_in_factor=inherit"),
            (SignInFactorBefore("inherit"), "sign_in_factor_before=inherit"),
            (Source("keycloak".into()), "source=keycloak"),
            (State("revoked"), "state=revoked"),
            (StopReason("PERMISSION_MISSING"), "reason=PERMISSION_MISSING"),
            (SuppressionReason("complained".into()), "suppression_reason=complained"),
            (TakenOver(3), "taken_over=3"),
            (Template("invitation".into()), "template=invitation"),
            (To(ID), "to=ID"),
            (UpdateMask(Mask::of(&["a", "b.c"])), "a b.c"),
            (ValidFrom(Some(AT)), "valid_from=1970-01-01T00:00:00+00:00"),
            (ValidFrom(None), "valid_from="),
            (Version(2), "version=2"),
            (Webhooks(2), "webhooks=2"),
            (WorkloadIssuer("cluster".into()), "workload_issuer=cluster"),
            (WorkloadSubject("system:a".into()), "workload_subject=system:a"),
        ];
        for (detail, line) in &cases {
            assert_eq!(detail.to_string(), line.replace("ID", &ID.to_string()));
        }
        for kind in DetailKind::ALL.iter().filter(|it| **it != DetailKind::UpdateMask) {
            assert!(kind.find(cases.iter().map(|it| it.1)).is_some(), "{kind:?} has no case");
        }
    }

    #[test]
    fn reasons_keep_their_released_spelling() {
        for (reason, line) in [
            (AuditReason::AccessWithdrawn, "reason=access_withdrawn"),
            (AuditReason::AccountDeleted, "reason=account_deleted"),
            (AuditReason::AddressReplaced, "reason=address_replaced"),
            (AuditReason::ApplicationRemoved, "reason=application_removed"),
            (AuditReason::FullSync, "reason=full_sync"),
            (AuditReason::Granted, "reason=granted"),
            (AuditReason::Joined, "reason=joined"),
            (AuditReason::MemberMoved, "reason=member_moved"),
            (AuditReason::MembershipEnded, "reason=membership_ended"),
            (AuditReason::OrganisationMoved, "reason=organisation_moved"),
            (AuditReason::Replaced, "reason=replaced"),
            (AuditReason::RoleDeleted, "reason=role_deleted"),
            (AuditReason::RoleLost, "reason=role_lost"),
        ] {
            assert_eq!(Reason(reason).to_string(), line);
            assert_eq!(AuditReason::find(["roles=a", line]), Some(reason));
        }
    }

    #[test]
    fn unknown_lines_are_skipped() {
        let lines = ["", "overdue_by=2", "application_roles=a", "reason=new", "application:x"];
        assert_eq!(DetailKind::Overdue.find(lines), None);
        assert_eq!(DetailKind::Roles.find(lines), None);
        assert_eq!(AuditReason::find(lines), None);
        assert_eq!(AuditDetail::find_application(lines), Some("x"));
    }

    #[test]
    fn an_identifier_is_found_beside_each_separator() {
        for detail in [ByApplication(ID), RequestedInvitation(ID), Access(ID, "a".to_owned())] {
            assert!(AuditDetail::has_id_value(&detail.to_string()), "{detail}");
        }
        assert!(!AuditDetail::has_id_value("roles=admin user"));
    }

    #[test]
    fn a_group_name_mentions_nobody() {
        let count = |detail: AuditDetail| AuditDetail::mentioned_ids(&detail.to_string()).count();
        assert_eq!(count(Group(ID.to_string())), 0);
        assert_eq!(count(RequestedInvitation(ID)), 1);
        assert_eq!(count(AddedIds(vec![ID, ID])), 2);
    }

    proptest! {
        #![proptest_config(ProptestConfig {
            failure_persistence: None,
            rng_seed: RngSeed::Fixed(1),
            ..ProptestConfig::default()
        })]

        #[test]
        fn a_value_never_becomes_another_detail(value in "(\n|roles=|[a-c =:ä]){0,8}") {
            let text = format!("{}\n{}", Field(value.clone()), Roles("user".into()));
            let expected = value.replace('\n', "\u{fffd}");
            prop_assert_eq!(DetailKind::Field.find(text.lines()), Some(expected.as_str()));
            prop_assert_eq!(DetailKind::Roles.find(text.lines()), Some("user"));
        }

        #[test]
        fn only_the_whole_name_matches(
            kind in select(vec![DetailKind::Added, DetailKind::AddedIds]),
            lines in vec("x?added(_ids)?[=:]?[a-c =ä]{0,5}", 0..8),
        ) {
            let pairs = lines.iter().filter_map(|line| line.split_once('='));
            let values = Vec::from_iter(pairs.filter(|it| it.0 == kind.name()).map(|it| it.1));
            prop_assert_eq!(kind.find(&lines), values.first().copied());
            prop_assert!(kind.words(&lines).eq(values.join(" ").split_whitespace()));
        }
    }
}
