use gateway_web::language::markup_with;

/// A part of a sentence: plain text, or a link.
#[derive(Clone, Default)]
pub(super) struct Part {
    pub text: String,
    pub link: Option<String>,
}

pub(super) fn plain(text: String) -> Part {
    Part { text, link: None }
}

/// Puts values into a message. They keep their links.
pub(super) fn fill(message: &str, count: usize, values: &[(&'static str, Part)]) -> Vec<Part> {
    // The message is written with marks, which are then replaced by the values.
    let marks: Vec<_> = values.iter().map(|(name, _)| format!("\u{1}{name}\u{1}")).collect();
    let marked = values.iter().zip(&marks).map(|((name, _), mark)| (*name, mark.as_str()));
    let text = markup_with(message, count, &marked.collect::<Vec<_>>());
    let replace = |part: &str| {
        let value = values.iter().find(|(name, _)| *name == part);
        value.map_or_else(|| plain(part.to_owned()), |(_, value)| value.clone())
    };
    let parts = text.split('\u{1}').enumerate();
    // Every second part was between two marks.
    let parts =
        parts.map(|(at, part)| if at % 2 == 1 { replace(part) } else { plain(part.into()) });
    parts.filter(|part| !part.text.is_empty()).collect()
}
