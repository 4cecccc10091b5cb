//! Damaged copies of a token, for property tests.

/// Returns up to `count` copies of an ASCII text, each with a few characters replaced. Every run makes the same edits.
pub fn mutations(text: &str, count: u32) -> impl Iterator<Item = String> {
    const INSERTS: [&str; 8] = ["", ".", "=", "A", "_", "é", "\0", "e30."];
    let copies = (0..count).map(move |seed| {
        let [high, low, length, insert, ..] = kernel::sha256(&seed.to_be_bytes()).map(usize::from);
        let start = (high * 256 + low) % text.len();
        let end = text.len().min(start + length % 5);
        [&text[..start], INSERTS[insert % INSERTS.len()], &text[end..]].concat()
    });
    copies.filter(move |it| it != text)
}
