//! Detects the encoding of a file. Each row has one vote, so that no cell outweighs the others.
//!
//! `chardetng` is made for prose, and often errs on a few names. So its guess counts only if it reads the rows
//! better than the best western encoding does.

use std::cmp::Ordering;

use chardetng::{EncodingDetector, Iso2022JpDetection, Utf8Detection};
use encoding_rs::{EUC_JP, GBK, WINDOWS_1254};

use crate::{Encoding, oddness};

/// The number of rows from which the encoding is guessed.
pub(crate) const SAMPLE_ROWS: usize = 1_000;
/// The number of bytes that count in each row.
const ROW_BYTES: usize = 300;
/// The number of rows with special letters from which a guess is reliable.
const RELIABLE_ROWS: usize = 10;

/// The encoding in which a file is read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Detection {
    /// The chosen or guessed encoding.
    pub encoding: Encoding,
    /// True for a guess from too few rows.
    pub is_uncertain: bool,
}

impl Detection {
    /// Detects the encoding of some rows, of which at least one is not in ASCII. `None` means UTF-8.
    pub fn of_rows<'a>(
        rows: impl Iterator<Item = &'a [u8]>,
        chosen: Option<Encoding>,
    ) -> Option<Self> {
        let rows = rows.filter(|it| !it.is_ascii()).take(SAMPLE_ROWS);
        Self::of_groups(&[rows.map(<[u8]>::to_vec).collect()], chosen)
    }

    /// Detects the encoding of one or two groups of rows. The second only breaks a tie. `None` means UTF-8.
    pub(crate) fn of_groups(groups: &[Vec<Vec<u8>>], chosen: Option<Encoding>) -> Option<Self> {
        let voters = groups.iter().map(|rows| rows.iter().map(|it| sample(it)).collect());
        let voters = Voters(voters.collect());
        // A few Chinese names can be valid UTF-8 by chance.
        let beats_utf_8 =
            |it: Encoding| !it.0.is_single_byte() && voters.compare(it, Encoding::UTF_8).is_gt();
        if are_utf_8(&groups[0]) && !chosen.is_some_and(beats_utf_8) {
            return None;
        }
        Some(Self {
            encoding: chosen.unwrap_or_else(|| voters.elect()),
            is_uncertain: chosen.is_none() && voters.are_few(),
        })
    }
}

/// True if at least half of the rows are UTF-8.
///
/// One row proves nothing: `ÓŁ` in Windows-1250 is valid UTF-8 by chance.
fn are_utf_8(rows: &[Vec<u8>]) -> bool {
    let valid = rows.iter().filter(|it| str::from_utf8(it).is_ok()).count();
    valid > 0 && 2 * valid >= rows.len()
}

/// Returns the first words of a row that are not in ASCII. No encoding has their separators inside a character.
fn sample(row: &[u8]) -> Vec<u8> {
    let mut sample = Vec::new();
    for word in row.split(|byte| *byte < b'0' || *byte == b';').filter(|it| !it.is_ascii()) {
        if sample.len() + word.len() < ROW_BYTES {
            sample.extend(word);
            sample.push(b' ');
        }
    }
    sample
}

/// True if a reading has one language where another has several.
///
/// They must differ several times inside words, because Sýkora beside Müller is no Turkish Sıkora.
fn unites(reading: &str, other: &str) -> bool {
    let letters = reading.chars().zip(other.chars()).zip(reading.chars().skip(1));
    let differences = letters.filter(|((ours, theirs), next)| ours != theirs && *next != ' ');
    differences.count() > 3
        && oddness::has_one_alphabet(reading)
        && !oddness::has_one_alphabet(other)
}

/// The samples of the rows, by group.
struct Voters(Vec<Vec<Vec<u8>>>);

impl Voters {
    fn elect(&self) -> Encoding {
        let text = self.0.concat().concat();
        let mut detector = EncodingDetector::new(Iso2022JpDetection::Deny);
        detector.feed(&text, true);
        let guess = match detector.guess(None, Utf8Detection::Deny) {
            // A few names look alike in both, and Excel never writes EUC-JP.
            it if it == EUC_JP && self.are_few() => Encoding(GBK),
            it => Encoding(it),
        };
        let mut best = self.best_western();
        let others = [guess].into_iter().chain(Encoding::REGIONAL);
        for other in others.filter(|it| !Encoding::WESTERN.contains(it)) {
            let reading = other.decode(&text);
            let is_turkish = other.0 == WINDOWS_1254
                && best == Encoding::WINDOWS_1252
                && reading.split(' ').any(oddness::looks_turkish);
            let wins = match self.compare(other, best) {
                Ordering::Greater => other == guess || oddness::has_one_alphabet(&reading),
                Ordering::Equal if is_turkish => true,
                Ordering::Equal => other == guess && unites(&reading, &best.decode(&text)),
                Ordering::Less => false,
            };
            if wins {
                best = other;
            }
        }
        best
    }

    fn are_few(&self) -> bool {
        self.0.iter().all(|rows| rows.len() < RELIABLE_ROWS)
    }

    /// Returns the western encoding in which the most rows look best.
    fn best_western(&self) -> Encoding {
        let objections = self.objections(Encoding::WESTERN, oddness::of_western_row);
        let best = Encoding::WESTERN.into_iter().zip(objections).min_by_key(|(_, it)| *it);
        best.map_or(Encoding::WINDOWS_1252, |(encoding, _)| encoding)
    }

    /// Returns `Greater` if more rows look better in the first encoding.
    fn compare(&self, first: Encoding, second: Encoding) -> Ordering {
        let [to_first, to_second] = self.objections([first, second], oddness::of_row);
        to_second.cmp(&to_first)
    }

    /// Counts, for each encoding and group, the rows that look better in another of the encodings.
    fn objections<const N: usize>(
        &self,
        encodings: [Encoding; N],
        oddness_of: fn(&str) -> usize,
    ) -> [[usize; 2]; N] {
        let mut counts = [[0; 2]; N];
        for (group, rows) in self.0.iter().enumerate() {
            for row in rows {
                let scores = encodings.map(|it| oddness_of(&it.decode(row)));
                for (count, score) in counts.iter_mut().zip(scores) {
                    count[group] += usize::from(scores.iter().any(|it| *it < score));
                }
            }
        }
        // An unknown column may be free text too, so one row breaks no tie.
        counts.map(|[known, other]| [known, other.max(1)])
    }
}
