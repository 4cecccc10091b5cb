//! Acceptance tests: whole workflows of systems that Usher replaces, on real servers.

mod invitation_workflow;
mod registration;
mod school_invitations;
mod two_tiers;
