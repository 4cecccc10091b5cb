//! The tree of organisations: roots and sub-organisations.

pub(crate) mod archive;
pub(crate) mod create;
pub(crate) mod depth_limit;
pub(crate) mod external_id;
pub(crate) mod get;
pub(crate) mod get_appearance;
pub(crate) mod get_logo;
pub(crate) mod get_overview;
pub(crate) mod get_own_tasks;
pub(crate) mod get_path;
pub(crate) mod invitation_policy_fields;
pub(crate) mod list;
pub(crate) mod logo_file;
pub(crate) mod move_plan;
mod move_service_accounts;
pub(crate) mod move_to;
pub(crate) mod platform_attributes;
pub(crate) mod preview_logo;
pub(crate) mod preview_move;
pub(crate) mod reservation;
pub(crate) mod restore;
mod sign_in_policy_change;
pub(crate) mod store;
pub(crate) mod update;
pub(crate) mod update_logo;
pub(crate) mod view;

#[cfg(test)]
pub(crate) mod tests;
