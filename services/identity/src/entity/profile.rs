use kernel::Time;
use sea_orm::DerivePartialModel;

/// The columns of a user from which applications get their claims.
#[derive(Clone, DerivePartialModel)]
#[sea_orm(entity = "crate::entity::user::Entity")]
pub(crate) struct Profile {
    pub email: String,
    pub display_name: String,
    pub given_name: String,
    pub family_name: String,
    pub locale: String,
    pub time_zone: String,
    pub phone: String,
    pub confirmed_phone: String,
    pub updated_at: Time,
}

/// Returns true if there is a phone number, and it is the confirmed one.
pub(crate) fn is_confirmed(phone: &str, confirmed_phone: &str) -> bool {
    !phone.is_empty() && phone == confirmed_phone
}
