use kernel::Time;

/// The validity period of a membership.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Validity {
    pub valid_from: Option<Time>,
    pub expires_at: Option<Time>,
}

impl Validity {
    pub(crate) fn ends_after_beginning(&self) -> bool {
        self.valid_from.zip(self.expires_at).is_none_or(|(from, until)| until > from)
    }

    /// Returns true if this period begins earlier or ends later than another one. The past does not count.
    pub(crate) fn exceeds(&self, other: Self, now: Time) -> bool {
        let start = other.valid_from.filter(|from| *from > now);
        let is_earlier = start.is_some_and(|from| self.valid_from.is_none_or(|new| new < from));
        is_earlier || other.expires_at.is_some_and(|end| self.lasts_beyond(end))
    }

    pub(crate) fn lasts_beyond(&self, time: Time) -> bool {
        self.expires_at.is_none_or(|end| end > time)
    }

    /// Returns when the membership begins, if that is after `now`. Otherwise returns when it ends, even if
    /// that time is past.
    pub(crate) fn next_change(&self, now: Time) -> Option<Time> {
        self.valid_from.filter(|from| *from > now).or(self.expires_at)
    }
}
