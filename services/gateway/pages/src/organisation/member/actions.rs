//! The menu with the rare actions on a member.

use gateway_web::{translate, translate_with};
use kernel::Permission;

use super::Member;

/// An entry of the menu. It opens a dialog of `person/actions.html`, or leads to a path.
#[derive(Default)]
pub(super) struct MenuEntry {
    pub words: String,
    pub dialog: &'static str,
    pub path: String,
    pub is_destructive: bool,
}

impl Member {
    /// Returns the entries that the reader may use, the destructive ones last.
    pub(super) fn menu(&self) -> Vec<MenuEntry> {
        let link =
            |message, path| MenuEntry { words: translate(message), path, ..Default::default() };
        let dialog =
            |message, dialog| MenuEntry { words: translate(message), dialog, ..Default::default() };
        let destructive =
            |words, dialog| MenuEntry { words, dialog, is_destructive: true, ..Default::default() };
        let path = &self.profile.path;
        let account = format!("/platform/users/{}", self.profile.id);
        let sees_account = self.is_staff && !self.member.is_service_account;
        let top = &self.departure.top.display_name;
        let remove_all = translate_with("member-remove-all", "organisation", top);
        // A refused form stands open in the page, and has no dialog.
        let offers_end = self.may_set_end() && self.errors.of("until").is_none();
        let offers_attributes = self.allowed.may_set_attributes && !self.is_editing_attributes();
        let moving = self.move_message.map(|message| link(message, format!("{path}/move")));
        let elsewhere = format!("/invite/{}?member={}", self.tabs.organisation.id, self.profile.id);
        let entries = [
            (sees_account, link("person-open-account", account)),
            (offers_end, dialog(self.end_message(), "member-end-set-dialog")),
            (offers_attributes, dialog("attributes.edit", "attributes-dialog")),
            (self.may_help(), link("name-propose", format!("{path}/name"))),
            (self.may_help(), dialog("phone-request", "phone-request-dialog")),
            (self.may_help(), dialog("reset-request", "reset-request-dialog")),
            (self.may_invite_elsewhere, link("member-add-elsewhere", elsewhere)),
            (moving.is_some(), moving.unwrap_or_default()),
            (self.may_suspend(), destructive(translate("member-suspend"), "member-suspend-dialog")),
            (self.may_remove(), destructive(translate("member-remove"), "member-remove-dialog")),
            (self.may_remove_from_all(), destructive(remove_all, "member-remove-all-dialog")),
            (self.may_leave(), destructive(translate("leave"), "leave-dialog")),
        ];
        entries.into_iter().filter_map(|(is_offered, entry)| is_offered.then_some(entry)).collect()
    }

    pub(super) fn end_message(&self) -> &'static str {
        if self.member.expires_at.is_some() { "member-end-change" } else { "member-end-set" }
    }

    pub(super) fn is_editing_attributes(&self) -> bool {
        self.attributes.typed != self.attributes.shown || self.errors.of("attributes").is_some()
    }

    /// Returns true if the reader may ask for changes to the member's account.
    pub(super) fn may_help(&self) -> bool {
        self.tabs.may_add(Permission::MembersUpdate)
            && !self.is_oneself
            && !self.member.is_service_account
    }

    /// People do not end, suspend or remove their own membership here. They leave.
    pub(super) fn may_set_end(&self) -> bool {
        self.allowed.may_set_end && !self.is_oneself
    }

    pub(super) fn may_suspend(&self) -> bool {
        self.allowed.may_suspend && !self.is_suspended() && !self.is_oneself
    }

    pub(super) fn may_remove(&self) -> bool {
        self.allowed.may_remove && !self.is_oneself
    }

    pub(super) fn may_remove_from_all(&self) -> bool {
        (self.allowed.may_remove || !self.departure.others.is_empty())
            && !self.departure.top.id.is_empty()
            && !self.is_oneself
            && !self.allowed.is_last_owner
    }

    pub(super) fn may_leave(&self) -> bool {
        self.is_oneself && self.member.role_origins.is_empty() && !self.allowed.is_last_owner
    }
}
