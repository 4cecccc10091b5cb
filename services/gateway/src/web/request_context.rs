//! The signed-in person of a request, its time, and the look of the organisation that it is about.
//!
//! The whole task of the request knows the person, as it knows the language. So no handler has to pass them
//! on, and no page has to ask the identity service.

use std::cell::RefCell;

use api::{identity::v1::User, organisation::v1::Appearance};
use axum::{
    extract::{Request, State},
    middleware::Next,
    response::Response,
};
use kernel::{Clock, Time, TimeZone};

use super::{language, layout::Page, navbar::Calls};

tokio::task_local! {
    static CONTEXT: RequestContext;
}

#[derive(Default)]
struct RequestContext {
    user: RefCell<Option<User>>,
    now: Time,
    appearance: RefCell<Appearance>,
    /// The text for links that do not work.
    help: RefCell<String>,
    /// The calls for the bar. `None` without a session.
    navbar: RefCell<Option<Calls>>,
}

/// A middleware that lets the pages of a request know who is signed in, and renders them with the bar.
pub(crate) async fn follow_user(
    State(clock): State<Clock>,
    request: Request,
    next: Next,
) -> Response {
    let answer = async {
        let mut response = next.run(request).await;
        let Some(page) = response.extensions_mut().remove::<Page>() else { return response };
        let navbar = match person().zip(CONTEXT.with(|context| context.navbar.take())) {
            Some((person, calls)) => Some(calls.finish(person).await),
            None => None,
        };
        page.render(response, navbar)
    };
    CONTEXT.scope(RequestContext { now: clock.now(), ..RequestContext::default() }, answer).await
}

/// Notes who is signed in now. `None` means that the person has signed out.
pub(crate) fn set_user(user: Option<User>) {
    language::follow_account(user.as_ref().map_or("", |user| &user.locale));
    let _ = CONTEXT.try_with(|context| context.user.replace(user));
}

/// Sets the calls for the bar.
pub(crate) fn set_navbar(calls: Calls) {
    let _ = CONTEXT.try_with(|context| context.navbar.replace(Some(calls)));
}

/// Changes the calls for the bar, if there is one.
pub(crate) fn change_navbar(change: impl FnOnce(&mut Calls)) {
    let _ = CONTEXT.try_with(|context| context.navbar.borrow_mut().as_mut().map(change));
}

/// Returns the signed-in user.
pub(crate) fn user() -> Option<User> {
    CONTEXT.try_with(|context| context.user.borrow().clone()).ok().flatten()
}

/// Returns the name of the signed-in person, or the address if there is no name.
pub(crate) fn person() -> Option<String> {
    let user = user()?;
    Some(if user.display_name.is_empty() { user.email } else { user.display_name })
}

/// Gives the page the colour, the logo and the time zone of an organisation.
pub(crate) fn set_appearance(appearance: Option<Appearance>) {
    let _ = CONTEXT.try_with(|context| context.appearance.replace(appearance.unwrap_or_default()));
}

/// Sets the text that the page of a link shows if the link does not work.
pub(crate) fn set_help(text: String) {
    let _ = CONTEXT.try_with(|context| context.help.replace(text));
}

pub(crate) fn help() -> String {
    CONTEXT.try_with(|context| context.help.borrow().clone()).unwrap_or_default()
}

pub(super) fn appearance() -> Appearance {
    CONTEXT.try_with(|context| context.appearance.borrow().clone()).unwrap_or_default()
}

/// Returns the time at which the request began.
pub(super) fn now() -> Time {
    CONTEXT.try_with(|context| context.now).unwrap_or_default()
}

/// Returns the time zone of the person's account, or else that of the organisation.
pub(crate) fn time_zone() -> TimeZone {
    let find = |context: &RequestContext| {
        let own = context.user.borrow().as_ref().and_then(|it| TimeZone::parse(&it.time_zone).ok());
        own.or_else(|| TimeZone::parse(&context.appearance.borrow().time_zone).ok())
    };
    CONTEXT.try_with(find).ok().flatten().unwrap_or_default()
}
