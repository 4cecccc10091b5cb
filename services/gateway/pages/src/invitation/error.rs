use api::Reason;
use askama::Template;
use axum::{
    http::StatusCode,
    response::{IntoResponse, Response},
};
use gateway_web::{http::problem::Problem, page, translate};
use tonic::Status;

/// The reason why a request for an invitation's link cannot go on.
#[derive(Debug)]
pub(crate) enum LinkError {
    /// The link cannot be used. The person gets a page with the reason.
    DeadEnd(DeadEnd),
    /// Something failed. The link can still be used.
    Failed(Box<Problem>),
    /// The person gets another page: the form again, or the way on from a used or expired link.
    Form(Box<Response>),
}

/// The reason why a link cannot be used. Each reason has its own page.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum DeadEnd {
    /// The link is malformed, unknown, or replaced by a newer one.
    Invalid,
    /// The invitation was accepted.
    Used,
    /// The invitation has expired.
    Expired,
    /// The invitation was revoked.
    Revoked,
    /// The invitee declined the invitation.
    Declined,
    /// The inviter may no longer offer these rights.
    Withdrawn,
    /// The invitation is from a join link whose uses others have taken or reserved.
    JoinLinkFull,
    /// The invitation is from a join link whose role has become administrative.
    JoinLinkUnusable,
    /// The organisation is archived, or does not allow the domain of the address.
    Closed,
    /// The platform has suspended the organisation's root. The link works again afterwards.
    Paused,
    /// The organisation refuses password accounts, and the invitee's account is not linked to their identity provider.
    NeedsDirectory,
    /// The invitee has answered without the link, and the invited address may no longer be theirs.
    NeedsLink,
    /// The invitee's account is suspended or disposed.
    AccountUnusable,
    /// The invitee is a member whose membership is suspended.
    Suspended,
    /// The offer begins later, and groups give the invitee a membership already.
    TooEarly,
    /// The offer has a start or an end, and the invitee is a member for longer.
    MemberForLonger,
    /// The offer has an end, which would become that of the last owner's membership.
    LastOwner,
}

impl DeadEnd {
    /// Finds the dead end for a problem. An invitee whom a SCIM deactivation holds is refused like a suspended account.
    pub fn behind(problem: &Problem) -> Option<Self> {
        let is_held = problem.metadata.get("account").is_some_and(|state| state == "suspended");
        if is_held { Some(Self::AccountUnusable) } else { Self::of(problem.reason()) }
    }

    /// Finds the dead end for an error reason; `None` if the reason is not one.
    pub fn of(reason: Reason) -> Option<Self> {
        Some(match reason {
            Reason::LinkInvalid | Reason::InvitationNotFound => Self::Invalid,
            Reason::LinkUsed | Reason::InvitationAccepted => Self::Used,
            Reason::LinkExpired | Reason::InvitationExpired => Self::Expired,
            Reason::LinkRevoked | Reason::InvitationRevoked => Self::Revoked,
            Reason::InvitationDeclined => Self::Declined,
            Reason::InviterLostRight | Reason::InvitationSuperseded => Self::Withdrawn,
            Reason::JoinLinkFull => Self::JoinLinkFull,
            Reason::JoinLinkRoleAdministrative => Self::JoinLinkUnusable,
            Reason::OrganisationArchived
            | Reason::DomainNotAllowed
            | Reason::PasswordAccountsRefused => Self::Closed,
            Reason::OrganisationSuspended => Self::Paused,
            Reason::DirectoryRequired => Self::NeedsDirectory,
            Reason::InviteeRequired => Self::NeedsLink,
            Reason::AccountUnusable => Self::AccountUnusable,
            Reason::MembershipSuspended => Self::Suspended,
            Reason::RoleFromGroup => Self::TooEarly,
            Reason::MembershipOutlastsOffer => Self::MemberForLonger,
            Reason::LastOwner => Self::LastOwner,
            _ => return None,
        })
    }

    /// Returns 404 for an unknown link, 403 for an obstacle that can pass, and 410 otherwise.
    fn status(self) -> StatusCode {
        match self {
            Self::Invalid => StatusCode::NOT_FOUND,
            Self::NeedsDirectory
            | Self::NeedsLink
            | Self::AccountUnusable
            | Self::Suspended
            | Self::Paused
            | Self::TooEarly
            | Self::MemberForLonger
            | Self::LastOwner => StatusCode::FORBIDDEN,
            _ => StatusCode::GONE,
        }
    }

    /// Returns the page of a used link. It leads to the application, or to the sign-in page.
    pub(super) fn used(application_url: Option<String>) -> LinkError {
        let button = match application_url {
            Some(url) => (url, translate("end-used.application")),
            None => ("/sign-in".to_owned(), translate("sign-in")),
        };
        page(StatusCode::GONE, DeadEndPage { button: Some(button), ..Self::Used.page() }).into()
    }

    /// Returns the sentence that gives the reason.
    pub(crate) fn why(self) -> String {
        self.page().why
    }

    fn page(self) -> DeadEndPage {
        let message = match self {
            Self::Invalid => "end-invalid",
            Self::Used => "end-used",
            Self::Expired => "end-expired",
            Self::Revoked => "end-revoked",
            Self::Declined => "end-declined",
            Self::Withdrawn => "end-withdrawn",
            Self::JoinLinkFull => "end-join-link-full",
            Self::JoinLinkUnusable => "end-join-link",
            Self::Closed => "end-closed",
            Self::Paused => "end-paused",
            Self::NeedsDirectory => "end-needs-directory",
            Self::NeedsLink => "end-needs-link",
            Self::AccountUnusable => "end-account-unusable",
            Self::Suspended => "end-suspended",
            Self::TooEarly => "end-too-early",
            Self::MemberForLonger => "end-dates",
            Self::LastOwner => "end-last-owner",
        };
        let part = |name: &str| translate(&format!("{message}.{name}"));
        let button =
            (self == Self::NeedsDirectory).then(|| ("/account".to_owned(), part("account")));
        DeadEndPage { heading: translate(message), why: part("why"), next: part("next"), button }
    }
}

#[derive(Template)]
#[template(path = "invitation/dead_end.html")]
struct DeadEndPage {
    heading: String,
    why: String,
    next: String,
    /// The URL of the button, and its words.
    button: Option<(String, String)>,
}

/// The page of an expired link. Others may read an old email, so it does not say what was offered to whom.
#[derive(Template)]
#[template(path = "invitation/expired.html")]
pub(super) struct Expired {
    pub token: String,
    pub organisation: String,
    pub inviter: String,
}

impl From<DeadEnd> for LinkError {
    fn from(end: DeadEnd) -> Self {
        Self::DeadEnd(end)
    }
}

impl From<Problem> for LinkError {
    fn from(problem: Problem) -> Self {
        if let Some(end) = DeadEnd::behind(&problem) {
            return Self::DeadEnd(end);
        }
        // The link and the password, if there was one, were correct. If a service still refuses, the fault is
        // on our side.
        if matches!(problem.status, StatusCode::UNAUTHORIZED | StatusCode::FORBIDDEN) {
            tracing::error!(reason = %problem.reason, "a service refused a valid link");
            return Self::Failed(Box::new(Problem::internal()));
        }
        Self::Failed(Box::new(problem))
    }
}

impl From<Response> for LinkError {
    fn from(form: Response) -> Self {
        Self::Form(Box::new(form))
    }
}

impl From<Status> for LinkError {
    fn from(status: Status) -> Self {
        Problem::from(status).into()
    }
}

impl IntoResponse for LinkError {
    fn into_response(self) -> Response {
        match self {
            Self::DeadEnd(DeadEnd::Used) => DeadEnd::used(None).into_response(),
            Self::DeadEnd(end) => page(end.status(), end.page()),
            Self::Failed(problem) => problem.into_response(),
            Self::Form(form) => *form,
        }
    }
}
