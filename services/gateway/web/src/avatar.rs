//! The avatars in lists: two letters on a colour.

/// Returns the first letters of the first and the last word of a name. An address gives one letter.
pub fn letters(name: &str) -> String {
    let words = name.split('@').next().unwrap_or_default().split_whitespace();
    let mut letters = words.filter_map(|word| word.chars().find(|it| it.is_alphanumeric()));
    let upper = |letter: char| letter.to_uppercase().next();
    [letters.next(), letters.next_back()].into_iter().flatten().filter_map(upper).collect()
}

/// Returns one of the eight colours of the style sheet. The same identifier always has the same one.
pub fn colour(id: &str) -> u8 {
    kernel::sha256(id.as_bytes())[0] % 8
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_face_has_at_most_two_letters() {
        let names = ["Ada King (Lovelace)", "ada@example.com", "özlem ß", "山田 太郎", "<b>", "…"];
        assert_eq!(names.map(super::letters), ["AL", "A", "ÖS", "山太", "B", ""]);
    }
}
