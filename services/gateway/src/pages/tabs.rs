//! The sections (tabs) of an organisation and of the platform: their links in the sidebar, and their page headers.

use api::organisation::v1::{
    GetOrganisationRequest, ListSubjectPermissionsRequest, Organisation, SubjectPermission,
};
use askama::Template;
use axum::http::StatusCode;
use service::Auth;
use tonic::Status;

use crate::{
    http::{clients::Gateway, problem::Problem},
    translate,
    web::{
        navbar::{self, Link, Place},
        request_context::{set_appearance, user},
    },
};

/// The tabs of an organisation. People see a tab if they have one of its permissions.
static TABS: [Tab; 8] = [
    Tab {
        name: "overview",
        icon: "home",
        path: "",
        permissions: &["organisations.read", "members.read"],
    },
    Tab { name: "members", icon: "people", path: "/members", permissions: &["members.read"] },
    Tab {
        name: "invitations",
        icon: "mail",
        path: "/invitations",
        permissions: &["invitations.read"],
    },
    Tab {
        name: "requests",
        icon: "inbox",
        path: "/requests",
        permissions: &["organisations.read"],
    },
    Tab {
        name: "organisations",
        icon: "tree",
        path: "/organisations",
        permissions: &["organisations.read"],
    },
    Tab {
        name: "applications",
        icon: "apps",
        path: "/applications",
        permissions: &["applications.manage", "applications.grant"],
    },
    Tab {
        name: "settings",
        icon: "settings",
        path: "/settings",
        permissions: &[
            "organisations.update",
            "organisations.create",
            "organisations.archive",
            "organisations.move",
            "roles.manage",
            "templates.read",
        ],
    },
    Tab { name: "history", icon: "log", path: "/history", permissions: &["audit.read"] },
];

/// A permission that only the platform owner has. The identity service knows it by the account.
pub(super) const OWNER_ALONE: &str = "service_accounts.manage";

/// The tabs of the platform. The first one that a person may use is where they begin.
static PLATFORM_TABS: [Tab; 11] = [
    Tab {
        name: "status",
        icon: "pulse",
        path: "/platform/status",
        permissions: &["operations.manage"],
    },
    Tab {
        name: "users",
        icon: "people",
        path: "/platform/users",
        permissions: &["users.manage", "users.support"],
    },
    Tab {
        name: "requests",
        icon: "inbox",
        path: "/organisations/00000000-0000-0000-0000-000000000000/requests",
        permissions: &["requests.read"],
    },
    Tab {
        name: "organisations",
        icon: "tree",
        path: "/organisations",
        permissions: &["organisations.read"],
    },
    Tab {
        name: "members",
        icon: "people",
        path: "/organisations/00000000-0000-0000-0000-000000000000",
        permissions: &["members.read"],
    },
    Tab {
        name: "invitations",
        icon: "mail",
        path: "/organisations/00000000-0000-0000-0000-000000000000/invitations",
        permissions: &["invitations.read"],
    },
    Tab {
        name: "service-accounts",
        icon: "key",
        path: "/platform/service-accounts",
        permissions: &[OWNER_ALONE],
    },
    Tab {
        name: "directories",
        icon: "shield",
        path: "/platform/directories",
        permissions: &[OWNER_ALONE],
    },
    Tab {
        name: "deliveries",
        icon: "mail",
        path: "/platform/deliveries",
        permissions: &["operations.manage", "users.support"],
    },
    Tab {
        name: "settings",
        icon: "settings",
        path: "/organisations/00000000-0000-0000-0000-000000000000/settings/help",
        permissions: &["organisations.update"],
    },
    Tab {
        name: "history",
        icon: "log",
        path: "/organisations/00000000-0000-0000-0000-000000000000/history",
        permissions: &["audit.read"],
    },
];

pub(super) struct Tab {
    /// The name, which is also the identifier of its message.
    pub name: &'static str,
    pub icon: &'static str,
    /// The end of the path, after that of the organisation. The tabs of the platform have whole paths.
    pub path: &'static str,
    pub permissions: &'static [&'static str],
}

/// A button that leads to another page.
pub(super) struct Action {
    pub path: String,
    pub words: String,
}

/// The header of each page: the name of the organisation and the tabs.
pub(super) struct Tabs {
    pub organisation: Organisation,
    /// The name of the current tab.
    pub tab: &'static str,
    /// The permissions of the person at the organisation, each with the role that grants it.
    pub permissions: Vec<SubjectPermission>,
    /// True for the platform, which has other tabs.
    pub is_platform: bool,
}

/// The header of a page. That of a page inside a tab has only the links to the pages above it.
#[derive(Template)]
#[template(path = "parts/organisation_header.html")]
struct OrganisationHeader<'a> {
    tabs: &'a Tabs,
    is_inside: bool,
}

/// The menu beside each page of the settings.
#[derive(Template)]
#[template(path = "parts/settings_menu.html")]
struct SettingsMenu<'a> {
    tabs: &'a Tabs,
    /// The end of the current page's path.
    current: &'a str,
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

    pub fn settings_menu<'a>(&'a self, current: &'a str) -> impl Template {
        SettingsMenu { tabs: self, current }
    }

    /// Returns the settings that the person may use: the end of each page's path, and the message of its title.
    fn settings(&self) -> impl Iterator<Item = (&'static str, &'static str)> {
        let may_update = self.may("organisations.update");
        let is_tenant = !self.is_platform;
        // Only roots have roles of their own.
        let manages_roles = is_tenant && self.organisation.root && self.may("roles.manage");
        let pages = [
            ("", "settings-general", is_tenant),
            ("/invitations", "settings-rules", is_tenant && may_update),
            ("/sign-in", "settings-sign-in", may_update),
            ("/look", "settings-look", may_update),
            ("/help", "settings-help", may_update),
            ("/colleagues", "settings-colleagues", manages_roles),
            ("/roles", "settings-roles", manages_roles),
            ("/mails", "settings-mails", is_tenant && self.may("templates.read")),
            ("/move", "settings-move", self.organisation.may_move),
        ];
        pages.into_iter().filter_map(|(path, title, is_shown)| is_shown.then_some((path, title)))
    }

    /// Returns the message with the title of a tab.
    fn title(&self, name: &'static str) -> &'static str {
        if self.is_platform && name == "members" { "staff" } else { name }
    }

    /// Returns the path of the current tab, if the person may use it.
    fn tab_path(&self) -> Option<String> {
        self.visible().find(|tab| tab.name == self.tab).map(|tab| self.href(tab))
    }

    fn place(&self) -> Place {
        let link = |tab: &Tab| Link {
            path: self.href(tab),
            message: self.title(tab.name),
            icon: tab.icon,
            is_current: tab.name == self.tab,
            count: 0,
        };
        let organisation = &self.organisation;
        Place {
            id: organisation.id.clone(),
            parent_id: organisation.parent_id.clone(),
            name: organisation.display_name.clone(),
            may_create_below: organisation.can_have_sub_organisations
                && self.may("organisations.create"),
            links: self.visible().map(link).collect(),
        }
    }

    pub async fn read(
        gateway: &Gateway,
        person: &Auth,
        id: &str,
        tab: &'static str,
    ) -> Result<Self, Status> {
        let mut organisations = gateway.organisations(person.clone());
        let mut permissions = gateway.permissions(person.clone());
        let own = ListSubjectPermissionsRequest {
            subject_id: String::new(),
            organisation_id: id.to_owned(),
        };
        let (organisation, own) = tokio::try_join!(
            organisations.get_organisation(GetOrganisationRequest { id: id.to_owned() }),
            permissions.list_subject_permissions(own),
        )?;
        let organisation = organisation.into_inner().organisation;
        let mut organisation = organisation.ok_or_else(|| Status::internal("no organisation"))?;
        set_appearance(organisation.effective_appearance.clone());
        let mut permissions = own.into_inner().permissions;
        let is_platform = *id == kernel::Uuid::nil().to_string();
        if is_platform {
            // Its own name is that of the program, which is on every page.
            organisation.display_name = translate("platform");
        }
        // Other organisations must not offer this permission for their roles.
        if is_platform && user().is_some_and(|user| user.is_platform_owner) {
            let permission = OWNER_ALONE.to_owned();
            permissions.push(SubjectPermission { permission, grounds: None });
        }
        let mut tabs = Self { organisation, tab, permissions, is_platform };
        // People who may not see the members get their own roles at that path.
        if tab == "members" && !is_platform && !tabs.may("members.read") {
            tabs.tab = "overview";
        }
        let may_decide = tabs.may("requests.read") && tabs.may("requests.decide");
        navbar::change(|calls| calls.enter(tabs.place(), may_decide));
        Ok(tabs)
    }

    /// Returns the main action of the tab's list, which stands beside the title.
    pub fn action(&self) -> Option<Action> {
        let id = &self.organisation.id;
        let action = |path, message| Some(Action { path, words: translate(message) });
        match self.tab {
            "overview" | "members" | "invitations" if self.may("invitations.create") => {
                action(format!("/invite/{id}"), "invite-people")
            }
            "applications" if self.may("applications.manage") => {
                action(format!("/organisations/{id}/applications/new"), "application-add")
            }
            "directories" => action("/platform/directories/new".to_owned(), "directory-new"),
            "service-accounts" => {
                action("/platform/service-accounts/new".to_owned(), "account-new")
            }
            _ => None,
        }
    }

    /// Returns true if the person has this permission at the organisation.
    pub fn may(&self, permission: &str) -> bool {
        self.permissions.iter().any(|held| held.permission == permission)
    }

    /// Refuses people without this permission (403), before they see a form that the service would refuse.
    pub fn require(&self, permission: &str) -> Result<(), Problem> {
        if self.may(permission) {
            return Ok(());
        }
        let detail = "You lack the permission for this page.";
        Err(Problem::new(StatusCode::FORBIDDEN, "PERMISSION_MISSING", detail))
    }

    /// Returns the path of a tab.
    pub fn href(&self, tab: &Tab) -> String {
        if self.is_platform {
            tab.path.to_owned()
        } else {
            format!("/organisations/{}{}", self.organisation.id, tab.path)
        }
    }

    /// Returns the tabs that the person may use.
    pub fn visible(&self) -> impl Iterator<Item = &'static Tab> {
        let tabs: &'static [Tab] = if self.is_platform { &PLATFORM_TABS } else { &TABS };
        let organisation = &self.organisation;
        let has_below = organisation.has_sub_organisations
            || organisation.can_have_sub_organisations && self.may("organisations.create");
        let is_useful =
            move |tab: &&Tab| self.is_platform || has_below || tab.name != "organisations";
        tabs.iter().filter(is_useful).filter(|tab| tab.permissions.iter().any(|it| self.may(it)))
    }
}

/// Returns the name of a person, or the address if there is no name.
pub(super) fn name_or_address<'a>(name: &'a str, address: &'a str) -> &'a str {
    if name.is_empty() { address } else { name }
}
