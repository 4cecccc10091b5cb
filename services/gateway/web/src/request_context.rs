//! The signed-in person of a request, its time, and the branding of the organisation that it is about.
//!
//! The whole task of the request knows the person, as it knows the language. So no handler has to pass them
//! on, and no page has to ask the identity service.

use std::{cell::RefCell, sync::Arc};

use api::{
    identity::v1::User,
    organisation::v1::{Appearance, GetAppearanceResponse},
};
use kernel::{Colour, Time, TimeZone};

use crate::platform_branding::PlatformBranding;

tokio::task_local! {
    static CONTEXT: RequestContext;
}

#[derive(Default)]
struct RequestContext {
    user: RefCell<Option<User>>,
    /// The cookie of [`crate::just_joined`], which is read with the session.
    joined_cookie: RefCell<Option<String>>,
    now: Time,
    appearance: RefCell<Appearance>,
    /// The name of the organisation that a person signs in for. May be empty.
    customer: RefCell<String>,
    platform: Option<Arc<PlatformBranding>>,
    /// The help text, for people who cannot go on.
    help: RefCell<String>,
    help_contact: Option<Arc<str>>,
    draft: BrandingDraft,
}

/// Branding that is not saved yet. Each part replaces the saved one in a [`preview`].
#[derive(Clone, Default)]
pub struct BrandingDraft {
    pub colour: Option<Colour>,
    pub logo_url: Option<String>,
    pub platform_name: Option<String>,
}

/// Runs a request that began at `now` with a context of its own.
pub(crate) fn scope<F: Future>(
    now: Time,
    platform: Arc<PlatformBranding>,
    help_contact: Option<Arc<str>>,
    request: F,
) -> impl Future<Output = F::Output> {
    CONTEXT.scope(
        RequestContext { now, platform: Some(platform), help_contact, ..RequestContext::default() },
        request,
    )
}

/// Renders another page with the branding of this one, as somebody sees it who is not signed in.
pub fn preview<T>(draft: BrandingDraft, render: impl FnOnce() -> T) -> T {
    let visitor = RequestContext {
        now: now(),
        appearance: RefCell::new(appearance()),
        platform: CONTEXT.try_with(|context| context.platform.clone()).ok().flatten(),
        draft,
        ..RequestContext::default()
    };
    CONTEXT.sync_scope(visitor, render)
}

pub(crate) fn draft() -> BrandingDraft {
    CONTEXT.try_with(|context| context.draft.clone()).unwrap_or_default()
}

/// Stores the signed-in user. Handlers call [`crate::session::set_user`], which also sets the language.
pub(crate) fn store_user(user: Option<User>) {
    let _ = CONTEXT.try_with(|context| context.user.replace(user));
}

/// Returns the signed-in user.
pub fn user() -> Option<User> {
    CONTEXT.try_with(|context| context.user.borrow().clone()).ok().flatten()
}

/// Returns the name of the signed-in person, or the address if there is no name.
pub fn person() -> Option<String> {
    let user = user()?;
    Some(if user.display_name.is_empty() { user.email } else { user.display_name })
}

pub(crate) fn store_joined_cookie(value: Option<&str>) {
    let _ = CONTEXT.try_with(|context| context.joined_cookie.replace(value.map(str::to_owned)));
}

pub(crate) fn joined_cookie() -> Option<String> {
    CONTEXT.try_with(|context| context.joined_cookie.borrow().clone()).ok().flatten()
}

/// Gives the page the colour, the logo and the time zone of an organisation.
pub fn set_appearance(appearance: Option<Appearance>) {
    let _ = CONTEXT.try_with(|context| context.appearance.replace(appearance.unwrap_or_default()));
}

/// Names the organisation that a person signs in for, at the top of the page.
pub(crate) fn set_customer(name: String) {
    let _ = CONTEXT.try_with(|context| context.customer.replace(name));
}

pub fn customer() -> Option<String> {
    let name = CONTEXT.try_with(|context| context.customer.borrow().clone());
    name.ok().filter(|name| !name.is_empty())
}

/// Sets the text that a page shows to a person who cannot go on.
pub fn set_help(text: String) {
    let _ = CONTEXT.try_with(|context| context.help.replace(text));
}

pub fn help() -> String {
    CONTEXT.try_with(|context| context.help.borrow().clone()).unwrap_or_default()
}

/// Returns the setting `help_contact`.
pub fn help_contact() -> Option<String> {
    CONTEXT.try_with(|context| context.help_contact.as_deref().map(str::to_owned)).ok().flatten()
}

/// Returns the branding of the page. What its organisation lacks comes from the platform.
pub(crate) fn appearance() -> Appearance {
    let own = CONTEXT.try_with(|context| context.appearance.borrow().clone()).unwrap_or_default();
    let default = platform().appearance.unwrap_or_default();
    let or = |own: String, default| if own.is_empty() { default } else { own };
    Appearance {
        colour: or(own.colour, default.colour),
        time_zone: or(own.time_zone, default.time_zone),
        logo_id: or(own.logo_id, default.logo_id),
    }
}

/// Returns the name and the branding of the platform, as they were last read.
pub(crate) fn platform() -> GetAppearanceResponse {
    let known = |context: &RequestContext| context.platform.as_ref().map(|it| it.known().clone());
    CONTEXT.try_with(known).ok().flatten().unwrap_or_default()
}

/// Lets the next page show a change of the platform's name or branding.
pub async fn expire_platform() {
    if let Ok(Some(platform)) = CONTEXT.try_with(|context| context.platform.clone()) {
        platform.expire().await;
    }
}

/// Returns the time at which the request began.
pub fn now() -> Time {
    CONTEXT.try_with(|context| context.now).unwrap_or_default()
}

/// Returns the time zone of the person's account, or else that of the organisation.
pub fn time_zone() -> TimeZone {
    let own = |context: &RequestContext| {
        context.user.borrow().as_ref().and_then(|it| TimeZone::parse(&it.time_zone).ok())
    };
    CONTEXT.try_with(own).ok().flatten().unwrap_or_else(organisation_time_zone)
}

/// Returns the time zone of the page's organisation, or else that of the platform.
pub fn organisation_time_zone() -> TimeZone {
    TimeZone::parse(&appearance().time_zone).unwrap_or_default()
}
