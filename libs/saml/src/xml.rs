//! The one XML parser, with its limits, and the ways to find an element.

use base64::{Engine as _, engine::general_purpose::STANDARD};
use roxmltree::{Document, Error, Node, ParsingOptions};

use crate::{Refusal, require};

pub(crate) const ASSERTION: &str = "urn:oasis:names:tc:SAML:2.0:assertion";
pub(crate) const METADATA: &str = "urn:oasis:names:tc:SAML:2.0:metadata";
pub(crate) const PROTOCOL: &str = "urn:oasis:names:tc:SAML:2.0:protocol";
pub(crate) const SIGNATURE: &str = "http://www.w3.org/2000/09/xmldsig#";

/// Internal: size of a SAML document, also in its canonical form.
pub(crate) const MAX_XML_BYTES: usize = 1024 * 1024;
/// Internal: depth of an element in a SAML document.
const MAX_DEPTH: usize = 32;
/// Internal: elements and texts in a SAML document.
const MAX_NODES: u32 = 20_000;
/// Internal: attributes of one element in a SAML document.
const MAX_ATTRIBUTES: u32 = 32;
/// Internal: namespaces that one element of a SAML document has in scope.
const MAX_NAMESPACES: usize = 32;
/// Internal: size of the declaration of a namespace in a SAML document.
const MAX_NAMESPACE_BYTES: usize = 300;
/// Internal: namespace bindings in a SAML document. An element that declares one also counts those that it inherits.
const MAX_BINDINGS: u32 = 12_000;

/// A namespace and a local name.
pub(crate) type Name = (&'static str, &'static str);

pub(crate) fn parse(text: &str) -> Result<Document<'_>, Refusal> {
    require(text.len() <= MAX_XML_BYTES, "the XML is larger than 1 MiB")?;
    require_plain_namespaces(text)?;
    let options = ParsingOptions {
        allow_dtd: false,
        nodes_limit: MAX_NODES,
        attributes_limit: MAX_ATTRIBUTES,
        namespaces_limit: MAX_BINDINGS,
        ..Default::default()
    };
    // The parser's own message may quote the document.
    let document = Document::parse_with_options(text, options).map_err(|error| {
        Refusal::Invalid(match error {
            Error::DtdDetected => "the XML has a DTD".to_owned(),
            Error::NodesLimitReached
            | Error::AttributesLimitReached
            | Error::NamespacesLimitReached => {
                "the XML has too many elements, attributes or namespaces".to_owned()
            }
            error => format!("the XML is malformed at {}", error.pos()),
        })
    })?;
    for node in document.root_element().descendants() {
        // Canonicalisation keeps a processing instruction, so it could divide a signed text.
        require(!node.is_pi(), "the XML has a processing instruction")?;
        require(node.ancestors().nth(MAX_DEPTH).is_none(), "the XML is nested too deeply")?;
        require(node.namespaces().len() <= MAX_NAMESPACES, "an element has too many namespaces")?;
    }
    Ok(document)
}

/// Bounds the number and the size of declarations before the parser runs, because its work grows with their product.
///
/// This only refuses, so it may take a text for a declaration. No tag contains `<`.
fn require_plain_namespaces(text: &str) -> Result<(), Refusal> {
    for tag in text.split('<') {
        for (count, (start, _)) in tag.match_indices("xmlns").enumerate() {
            require(count < MAX_NAMESPACES, "an element has too many namespaces")?;
            let is_declaration = tag[..start].ends_with([' ', '\t', '\r', '\n', ':']);
            let mut rest = tag[start..].bytes().take(MAX_NAMESPACE_BYTES);
            let quote = rest.find(|byte| b"\"'".contains(byte));
            let is_short = quote.is_some_and(|quote| rest.any(|byte| byte == quote));
            require(!is_declaration || is_short, "a namespace is too long")?;
        }
    }
    Ok(())
}

pub(crate) fn children<'a>(parent: Node<'a, 'a>, name: Name) -> impl Iterator<Item = Node<'a, 'a>> {
    parent.children().filter(move |child| child.has_tag_name(name))
}

/// Returns the child with this name, if there is one. A second one is refused.
pub(crate) fn optional<'a>(
    parent: Node<'a, 'a>,
    name: Name,
) -> Result<Option<Node<'a, 'a>>, Refusal> {
    let mut all = children(parent, name);
    let first = all.next();
    let twice = format!("{} has more than one {}", parent.tag_name().name(), name.1);
    require(all.next().is_none(), twice).map(|()| first)
}

/// Returns the one child with this name.
pub(crate) fn only<'a>(parent: Node<'a, 'a>, name: Name) -> Result<Node<'a, 'a>, Refusal> {
    let missing = || Refusal::Invalid(format!("{} has no {}", parent.tag_name().name(), name.1));
    optional(parent, name)?.ok_or_else(missing)
}

/// Returns the value of an attribute without a namespace. roxmltree's own lookup would also find one with a prefix.
pub(crate) fn attribute<'a>(element: Node<'a, 'a>, name: &str) -> Option<&'a str> {
    let mut plain = element.attributes().filter(|attribute| attribute.namespace().is_none());
    plain.find(|attribute| attribute.name() == name).map(|attribute| attribute.value())
}

/// Returns all text within an element, without the white space around it.
pub(crate) fn text(element: Node<'_, '_>) -> String {
    let parts = element.descendants().filter(Node::is_text).filter_map(|node| node.text());
    String::from_iter(parts).trim_ascii().to_owned()
}

/// Decodes Base64, which may be broken into lines.
pub(crate) fn base64(name: &str, text: &str) -> Result<Vec<u8>, Refusal> {
    let joined = String::from_iter(text.split_ascii_whitespace());
    STANDARD.decode(joined).map_err(|_| Refusal::Invalid(format!("{name} is not Base64")))
}
