//! The conditions and the person in an assertion whose signature is verified.

use std::collections::BTreeMap;

use chrono::{DateTime, Duration, Utc};
use roxmltree::Node;
use serde::{Deserialize, Serialize};

use crate::{
    Certificate, Refusal, Service, require,
    xml::{self, ASSERTION, attribute, only},
};

/// Difference that the clock of a SAML provider may have.
const MAX_CLOCK_SKEW: Duration = Duration::minutes(3);
const BEARER: &str = "urn:oasis:names:tc:SAML:2.0:cm:bearer";

/// The values that an assertion must have. None of them may come from the response.
pub struct Expected {
    /// The provider's entity ID.
    pub issuer: String,
    /// The provider's certificates.
    pub certificates: Vec<Certificate>,
    /// The service that has asked.
    pub service: Service,
    /// The ID of its request.
    pub request_id: String,
    /// The time by our clock.
    pub now: DateTime<Utc>,
}

/// A person, as their provider has described them.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Assertion {
    /// AD FS sends none without a rule for it.
    pub name_id: Option<NameId>,
    /// The values of each attribute, by its `Name`. Empty values are left out.
    pub attributes: BTreeMap<String, Vec<String>>,
    /// The `AuthnInstant`.
    pub authenticated_at: DateTime<Utc>,
    /// The `AuthnContextClassRef`.
    pub context: Option<String>,
}

/// The provider's name for a person.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct NameId {
    /// The name itself.
    pub value: String,
    /// The URI of its format.
    pub format: Option<String>,
}

impl NameId {
    /// Returns true if the provider says that the name never changes.
    pub fn is_persistent(&self) -> bool {
        self.format.as_deref() == Some("urn:oasis:names:tc:SAML:2.0:nameid-format:persistent")
    }

    /// Returns true if the provider says that the name is the person's email address.
    pub fn is_email(&self) -> bool {
        self.format.as_deref() == Some("urn:oasis:names:tc:SAML:1.1:nameid-format:emailAddress")
    }
}

impl Assertion {
    /// Checks and reads an element of a document that consists only of verified bytes.
    pub(crate) fn read<'a>(element: Node<'a, 'a>, expected: &Expected) -> Result<Self, Refusal> {
        let issuer = xml::text(only(element, (ASSERTION, "Issuer"))?);
        require_equal("Issuer", &issuer, &expected.issuer)?;
        require_conditions(only(element, (ASSERTION, "Conditions"))?, expected)?;
        let subject = only(element, (ASSERTION, "Subject"))?;
        require_bearer(only(subject, (ASSERTION, "SubjectConfirmation"))?, expected)?;

        let name_id = xml::optional(subject, (ASSERTION, "NameID"))?.map(|name| NameId {
            value: xml::text(name),
            format: attribute(name, "Format").map(str::to_owned),
        });
        let statement = only(element, (ASSERTION, "AuthnStatement"))?;
        let authenticated_at = time(statement, "AuthnInstant")?
            .ok_or_else(|| Refusal::Invalid("AuthnStatement has no AuthnInstant".to_owned()))?;
        let context = only(statement, (ASSERTION, "AuthnContext"))?;
        let context = xml::optional(context, (ASSERTION, "AuthnContextClassRef"))?.map(xml::text);
        Ok(Self { name_id, attributes: attributes(element), authenticated_at, context })
    }
}

fn require_conditions(conditions: Node<'_, '_>, expected: &Expected) -> Result<(), Refusal> {
    require_current(conditions, expected.now)?;
    let own = expected.service.entity_id.as_str();
    let restriction = only(conditions, (ASSERTION, "AudienceRestriction"))?;
    let audiences =
        Vec::from_iter(xml::children(restriction, (ASSERTION, "Audience")).map(xml::text));
    let is_named = audiences.iter().any(|audience| audience == own);
    require(is_named, format!("Audience must be {own}, but is {}", audiences.join(" and ")))?;
    // Usher uses an assertion once, and passes none on. A condition that is not understood is not met.
    let known = ["AudienceRestriction", "OneTimeUse", "ProxyRestriction"];
    for condition in conditions.children().filter(Node::is_element) {
        let is_known = known.iter().any(|name| condition.has_tag_name((ASSERTION, *name)));
        require(is_known, "the assertion has an unknown condition")?;
    }
    Ok(())
}

fn require_bearer(confirmation: Node<'_, '_>, expected: &Expected) -> Result<(), Refusal> {
    require_equal("Method", attribute(confirmation, "Method").unwrap_or("missing"), BEARER)?;
    let data = only(confirmation, (ASSERTION, "SubjectConfirmationData"))?;
    let recipient = attribute(data, "Recipient").unwrap_or("missing");
    require_equal("Recipient", recipient, &expected.service.reply_url)?;
    let is_answer = attribute(data, "InResponseTo") == Some(&expected.request_id);
    require(is_answer, "InResponseTo does not name the request of this sign-in")?;
    let has_end = attribute(data, "NotOnOrAfter").is_some();
    require(has_end, "SubjectConfirmationData has no NotOnOrAfter")?;
    require_current(data, expected.now)
}

fn require_current(element: Node<'_, '_>, now: DateTime<Utc>) -> Result<(), Refusal> {
    let has_begun = time(element, "NotBefore")?.is_none_or(|start| start <= now + MAX_CLOCK_SKEW);
    require(has_begun, "the assertion is not valid yet: check the clocks")?;
    let lasts = time(element, "NotOnOrAfter")?.is_none_or(|end| now - MAX_CLOCK_SKEW < end);
    require(lasts, "the assertion has expired: check the clocks")
}

fn require_equal(name: &str, actual: &str, wanted: &str) -> Result<(), Refusal> {
    require(actual == wanted, format!("{name} must be {wanted}, but is {actual}"))
}

fn time(element: Node<'_, '_>, name: &str) -> Result<Option<DateTime<Utc>>, Refusal> {
    let parsed = attribute(element, name).map(DateTime::parse_from_rfc3339).transpose();
    let parsed = parsed.map_err(|_| Refusal::Invalid(format!("{name} is no time with a zone")))?;
    Ok(parsed.map(|time| time.to_utc()))
}

/// Keycloak repeats an attribute for each of its values.
fn attributes<'a>(assertion: Node<'a, 'a>) -> BTreeMap<String, Vec<String>> {
    let mut all = BTreeMap::<_, Vec<_>>::new();
    let statements = xml::children(assertion, (ASSERTION, "AttributeStatement"));
    for element in statements.flat_map(|all| xml::children(all, (ASSERTION, "Attribute"))) {
        let Some(name) = attribute(element, "Name") else { continue };
        let values = xml::children(element, (ASSERTION, "AttributeValue")).map(xml::text);
        all.entry(name.to_owned()).or_default().extend(values.filter(|value| !value.is_empty()));
    }
    all
}
