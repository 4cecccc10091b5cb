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
    AddedAccess(application: Uuid, roles: String) = "added_access=" + format!("{application}:{roles}"),
    AddedIds(users: Vec<Uuid>) = "added_ids=" + join(users),
    AddedPermissions(keys: String) = "added_permissions=" + keys,
    /// The roles that the change has added, of the same organisation or application as [`Self::Roles`].
    AddedRoles(keys: String) = "added_roles=" + keys,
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
    /// The end of a membership, also of one that an invitation offers.
    ExpiresAt(at: Option<Time>) = "expires_at=" + time_or_empty(*at),
    ExpiresAtBefore(at: Option<Time>) = "expires_at_before=" + time_or_empty(*at),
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
    RemovedAccess(application: Uuid, roles: String) = "removed_access=" + format!("{application}:{roles}"),
    RemovedIds(users: Vec<Uuid>) = "removed_ids=" + join(users),
    RemovedPermissions(keys: String) = "removed_permissions=" + keys,
    RemovedRoles(keys: String) = "removed_roles=" + keys,
    RemovedScopes(scopes: Vec<String>) = "removed_scopes=" + join(scopes),
    RepeatMonths(count: i32) = "repeat_months=" + count,
    ReplacedBy(id: Uuid) = "replaced_by=" + id,
    Replacement(role: String) = "replacement=" + role,
    RequestedApplication(id: Uuid) = "application:" + id,
    RequestedInvitation(id: Uuid) = "invitation:" + id,
    RequestedRole(key: String) = "role:" + key,
    Review(id: Uuid) = "review=" + id,
    /// The role whose deletion has changed a holder's rights.
    Role(id: Uuid) = "role=" + id,
    /// The display name of a deleted role. It is free text, like [`Self::Group`].
    RoleName(name: String) = "role_name=" + name.replace(misleads, "\u{fffd}"),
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
    ValidFromBefore(at: Option<Time>) = "valid_from_before=" + time_or_empty(*at),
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

    /// Returns the application and the role keys in each line of this kind, such as `access=ID:a b`.
    pub fn access<'a, L: AsRef<str> + ?Sized + 'a>(
        self,
        lines: impl IntoIterator<Item = &'a L>,
    ) -> impl Iterator<Item = (&'a str, &'a str)> {
        lines.into_iter().filter_map(move |line| self.read(line.as_ref())?.split_once(':'))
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
    /// The name of a group or a role names nothing: it could be the identifier of another tenant's person.
    pub fn mentioned_ids(line: &str) -> impl Iterator<Item = Uuid> {
        let is_name = DetailKind::Group.read(line).or(DetailKind::RoleName.read(line)).is_some();
        let line = if is_name { "" } else { line };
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
mod tests;
