//! A page as a person and a browser see it: its text, links and forms.

use html5gum::{Token, Tokenizer, emitters::default::DefaultEmitter};

/// A page of Usher.
#[derive(Clone, Debug, Default)]
pub struct Page {
    /// The visible text, one piece for each element.
    pub texts: Vec<String>,
    /// The part of `texts` that is in the main part.
    pub main_texts: Vec<String>,
    pub links: Vec<Link>,
    pub forms: Vec<Form>,
    pub headings: usize,
    pub tables: usize,
    /// The texts of the badges, which name states such as "Suspended".
    pub marks: Vec<String>,
    /// True if the main part has a link or a button, or if the sidebar shows where the page is.
    pub has_way_on: bool,
    /// Controls without a label, and links and buttons without text.
    pub unnamed: Vec<String>,
}

#[derive(Clone, Debug, Default)]
pub struct Link {
    pub label: String,
    pub href: String,
}

#[derive(Clone, Debug, Default)]
pub struct Form {
    pub is_post: bool,
    pub has_files: bool,
    pub action: String,
    pub fields: Vec<Field>,
    pub buttons: Vec<Button>,
}

#[derive(Clone, Debug, Default)]
pub struct Button {
    /// Its `aria-label`, followed by its text.
    pub label: String,
    /// Empty for a button that adds nothing to the form.
    pub name: String,
    pub value: String,
    /// The path to which this button sends the form. Empty for that of the form.
    pub action: String,
}

#[derive(Clone, Debug, Default)]
pub struct Field {
    pub name: String,
    /// The type of an input, or `textarea` or `select`.
    pub kind: String,
    /// What a browser would send. `None` for a box that is not ticked.
    pub value: Option<String>,
    /// What a radio button sends once it is chosen, or the first option of a select that is not empty.
    pub choice: Option<String>,
    pub is_required: bool,
    pub is_email: bool,
}

/// The state of a reader within the page.
#[derive(Default)]
struct Reader {
    page: Page,
    /// The open elements.
    open: Vec<String>,
    form: Option<Form>,
    /// The identifiers and descriptions of the controls that need a label.
    controls: Vec<(String, String)>,
    labelled: Vec<String>,
    /// The open link or button, and its text so far.
    naming: Option<(String, String)>,
    is_chosen: bool,
    is_in_mark: bool,
}

fn words(text: &[u8]) -> String {
    String::from_utf8_lossy(text).into_owned()
}

const VOID: [&str; 7] = ["input", "meta", "link", "br", "hr", "img", "wbr"];

impl Page {
    pub fn read(html: &str) -> Self {
        let mut reader = Reader::default();
        let mut emitter = DefaultEmitter::default();
        emitter.naively_switch_states(true);
        // A place where a line may break does not end a word.
        let html = &*html.replace("<wbr>", "");
        for token in Tokenizer::new_with_emitter(html, emitter) {
            match token.expect("a token") {
                Token::String(text) => reader.text(&words(&text.value)),
                Token::StartTag(tag) => {
                    let attributes = tag.attributes.iter();
                    let attributes: Vec<_> = attributes
                        .map(|(name, value)| (words(name), words(&value.value)))
                        .collect();
                    reader.start(&words(&tag.name), &attributes);
                }
                Token::EndTag(tag) => reader.end(&words(&tag.name)),
                _ => {}
            }
        }
        let Reader { mut page, controls, labelled, .. } = reader;
        let unnamed = controls.into_iter().filter(|(id, _)| !labelled.contains(id));
        page.unnamed.extend(unnamed.map(|(id, what)| format!("{what} #{id}")));
        page
    }
}

impl Reader {
    fn is_in(&self, element: &str) -> bool {
        self.open.iter().any(|open| open == element)
    }

    fn text(&mut self, text: &str) {
        if ["style", "script", "code", "title"].iter().any(|it| self.is_in(it)) {
            return;
        }
        if let Some((_, name)) = &mut self.naming {
            name.push_str(text);
        }
        if let (Some("textarea"), Some(form)) =
            (self.open.last().map(String::as_str), &mut self.form)
            && let Some(Field { value: Some(value), .. }) = form.fields.last_mut()
        {
            value.push_str(text);
            return;
        }
        if !text.trim().is_empty() {
            self.page.texts.push(text.trim().to_owned());
            if self.is_in("main") {
                self.page.main_texts.push(text.trim().to_owned());
            }
            self.page.marks.extend(self.is_in_mark.then(|| text.trim().to_owned()));
        }
    }

    fn start(&mut self, tag: &str, attributes: &[(String, String)]) {
        let found = |name: &str| attributes.iter().find(|(it, _)| it == name);
        let value = |name: &str| found(name).map(|(_, it)| it.clone()).unwrap_or_default();
        match tag {
            "h1" => self.page.headings += 1,
            "table" => self.page.tables += 1,
            "span" => self.is_in_mark = value("class").split(' ').any(|it| it == "mark"),
            "label" => self.labelled.push(value("for")),
            "a" => {
                self.page.links.push(Link { label: String::new(), href: value("href") });
                self.naming = Some((format!("the link {}", value("href")), value("aria-label")));
            }
            "form" => {
                self.form = Some(Form {
                    is_post: value("method") == "post",
                    has_files: value("enctype") == "multipart/form-data",
                    action: value("action"),
                    ..Form::default()
                });
            }
            // It only decides what the Enter key does.
            "button" if found("hidden").is_some() => {}
            "button" if found("disabled").is_some() => {}
            "button" => {
                let (name, value, action) = (value("name"), value("value"), value("formaction"));
                let label = found("aria-label").map(|(_, it)| it.clone()).unwrap_or_default();
                self.naming = Some((format!("the button {name}={value}"), label));
                if let Some(form) = self.form.as_mut().filter(|_| found("popovertarget").is_none())
                {
                    form.buttons.push(Button { label: String::new(), name, value, action });
                }
            }
            "option" => self.option(value("value"), found("selected").is_some()),
            "input" | "textarea" | "select" => {
                let kind = if tag == "input" { value("type") } else { tag.to_owned() };
                let is_box = kind == "checkbox" || kind == "radio";
                let is_sent = !is_box || found("checked").is_some();
                let given = if is_box && found("value").is_none() {
                    "on".to_owned()
                } else {
                    value("value")
                };
                if kind != "hidden" && value("aria-label").is_empty() && !self.is_in("label") {
                    self.controls
                        .push((value("id"), format!("the {kind} field {}", value("name"))));
                }
                self.is_chosen = false;
                let field = Field {
                    name: value("name"),
                    choice: (kind == "radio").then(|| given.clone()),
                    is_required: found("required").is_some(),
                    is_email: kind == "email" || value("inputmode") == "email",
                    kind,
                    value: is_sent.then_some(given),
                };
                if let Some(form) = &mut self.form {
                    form.fields.push(field);
                }
            }
            _ => {}
        }
        let is_destination = self.is_in("aside") && value("aria-current") == "page";
        if is_destination || self.is_in("main") && (tag == "a" || tag == "button") {
            self.page.has_way_on = true;
        }
        if !VOID.contains(&tag) {
            self.open.push(tag.to_owned());
        }
    }

    /// A list without a chosen option sends its first one.
    fn option(&mut self, value: String, is_selected: bool) {
        let field = self.form.as_mut().and_then(|form| form.fields.last_mut());
        let Some(field) = field else { return };
        if !value.is_empty() {
            field.choice.get_or_insert_with(|| value.clone());
        }
        if is_selected || !self.is_chosen {
            field.value = Some(value);
            self.is_chosen = true;
        }
    }

    fn end(&mut self, tag: &str) {
        self.is_in_mark &= tag != "span";
        if let Some(at) = self.open.iter().rposition(|open| open == tag) {
            self.open.truncate(at);
        }
        if (tag == "a" || tag == "button")
            && let Some((what, name)) = self.naming.take()
        {
            if name.trim().is_empty() {
                self.page.unnamed.push(what);
            }
            let label = if tag == "a" {
                self.page.links.last_mut().map(|it| &mut it.label)
            } else {
                self.form.as_mut().and_then(|it| it.buttons.last_mut()).map(|it| &mut it.label)
            };
            // A button that only opens a dialog is not listed, and must not rename the one before it.
            if let Some(label) = label.filter(|it| it.is_empty()) {
                name.trim().clone_into(label);
            }
        }
        if tag == "form" {
            self.page.forms.extend(self.form.take());
        }
    }
}
