use askama::Template;
use gateway_web::translate;
use kernel::Permission::{InvitationsCreate, OrganisationsUpdate, RolesManage, TemplatesRead};

use super::Tabs;
use crate::rights::is_locked;

/// The menu beside each page of the settings.
#[derive(Template)]
#[template(path = "parts/settings_menu.html")]
struct SettingsMenu<'a> {
    tabs: &'a Tabs,
    /// The end of the current page's path.
    current: &'a str,
}

impl Tabs {
    pub fn settings_menu<'a>(&'a self, current: &'a str) -> impl Template {
        SettingsMenu { tabs: self, current }
    }

    /// Returns the pages that the person may use: the path of each, and its title.
    pub fn pages(&self) -> Vec<(String, String)> {
        let tabs = self.visible().map(|tab| (self.href(tab), translate(self.title(tab.name))));
        let settings = self.settings().filter(|(path, _)| !path.is_empty()).map(|(path, title)| {
            (format!("/organisations/{}/settings{path}", self.organisation.id), translate(title))
        });
        let invite = (format!("/invite/{}", self.organisation.id), translate("invite-people"));
        tabs.chain(self.may_add(InvitationsCreate).then_some(invite)).chain(settings).collect()
    }

    /// Returns the settings that the person may use: the end of each page's path, and the message of its title.
    fn settings(&self) -> impl Iterator<Item = (&'static str, &'static str)> {
        let may_update = self.may(OrganisationsUpdate);
        let is_tenant = !self.is_platform;
        // Only roots have roles of their own.
        let manages_roles = is_tenant && self.organisation.root && self.may(RolesManage);
        let pages = [
            (
                "",
                "settings-general",
                is_tenant && (may_update || !self.organisation.may_manage_sso),
            ),
            ("/invitations", "settings-rules", is_tenant && may_update),
            ("/sign-in", "settings-sign-in", may_update),
            ("/sso", "own-sso", self.organisation.may_manage_sso),
            ("/look", "settings-look", may_update),
            ("/help", "settings-help", may_update),
            ("/attributes", "attributes", is_tenant && may_update),
            (
                "/colleagues",
                "settings-colleagues",
                manages_roles && self.is_active() && !is_locked(&self.organisation, "user"),
            ),
            ("/roles", "settings-roles", manages_roles),
            ("/reserved-roles", "reserved-roles", self.organisation.may_reserve_roles),
            (
                "/api-credentials",
                "api-credentials",
                self.organisation.has_had_api_credentials
                    || (self.organisation.root && self.organisation.may_list_api_credentials),
            ),
            ("/mails", "settings-mails", is_tenant && self.may(TemplatesRead)),
        ];
        pages.into_iter().filter_map(|(path, title, is_shown)| is_shown.then_some((path, title)))
    }
}
