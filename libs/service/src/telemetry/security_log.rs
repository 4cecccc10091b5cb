//! The security log: one JSON line for each sign-in attempt and each audit record, for a SIEM.
//!
//! It does not use `tracing`, so neither the log's filter and format nor the traces apply to it.

use std::{
    fs::{File, OpenOptions},
    io::{self, Write as _},
    os::{fd::AsFd as _, unix::fs::OpenOptionsExt as _},
    path::{Path, PathBuf},
    str::FromStr,
    sync::{Mutex, OnceLock, PoisonError},
};

use kernel::Time;
use serde_json::{Map, Value};

use super::metrics::Counter;

/// The standard output that the process was started with, once the security log has claimed it.
static STDOUT: OnceLock<Mutex<File>> = OnceLock::new();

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
            path if !path.starts_with('/') => Err("it is neither stdout nor an absolute path"),
            path if Path::new(path).parent().is_some_and(Path::is_dir) => {
                Ok(Self::File(path.into()))
            }
            _ => Err("its folder does not exist"),
        }
    }
}

impl SecurityLog {
    /// Keeps the standard output for the log, if it is written there. All that a server prints then goes to the
    /// standard error, such as the first owner's password.
    pub(super) fn claim_stdout(&self) -> io::Result<()> {
        if *self == Self::Stdout {
            let original = io::stdout().as_fd().try_clone_to_owned()?;
            STDOUT.get_or_init(|| Mutex::new(original.into()));
            rustix::stdio::dup2_stdout(io::stderr())?;
        }
        Ok(())
    }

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
            Self::Stdout => match STDOUT.get() {
                Some(claimed) => {
                    claimed.lock().unwrap_or_else(PoisonError::into_inner).write_all(line)
                }
                None => io::stdout().write_all(line),
            },
            // Opening it for each line follows a rotation, without a signal.
            Self::File(path) => {
                OpenOptions::new().create(true).append(true).mode(0o640).open(path)?.write_all(line)
            }
        }
    }
}

fn lost_lines() -> Counter {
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
        for wrong in ["security.jsonl", "/no/such/folder/security.jsonl"] {
            assert!(wrong.parse::<SecurityLog>().is_err(), "{wrong}");
        }
    }
}
