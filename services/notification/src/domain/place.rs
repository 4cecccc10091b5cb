//! Places in the organisation tree where templates and senders apply.

use kernel::{Fields, Malformed, Uuid, parse_id};

/// The organisation above all roots. Its templates and sender apply where no nearer organisation has its own.
pub(crate) const PLATFORM: Uuid = Uuid::nil();

/// The number of levels that the organisation service allows at most.
const TREE_DEPTH: usize = 8;

/// An organisation with the organisations above it, and an application if there is one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Place {
    /// The nearest first, the platform last.
    organisations: Vec<Uuid>,
    application: Option<Uuid>,
}

impl Place {
    /// Creates a place. `path` goes from the root down to the organisation, and is empty for the platform.
    pub(crate) fn new(path: &[Uuid], application: Option<Uuid>) -> Self {
        Self { organisations: path.iter().rev().copied().chain([PLATFORM]).collect(), application }
    }

    /// Parses the place in a request. The organisation counts even if the path does not name it.
    pub(crate) fn parse(
        fields: &mut Fields,
        organisation_id: &str,
        path: &[String],
        application_id: &str,
    ) -> Option<Self> {
        let organisation = fields.read("organisation_id", parse_id(organisation_id));
        let application = fields.read_optional("application_id", application_id, parse_id);
        if path.len() > TREE_DEPTH {
            fields.reject("organisation_path", Malformed("at most 8 organisations"));
            return None;
        }
        let ids = path
            .iter()
            .enumerate()
            .map(|(index, id)| fields.read(format!("organisation_path[{index}]"), parse_id(id)));
        let mut path = ids.collect::<Vec<_>>().into_iter().collect::<Option<Vec<_>>>()?;
        let organisation = organisation?;
        path.retain(|id| *id != organisation && *id != PLATFORM);
        if organisation != PLATFORM {
            path.push(organisation);
        }
        Some(Self::new(&path, application?))
    }

    /// Returns the organisations, the nearest first and the platform last.
    pub(crate) fn organisations(&self) -> &[Uuid] {
        &self.organisations
    }

    /// Returns the application, if there is one, and then the nil UUID for no application.
    pub(crate) fn applications(&self) -> Vec<Uuid> {
        self.application.into_iter().chain([Uuid::nil()]).collect()
    }

    /// Returns the organisation itself.
    pub(crate) fn organisation(&self) -> Uuid {
        self.organisations.first().copied().unwrap_or(PLATFORM)
    }

    /// Returns the application, or the nil UUID for a place without an application.
    pub(crate) fn application(&self) -> Uuid {
        self.application.unwrap_or_default()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_nearest_organisation_comes_first_and_the_platform_last() {
        let id = Uuid::from_u128;
        let texts = |ids: &[u128]| ids.iter().map(|n| id(*n).to_string()).collect::<Vec<_>>();
        let parse = |organisation: u128, path: &[u128]| {
            let organisation = id(organisation).to_string();
            let place = Place::parse(&mut Fields::default(), &organisation, &texts(path), "");
            place.unwrap().organisations.iter().map(Uuid::as_u128).collect::<Vec<_>>()
        };
        assert_eq!(parse(3, &[1, 2, 3]), [3, 2, 1, 0]);
        assert_eq!(parse(3, &[1, 2]), [3, 2, 1, 0]);
        assert_eq!(parse(3, &[]), [3, 0]);
        assert_eq!(parse(0, &[]), [0]);
    }

    #[test]
    fn a_path_has_at_most_eight_valid_ids() {
        let mut fields = Fields::default();
        let (id, long) = (Uuid::from_u128(1).to_string(), vec![String::new(); 9]);
        assert_eq!(Place::parse(&mut fields, &id, &long, "7"), None);
        assert_eq!(Place::parse(&mut fields, "", &[String::from("x")], ""), None);
        let named: Vec<_> = fields.violations().iter().map(|it| it.field.as_str()).collect();
        let expected =
            ["application_id", "organisation_path", "organisation_id", "organisation_path[0]"];
        assert_eq!(named, expected);
    }
}
