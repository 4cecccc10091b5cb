use std::collections::BTreeSet;

use api::organisation::v1::AuditRecord;
use kernel::Uuid;

use super::super::{Loss, loss::Task, plan::Plan};
use crate::testing::Dice;

const ADA: Uuid = Uuid::from_u128(1);
const SCHOOL: Uuid = Uuid::from_u128(2);
const WIKI: Uuid = Uuid::from_u128(3);
const DIRECTORY: Uuid = Uuid::from_u128(4);

/// Reads `action target_kind;detail;…`. With the detail `scim`, the directory is the actor.
fn record(second: i64, text: &str) -> AuditRecord {
    let mut parts = text.split(';');
    let (action, kind) = parts.next().unwrap().split_once(' ').unwrap();
    AuditRecord {
        id: Uuid::from_u128(second.unsigned_abs().into()).to_string(),
        at: Some(prost_types::Timestamp { seconds: second, nanos: 0 }),
        actor_id: if text.ends_with(";scim") { DIRECTORY } else { Uuid::max() }.to_string(),
        action: action.to_owned(),
        organisation_id: SCHOOL.to_string(),
        target_kind: kind.to_owned(),
        target_id: if kind == "directory" { DIRECTORY } else { ADA }.to_string(),
        details: parts.map(str::to_owned).collect(),
        ..Default::default()
    }
}

fn fold(lost: &[AuditRecord], stored: &[AuditRecord]) -> Plan {
    let mut plan = Plan::default();
    plan.add_exported(&record(0, "directories.create directory"), false);
    lost.iter().for_each(|it| plan.add_exported(it, true));
    stored.iter().for_each(|it| plan.add_stored(it));
    plan
}

/// The rights of one person.
#[derive(Clone, Debug, Default)]
struct Person {
    roles: BTreeSet<(Option<Uuid>, &'static str)>,
    /// By staff, by the directory, and as a member.
    is_suspended: [bool; 3],
}

impl Person {
    /// Makes a random change, and returns its record.
    fn change(&mut self, dice: &mut Dice) -> String {
        let role = *dice.pick(&["a", "b", "c"]);
        let application = *dice.pick(&[None, Some(WIKI)]);
        let wiki = format!("application_access;application={WIKI}");
        let step = dice.roll(8);
        if step >= 2 && self.roles.is_empty() {
            self.roles.insert((None, role));
            self.is_suspended[2] = false;
            return format!("invitations.accept membership;roles={role}");
        }
        match step {
            0..=2 => {
                self.is_suspended[step] ^= true;
                let verb = if self.is_suspended[step] { "suspend" } else { "resume" };
                ["users.# user", "users.# user;scim", "members.# membership"][step]
                    .replace('#', verb)
            }
            3 => {
                self.roles.clear();
                "members.remove membership;roles=a".to_owned()
            }
            4 => {
                self.roles.retain(|it| it.0.is_none());
                format!("applications.withdraw_access {wiki}")
            }
            5 => {
                self.roles.retain(|it| it.0 != application);
                self.roles.insert((application, role));
                match application {
                    Some(_) => format!("applications.grant_access {wiki};roles={role}"),
                    None => format!("members.update membership;roles={role}"),
                }
            }
            _ => {
                self.roles.insert((application, role));
                let target = application.map_or("membership", |_| wiki.as_str());
                format!("access_requests.approve {target};roles={role}")
            }
        }
    }
}

#[test]
fn what_is_left_is_what_both_the_backup_and_the_end_have() {
    for seed in 0..500 {
        let dice = &mut Dice(seed);
        let mut person = Person::default();
        (0..dice.roll(12)).for_each(|_| drop(person.change(dice)));
        let backup = person.clone();
        let mut lost = Vec::new();
        for second in (1..).take(dice.roll(20)) {
            let done = record(second, &person.change(dice));
            let place =
                if done.target_kind == "user" { dice.roll(lost.len() + 1) } else { lost.len() };
            lost.insert(place, done);
            let refused = record(second, &person.clone().change(dice));
            lost.push(AuditRecord { refusal: "PERMISSION_MISSING".to_owned(), ..refused });
        }
        let rights = Loss::Rights { member: ADA, organisation: SCHOOL };
        let left = |plan: &Plan, of: &Person| {
            let entry = plan.standing(&rights);
            let roles = of.roles.iter().copied();
            BTreeSet::from_iter(
                roles.filter(|role| entry.is_none_or(|it| it.keeps(role.0, role.1))),
            )
        };
        let suspensions = [
            Loss::Suspension(ADA),
            Loss::Deactivation { user: ADA, directory: DIRECTORY },
            Loss::MemberSuspension { member: ADA, organisation: SCHOOL },
        ];
        let plan = fold(&lost, &[]);
        let mut restored = Person { roles: left(&plan, &backup), ..backup };
        assert_eq!(restored.roles, &backup.roles & &person.roles, "seed {seed}");
        for (index, loss) in suspensions.iter().enumerate() {
            restored.is_suspended[index] |= plan.standing(loss).is_some();
            let expected = backup.is_suspended[index] || person.is_suspended[index];
            assert_eq!(restored.is_suspended[index], expected, "seed {seed}: {loss}");
        }

        // Work goes on, and a second run undoes none of it.
        let stored =
            Vec::from_iter((100..106).map(|second| record(second, &restored.change(dice))));
        let plan = fold(&lost, &stored);
        assert_eq!(left(&plan, &restored), restored.roles, "seed {seed}");
        for (loss, is_suspended) in suspensions[..2].iter().zip(restored.is_suspended) {
            assert!(is_suspended || plan.standing(loss).is_none(), "seed {seed}: {loss}");
        }
    }
}

/// Each row has the lost records, those of the database after `|`, and the kinds of change that stand.
#[test]
fn each_history_leaves_the_changes_in_the_table() {
    let table = "\
        users.erase user => Erasure Suspension
        users.change_password user | users.change_password user => Password
        users.update user;field=must_change_password;field=factors => Password Factors
        users.update user;field=factors;recovery_code=ADA => RecoveryCode
        users.update user;field=identity_unlinked;linked_identity=ADA => LinkedIdentity
        users.update user;field=identity_linked;linked_identity=ADA =>
        social_providers.create social_provider => NewSocialProvider
        social_providers.create social_provider, social_providers.delete social_provider => SocialProviderDeletion
        users.change_email user;field=email => Address
        users.update user;field=locale =>
        users.suspend user | users.resume user;reason=full_sync => Suspension
        users.suspend user;scim, users.resume user => Deactivation Provisioning
        users.suspend user;scim, directories.delete directory, users.resume user => DirectoryDeletion Provisioning
        directories.update directory;field=scim_tokens_revoked, directories.update directory;field=scim_token => ScimTokens Secret
        service_accounts.rotate_secret service_account | service_accounts.rotate_secret service_account =>
        service_accounts.set_workload service_account => Settings
        service_accounts.set_scopes service_account;removed_scopes=a b, service_accounts.set_scopes service_account;added_scopes=a => Scope
        members.suspend invitation;state=revoked, members.remove access_request => Revocation
        members.suspend membership, members.remove membership, members.restore membership;roles=a => MemberSuspension Rights
        members.update membership;changed=expires_at;roles=a => Rights Validity
        members.update membership;changed=attributes => Settings
        organisations.archive organisation, organisations.restore organisation =>
        organisations.suspend organisation, organisations.resume organisation => RootResumption
        organisations.resume organisation, organisations.suspend organisation => RootSuspension
        group_mappings.delete group_mapping, group_mappings.undo group_mapping => Settings
        groups.update group;added=0;removed=1;scim => Provisioning
        groups.update group;removed_ids=ADA => GroupMember
        groups.update group;removed_ids=ADA | groups.update group;added=99 =>
        roles.update role;applies_below=false => Settings
        invitations.resend invitation => Secret
        invitations.renew invitation => Secret
        service_accounts.disable service_account;reason=full_sync => Settings
        service_accounts.disable service_account, service_accounts.enable service_account;reason=full_sync => Disabling
        users.update user;field=directory_id => PasswordRemoval DirectoryLink
        users.update user;field=has_password => PasswordRemoval
        invitations.decline invitation | invitations.reissue invitation =>
        members.create membership;roles=a =>
        directories.create directory => NewDirectory
        directories.create directory, directories.delete directory => DirectoryDeletion
        invitations.replace_owner invitation;state=revoked => Revocation Replacement
        invitations.take_over invitation => Settings
        access_requests.withdraw access_request => AccessRequest
        access_requests.reject access_request, access_requests.reopen access_request =>
        templates.update template, senders.delete sender => Emails
        suppressions.create suppression, suppressions.lift suppression;suppression_reason=bounced => Suppression LiftedSuppressions
        suppressions.create suppression, suppressions.lift suppression;suppression_reason=manual => LiftedSuppressions
        suppressions.create suppression;suppression_reason=complained;delivery=ADA => Recipient
        suppressions.create suppression;suppression_reason=unsubscribed;delivery=ADA => Unsubscribe
        suppressions.create suppression;suppression_reason=bounced;delivery=ADA | suppressions.lift suppression;suppression_reason=bounced;delivery=ADA =>
        members.transfer membership => Unknown";
    for row in table.replace("ADA", &ADA.to_string()).lines() {
        let (history, expected) = row.split_once(" =>").unwrap();
        let (lost, stored) = history.split_once('|').unwrap_or((history, ""));
        let records = |from: i64, texts: &str| {
            let numbered = (from..).zip(texts.split_terminator(','));
            Vec::from_iter(numbered.map(|(second, text)| record(second, text.trim())))
        };
        let plan = fold(&records(1, lost), &records(100, stored));
        let standing = plan.entries.keys().filter(|it| plan.standing(it).is_some());
        let names = Vec::from_iter(standing.map(|it| format!("{it:?}").replace("Task(", "")));
        let kinds = Vec::from_iter(names.iter().filter_map(|it| it.split(['(', ' ', ',']).next()));
        assert_eq!(kinds.join(" "), expected.trim(), "{row}");
    }
}

#[test]
fn a_late_record_counts_only_if_the_backup_has_no_later_one() {
    for (resumed_at, stands) in [(1, true), (3, false)] {
        let late = AuditRecord { id: Uuid::max().to_string(), ..record(2, "users.suspend user") };
        let plan = fold(&[late], &[record(resumed_at, "users.resume user")]);
        assert_eq!(plan.standing(&Loss::Suspension(ADA)).is_some(), stands);
    }
}

#[test]
fn only_an_unfinished_deletion_of_a_role_is_a_task() {
    let holder = record(1, &format!("roles.delete membership;role={ADA};removed_roles=a"));
    let standing = |plan: Plan| {
        Vec::from_iter(plan.entries.keys().filter(|loss| plan.standing(loss).is_some()).cloned())
    };
    let unfinished = fold(std::slice::from_ref(&holder), &[]);
    assert_eq!(standing(unfinished), [Loss::Task(Task::RoleReplacement, ADA)]);
    let finished = fold(&[holder, record(2, "roles.delete role;key=a;replacement=b")], &[]);
    assert_eq!(standing(finished), [Loss::RoleDeletion(ADA)]);
}
