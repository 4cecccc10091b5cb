//! Records in words. Each action has a message for what was done, and one for an attempt that was refused.

use api::organisation::v1::AuditRecord;
use gateway_web::{language::find_message, translate};
use kernel::{AuditAction, AuditReason, DetailKind};

use super::{
    message::{done, given, taken, tried},
    names::{Names, deleted_role, detail, keys},
    part::{Part, fill, plain},
};

impl Names {
    /// Writes a record as a sentence. One of a newer release gets a neutral sentence.
    pub fn sentence(&self, record: &AuditRecord) -> Vec<Part> {
        let who = self.actor(record);
        let action = match record.action.as_str() {
            // The name in early releases.
            "access_requests.keep_time" => Some(AuditAction::AccessRequestsRemindAndExpire),
            name => AuditAction::parse(name),
        };
        if !record.refusal.is_empty() {
            let attempt = action.and_then(|it| find_message(&tried(it)));
            let attempt = attempt.unwrap_or_else(|| translate("history-try-other"));
            return fill("history-refused", 1, &[("who", who), ("what", plain(attempt))]);
        }
        let Some((action, message)) = action.and_then(|it| Some((it, done(it, record)?))) else {
            return fill("history-other", 1, &[("who", who)]);
        };
        let shown = match message.as_str() {
            "history-gave" => given(record),
            "history-took" => taken(record),
            _ => keys(record, DetailKind::Roles),
        };
        let count = shown.len();
        let place = self.names.get(detail(record, DetailKind::To));
        let values = [
            ("who", who),
            ("whom", self.person(record)),
            ("thing", self.thing(record)),
            ("group", plain(kernel::isolate(detail(record, DetailKind::Group)).into_owned())),
            ("place", plain(place.cloned().unwrap_or_else(|| translate("history-elsewhere")))),
            ("roles", self.role_list(record, &shown)),
            ("before", self.role_list(record, &keys(record, DetailKind::Before))),
            ("role", deleted_role(record).unwrap_or_default()),
            ("replacement", self.roles_and_access(record, &shown, DetailKind::Access)),
        ];
        let mut parts = fill(&message, count, &values);
        let mut notes = self.rights(&message, &shown, record);
        // A new request says in its own sentence what it asks for.
        notes.extend(
            (action != AuditAction::AccessRequestsCreate).then(|| self.note(action, record)),
        );
        for note in notes.into_iter().filter(|note| !note.is_empty()) {
            parts.push(plain(" ".to_owned()));
            parts.extend(note);
        }
        if AuditReason::find(&record.details) == Some(AuditReason::FullSync) {
            parts.push(plain(format!(" {}", translate("history-note-full-sync"))));
        }
        parts
    }
}

#[cfg(test)]
mod tests;
