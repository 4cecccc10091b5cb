//! The branding colour of an organisation, with its WCAG contrast check.

use std::fmt;

use crate::Malformed;

/// The colour of an organisation. It is dark enough for links, and for buttons with white text.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Colour([u8; 3]);

/// The darkest background of a light page.
const BACKGROUND: Colour = Colour([0xf3, 0xf5, 0xf8]);
/// Contrast ratio of a branding colour against a light page (WCAG 2.2, criterion 1.4.3).
const MIN_CONTRAST: f64 = 4.5;

impl Colour {
    /// Parses a colour such as `#1f4f8f`. It refuses a colour with too little contrast to a light page.
    pub fn parse(text: &str) -> Result<Self, Malformed> {
        let colour = Self::parse_any(text)?;
        if colour.contrast(BACKGROUND) < MIN_CONTRAST {
            return Err(Malformed("a darker colour: text needs a contrast of 4.5 to a light page"));
        }
        Ok(colour)
    }

    /// Returns the lightest shade of a colour that has enough contrast. It keeps the hue and the saturation.
    pub fn nearest_readable(text: &str) -> Result<Self, Malformed> {
        let Self(channels) = Self::parse_any(text)?;
        let shade =
            |brightness: u16| Self(channels.map(|it| (u16::from(it) * brightness / 255) as u8));
        let mut shades = (1..=255).rev().map(shade);
        Ok(shades.find(|it| it.contrast(BACKGROUND) >= MIN_CONTRAST).unwrap_or(Self([0; 3])))
    }

    /// Returns a light shade of the colour, for dark pages.
    pub fn for_dark_pages(self) -> Self {
        Self(self.0.map(|channel| 255 - (255 - channel) / 5 * 2))
    }

    fn parse_any(text: &str) -> Result<Self, Malformed> {
        let is_hex = |digits: &&str| digits.bytes().all(|it| it.is_ascii_hexdigit());
        let digits = text.strip_prefix('#').filter(|it| it.len() == 6).filter(is_hex);
        let number = digits.and_then(|digits| u32::from_str_radix(digits, 16).ok());
        let [_, channels @ ..] = number.ok_or(Malformed("a colour such as #1f4f8f"))?.to_be_bytes();
        Ok(Self(channels))
    }

    fn contrast(self, other: Self) -> f64 {
        let ratio = (self.luminance() + 0.05) / (other.luminance() + 0.05);
        ratio.max(ratio.recip())
    }

    /// The relative luminance, as WCAG defines it.
    fn luminance(self) -> f64 {
        let [red, green, blue] = self.0.map(|channel| match f64::from(channel) / 255.0 {
            dark if dark <= 0.04045 => dark / 12.92,
            light => ((light + 0.055) / 1.055).powf(2.4),
        });
        0.2126 * red + 0.7152 * green + 0.0722 * blue
    }
}

impl fmt::Display for Colour {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let [red, green, blue] = self.0;
        write!(f, "#{red:02x}{green:02x}{blue:02x}")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_six_digits_of_a_dark_colour_are_accepted() {
        assert_eq!(Colour::parse("#1F4f8F").unwrap().to_string(), "#1f4f8f");
        for wrong in
            ["", "1f4f8f", "#123", "#+12345", "#1f4f8f;", "#ééé", "red", "#ffcc00", "#777777"]
        {
            assert!(Colour::parse(wrong).is_err(), "{wrong}");
        }
    }

    #[test]
    fn the_nearest_readable_colour_just_passes() {
        assert_eq!(Colour::nearest_readable("#ffcc00").unwrap().to_string(), "#896d00");
        assert!(Colour::nearest_readable("yellow").is_err());
        for number in (0..0x100_0000).step_by(9973) {
            let text = format!("#{number:06x}");
            let nearest = Colour::nearest_readable(&text).unwrap();
            match Colour::parse(&text) {
                Ok(colour) => assert_eq!(nearest, colour),
                Err(_) => assert!((MIN_CONTRAST..4.6).contains(&nearest.contrast(BACKGROUND))),
            }
        }
    }

    #[test]
    fn the_light_shade_of_every_colour_can_be_read_on_a_dark_page() {
        let paper = Colour([0x1a, 0x21, 0x2b]);
        for number in (0..0x100_0000).step_by(997) {
            if let Ok(colour) = Colour::parse(&format!("#{number:06x}")) {
                assert!(colour.for_dark_pages().contrast(paper) >= MIN_CONTRAST, "{colour}");
            }
        }
    }
}
