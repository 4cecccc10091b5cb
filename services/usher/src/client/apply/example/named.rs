//! The files of `usher up --example NAME`.
//!
//! Each begins with a comment. Its first line is the command, and the others say whom to sign in as and what to try.

use clap::ValueEnum;

/// The start of a named example's file. The name follows.
const HEADING: &str = "# usher up --example ";

/// A set-up file in `deploy/examples`.
#[derive(Clone, Copy, PartialEq, Eq, ValueEnum)]
pub(crate) enum NamedExample {
    /// Schools with approvers.
    Schools,
    /// A service with portals and subscribers.
    Portals,
    /// A holding with subsidiaries.
    Holding,
    /// Hospital trusts.
    Hospitals,
    /// Staff invitations.
    Staff,
    /// Software as a service, for independent customers.
    Saas,
}

impl NamedExample {
    pub(super) fn file(self) -> &'static str {
        match self {
            Self::Schools => include_str!("../../../../../../deploy/examples/schools.toml"),
            Self::Portals => include_str!("../../../../../../deploy/examples/portals.toml"),
            Self::Holding => include_str!("../../../../../../deploy/examples/holding.toml"),
            Self::Hospitals => include_str!("../../../../../../deploy/examples/hospitals.toml"),
            Self::Staff => include_str!("../../../../../../deploy/examples/staff.toml"),
            Self::Saas => include_str!("../../../../../../deploy/examples/saas.toml"),
        }
    }
}

/// Returns the name in a file's first line. The plain example has none.
pub(super) fn name_in(file: &str) -> Option<&str> {
    file.strip_prefix(HEADING)?.split_whitespace().next()
}

/// Prints the rest of a file's first comment.
pub(super) fn print_guide(file: &str) {
    for line in file.lines().skip(1).map_while(|line| line.strip_prefix('#')) {
        service::print_line(line.strip_prefix(' ').unwrap_or(line));
    }
}
