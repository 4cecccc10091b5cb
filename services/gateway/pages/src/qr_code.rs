use std::fmt::Write as _;

use askama::Template;
use gateway_web::translate;
use qrcodegen::QrCodeEcc;

/// The light squares around a code, which scanners need.
const MARGIN: i32 = 4;

/// A QR code as an inline SVG image.
#[derive(Template)]
#[template(path = "parts/qr_code.html")]
pub(crate) struct QrCode {
    label: String,
    /// The number of squares in a row.
    width: i32,
    /// The SVG path of the dark squares.
    path: String,
}

impl QrCode {
    /// Encodes a text. `message` describes the image to those who cannot see it. `None` if the text is too long.
    pub(crate) fn of(text: &str, message: &str) -> Option<Self> {
        let code = qrcodegen::QrCode::encode_text(text, QrCodeEcc::Medium).ok()?;
        let mut path = String::new();
        let squares = (0..code.size()).flat_map(|y| (0..code.size()).map(move |x| (x, y)));
        for (x, y) in squares.filter(|&(x, y)| code.get_module(x, y)) {
            write!(path, "M{} {}h1v1h-1z", x + MARGIN, y + MARGIN).ok()?;
        }
        Some(Self { label: translate(message), width: code.size() + 2 * MARGIN, path })
    }
}
