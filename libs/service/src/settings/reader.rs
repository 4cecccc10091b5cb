//! Parses and validates settings, and collects all errors.

use std::{net::SocketAddr, str::FromStr};

use super::{ProcessKind, RawSettings, SETTINGS, Setting};

/// Reads the settings of one kind of process, and collects their errors.
pub(super) struct Reader<'a> {
    pub(super) raw: &'a RawSettings,
    pub(super) process_kind: ProcessKind,
    pub(super) wrong: Vec<String>,
}

/// One setting that is to be read.
pub(super) struct Entry<'r, 'a> {
    reader: &'r mut Reader<'a>,
    setting: &'static Setting,
}

impl Reader<'_> {
    /// The documentation of a setting.
    fn setting(name: &str) -> &'static Setting {
        let found = SETTINGS.iter().find(|setting| setting.name == name);
        found.unwrap_or_else(|| unreachable!("there is no setting {name}"))
    }

    /// Returns true if this kind of process reads the setting.
    pub(super) fn reads(&self, name: &str) -> bool {
        self.process_kind.reads(Self::setting(name))
    }

    /// Returns true if the setting has a value.
    pub(super) fn has(&self, name: &str) -> bool {
        self.raw.0.get(name).is_some_and(|found| !found.text.is_empty())
    }

    /// Returns true if an error about the setting was noted.
    pub(super) fn has_rejected(&self, name: &str) -> bool {
        let place = format!("{}: ", self.place(name));
        self.wrong.iter().any(|error| error.starts_with(&place))
    }

    /// Returns the place to name in an error: the variable, the flag, or the name with its file.
    pub(super) fn place(&self, name: &str) -> String {
        let variable = || format!("USHER_{}", name.to_uppercase());
        self.raw.0.get(name).map_or_else(variable, |found| found.place.clone())
    }

    /// Returns a warning for each setting that `usher up` ignores. One service ignores those of the others in silence,
    /// because they may share a file.
    pub(super) fn ignored_by_up(&self) -> Vec<String> {
        let is_up = self.process_kind == ProcessKind::AllInOne;
        let warning = |setting: &Setting| {
            let hint = setting.why_up_ignores().filter(|_| is_up && self.has(setting.name))?;
            Some(format!("{} has no effect on `usher up`: {hint}", self.place(setting.name)))
        };
        SETTINGS.iter().filter_map(warning).collect()
    }

    /// Notes every name that is no setting.
    pub(super) fn reject_unknown(&mut self) {
        for (name, found) in &self.raw.0 {
            if !SETTINGS.iter().any(|setting| setting.name == name) {
                self.wrong.push(format!("{}: there is no such setting", found.place));
            }
        }
    }

    /// Notes secrets that are still those of the example file, which everybody can read.
    pub(super) fn reject_examples(&mut self) {
        for setting in SETTINGS.iter().filter(|it| it.secret && self.process_kind.reads(it)) {
            let found = self.raw.0.get(setting.name);
            if let Some(found) = found.filter(|found| found.text.contains("change-me")) {
                let wrong = "replace `change-me`, which is the secret of the example file";
                self.wrong.push(format!("{}: {wrong}", found.place));
            }
        }
    }

    /// Notes a setting that is well formed but conflicts with the others.
    pub(super) fn reject(&mut self, name: &str) {
        let expected = Self::setting(name).expected;
        self.wrong.push(format!("{}: expected {expected}", self.place(name)));
    }

    /// Notes a required setting that has no value.
    pub(super) fn require(&mut self, name: &str) {
        if self.reads(name) && !self.has(name) {
            let expected = Self::setting(name).expected;
            self.wrong.push(format!("{}: missing; expected {expected}", self.place(name)));
        }
    }

    /// Reads one setting.
    pub(super) fn one<T>(&mut self, name: &str, read: impl FnOnce(Entry<'_, '_>) -> T) -> T {
        read(Entry { setting: Self::setting(name), reader: self })
    }
}

impl Entry<'_, '_> {
    /// Parses the value, or the default of the table.
    pub(super) fn parse<T, E>(self, parse: impl Fn(&str) -> Result<T, E>) -> T {
        let Setting { name, default, .. } = self.setting;
        let default = parse(default)
            .unwrap_or_else(|_| unreachable!("the default of {name} is of the expected form"));
        self.parse_or(parse, default)
    }

    /// Parses the value. Returns `None` if the setting has no value.
    pub(super) fn optional<T, E>(self, parse: impl Fn(&str) -> Result<T, E>) -> Option<T> {
        self.parse_or(|text| parse(text).map(Some), None)
    }

    /// Parses a value that must be there. `unset` stands for it in processes that do not read it.
    pub(super) fn needed<T, E>(self, parse: impl Fn(&str) -> Result<T, E>, unset: T) -> T {
        self.reader.require(self.setting.name);
        self.parse_or(parse, unset)
    }

    /// Parses the value, or returns a default that the table cannot hold.
    pub(super) fn parse_or<T, E>(self, parse: impl Fn(&str) -> Result<T, E>, default: T) -> T {
        let Self { reader, setting } = self;
        let found = reader.raw.0.get(setting.name).filter(|found| !found.text.is_empty());
        let (Some(found), true) = (found, reader.process_kind.reads(setting)) else {
            return default;
        };
        parse(&found.text).unwrap_or_else(|_| {
            // The value is not repeated: it may be a secret.
            reader.wrong.push(format!("{}: expected {}", found.place, setting.expected));
            default
        })
    }

    /// Parses a number within its bounds.
    pub(super) fn number<T: TryFrom<u64>>(self) -> T {
        let bounds = &self.setting.bounds;
        self.parse(|text| {
            let number = text.parse::<u64>().ok().filter(|number| bounds.contains(number));
            number.and_then(|number| T::try_from(number).ok()).ok_or(())
        })
    }

    /// Parses a listen address; the default has one of the process's two ports.
    pub(super) fn address(self, port: impl FnOnce((u16, u16)) -> u16) -> SocketAddr {
        let port = port(self.reader.process_kind.default_ports());
        self.parse_or(SocketAddr::from_str, SocketAddr::from(([127, 0, 0, 1], port)))
    }
}
