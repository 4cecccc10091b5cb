//! The steps with which a root sets up its own directory. They follow from what is stored, so anybody can resume them.

use api::{
    identity::v1::{
        Directory, DomainProof, DomainProofState as State, GetScimStatusRequest,
        ListDirectoriesRequest, ListVouchableAccountsRequest,
    },
    organisation::v1::{
        CountMembersAtDomainsRequest, DirectoryJoining, GetDirectoryJoiningRequest,
        ListGroupMappingsRequest,
    },
};
use askama::Template;
use gateway_web::{http::clients::Gateway, translate};
use service::Auth;
use tonic::{Code, Response, Status};

use crate::tabs::Tabs;

#[derive(Default, Template)]
#[template(path = "directory/checklist.html")]
pub(super) struct Checklist {
    directory: Directory,
    is_staff: bool,
    /// For a draft: the number of members at its domains.
    member_count: i32,
    /// For a draft: the root's active directory that has one of its domains.
    replaced: Option<Directory>,
    /// True if an account at its domains still waits for its holder, or for a decision.
    has_unbound: bool,
    has_token: bool,
    has_mapping: bool,
    joining: DirectoryJoining,
}

impl Checklist {
    pub(super) async fn read(
        gateway: &Gateway,
        person: &Auth,
        tabs: &Tabs,
        directory: Directory,
        has_conflicts: bool,
    ) -> Result<Self, Status> {
        let mut list = Self { directory, is_staff: tabs.is_platform_owner, ..Self::default() };
        if list.directory.is_draft {
            list.read_activation(gateway, person).await?;
        } else {
            list.read_later_steps(gateway, person).await?;
            list.has_unbound |= has_conflicts;
        }
        Ok(list)
    }

    async fn read_activation(&mut self, gateway: &Gateway, person: &Auth) -> Result<(), Status> {
        let Directory { root_id, domains, .. } = &self.directory;
        let members = CountMembersAtDomainsRequest {
            organisation_id: root_id.clone(),
            domains: domains.clone(),
        };
        let others = ListDirectoriesRequest { root_id: root_id.clone(), ..Default::default() };
        let mut memberships = gateway.memberships(person.clone());
        let mut directories = gateway.directories(person.clone());
        let (members, others) = tokio::try_join!(
            memberships.count_members_at_domains(members),
            directories.list_directories(others)
        )?;
        let is_shared = |proof: &DomainProof| proof.is_in_use && domains.contains(&proof.domain);
        let mut others = others.into_inner().directories.into_iter();
        self.replaced = others.find(|other| other.domain_proofs.iter().any(is_shared));
        self.member_count = members.into_inner().member_count;
        Ok(())
    }

    async fn read_later_steps(&mut self, gateway: &Gateway, person: &Auth) -> Result<(), Status> {
        let id = || self.directory.id.clone();
        let unbound = ListVouchableAccountsRequest {
            directory_id: id(),
            page_size: 100,
            ..Default::default()
        };
        let mapped =
            ListGroupMappingsRequest { directory_id: id(), page_size: 1, ..Default::default() };
        let mut directories = gateway.directories(person.clone());
        let mut scim = gateway.scim(person.clone());
        let mut mappings = gateway.group_mappings(person.clone());
        let mut links = gateway.join_links(person.clone());
        let (unbound, status, mapped, joining) = tokio::join!(
            directories.list_vouchable_accounts(unbound),
            scim.get_scim_status(GetScimStatusRequest { directory_id: id() }),
            mappings.list_group_mappings(mapped),
            links.get_directory_joining(GetDirectoryJoiningRequest { directory_id: id() }),
        );
        let unbound = unbound?.into_inner();
        self.has_unbound = !unbound.accounts.is_empty() || !unbound.next_page_token.is_empty();
        self.has_token = !status?.into_inner().tokens.is_empty();
        self.has_mapping = !or_nothing_yet(mapped)?.group_mappings.is_empty();
        self.joining = or_nothing_yet(joining)?.joining.unwrap_or_default();
        Ok(())
    }

    fn path(&self) -> String {
        format!("/platform/directories/{}", self.directory.id)
    }

    /// Returns for each step whether it is done.
    fn steps_done(&self) -> [bool; 9] {
        let is_active = !self.directory.is_draft;
        let has_values = !self.directory.issuer.is_empty();
        [
            self.open_proofs().is_empty(),
            has_values,
            has_values,
            is_active || self.directory.has_passed_trial,
            is_active,
            is_active && !self.has_unbound,
            !self.joining.organisation_id.is_empty() && self.joining.obstacle.is_empty(),
            self.has_token,
            self.has_mapping,
        ]
    }

    fn can_try(&self) -> bool {
        !self.directory.issuer.is_empty() && self.open_proofs().is_empty()
    }

    /// Returns the proofs that still need a step.
    fn open_proofs(&self) -> Vec<&DomainProof> {
        let is_open = |proof: &&DomainProof| {
            !matches!(proof.state(), State::Proved | State::Confirmed)
                || !(self.directory.is_draft || proof.is_in_use)
        };
        self.directory.domain_proofs.iter().filter(is_open).collect()
    }
}

/// The organisation service learns of a directory a moment after its activation, and refuses its managers until then.
fn or_nothing_yet<T: Default>(answer: Result<Response<T>, Status>) -> Result<T, Status> {
    match answer {
        Err(status) if status.code() == Code::PermissionDenied => Ok(T::default()),
        answer => answer.map(Response::into_inner),
    }
}

fn state_in_words(proof: &DomainProof) -> String {
    translate(match proof.state() {
        State::NeedsStaff => "domain-proof.needs-staff",
        State::Missing => "domain-proof.missing",
        State::Pending | State::Proved | State::Confirmed | State::Unspecified => {
            "domain-proof.pending"
        }
    })
}

/// Returns the mark of a directory whose domain waits for staff, or has lost its record.
pub(in crate::platform) fn domain_trouble(directory: &Directory) -> Option<String> {
    directory.domain_proofs.iter().find_map(|proof| match proof.state() {
        State::NeedsStaff => Some(translate("domain-proof.needs-staff-mark")),
        State::Missing => Some(translate("domain-proof.missing-mark")),
        _ => None,
    })
}
