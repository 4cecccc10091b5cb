//! Exclusive XML canonicalisation without comments (<https://www.w3.org/TR/xml-exc-c14n/>).

use std::collections::BTreeSet;

use roxmltree::Node;

use crate::{Refusal, require, xml::MAX_XML_BYTES};

/// Returns the canonical form of an element of a document from [`crate::xml::parse`], which bounds the recursion.
///
/// `omitted` is left out with all that it contains. The `inclusive` prefixes are declared even where no name uses
/// them. The empty prefix is that of the default namespace.
pub(crate) fn canonical<'a>(
    element: Node<'a, 'a>,
    omitted: Option<Node<'a, 'a>>,
    inclusive: &[&'a str],
) -> Result<String, Refusal> {
    let mut writer = Writer { omitted, inclusive, declared: vec![("", "")], output: String::new() };
    writer.write_element(element)?;
    Ok(writer.output)
}

struct Writer<'a, 'b> {
    omitted: Option<Node<'a, 'a>>,
    inclusive: &'b [&'a str],
    /// The prefixes and namespaces that the open elements of the output have declared, the outermost first.
    declared: Vec<(&'a str, &'a str)>,
    output: String,
}

impl<'a> Writer<'a, '_> {
    fn write_element(&mut self, element: Node<'a, 'a>) -> Result<(), Refusal> {
        let name = written_name(element, element.range().start + "<".len());
        let mut attributes = Vec::from_iter(element.attributes().map(|attribute| {
            let order = (attribute.namespace(), attribute.name());
            (order, written_name(element, attribute.range().start), attribute.value())
        }));
        attributes.sort_unstable();

        let mut prefixes = BTreeSet::from([prefix(name).unwrap_or_default()]);
        prefixes.extend(attributes.iter().filter_map(|(_, name, _)| prefix(name)));
        prefixes.extend(self.inclusive);
        let outer_count = self.declared.len();
        self.output.extend(["<", name]);
        for prefix in prefixes.into_iter().filter(|prefix| *prefix != "xml") {
            self.declare(element, prefix)?;
        }
        for (_, name, value) in attributes {
            self.write_attribute(name, value)?;
        }
        self.output.push('>');

        for child in element.children() {
            if child.is_text() {
                self.output.push_str(&escape_text(child.text().unwrap_or_default()));
            } else if child.is_element() && Some(child) != self.omitted {
                self.write_element(child)?;
            }
        }
        self.output.extend(["</", name, ">"]);
        self.declared.truncate(outer_count);
        Ok(())
    }

    /// Declares the namespace that a prefix has at an element, unless the output already gives it that meaning.
    fn declare(&mut self, element: Node<'a, 'a>, prefix: &'a str) -> Result<(), Refusal> {
        let (name, namespace) = match prefix {
            "" => ("xmlns".to_owned(), element.default_namespace().or(Some(""))),
            _ => (format!("xmlns:{prefix}"), element.lookup_namespace_uri(Some(prefix))),
        };
        let Some(namespace) = namespace else { return Ok(()) };
        let current = self.declared.iter().rfind(|(declared, _)| *declared == prefix);
        if current == Some(&(prefix, namespace)) {
            return Ok(());
        }
        self.declared.push((prefix, namespace));
        self.write_attribute(&name, namespace)
    }

    fn write_attribute(&mut self, name: &str, value: &str) -> Result<(), Refusal> {
        self.output.extend([" ", name, "=\"", &escape_attribute(value), "\""]);
        // A namespace is declared again at each element that uses it, so the output can far exceed the input.
        require(self.output.len() <= MAX_XML_BYTES, "the canonical XML is larger than 1 MiB")
    }
}

/// Returns the name that begins at a position in the source. roxmltree keeps no prefixes.
fn written_name<'a>(element: Node<'a, 'a>, start: usize) -> &'a str {
    let rest = &element.document().input_text()[start..];
    rest.split([' ', '\t', '\r', '\n', '/', '>', '=']).next().unwrap_or(rest)
}

fn prefix(name: &str) -> Option<&str> {
    name.split_once(':').map(|(prefix, _)| prefix)
}

fn escape_text(text: &str) -> String {
    text.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;").replace('\r', "&#xD;")
}

/// Escapes a value for double quotes. The result is also valid as text.
pub(crate) fn escape_attribute(value: &str) -> String {
    value
        .replace('&', "&amp;")
        .replace('<', "&lt;")
        .replace('"', "&quot;")
        .replace('\t', "&#x9;")
        .replace('\n', "&#xA;")
        .replace('\r', "&#xD;")
}
