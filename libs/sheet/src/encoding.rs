//! The encodings in which Excel saves a plain "CSV". The file does not say which one it has.

use std::str::FromStr;

use encoding_rs::{
    BIG5, EUC_KR, GBK, MACINTOSH, SHIFT_JIS, UTF_8, WINDOWS_874, WINDOWS_1250, WINDOWS_1251,
    WINDOWS_1252, WINDOWS_1253, WINDOWS_1254, WINDOWS_1255, WINDOWS_1256, WINDOWS_1257,
};

/// The names of all encodings of the WHATWG Encoding Standard.
const NAMES: &str = "Windows-874 Windows-1250 Windows-1251 Windows-1252 Windows-1253 Windows-1254 \
    Windows-1255 Windows-1256 Windows-1257 Windows-1258 Big5 EUC-JP EUC-KR GB18030 GBK IBM866 \
    ISO-2022-JP ISO-8859-2 ISO-8859-3 ISO-8859-4 ISO-8859-5 ISO-8859-6 ISO-8859-7 ISO-8859-8 \
    ISO-8859-8-I ISO-8859-10 ISO-8859-13 ISO-8859-14 ISO-8859-15 ISO-8859-16 KOI8-R KOI8-U MacRoman \
    Shift_JIS UTF-8 UTF-16BE UTF-16LE x-mac-cyrillic x-user-defined";

/// An encoding of the WHATWG Encoding Standard.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Encoding(pub &'static encoding_rs::Encoding);

impl Encoding {
    pub(crate) const UTF_8: Self = Self(UTF_8);
    /// Windows in western Europe and America. It has a character for every byte.
    pub(crate) const WINDOWS_1252: Self = Self(WINDOWS_1252);
    /// The encodings of western and central Europe, the most common first.
    pub(crate) const WESTERN: [Self; 3] = [Self::WINDOWS_1252, Self(WINDOWS_1250), Self(MACINTOSH)];
    /// The encodings of Windows elsewhere.
    pub(crate) const REGIONAL: [Self; 11] = [
        Self(WINDOWS_1254),
        Self(WINDOWS_1257),
        Self(WINDOWS_1251),
        Self(WINDOWS_1253),
        Self(GBK),
        Self(SHIFT_JIS),
        Self(BIG5),
        Self(EUC_KR),
        Self(WINDOWS_1255),
        Self(WINDOWS_1256),
        Self(WINDOWS_874),
    ];

    /// Returns the names from which people choose.
    pub fn names() -> impl Iterator<Item = &'static str> {
        NAMES.split(' ')
    }

    /// Returns the usual name.
    pub fn name(self) -> &'static str {
        Self::names().find(|name| name.parse() == Ok(self)).unwrap_or(self.0.name())
    }

    /// Decodes a text. Damaged letters become U+FFFD.
    pub fn decode(self, bytes: &[u8]) -> String {
        self.0.decode_without_bom_handling(bytes).0.into_owned()
    }

    /// Returns a text of this encoding as another encoding reads its bytes. `None` if either cannot.
    pub(crate) fn respell(self, text: &str, other: Self) -> Option<String> {
        let (bytes, _, is_damaged) = self.0.encode(text);
        let text = other.0.decode_without_bom_handling_and_without_replacement(&bytes)?;
        (!is_damaged).then(|| text.into_owned())
    }
}

impl FromStr for Encoding {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let text = text.to_ascii_lowercase();
        // The standard lacks these usual names.
        let label = match text.as_str() {
            "macroman" => "macintosh",
            "cp874" => "windows-874",
            "cp932" => "shift_jis",
            "cp936" => "gbk",
            "cp949" => "euc-kr",
            "cp950" => "big5",
            label => label,
        };
        let found = encoding_rs::Encoding::for_label_no_replacement(label.as_bytes());
        found.map(Self).ok_or_else(|| format!("expected one of {}", NAMES.replace(' ', ", ")))
    }
}
