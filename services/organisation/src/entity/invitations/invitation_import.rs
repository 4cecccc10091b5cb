use api::organisation::v1 as proto;
use kernel::{Time, Uuid};
use sea_orm::entity::prelude::*;

use crate::entity::{invitation::InviterKind, invitation_import_row::State as RowState, person};

/// A file with people to invite, and how far the work on it is.
#[derive(Clone, Debug, PartialEq, Eq, DeriveEntityModel)]
#[sea_orm(table_name = "invitation_imports")]
pub(crate) struct Model {
    #[sea_orm(primary_key, auto_increment = false)]
    pub id: Uuid,
    pub organisation_id: Uuid,
    pub file_name: String,
    pub state: State,
    /// The reason of an import that has stopped by itself.
    pub stop_reason: String,
    /// The person or service account whose rights count.
    pub inviter_id: Uuid,
    pub inviter_kind: InviterKind,
    /// The headers of the ignored columns, one a line.
    pub ignored_columns: String,
    /// The first lines without a person, one a line: the number, a space and the text.
    pub skipped_lines: String,
    pub skipped_line_count: i32,
    /// The first values that are no language, one a line.
    pub unknown_languages: String,
    /// An encoded `InvitationImport` that has only `notices`. None if an earlier release has read the file.
    pub notices: Option<Vec<u8>>,
    pub unchecked_rows: i32,
    pub invitable_rows: i32,
    pub invited_rows: i32,
    pub existing_rows: i32,
    pub differing_rows: i32,
    pub refused_rows: i32,
    /// The number of batches that were begun. A batch is stored only if no later one has begun since.
    pub batches: i32,
    /// When the next batch is due. While a batch is being processed, it is the time at which another instance
    /// takes over. `None` if there is nothing to do.
    pub next_batch_at: Option<DateTimeUtc>,
    /// When the import goes on after a limit on invitations was reached.
    pub paused_until: Option<DateTimeUtc>,
    pub created_at: DateTimeUtc,
    pub expires_at: DateTimeUtc,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, EnumIter, DeriveActiveEnum)]
#[sea_orm(rs_type = "String", db_type = "String(StringLen::N(16))", rename_all = "snake_case")]
pub(crate) enum State {
    Checking,
    Ready,
    Running,
    Stopped,
    Finished,
}

impl State {
    /// The state's name for callers.
    pub(crate) fn as_str(self) -> &'static str {
        match self {
            Self::Checking => "checking",
            Self::Ready => "ready",
            Self::Running => "running",
            Self::Stopped => "stopped",
            Self::Finished => "finished",
        }
    }
}

#[derive(Copy, Clone, Debug, EnumIter, DeriveRelation)]
pub(crate) enum Relation {}

impl ActiveModelBehavior for ActiveModel {}

impl Model {
    /// The number of rows in a state.
    pub(crate) fn rows_in(&mut self, state: RowState) -> &mut i32 {
        match state {
            RowState::Unchecked => &mut self.unchecked_rows,
            RowState::Invitable => &mut self.invitable_rows,
            RowState::Invited => &mut self.invited_rows,
            RowState::Existing => &mut self.existing_rows,
            RowState::Differing => &mut self.differing_rows,
            RowState::Refused => &mut self.refused_rows,
        }
    }

    /// Converts the import to its protobuf form.
    pub(crate) fn into_proto(
        self,
        inviter: Option<&person::Model>,
        now: Time,
    ) -> proto::InvitationImport {
        let state = match self.state {
            State::Checking => proto::InvitationImportState::Checking,
            State::Ready => proto::InvitationImportState::Ready,
            State::Running => proto::InvitationImportState::Running,
            State::Stopped => proto::InvitationImportState::Stopped,
            State::Finished => proto::InvitationImportState::Finished,
        };
        let skipped_lines = self.skipped_lines.lines().filter_map(|stored| {
            let (line, text) = stored.split_once(' ')?;
            Some(proto::InvitationImportSkippedLine {
                line: line.parse().ok()?,
                text: text.to_owned(),
            })
        });
        proto::InvitationImport {
            id: self.id.to_string(),
            organisation_id: self.organisation_id.to_string(),
            file_name: self.file_name,
            state: state.into(),
            stop_reason: self.stop_reason,
            inviter_id: self.inviter_id.to_string(),
            inviter_display_name: inviter.map(|it| it.display_name.clone()).unwrap_or_default(),
            unchecked_rows: self.unchecked_rows,
            invitable_rows: self.invitable_rows,
            invited_rows: self.invited_rows,
            existing_rows: self.existing_rows,
            differing_rows: self.differing_rows,
            refused_rows: self.refused_rows,
            ignored_columns: self.ignored_columns.lines().map(str::to_owned).collect(),
            skipped_lines: skipped_lines.collect(),
            skipped_line_count: self.skipped_line_count,
            unknown_languages: self.unknown_languages.lines().map(str::to_owned).collect(),
            role_counts: Vec::new(),
            domains: Vec::new(),
            notices: Vec::new(),
            hidden_rows: 0,
            no_access_rows: 0,
            unsent_count: 0,
            last_email_expected_at: None,
            paused_until: self.paused_until.filter(|until| *until > now).map(api::timestamp),
            created_at: Some(api::timestamp(self.created_at)),
            expires_at: Some(api::timestamp(self.expires_at)),
        }
    }
}
