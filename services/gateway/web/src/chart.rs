use askama::Template;

/// A small bar chart with one figure above it. Its numbers are also in a table, for people who cannot see it.
#[derive(Template)]
#[template(path = "chart.html")]
pub struct Chart {
    pub title: String,
    pub figure: String,
    /// The colour of the bars: `done`, `wait` or `back`.
    pub tone: &'static str,
    /// The heading of the labels, and of each series of numbers. The second series is a part of the first.
    pub headings: Vec<String>,
    pub bars: Vec<Bar>,
}

/// A bar with a number for each series.
pub struct Bar {
    pub label: String,
    pub numbers: Vec<i32>,
}

/// The height of the highest bar, in the units of the picture.
const HEIGHT: i64 = 48;

impl Chart {
    /// Returns the height for a number. Each number above zero stays visible.
    fn height(&self, number: &i32) -> i64 {
        let highest =
            self.bars.iter().flat_map(|bar| &bar.numbers).max().copied().unwrap_or_default();
        match i64::from(*number) {
            ..=0 => 0,
            number => (number * HEIGHT / i64::from(highest)).max(2),
        }
    }
}
