//! A root can limit the age of the sign-ins that count there.

use api::identity::v1::{SignInNeeded, authorise_response::Next};

use crate::{
    clients::openid::{client::Client, parameters::Parameters},
    entity::session,
};

/// Asks for a new sign-in if a session is too old for all the person's access to the application, or to one of its APIs.
pub(super) fn ask_again(
    client: &Client,
    session: &session::Model,
    wanted: &Parameters,
) -> Option<Next> {
    let limit = client.loosest_max_age().into_iter().chain(wanted.api_max_age).min()?;
    if client.read_at - session.signed_in_at() < limit {
        return None;
    }
    // A provider that reports no time of its sign-in could never meet a `max_age`. A new session is enough there.
    let max_age = prost_types::Duration { seconds: limit.num_seconds(), nanos: 0 };
    let max_age = (!session.has_unknown_age()).then_some(max_age);
    let page = Next::SignIn(SignInNeeded { again: true, max_age });
    Some(wanted.ask(page, "login_required", "the person must sign in again"))
}
