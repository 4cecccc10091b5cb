use kernel::{CLIENT_SCOPES, Malformed};

/// The scope with which an application manages people, in the chosen organisation and below it.
pub(crate) const API_MANAGE: &str = "api.manage";

/// The scopes with which an application uses Usher's API with the rights of the person who is signed in.
pub(crate) const FOR_API: [&str; 2] = ["api", API_MANAGE];

/// The scope of every sign-in. It is not stored, because every application may ask for it.
const OPENID: &str = "openid";

/// Returns the scopes of a new application if the request names none: all but [`FOR_API`].
pub(crate) fn default() -> Vec<String> {
    CLIENT_SCOPES.into_iter().filter(|scope| !FOR_API.contains(scope)).map(str::to_owned).collect()
}

/// Parses a scope of an application.
pub(crate) fn parse(text: &str) -> Result<String, Malformed> {
    const EXPECTED: Malformed = Malformed(
        "openid, profile, email, phone, organisations, offline_access, api or api.manage",
    );
    if CLIENT_SCOPES.contains(&text) { Ok(text.to_owned()) } else { Err(EXPECTED) }
}

/// Writes the scopes of an application in their stored form: one on each line.
pub(crate) fn to_text(scopes: &[String]) -> String {
    let others = scopes.iter().map(String::as_str).filter(|scope| *scope != OPENID);
    others.collect::<Vec<_>>().join("\n")
}
