use kernel::{Duration, EmailAddress, Fields, MailDomain, Malformed, Uuid};

/// Allowed email domains of one organisation or join link.
const MAX_DOMAINS: usize = 50;

/// The fields of an invitation that an organisation can require.
pub(crate) const REQUIRABLE_FIELDS: [&str; 4] = ["first_name", "last_name", "institution", "role"];

/// The settings of one organisation for invitations to it and below it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct NodePolicy {
    pub root: Uuid,
    /// The allowed email domains. An empty list allows all.
    pub allowed_domains: Vec<String>,
    pub approval_required: bool,
    pub reply_to_inviter: bool,
    /// Some of [`REQUIRABLE_FIELDS`].
    pub required_fields: Vec<String>,
    /// True if an address that has an account is refused. `None` inherits the setting.
    pub refuses_accounts: Option<bool>,
    /// The time for which links work. `None` inherits it.
    pub life: Option<Duration>,
    /// The application of invitations that name none. `None` inherits it.
    pub default_application: Option<Uuid>,
}

/// The rules for invitations to an organisation: its own settings and those of all organisations above it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct InvitationPolicy {
    nodes: Vec<NodePolicy>,
    refuses_password_accounts: bool,
}

impl InvitationPolicy {
    /// Combines the settings of an organisation and of those above it, the nearest first.
    pub(crate) fn of(nodes: impl IntoIterator<Item = NodePolicy>) -> Self {
        Self { nodes: nodes.into_iter().collect(), refuses_password_accounts: false }
    }

    /// Returns the root of the organisation, which is the nil UUID for the platform.
    pub(crate) fn root(&self) -> Uuid {
        self.nodes.first().map(|node| node.root).unwrap_or_default()
    }

    /// Refuses password accounts: a new person's address must be at the domain of a directory.
    pub(crate) fn only_for_directories(self) -> Self {
        Self { refuses_password_accounts: true, ..self }
    }

    /// Returns true if only people of a directory can be invited or added.
    pub(crate) fn refuses_password_accounts(&self) -> bool {
        self.refuses_password_accounts
    }

    /// Returns the email domain of an address if it is not allowed.
    ///
    /// Every list must contain the domain, so that no organisation can allow more than those above it. A
    /// domain does not include its subdomains.
    pub(crate) fn refused_domain<'a>(&self, email: &'a EmailAddress) -> Option<&'a str> {
        let domain = email.as_str().rsplit('@').next().unwrap_or_default();
        self.allowed_domains().filter(|allowed| !allowed.contains(&domain)).map(|_| domain)
    }

    /// Returns the email domains that every organisation allows. `None` means that all domains are allowed.
    pub(crate) fn allowed_domains(&self) -> Option<Vec<&str>> {
        let mut lists =
            self.nodes.iter().map(|node| &node.allowed_domains).filter(|list| !list.is_empty());
        let nearest = lists.next()?;
        let others: Vec<_> = lists.collect();
        let common = nearest.iter().filter(|domain| others.iter().all(|it| it.contains(domain)));
        Some(common.map(String::as_str).collect())
    }

    /// Returns true if an acceptance needs an approval. One organisation that requires it is enough.
    pub(crate) fn approval_required(&self) -> bool {
        self.nodes.iter().any(|node| node.approval_required)
    }

    /// Returns true if replies to invitation emails go to the inviter. One organisation that wants it is enough.
    pub(crate) fn reply_to_inviter(&self) -> bool {
        self.nodes.iter().any(|node| node.reply_to_inviter)
    }

    /// Returns the fields that an invitation must have. One organisation that requires a field is enough.
    pub(crate) fn required_fields(&self) -> impl Iterator<Item = &'static str> {
        let required = || self.nodes.iter().flat_map(|node| &node.required_fields);
        REQUIRABLE_FIELDS.into_iter().filter(move |field| required().any(|it| it == field))
    }

    /// Returns true if an address that has an account is refused. The nearest setting decides.
    pub(crate) fn refuses_accounts(&self) -> bool {
        self.nodes.iter().find_map(|node| node.refuses_accounts).unwrap_or(false)
    }

    /// Returns the time for which links work, if an organisation sets it. The nearest setting decides.
    pub(crate) fn life(&self) -> Option<Duration> {
        self.nodes.iter().find_map(|node| node.life)
    }

    /// Returns the application of invitations that name none. The nearest setting decides.
    pub(crate) fn default_application(&self) -> Option<Uuid> {
        self.nodes.iter().find_map(|node| node.default_application)
    }
}

/// Reads a list of allowed domains. Returns them normalised and separated by spaces, as the database stores them.
pub(crate) fn read_domains(fields: &mut Fields, path: &str, texts: &[String]) -> Option<String> {
    if texts.len() > MAX_DOMAINS {
        fields.reject(path, Malformed("at most 50 email domains"));
        return None;
    }
    let read = |(index, text): (usize, &String)| {
        fields.read(format!("{path}[{index}]"), MailDomain::parse(text))
    };
    let domains: Vec<_> = texts.iter().enumerate().map(read).collect();
    let mut domains: Vec<_> = domains.into_iter().collect::<Option<_>>()?;
    domains.sort();
    domains.dedup();
    let texts: Vec<_> = domains.iter().map(MailDomain::as_str).collect();
    Some(texts.join(" "))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn allowing(domains: &[&str]) -> NodePolicy {
        let allowed_domains = domains.iter().map(|&it| it.to_owned()).collect();
        NodePolicy { allowed_domains, ..NodePolicy::default() }
    }

    #[test]
    fn t07_every_list_in_the_chain_must_contain_the_domain() {
        let policy = InvitationPolicy::of([
            allowing(&["a.example", "b.example"]),
            allowing(&[]),
            allowing(&["b.example", "c.example"]),
        ]);
        let refused = |email: &str| {
            let email = EmailAddress::parse(email).unwrap();
            policy.refused_domain(&email).map(str::to_owned)
        };
        assert_eq!(refused("ada@B.example"), None);
        for bad in ["a.example", "c.example", "x.b.example", "xb.example", "b.example.com"] {
            assert_eq!(refused(&format!("b.example@{bad}")).as_deref(), Some(bad));
        }
    }

    #[test]
    fn policies_of_the_organisations_above_are_combined() {
        let silent = NodePolicy::default();
        let strict = NodePolicy {
            approval_required: true,
            refuses_accounts: Some(true),
            ..NodePolicy::default()
        };
        let mild = NodePolicy { refuses_accounts: Some(false), ..NodePolicy::default() };
        let policy = InvitationPolicy::of([silent, mild, strict.clone()]);
        assert!(policy.approval_required() && !policy.refuses_accounts());
        assert!(InvitationPolicy::of([strict]).refuses_accounts());
    }
}
