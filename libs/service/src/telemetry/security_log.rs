//! The security log: one JSON line for each sign-in attempt and each audit record, for a SIEM.
//!
//! It does not use `tracing`, so neither the log's filter and format nor the traces apply to it.

use std::{
    fs::OpenOptions,
    io::{self, Write as _},
    os::unix::fs::OpenOptionsExt as _,
    path::PathBuf,
    str::FromStr,
};

use kernel::Time;
use serde_json::{Map, Value};

use super::metrics::Counter;

/// Where the security log is written.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SecurityLog {
    /// The standard output. The ordinary log uses the standard error.
    Stdout,
    /// The end of a file.
    File(PathBuf),
}

impl FromStr for SecurityLog {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        match text {
            "stdout" => Ok(Self::Stdout),
            path if path.starts_with('/') => Ok(Self::File(path.into())),
            _ => Err("it is neither stdout nor an absolute path"),
        }
    }
}

impl SecurityLog {
    /// Writes an event with the members of the object `attributes`. Those that are null or empty are left out.
    ///
    /// A failure is logged and counted. It never fails the caller, whose work is done already.
    pub fn write(&self, at: Time, event: &str, attributes: Value) {
        let mut line = Map::new();
        line.insert("timestamp".to_owned(), format!("{at:?}").into());
        line.insert("event.name".to_owned(), event.into());
        if let Value::Object(attributes) = attributes {
            line.extend(
                attributes.into_iter().filter(|(_, value)| !value.is_null() && value != ""),
            );
        }
        if let Err(error) = self.append(format!("{}\n", Value::Object(line)).as_bytes()) {
            tracing::error!(%error, event, "a line of the security log is lost");
            lost_lines().count(&[]);
        }
    }

    /// Writes a line with one call, so that the lines of several threads and processes do not mix.
    fn append(&self, line: &[u8]) -> io::Result<()> {
        match self {
            Self::Stdout => io::stdout().lock().write_all(line),
            // Opening it for each line follows a rotation, without a signal.
            Self::File(path) => {
                OpenOptions::new().create(true).append(true).mode(0o640).open(path)?.write_all(line)
            }
        }
    }
}

pub(super) fn lost_lines() -> Counter {
    Counter::new(
        "usher_security_log_lost_lines",
        "Lines of the security log that could not be written",
    )
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn a_file_gets_one_line_for_each_event_also_after_a_rotation() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("security.jsonl");
        let log: SecurityLog = path.to_str().unwrap().parse().unwrap();
        log.write(Time::default(), "first", json!({}));
        std::fs::rename(&path, folder.path().join("rotated")).unwrap();
        log.write(Time::default(), "second", json!({ "text": "a\nb", "empty": "", "none": null }));
        let text = std::fs::read_to_string(&path).unwrap();
        assert_eq!(text.lines().count(), 1);
        let expected =
            json!({ "timestamp": "1970-01-01T00:00:00Z", "event.name": "second", "text": "a\nb" });
        assert_eq!(serde_json::from_str::<Value>(&text).unwrap(), expected);
        assert!("security.jsonl".parse::<SecurityLog>().is_err());
    }
}
