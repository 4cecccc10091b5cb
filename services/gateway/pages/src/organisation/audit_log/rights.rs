//! The sentences that follow a change of rights: the roles that were added and removed, the dates, and the join link.

use api::organisation::v1::AuditRecord;
use gateway_web::{language, request_context::time_zone, translate};
use kernel::{DetailKind, Duration, Time, parse_id};

use super::{
    names::{Names, detail, keys},
    part::{Part, fill, plain},
};

/// The messages that name the roles which a member has gained.
const SAYS_GAIN: [&str; 9] = [
    "history-access",
    "history-access-gave",
    "history-approved",
    "history-changed",
    "history-gave",
    "history-invitations-accept",
    "history-joined",
    "history-members-create",
    "history-moved-in",
];

/// The messages that name the roles which a member has lost.
const SAYS_LOSS: [&str; 4] =
    ["history-changed", "history-holder", "history-holder-in-application", "history-took"];

/// The messages that say all about an offer, or only how it has changed.
const OMITS_OFFER: [&str; 2] = ["history-invitations-update", "history-role-replaced"];

impl Names {
    /// Says what a record's `message` leaves out. `shown` has the keys of the roles in that message.
    pub fn rights(&self, message: &str, shown: &[&str], record: &AuditRecord) -> Vec<Vec<Part>> {
        use DetailKind::{Access, AddedAccess, AddedRoles, RemovedAccess, RemovedRoles};
        let added = keys(record, AddedRoles);
        let is_gain_said =
            message == "history-changed" || SAYS_GAIN.contains(&message) && added == shown;
        let removed = keys(record, RemovedRoles);
        let lists = [
            ("history-note-access", OMITS_OFFER.contains(&message), Vec::new(), Access),
            ("history-note-added", is_gain_said, added, AddedAccess),
            ("history-note-removed", SAYS_LOSS.contains(&message), removed, RemovedAccess),
        ];
        let lists = lists.into_iter().filter_map(|(note, is_said, roles, access)| {
            let what = self.roles_and_access(record, &roles, access);
            (!is_said && !what.text.is_empty()).then(|| fill(note, 1, &[("what", what)]))
        });
        let permissions = [
            ("history-note-added-permissions", DetailKind::AddedPermissions),
            ("history-note-removed-permissions", DetailKind::RemovedPermissions),
        ];
        let permissions = permissions.into_iter().filter_map(|(note, kind)| {
            let what = plain(kind.find(&record.details)?.replace(' ', ", "));
            Some(fill(note, 1, &[("what", what)]))
        });
        let dates = [&START, &END].into_iter().filter_map(|date| date.note(record));
        lists.chain(permissions).chain(dates).chain(self.join_link(record)).collect()
    }

    /// Names a join link by the time of its creation, which is in its identifier.
    fn join_link(&self, record: &AuditRecord) -> Option<Vec<Part>> {
        let id = match record.target_kind.as_str() {
            "join_link" => &record.target_id,
            _ => detail(record, DetailKind::JoinLink),
        };
        let (seconds, _) = parse_id(id).ok()?.get_timestamp()?.to_unix();
        let created_at = Time::from_timestamp(seconds.try_into().ok()?, 0)?;
        let page = format!("/organisations/{}/join-links/{id}", record.organisation_id);
        let link = self.names.contains_key(id).then_some(page);
        let time = Part { text: language::date_and_time(&created_at), link };
        Some(fill("history-note-join-link", 1, &[("time", time)]))
    }
}

/// The start or the end of a membership in a record.
struct Date {
    message: &'static str,
    kind: DetailKind,
    before: DetailKind,
    /// The time from such a date to midnight, if it stands for a whole day.
    to_midnight: Duration,
}

const START: Date = Date {
    message: "history-note-start",
    kind: DetailKind::ValidFrom,
    before: DetailKind::ValidFromBefore,
    to_midnight: Duration::zero(),
};

const END: Date = Date {
    message: "history-note-end",
    kind: DetailKind::ExpiresAt,
    before: DetailKind::ExpiresAtBefore,
    to_midnight: Duration::seconds(1),
};

impl Date {
    fn note(&self, record: &AuditRecord) -> Option<Vec<Part>> {
        let date = ("date", self.in_words(self.kind.find(&record.details)?));
        Some(match self.before.find(&record.details) {
            Some(before) => {
                let message = format!("{}.changed", self.message);
                fill(&message, 1, &[date, ("before", self.in_words(before))])
            }
            None => fill(self.message, 1, &[date]),
        })
    }

    /// A date from another time zone, or from the API, is no whole day for the reader. It gets its time too.
    fn in_words(&self, value: &str) -> Part {
        let Ok(at) = value.parse::<Time>() else { return plain(translate("history-no-date")) };
        let zone = time_zone();
        let edge = at + self.to_midnight;
        let is_whole_day = zone.start_of(zone.day(&edge)) == edge;
        plain(if is_whole_day { language::date(&at) } else { language::date_and_time(&at) })
    }
}

#[cfg(test)]
mod tests {
    use gateway_web::language::{Reader, follow_mail};

    use super::*;

    /// Made on 1 May 2026 at 00:00 UTC.
    const LINK: &str = "019de0d5-c800-7000-8000-000000000001";

    /// Tells what Grace did to Mary, from `action target_kind;detail;…`.
    fn tell(text: &str) -> Vec<Part> {
        let mut parts = text.split(';');
        let (action, kind) = parts.next().unwrap().split_once(' ').unwrap();
        let record = AuditRecord {
            actor_id: "g".to_owned(),
            organisation_id: "o".to_owned(),
            action: action.to_owned(),
            target_kind: kind.to_owned(),
            target_id: if kind == "join_link" { LINK } else { "m" }.to_owned(),
            details: parts.map(|detail| detail.replace("LINK", LINK)).collect(),
            ..Default::default()
        };
        let names = [
            ("g", "Grace"),
            ("m", "Mary"),
            ("t", "Timetable"),
            ("t/teacher", "Teacher"),
            ("t/planner", "Planner"),
            (LINK, "2026-05-01T00:00:00Z"),
        ];
        let names = names.map(|(id, name)| (id.to_owned(), name.to_owned())).into();
        Names { names, ..Names::default() }.sentence(&record)
    }

    fn words(text: &str) -> String {
        tell(text).into_iter().map(|part| part.text).collect()
    }

    #[test]
    fn a_sentence_says_what_was_added_and_removed() {
        for (record, english, german) in [
            (
                "applications.grant_access application_access;application=t;roles=teacher;removed_roles=planner",
                "Grace set the roles of Mary in Timetable to Teacher. Roles removed: Planner.",
                "Entzogene Rollen: Planner.",
            ),
            (
                "applications.grant_access application_access;application=t;roles=planner teacher;added_roles=planner",
                "Grace set the roles of Mary in Timetable to Planner, Teacher. Roles added: Planner.",
                "Neue Rollen: Planner.",
            ),
            (
                "applications.grant_access application_access;application=t;roles=teacher;added_roles=teacher",
                "Grace gave Mary access to Timetable as Teacher.",
                "als Teacher eingerichtet.",
            ),
            (
                "applications.withdraw_access application_access;application=t;removed_roles=teacher",
                "Grace ended the access of Mary to Timetable. Roles removed: Teacher.",
                "beendet. Entzogene Rollen: Teacher.",
            ),
            (
                "members.remove membership;roles=user;removed_roles=user;removed_access=t:teacher user",
                "Grace removed Mary. Roles removed: Member, Teacher (Timetable), User (Timetable).",
                "Mitglied, Teacher (Timetable), Benutzer (Timetable).",
            ),
            (
                "members.update membership;before=admin user;roles=user;removed_roles=admin",
                "Grace took the role Administrator away from Mary.",
                "von Mary entfernt.",
            ),
            (
                "members.update membership;changed=expires_at;expires_at=;expires_at_before=2026-05-28T23:59:59+00:00",
                "Grace changed when the membership of Mary begins or ends. Last day: none (before: 28 May 2026).",
                "Letzter Tag: keiner (vorher: 28.05.2026).",
            ),
            (
                "invitations.update invitation;roles=admin;access=t:teacher;added_roles=admin;removed_roles=user;\
                 removed_access=t:planner",
                "Grace changed the invitation of Mary. Roles added: Administrator. \
                 Roles removed: Member, Planner (Timetable).",
                "Neue Rollen: Administrator. Entzogene Rollen: Mitglied, Planner (Timetable).",
            ),
            (
                "invitations.create invitation;roles=user;access=t:teacher;valid_from=2026-05-28T00:00:00+00:00",
                "Grace invited Mary as Member. In applications: Teacher (Timetable). First day: 28 May 2026.",
                "In Anwendungen: Teacher (Timetable). Erster Tag: 28.05.2026.",
            ),
            (
                "roles.delete application_access;application=t;role=r;role_name=Old hand;added_roles=teacher;\
                 removed_roles=old",
                "Grace deleted the role Old hand, which Mary had in Timetable. Roles added: Teacher.",
                "die Mary in Timetable hatte. Neue Rollen: Teacher.",
            ),
        ] {
            assert_eq!(words(record), english);
            Reader::current().scope(|| {
                follow_mail("de");
                assert!(words(record).ends_with(german), "{}", words(record));
            });
        }
    }

    #[test]
    fn no_custom_role_can_take_a_name_that_people_read() {
        for language in language::with_pages() {
            for key in ["owner", "admin", "approver", "user"] {
                let name = kernel::fold(&language.role_name(key));
                assert!(sheet::folded_role_names(key).contains(&name), "{name}");
            }
        }
    }

    #[test]
    fn an_older_record_claims_no_gain() {
        for (record, expected) in [
            (
                "applications.grant_access application_access;application=t;roles=teacher",
                "Grace set the roles of Mary in Timetable to Teacher.",
            ),
            (
                "access_requests.approve membership;roles=admin",
                "Grace approved the role Administrator for Mary.",
            ),
        ] {
            assert_eq!(words(record), expected);
        }
    }

    #[test]
    fn a_record_names_its_join_link() {
        for record in [
            "join_links.create join_link;roles=user;application=t",
            "join_links.revoke join_link",
            "invitations.create invitation;roles=user;join_link=LINK",
        ] {
            let page = format!("/organisations/o/join-links/{LINK}");
            let link = tell(record).into_iter().find(|part| part.link.as_ref() == Some(&page));
            assert!(link.expect(record).text.contains("1 May 2026"), "{}", words(record));
            assert!(!words(record).contains("User"), "{}", words(record));
        }
    }
}
