//! The tree of organisations: roots and sub-organisations.

pub(crate) mod archive;
pub(crate) mod create;
pub(crate) mod get;
pub(crate) mod get_appearance;
pub(crate) mod get_logo;
pub(crate) mod get_overview;
pub(crate) mod get_path;
pub(crate) mod list;
mod logo_file;
pub(crate) mod move_plan;
pub(crate) mod move_to;
pub(crate) mod policy;
pub(crate) mod preview_move;
pub(crate) mod restore;
mod sign_in_change;
pub(crate) mod update;
pub(crate) mod update_logo;
pub(crate) mod view;

#[cfg(test)]
pub(crate) mod tests;

use db::DbErr;
use kernel::Malformed;

use crate::error::Error;

/// Characters of an organisation's external ID.
const MAX_EXTERNAL_ID_LENGTH: usize = 64;

/// Parses the identifier that an organisation has in another system. It may be empty.
fn parse_external_id(text: &str) -> Result<String, Malformed> {
    let fits =
        text.len() <= MAX_EXTERNAL_ID_LENGTH && text.bytes().all(|byte| byte.is_ascii_graphic());
    let expected = Malformed("at most 64 visible ASCII characters, without spaces");
    if fits { Ok(text.to_owned()) } else { Err(expected) }
}

/// Converts the error of writing an organisation. Only its external identifier can be taken.
fn write_error(error: DbErr, external_id: &str) -> Error {
    match db::is_unique_violation(&error) {
        true => Error::ExternalIdExists { external_id: external_id.to_owned() },
        false => error.into(),
    }
}
