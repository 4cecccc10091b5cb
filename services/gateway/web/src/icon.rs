//! Icons. They are inline SVG, so that they have the colour of the text beside them.

const SHAPES: [(&str, &str); 27] = [
    ("alert", r#"<path d="M8 2.2 14.3 13.3H1.7zM8 6.5v3M8 11.4v.1"/>"#),
    (
        "apps",
        r#"<rect x="2.3" y="2.3" width="4.5" height="4.5" rx="1.2"/><rect x="9.2" y="2.3" width="4.5" height="4.5" rx="1.2"/><rect x="2.3" y="9.2" width="4.5" height="4.5" rx="1.2"/><circle cx="11.45" cy="11.45" r="2.3"/>"#,
    ),
    ("clock", r#"<circle cx="8" cy="8" r="6.2"/><path d="M8 4.7V8l2.2 1.4"/>"#),
    ("down", r#"<path d="m4.5 6.5 3.5 3.4 3.5-3.4"/>"#),
    ("export", r#"<path d="M8 2.3v7.5M5 7l3 3 3-3M2.7 11.3v2.2h10.6v-2.2"/>"#),
    (
        "globe",
        r#"<circle cx="8" cy="8" r="6.2"/><path d="M1.8 8h12.4M8 1.8c-3.5 3.4-3.5 9 0 12.4 3.5-3.4 3.5-9 0-12.4"/>"#,
    ),
    ("home", r#"<path d="M2.5 7 8 2.3 13.5 7v6.5h-3.7V9.7H6.2v3.8H2.5z"/>"#),
    ("inbox", r#"<path d="M2 9l1.7-6h8.6L14 9v4H2zM2 9h3.4l.9 1.6h3.4l.9-1.6H14"/>"#),
    ("key", r#"<circle cx="5" cy="8" r="2.9"/><path d="M7.9 8h6.3v2.4M11.5 8v1.8"/>"#),
    (
        "log",
        r#"<rect x="3" y="1.8" width="10" height="12.4" rx="2"/><path d="M5.7 5.2h4.6M5.7 8h4.6M5.7 10.8h2.4"/>"#,
    ),
    (
        "mail",
        r#"<rect x="1.8" y="3.2" width="12.4" height="9.6" rx="2"/><path d="m2.5 5 5.5 3.8L13.5 5"/>"#,
    ),
    ("menu", r#"<path d="M2.3 4h11.4M2.3 8h11.4M2.3 12h11.4"/>"#),
    ("minus", r#"<circle cx="8" cy="8" r="6.2"/><path d="M5.3 8h5.4"/>"#),
    (
        "more",
        r#"<circle cx="3.3" cy="8" r="0.6"/><circle cx="8" cy="8" r="0.6"/><circle cx="12.7" cy="8" r="0.6"/>"#,
    ),
    ("ok", r#"<circle cx="8" cy="8" r="6.2"/><path d="m5.4 8.2 1.8 1.8 3.4-3.8"/>"#),
    ("out", r#"<path d="M6.3 2.6H2.8v10.8h3.5M6.5 8h7M11 5.3 13.6 8 11 10.7"/>"#),
    (
        "people",
        r#"<circle cx="6" cy="5.3" r="2.4"/><path d="M1.7 13.3c.4-2.4 2-3.5 4.3-3.5s3.9 1.1 4.3 3.5M10.8 3.2c2.2.6 2.2 3.6 0 4.2M12.3 10.1c1.2.5 1.8 1.6 2 3.2"/>"#,
    ),
    (
        "phone",
        r#"<rect x="4.2" y="1.7" width="7.6" height="12.6" rx="1.8"/><path d="M7.2 11.9h1.6"/>"#,
    ),
    ("plus", r#"<path d="M8 3.3v9.4M3.3 8h9.4"/>"#),
    ("pulse", r#"<path d="M1.7 8.2h2.7L6.3 3l3.4 10 1.9-4.8h2.7"/>"#),
    ("search", r#"<circle cx="7" cy="7" r="4.4"/><path d="m10.3 10.3 3.3 3.3"/>"#),
    (
        "settings",
        r#"<path d="M2 4.7h6.2M12 4.7h2M2 11.3h2M7.8 11.3H14"/><circle cx="10.1" cy="4.7" r="1.9"/><circle cx="5.9" cy="11.3" r="1.9"/>"#,
    ),
    (
        "shield",
        r#"<path d="M8 1.8 13.2 3.7v4.1c0 3-2.2 5.2-5.2 6.4-3-1.2-5.2-3.4-5.2-6.4V3.7zM5.9 7.9l1.5 1.5 2.7-2.9"/>"#,
    ),
    (
        "tree",
        r#"<rect x="5.8" y="1.8" width="4.4" height="3.6" rx="1"/><rect x="1.8" y="10.6" width="4.4" height="3.6" rx="1"/><rect x="9.8" y="10.6" width="4.4" height="3.6" rx="1"/><path d="M8 5.4V8M4 10.6V8h8v2.6"/>"#,
    ),
    ("updown", r#"<path d="m5.3 6 2.7-2.6L10.7 6M5.3 10 8 12.6l2.7-2.6"/>"#),
    (
        "user",
        r#"<circle cx="8" cy="5.2" r="2.6"/><path d="M3 13.6c.5-2.6 2.3-3.7 5-3.7s4.5 1.1 5 3.7"/>"#,
    ),
    ("x", r#"<path d="m4.3 4.3 7.4 7.4M11.7 4.3l-7.4 7.4"/>"#),
];

/// Returns the markup of an icon. Screen readers skip it, so it needs words beside it.
pub fn icon(name: &str) -> askama::filters::Safe<String> {
    let shape = SHAPES.iter().find(|(it, _)| *it == name).map(|(_, shape)| *shape);
    debug_assert!(shape.is_some(), "there is no icon {name}");
    let shape = shape.unwrap_or_default();
    askama::filters::Safe(format!(
        r#"<svg class="i" viewBox="0 0 16 16" aria-hidden="true">{shape}</svg>"#
    ))
}
