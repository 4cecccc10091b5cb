use crate::web::form::Form;

/// The text of a mail, as people edit it.
#[derive(Clone, Default, PartialEq)]
pub(super) struct Text {
    pub subject: String,
    pub body: String,
}

/// The number of lines of a template before its body: the subject and an empty line.
pub(super) const LINES_ABOVE: usize = 2;

impl Text {
    pub fn parse(source: &str) -> Self {
        let (subject, body) = source.split_once("\n\n").unwrap_or((source, ""));
        let subject = subject.trim_start_matches("Subject:").trim();
        Self { subject: subject.to_owned(), body: body.trim_end().to_owned() }
    }

    pub fn read(form: &Form) -> Self {
        let subject = form.text("subject").replace(['\r', '\n'], " ").trim().to_owned();
        // Browsers end the lines of a form with CR and LF.
        Self { subject, body: form.text("body").replace("\r\n", "\n") }
    }

    pub fn source(&self) -> String {
        format!("Subject: {}\n\n{}\n", self.subject, self.body.trim_end())
    }

    /// Returns the placeholders of the text, such as `{{ organisation_name }}`, each once.
    pub fn placeholders(&self) -> Vec<&str> {
        let mut found = Vec::new();
        for text in [&self.subject, &self.body] {
            for (_, after) in text.match_indices("{{").map(|(at, _)| text.split_at(at)) {
                let end = after.find("}}").map_or(after.len(), |end| end + 2);
                if !found.contains(&&after[..end]) {
                    found.push(&after[..end]);
                }
            }
        }
        found
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_text_has_a_subject_and_a_body_and_names_its_placeholders() {
        let source = "Subject: Join {{ name }}\n\nHello,\n\n{{ link }} {{ name }}\n";
        let text = Text::parse(source);
        assert_eq!(
            (&*text.subject, &*text.body),
            ("Join {{ name }}", "Hello,\n\n{{ link }} {{ name }}")
        );
        assert_eq!(text.source(), source);
        assert_eq!(text.placeholders(), ["{{ name }}", "{{ link }}"]);
    }
}
