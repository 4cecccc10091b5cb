//! What the endpoints of OpenID Connect share with the pages that a person sees on the way to an application.

mod application;
pub mod authorisation;
pub mod client_error_page;
pub mod error;
pub mod parameters;
mod refusal;
pub mod reply;
pub mod user_info;

pub use application::{
    Application, application_of, follow_appearance, follow_help, follow_sign_in_appearance,
    invitations_for, needed_application, require_application,
};
pub use refusal::Refusal;
