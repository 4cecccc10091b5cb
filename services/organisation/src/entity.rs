//! The tables, with the queries that several use cases share.
//!
//! The folders only sort the files: queries join tables of all areas, and every table is `entity::NAME`.

mod applications {
    pub(crate) mod application;
    pub(crate) mod application_access;
    pub(crate) mod applies_below;
    pub(crate) mod booking;
    pub(crate) mod callback_rotation;
    pub(crate) mod removed_application;
}

mod data_care {
    pub(crate) mod imported_membership;
    pub(crate) mod imported_role;
    pub(crate) mod orphaned_account;
    pub(crate) mod pruned_locale;
    pub(crate) mod repair;
    pub(crate) mod root_deletion;
}

mod directory_groups {
    pub(crate) mod directory;
    pub(crate) mod directory_loss;
    pub(crate) mod group;
    pub(crate) mod group_mapping;
    pub(crate) mod group_mapping_change;
    pub(crate) mod group_member;
    pub(crate) mod group_queue;
    pub(crate) mod mapped_application;
    pub(crate) mod ownerless_root;
}

mod history {
    pub(crate) mod audit_chain;
    pub(crate) mod audit_fact;
    pub(crate) mod audit_record;
    pub(crate) mod fact;
}

mod invitations {
    pub(crate) mod invitation;
    pub(crate) mod invitation_import;
    pub(crate) mod invitation_import_row;
    pub(crate) mod invitation_word;
    pub(crate) mod join_link;
    pub(crate) mod settlement_queue;
}

mod members {
    pub(crate) mod former_mailbox;
    pub(crate) mod former_subject;
    pub(crate) mod lapsed_membership;
    pub(crate) mod last_name;
    pub(crate) mod membership;
    pub(crate) mod membership_role;
    pub(crate) mod people_count;
    pub(crate) mod person;
    pub(crate) mod reach;
    pub(crate) mod removal;
    pub(crate) mod role;
}

mod outbound {
    pub(crate) mod change_webhook;
    pub(crate) mod feed_entry;
    pub(crate) mod feed_queue;
    pub(crate) mod mail_progress;
    pub(crate) mod queued_mail;
}

mod requests_and_reviews {
    pub(crate) mod access_request;
    pub(crate) mod access_review;
    pub(crate) mod access_review_item;
    pub(crate) mod access_review_omission;
}

mod tree {
    pub(crate) mod ancestor;
    pub(crate) mod logo;
    pub(crate) mod onboarding;
    pub(crate) mod organisation;
    pub(crate) mod sign_in_policy;
}

pub(crate) use self::{
    applications::*, data_care::*, directory_groups::*, history::*, invitations::*, members::*,
    outbound::*, requests_and_reviews::*, tree::*,
};
