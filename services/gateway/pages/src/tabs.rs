//! The sections (tabs) of an organisation and of the platform: their links in the sidebar, and their page headers.

mod settings_menu;
mod suspension;

use api::{
    Reason,
    organisation::v1::{
        GetOrganisationRequest, ListSubjectPermissionsRequest, Organisation, SubjectPermission,
    },
};
use askama::Template;
use axum::http::StatusCode;
use gateway_web::{
    http::{clients::Gateway, problem::Problem},
    navbar::{self, Link, Place},
    request_context::{set_appearance, user},
    translate, translate_with,
};
use kernel::Permission::{self, *};
use service::Auth;
use tonic::Status;

/// The tabs of an organisation. People see a tab if they have one of its permissions.
static TABS: [Tab; 9] = [
    Tab {
        name: "overview",
        icon: "home",
        path: "",
        permissions: &[OrganisationsRead, MembersRead],
    },
    Tab { name: "members", icon: "people", path: "/members", permissions: &[MembersRead] },
    Tab {
        name: "invitations",
        icon: "mail",
        path: "/invitations",
        permissions: &[InvitationsRead, InvitationsCreate],
    },
    Tab { name: "requests", icon: "inbox", path: "/requests", permissions: &[OrganisationsRead] },
    Tab { name: "reviews", icon: "ok", path: "/reviews", permissions: &[MembersRemove, AuditRead] },
    Tab {
        name: "organisations",
        icon: "tree",
        path: "/organisations",
        permissions: &[OrganisationsRead],
    },
    Tab {
        name: "applications",
        icon: "apps",
        path: "/applications",
        permissions: &[ApplicationsManage, ApplicationsGrant],
    },
    Tab {
        name: "settings",
        icon: "settings",
        path: "/settings",
        permissions: &[
            OrganisationsUpdate,
            OrganisationsCreate,
            OrganisationsArchive,
            OrganisationsMove,
            RolesManage,
            TemplatesRead,
            SsoManage,
        ],
    },
    Tab { name: "history", icon: "log", path: "/history", permissions: &[AuditRead] },
];

/// The tabs of the platform. The first one that a person may use is where they begin.
static PLATFORM_TABS: [Tab; 14] = [
    Tab {
        name: "status",
        icon: "pulse",
        path: "/platform/status",
        permissions: &[OperationsManage],
    },
    Tab {
        name: "users",
        icon: "people",
        path: "/platform/users",
        permissions: &[UsersManage, UsersSupport],
    },
    Tab {
        name: "requests",
        icon: "inbox",
        path: "/organisations/00000000-0000-0000-0000-000000000000/requests",
        permissions: &[RequestsRead],
    },
    Tab {
        name: "organisations",
        icon: "tree",
        path: "/organisations",
        permissions: &[OrganisationsRead],
    },
    Tab {
        name: "members",
        icon: "people",
        path: "/organisations/00000000-0000-0000-0000-000000000000",
        permissions: &[MembersRead],
    },
    Tab {
        name: "invitations",
        icon: "mail",
        path: "/organisations/00000000-0000-0000-0000-000000000000/invitations",
        permissions: &[InvitationsRead],
    },
    Tab {
        name: "reviews",
        icon: "ok",
        path: "/organisations/00000000-0000-0000-0000-000000000000/reviews",
        permissions: &[MembersRemove, AuditRead],
    },
    Tab {
        name: "applications",
        icon: "apps",
        path: "/organisations/00000000-0000-0000-0000-000000000000/applications",
        permissions: &[ApplicationsManage, ApplicationsGrant, AuditRead],
    },
    Tab {
        name: "service-accounts",
        icon: "key",
        path: "/platform/service-accounts",
        permissions: &[],
    },
    Tab { name: "directories", icon: "shield", path: "/platform/directories", permissions: &[] },
    Tab {
        name: "social-providers",
        icon: "people",
        path: "/platform/social-providers",
        permissions: &[],
    },
    Tab {
        name: "deliveries",
        icon: "mail",
        path: "/platform/deliveries",
        permissions: &[OperationsManage, UsersSupport],
    },
    Tab {
        name: "settings",
        icon: "settings",
        path: "/organisations/00000000-0000-0000-0000-000000000000/settings/help",
        permissions: &[OrganisationsUpdate],
    },
    Tab {
        name: "history",
        icon: "log",
        path: "/organisations/00000000-0000-0000-0000-000000000000/history",
        permissions: &[AuditRead],
    },
];

pub(crate) struct Tab {
    /// The name, which is also the identifier of its message.
    pub name: &'static str,
    pub icon: &'static str,
    /// The end of the path, after that of the organisation. The tabs of the platform have whole paths.
    pub path: &'static str,
    /// Empty for a tab of the platform's owners alone.
    pub permissions: &'static [Permission],
}

/// A button that leads to another page.
pub(crate) struct Action {
    pub path: String,
    pub words: String,
}

/// The header of each page: the name of the organisation and the tabs.
pub(crate) struct Tabs {
    pub organisation: Organisation,
    /// The name of the current tab.
    pub tab: &'static str,
    /// The permissions of the person at the organisation, each with the role that grants it.
    pub permissions: Vec<SubjectPermission>,
    /// True for the platform, which has other tabs.
    pub is_platform: bool,
    /// True if the person has the role `owner` at the platform, or has its first account.
    pub is_platform_owner: bool,
}

/// The header of a page. That of a page inside a tab has only the links to the pages above it.
#[derive(Template)]
#[template(path = "parts/organisation_header.html")]
struct OrganisationHeader<'a> {
    tabs: &'a Tabs,
    is_inside: bool,
}

impl Tabs {
    /// Renders the title of the tab, and its main buttons.
    pub fn header(&self) -> impl Template {
        OrganisationHeader { tabs: self, is_inside: false }
    }

    /// Renders the links to the organisation and the tab, above a page that has its own title.
    pub fn breadcrumbs(&self) -> impl Template {
        OrganisationHeader { tabs: self, is_inside: true }
    }

    /// Returns the message with the title of a tab.
    fn title(&self, name: &'static str) -> &'static str {
        if self.is_platform && name == "members" { "staff" } else { name }
    }

    /// Returns the message of the heading above a tab. Only the platform has enough tabs to need headings.
    fn heading(&self, tab: &Tab) -> &'static str {
        match tab.name {
            _ if !self.is_platform => "",
            "users" | "requests" | "organisations" => "bar-people",
            "members" | "invitations" | "reviews" => "bar-team",
            "applications" | "service-accounts" | "directories" | "social-providers" => {
                "bar-connections"
            }
            "deliveries" | "settings" | "history" => "bar-operations",
            _ => "",
        }
    }

    /// Returns the path of a tab, if the person may use it.
    pub fn tab_path(&self, name: &str) -> Option<String> {
        self.visible().find(|tab| tab.name == name).map(|tab| self.href(tab))
    }

    fn place(&self) -> Place {
        let link = |tab: &Tab| Link {
            path: self.href(tab),
            message: self.title(tab.name),
            heading: self.heading(tab),
            icon: tab.icon,
            is_current: tab.name == self.tab,
            count: 0,
        };
        let organisation = &self.organisation;
        Place {
            id: organisation.id.clone(),
            parent_id: organisation.parent_id.clone(),
            name: organisation.display_name.clone(),
            above: organisation.path.clone(),
            tab: if self.is_platform || self.tab == "overview" { "" } else { self.tab },
            has_below: self.has_below(),
            may_create_below: organisation.can_have_sub_organisations
                && self.may(OrganisationsCreate),
            links: self.visible().map(link).collect(),
        }
    }

    /// Reads the tabs for a page of the organisation, which gets its appearance and its sidebar.
    pub async fn read(
        gateway: &Gateway,
        person: &Auth,
        id: &str,
        tab: &'static str,
    ) -> Result<Self, Status> {
        let mut tabs = Self::fetch(gateway, person, id).await?;
        set_appearance(tabs.organisation.effective_appearance.clone());
        // People who may not see the members get their own roles at that path.
        if tab != "members" || tabs.is_platform || tabs.may(MembersRead) {
            tabs.tab = tab;
        }
        let may_decide = tabs.may(RequestsRead) && tabs.may(RequestsDecide);
        navbar::change(|calls| calls.enter(tabs.place(), may_decide));
        Ok(tabs)
    }

    pub async fn fetch(gateway: &Gateway, person: &Auth, id: &str) -> Result<Self, Status> {
        let mut organisations = gateway.organisations(person.clone());
        let mut permissions = gateway.permissions(person.clone());
        let own =
            ListSubjectPermissionsRequest { organisation_id: id.to_owned(), ..Default::default() };
        let (organisation, own) = tokio::try_join!(
            organisations.get_organisation(GetOrganisationRequest { id: id.to_owned() }),
            permissions.list_subject_permissions(own),
        )?;
        let organisation = organisation.into_inner().organisation;
        let mut organisation = organisation.ok_or_else(|| Status::internal("no organisation"))?;
        let permissions = own.into_inner().permissions;
        let is_platform = *id == kernel::Uuid::nil().to_string();
        if is_platform {
            // Its own name is that of the program, which is on every page.
            organisation.display_name = translate("platform");
        }
        // Only that role may choose a client ID, at any organisation.
        let is_platform_owner =
            organisation.may_choose_client_id || user().is_some_and(|user| user.is_platform_owner);
        Ok(Self { organisation, tab: "overview", permissions, is_platform, is_platform_owner })
    }

    /// Returns the main action of the tab's list, which stands beside the title.
    pub fn action(&self) -> Option<Action> {
        let id = &self.organisation.id;
        let action = |path, message| Some(Action { path, words: translate(message) });
        match self.tab {
            "overview" | "members" | "invitations" if self.may(InvitationsCreate) => {
                action(format!("/invite/{id}"), "invite-people")
            }
            "applications" if self.may_add(ApplicationsManage) => {
                action(format!("/organisations/{id}/applications/new"), "application-add")
            }
            "directories" => action("/platform/directories/new".to_owned(), "directory-new"),
            "service-accounts" => {
                action("/platform/service-accounts/new".to_owned(), "account-new")
            }
            _ => None,
        }
    }

    /// Returns true if new members and further rights need an approval at the organisation.
    pub fn requires_approval(&self) -> bool {
        let policy = self.organisation.effective_invitation_policy.as_ref();
        policy.is_some_and(|it| it.approval_required)
    }

    /// Returns the message of a button that gives members access to an application.
    pub fn grant_message(&self) -> &'static str {
        if self.requires_approval() { "access-propose" } else { "access-give" }
    }

    /// Translates a message about the organisation and those below it. The platform gets its attribute `.platform`.
    pub fn wording(&self, message: &str) -> String {
        if self.is_platform {
            return translate(&format!("{message}.platform"));
        }
        translate_with(message, "organisation", &self.organisation.display_name)
    }

    /// Returns true if the person has this permission at the organisation.
    pub fn may(&self, permission: Permission) -> bool {
        self.holds(permission.as_str())
    }

    /// Returns true if the person has the permission with this key, which may be one of a newer release.
    pub fn holds(&self, key: &str) -> bool {
        self.permissions.iter().any(|held| held.permission == key)
    }

    /// Refuses people without this permission (403), before they see a form that the service would refuse.
    pub fn require(&self, permission: Permission) -> Result<(), Problem> {
        self.may(permission).then_some(()).ok_or_else(forbidden)
    }

    /// Refuses everybody but the platform's owners (403).
    pub fn require_platform_owner(&self) -> Result<(), Problem> {
        self.is_platform_owner.then_some(()).ok_or_else(forbidden)
    }

    /// Returns true if numbers and lists include sub-organisations. Those of the platform are about its staff.
    pub fn has_below(&self) -> bool {
        self.organisation.has_sub_organisations && !self.is_platform
    }

    /// Returns the query with which a list covers the same organisations as the overview.
    pub fn below_query(&self) -> &'static str {
        if self.has_below() { "?below=1" } else { "" }
    }

    /// Returns the path of a tab.
    pub fn href(&self, tab: &Tab) -> String {
        if self.is_platform {
            tab.path.to_owned()
        } else {
            let has_choice = matches!(tab.name, "members" | "invitations");
            let query = if has_choice { self.below_query() } else { "" };
            format!("/organisations/{}{}{query}", self.organisation.id, tab.path)
        }
    }

    /// Returns the tabs that the person may use.
    pub fn visible(&self) -> impl Iterator<Item = &'static Tab> {
        let tabs: &'static [Tab] = if self.is_platform { &PLATFORM_TABS } else { &TABS };
        let organisation = &self.organisation;
        let has_below = organisation.has_sub_organisations
            || organisation.can_have_sub_organisations && self.may(OrganisationsCreate);
        let is_useful = move |tab: &&Tab| match tab.name {
            "organisations" => self.is_platform || has_below,
            "reviews" => self.may(MembersRead),
            _ => true,
        };
        tabs.iter().filter(is_useful).filter(|tab| match tab.permissions {
            [] => self.is_platform_owner,
            permissions => permissions.iter().any(|it| self.may(*it)),
        })
    }
}

fn forbidden() -> Problem {
    let detail = "You lack the permission for this page.";
    Problem::new(StatusCode::FORBIDDEN, Reason::PermissionMissing, detail)
}

/// Returns the name of a person, or the address if there is no name.
pub(crate) fn name_or_address<'a>(name: &'a str, address: &'a str) -> &'a str {
    if name.is_empty() { address } else { name }
}
