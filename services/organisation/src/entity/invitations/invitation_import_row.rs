use api::organisation::v1::{self as proto, ImportInvitationsRequest};
use kernel::{Malformed, Uuid};
use prost::Message as _;
use sea_orm::entity::prelude::*;

/// One row of a file with people to invite.
#[derive(Clone, Debug, PartialEq, Eq, DeriveEntityModel)]
#[sea_orm(table_name = "invitation_import_rows")]
pub(crate) struct Model {
    /// The rows of a file have rising identifiers.
    #[sea_orm(primary_key, auto_increment = false)]
    pub id: Uuid,
    pub import_id: Uuid,
    /// The line on which the row begins, from 1.
    pub line: i32,
    /// The address and the name as they are in the file.
    pub email: String,
    pub display_name: String,
    /// The invitation that the row describes, as an encoded `ImportInvitationsRequest`. A wrong row has
    /// only its unreadable role.
    pub content: Vec<u8>,
    pub state: State,
    pub invitation_id: Option<Uuid>,
    /// The reason why the row was refused.
    pub reason: String,
    /// The name of the column that is malformed.
    pub wrong_column: String,
    /// The explanation of the state.
    pub message: String,
    /// The keys of the roles that the row gives, separated by spaces. Empty until the row is checked.
    pub roles: String,
    /// The organisation's default application, if the check has added it to the row's offer.
    pub default_application_id: Option<Uuid>,
    /// The key of the role that the application assigned at the check, or empty. `None` until the row is checked.
    pub default_application_role: Option<String>,
    /// The names of the application's roles that the role column has, one a line.
    pub application_role_names: String,
    /// True if a role above the default needs a confirmation, and nobody has given it.
    pub needs_confirmation: bool,
    /// The name of the row's organisation. Empty for the organisation of the import.
    pub organisation_name: String,
    /// The names of a refused role and of the organisation that alone can grant it. Otherwise both are empty.
    pub reserved_role: String,
    pub reserved_for: String,
    /// The time zone of the row's organisation at the upload.
    pub time_zone: String,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, EnumIter, DeriveActiveEnum)]
#[sea_orm(rs_type = "String", db_type = "String(StringLen::N(16))", rename_all = "snake_case")]
pub(crate) enum State {
    Unchecked,
    Invitable,
    Invited,
    Existing,
    Differing,
    Refused,
}

#[derive(Copy, Clone, Debug, EnumIter, DeriveRelation)]
pub(crate) enum Relation {}

impl ActiveModelBehavior for ActiveModel {}

impl State {
    /// Reads the states of a filter. An unspecified state is a violation.
    pub(crate) fn parse(number: i32) -> Result<Self, Malformed> {
        use proto::InvitationImportRowState as Proto;
        match Proto::try_from(number) {
            Ok(Proto::Unchecked) => Ok(Self::Unchecked),
            Ok(Proto::Invitable) => Ok(Self::Invitable),
            Ok(Proto::Invited) => Ok(Self::Invited),
            Ok(Proto::Existing) => Ok(Self::Existing),
            Ok(Proto::Differing) => Ok(Self::Differing),
            Ok(Proto::Refused) => Ok(Self::Refused),
            Ok(Proto::Unspecified) | Err(_) => Err(Malformed("a state of a row")),
        }
    }
}

impl Model {
    /// Returns the invitation that the row describes.
    pub(crate) fn request(&self) -> Result<ImportInvitationsRequest, DbErr> {
        ImportInvitationsRequest::decode(&*self.content)
            .map_err(|error| DbErr::Custom(format!("a row of an import: {error}")))
    }

    /// Converts the row to its protobuf form.
    pub(crate) fn into_proto(self) -> proto::InvitationImportRow {
        // The row of an erased person has no content, and so no roles.
        let invitation = self.request().unwrap_or_default().invitation.unwrap_or_default();
        let state = match self.state {
            State::Unchecked => proto::InvitationImportRowState::Unchecked,
            State::Invitable => proto::InvitationImportRowState::Invitable,
            State::Invited => proto::InvitationImportRowState::Invited,
            State::Existing => proto::InvitationImportRowState::Existing,
            State::Differing => proto::InvitationImportRowState::Differing,
            State::Refused => proto::InvitationImportRowState::Refused,
        };
        proto::InvitationImportRow {
            line: self.line,
            email: self.email,
            display_name: self.display_name,
            state: state.into(),
            invitation_id: self.invitation_id.map(|id| id.to_string()).unwrap_or_default(),
            reason: self.reason,
            column: self.wrong_column,
            message: self.message,
            roles: invitation.roles,
            phone: invitation.phone,
            membership_valid_from: invitation.membership_valid_from,
            membership_expires_at: invitation.membership_expires_at,
            time_zone: self.time_zone,
            organisation_id: if self.organisation_name.is_empty() {
                String::new()
            } else {
                invitation.organisation_id
            },
            organisation_display_name: self.organisation_name,
            reserved_role: (!self.reserved_role.is_empty()).then_some(proto::ReservedRole {
                display_name: self.reserved_role,
                organisation_display_name: self.reserved_for,
            }),
        }
    }
}
