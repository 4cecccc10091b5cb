//! The kinds of resources in a file, and the messages that describe, create and update them.

/// The key under which the platform itself stands among the organisations.
pub(super) const PLATFORM: &str = "platform";

/// A kind of resource. Each refers only to its own kind and to those before it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Kind {
    Organisation,
    Role,
    Application,
    /// It is made before any application changes, so a new limit shuts out no root that the file books.
    Booking,
    ApplicationRole,
    ServiceAccount,
    Membership,
    Access,
    Directory,
    SocialProvider,
    GroupMapping,
    Invitation,
    /// An invitation that is accepted at once.
    Person,
    /// The access of such a person to another application, at their organisation.
    PersonAccess,
}

/// The name of a request, and the prefix of the resource's fields in it.
pub(super) type Request = (&'static str, &'static str);

impl Kind {
    /// The kinds at the top of a file.
    pub const TOP: [Self; 8] = [
        Self::Organisation,
        Self::Application,
        Self::ServiceAccount,
        Self::Directory,
        Self::SocialProvider,
        Self::GroupMapping,
        Self::Invitation,
        Self::Person,
    ];

    /// The name of the table that holds resources of this kind by their keys.
    pub fn section(self) -> &'static str {
        match self {
            Self::Organisation => "organisations",
            Self::Role | Self::ApplicationRole => "roles",
            Self::Application => "applications",
            Self::Booking => "bookings",
            Self::ServiceAccount => "service_accounts",
            Self::Membership => "memberships",
            Self::Access | Self::PersonAccess => "access",
            Self::Directory => "directories",
            Self::SocialProvider => "social_providers",
            Self::GroupMapping => "group_mappings",
            Self::Invitation => "invitations",
            Self::Person => "people",
        }
    }

    /// The kinds whose sections stand inside a resource of this kind.
    pub fn children(self) -> &'static [Self] {
        match self {
            Self::Organisation => &[Self::Role, Self::Booking],
            Self::Application => &[Self::ApplicationRole],
            Self::ServiceAccount => &[Self::Membership],
            Self::Membership => &[Self::Access],
            Self::Person => &[Self::PersonAccess],
            _ => &[],
        }
    }

    /// The `ResourceKey.kind`. The other kinds are found by their place.
    pub fn key_kind(self) -> Option<&'static str> {
        match self {
            Self::Organisation => Some("organisation"),
            Self::Application => Some("application"),
            Self::ServiceAccount => Some("service_account"),
            Self::Directory => Some("directory"),
            Self::SocialProvider => Some("social_provider"),
            Self::GroupMapping => Some("group_mapping"),
            Self::Invitation | Self::Person => Some("invitation"),
            _ => None,
        }
    }

    /// The fields that the keys in a resource's name fill, in order, each with the kind that its key names.
    pub fn place(self) -> &'static [(&'static str, Option<Self>)] {
        const ACCOUNT: (&str, Option<Kind>) = ("user_id", Some(Kind::ServiceAccount));
        const ORGANISATION: (&str, Option<Kind>) = ("organisation_id", Some(Kind::Organisation));
        const APPLICATION: (&str, Option<Kind>) = ("application_id", Some(Kind::Application));
        match self {
            Self::Role => &[ORGANISATION, ("key", None)],
            Self::ApplicationRole => &[APPLICATION, ("key", None)],
            Self::Booking => &[ORGANISATION, APPLICATION],
            Self::Membership => &[ACCOUNT, ORGANISATION],
            Self::Access => &[ACCOUNT, ORGANISATION, APPLICATION],
            Self::PersonAccess => &[("user_id", Some(Kind::Person)), APPLICATION],
            _ => &[],
        }
    }

    /// The message whose fields a file can set, and those of its fields that it cannot.
    pub fn message(self) -> (&'static str, &'static [&'static str]) {
        match self {
            Self::Organisation => ("Organisation", &[]),
            Self::Role => (self.create().0, &["application_id", "given_below", "applies_below"]),
            Self::ApplicationRole | Self::PersonAccess => (self.create().0, &["organisation_id"]),
            Self::Membership => {
                (self.create().0, &["is_service_account", "valid_from", "expires_at"])
            }
            Self::Directory => ("Directory", &[]),
            Self::SocialProvider => ("SocialProvider", &[]),
            Self::GroupMapping => ("GroupMapping", &[]),
            Self::Invitation | Self::Person => ("Invitation", &["skip_default_application"]),
            Self::Application | Self::Booking | Self::ServiceAccount | Self::Access => {
                (self.create().0, &[])
            }
        }
    }

    pub fn create(self) -> Request {
        match self {
            Self::Organisation => ("CreateOrganisationRequest", ""),
            Self::Role | Self::ApplicationRole => ("CreateRoleRequest", ""),
            Self::Application => ("CreateApplicationRequest", ""),
            Self::Booking => ("BookApplicationRequest", ""),
            Self::ServiceAccount => ("CreateServiceAccountRequest", ""),
            Self::Membership => ("CreateMembershipRequest", ""),
            Self::Access | Self::PersonAccess => ("GrantApplicationAccessRequest", ""),
            Self::Directory => ("CreateDirectoryRequest", "directory."),
            Self::SocialProvider => ("CreateSocialProviderRequest", "social_provider."),
            Self::GroupMapping => ("CreateGroupMappingRequest", "group_mapping."),
            Self::Invitation | Self::Person => ("CreateInvitationRequest", "invitation."),
        }
    }

    /// `None` for bookings and invitations, which are made once and never changed.
    pub fn update(self) -> Option<Request> {
        Some(match self {
            Self::Organisation => ("UpdateOrganisationRequest", "organisation."),
            Self::Role | Self::ApplicationRole => ("UpdateRoleRequest", "role."),
            Self::Application => ("UpdateApplicationRequest", "application."),
            Self::ServiceAccount => ("SetServiceAccountScopesRequest", ""),
            Self::Membership => ("UpdateMembershipRequest", "membership."),
            Self::Access | Self::PersonAccess => self.create(),
            Self::Directory => ("UpdateDirectoryRequest", "directory."),
            Self::SocialProvider => ("UpdateSocialProviderRequest", "social_provider."),
            Self::GroupMapping => ("UpdateGroupMappingRequest", "group_mapping."),
            Self::Booking | Self::Invitation | Self::Person => return None,
        })
    }

    /// True if another system issues the secrets. They change only with an update, and have no overlap.
    pub fn has_foreign_secrets(self) -> bool {
        matches!(self, Self::Directory | Self::SocialProvider)
    }

    /// The field with which a file adopts an existing resource.
    pub fn id_field(self) -> &'static str {
        if self == Self::Application { "client_id" } else { "id" }
    }
}
