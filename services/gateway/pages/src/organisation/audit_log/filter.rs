use api::organisation::v1::{AuditFilter, AuditPerson, FindAuditPeopleRequest};
use gateway_web::{
    FormErrors,
    http::{clients::Gateway, input::Query, problem::Problem},
    request_context::time_zone,
    time, translate,
};
use kernel::{Permission, parse_id};
use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};
use prost_types::Timestamp;
use service::Auth;

use super::{Tabs, name_or_address};

/// The kinds of action: the value of `kind`, which begins the actions, and the words for people.
const KINDS: [(&str, &str); 13] = [
    ("members", "members"),
    ("invitations", "invitations"),
    ("access_requests", "requests"),
    ("access_reviews", "reviews"),
    ("applications", "applications"),
    ("roles", "history-kind-roles"),
    ("organisations", "history-kind-organisations"),
    ("templates", "history-kind-templates"),
    ("senders", "history-kind-senders"),
    ("service_accounts", "history-kind-service-accounts"),
    ("directories", "directories"),
    ("groups", "history-kind-groups"),
    ("group_mappings", "mappings"),
];

/// The chosen filter, as the form shows it.
#[derive(Clone)]
pub(super) struct Choice {
    /// The typed name or address of a person.
    pub who: String,
    /// The identifier of the person whose actions are listed.
    pub actor: String,
    /// The identifier of the person who has done something, or to whom it was done.
    pub person: String,
    /// The name of the chosen person, if it is known.
    pub name: String,
    /// A value of [`KINDS`], or empty.
    pub kind: &'static str,
    pub from: String,
    pub until: String,
    pub refused: bool,
}

impl Choice {
    /// Reads the filter from the query. Values that no link or form of the page has are ignored.
    pub fn read(parameters: &mut Query) -> Self {
        let actor = parameters.text("actor");
        let kind = parameters.text("kind");
        Self {
            who: parameters.text("who").trim().to_owned(),
            actor: parse_id(&actor).map(|id| id.to_string()).unwrap_or_default(),
            person: parse_id(&parameters.text("person"))
                .map(|id| id.to_string())
                .unwrap_or_default(),
            name: String::new(),
            kind: KINDS.iter().find(|(word, _)| *word == kind).map_or("", |(word, _)| word),
            from: parameters.text("from").trim().to_owned(),
            until: parameters.text("until").trim().to_owned(),
            refused: parameters.text("outcome") == "refused",
        }
    }

    /// Finds the person with the typed name, also if they have left. Returns the people if it fits several.
    pub async fn find_person(
        &mut self,
        gateway: &Gateway,
        person: &Auth,
        tabs: &Tabs,
    ) -> Result<Vec<AuditPerson>, Problem> {
        if self.who.is_empty() || !tabs.may(Permission::MembersRead) {
            self.who.clear();
            return Ok(Vec::new());
        }
        let request = FindAuditPeopleRequest {
            organisation_id: tabs.organisation.id.clone(),
            query: self.who.clone(),
        };
        let mut people = match gateway.audit(person.clone()).find_audit_people(request).await {
            Ok(found) => found.into_inner().people,
            // The text cannot be a name, for example because it is too long.
            Err(status) if status.code() == tonic::Code::InvalidArgument => Vec::new(),
            Err(status) => return Err(status.into()),
        };
        self.actor.clear();
        if let [only] = people.as_slice() {
            self.person = only.id.clone();
            self.name = name_or_address(&only.display_name, &only.email).to_owned();
            self.who.clear();
            people.clear();
        }
        Ok(people)
    }

    /// Builds the filter for the audit log of an organisation.
    pub fn filter(&self, organisation: &str, errors: &mut FormErrors) -> AuditFilter {
        let from = date(&self.from, "from", errors);
        let until = date(&self.until, "until", errors);
        // The last day is included.
        let until = until
            .and(time::end_of(&self.until, time_zone()))
            .map(|end| Timestamp { seconds: end.seconds + 1, ..end });
        if let (Some(from), Some(until)) = (&from, &until)
            && from.seconds >= until.seconds
        {
            errors.add("until", translate("history-wrong-order"));
        }
        AuditFilter {
            organisation_id: organisation.to_owned(),
            actor_id: self.actor.clone(),
            person_id: self.person.clone(),
            action: if self.kind.is_empty() { String::new() } else { format!("{}.", self.kind) },
            other_actions: match self.kind {
                "invitations" => ["join_links.", "invitation_imports."].map(str::to_owned).into(),
                _ => Vec::new(),
            },
            from,
            until,
            refused: self.refused,
            ..Default::default()
        }
    }

    /// Returns the filter as a query for links. `person` replaces the chosen person.
    pub fn query(&self, person: &str) -> String {
        let outcome = if self.refused { "refused" } else { "" };
        let values = [
            (if person == self.actor { "actor" } else { "person" }, person),
            ("kind", self.kind),
            ("from", &self.from),
            ("until", &self.until),
            ("outcome", outcome),
        ];
        let given = values.into_iter().filter(|(_, value)| !value.is_empty());
        let write =
            |(name, value)| format!("{name}={}&", utf8_percent_encode(value, NON_ALPHANUMERIC));
        format!("?{}", given.map(write).collect::<String>())
    }

    /// Returns the identifier of the chosen person. Empty if the filter is for everybody.
    pub fn chosen(&self) -> &str {
        if self.person.is_empty() { &self.actor } else { &self.person }
    }

    /// Returns the query for the last days, including today. 0 means all days.
    pub fn of_last(&self, days: i64) -> String {
        let from = if days == 0 { String::new() } else { time::field_before(days - 1) };
        Self { from, until: String::new(), ..self.clone() }.query(self.chosen())
    }

    /// Returns the kinds of action with their words for people.
    pub fn kinds(&self) -> [(&'static str, String); KINDS.len()] {
        KINDS.map(|(word, message)| (word, translate(message)))
    }

    /// Returns true if the filter leaves anything out.
    pub fn is_narrow(&self) -> bool {
        !self.chosen().is_empty() || self.has_fields()
    }

    /// Returns true if a field of the form narrows the filter. The page names the person elsewhere.
    pub fn has_fields(&self) -> bool {
        self.query("").len() > 1
    }
}

/// Reads a day, as browsers send it. It begins at midnight in the reader's time zone.
fn date(text: &str, field: &str, errors: &mut FormErrors) -> Option<Timestamp> {
    if text.is_empty() {
        return None;
    }
    let day = time::start_of(text, time_zone());
    if day.is_none() {
        errors.add(field, translate("history-wrong-date"));
    }
    day
}
