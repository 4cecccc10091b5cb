//! The steps of the table. They use the service's entry points: RPCs, consumers, timers and the importer.

use std::collections::BTreeMap;

use anyhow::{Result, bail};
use api::{
    identity::v1::{
        PlatformOwnerCreated, ServiceAccountChange, ServiceAccountChanged, UserChange, UserStatus,
    },
    organisation::v1::*,
};
use kernel::{Duration, Time, Uuid};
use prost_types::FieldMask;
use sea_orm::ConnectionTrait as _;

use crate::{
    Importer,
    applications::tests::{self as applications, inherited::mark},
    consumers::{platform_owner_created, remote_audit},
    data_care::copies::users::{self, Trigger},
    directory_groups::groups::tests as groups,
    entity::{onboarding, organisation::PLATFORM},
    invitations::{emails::remind::remind, expire::expire, tests as invitations},
    members::memberships::begin_and_end::begin_and_end,
    requests_and_reviews::access_requests::remind_and_expire::remind_and_expire,
    shared_rules::consequences::deferred,
    testing::{Account, TestService},
    tests::attributes::pairs,
};

/// Makes a request whose other fields have their defaults.
macro_rules! request {
    ($name:ident { $($fields:tt)* }) => { $name { $($fields)*, ..Default::default() } };
}

/// The root `trust` with a `school` and the application `wiki`, which has an access webhook.
///
/// `ada` is a user of the trust. Unless a step says otherwise, `owner` does it to her, at the school.
pub(super) struct Scene<'a> {
    pub fixture: &'a TestService,
    pub member: Account,
    owner: Account,
    /// Each identifier with its name in the table.
    names: Vec<(String, String)>,
    start: Time,
}

impl<'a> Scene<'a> {
    pub(super) async fn new(fixture: &'a TestService, number: usize) -> Self {
        let owner = fixture.operator();
        let trust = fixture.organisation(&owner, &format!("Trust {number}"), "").await;
        let school = fixture.organisation(&owner, "School", &trust).await;
        let member = fixture.member(&format!("ada{number}@example.com"), &trust, &["user"]).await;
        let request = CreateApplicationRequest {
            callback_hosts: vec!["wiki.example.com".to_owned()],
            access_url: "https://wiki.example.com/access".to_owned(),
            ..applications::new(&trust)
        };
        let wiki = owner.applications().create_application(request).await.unwrap().into_inner();
        let wiki = wiki.application.unwrap().id;
        applications::add_role(fixture, &wiki, "editor", true).await;

        let mut scene = Self { fixture, member, owner, names: Vec::new(), start: fixture.now() };
        scene.name("platform", PLATFORM);
        scene.name("operator", Uuid::max());
        scene.name("owner", scene.owner.id);
        scene.name("ada", scene.member.id);
        scene.name("trust", trust);
        scene.name("school", school);
        scene.name("wiki", wiki);
        scene.name("tomorrow", (scene.start + Duration::days(1)).date_naive());
        scene
    }

    /// Replaces identifiers by their names, and those without one by `other`.
    pub(super) fn with_names(&self, text: &str) -> String {
        let text =
            self.names.iter().fold(text.to_owned(), |text, (id, name)| text.replace(id, name));
        let words = text.split([' ', ',', '=', '(', ')']);
        let ids = words.filter(|word| word.parse::<Uuid>().is_ok());
        ids.fold(text.clone(), |text, id| text.replace(id, "other"))
    }

    /// Takes the scene's rows off the timers, which would handle them in a later scene.
    pub(super) async fn finish(self) {
        let sql = "UPDATE invitations SET state = 'revoked' WHERE state = 'pending';
            DELETE FROM group_queue;
            DELETE FROM settlement_queue;
            UPDATE access_requests SET next_change_at = NULL WHERE next_change_at IS NOT NULL;
            UPDATE memberships SET next_change_at = NULL WHERE next_change_at IS NOT NULL";
        self.fixture.service.database.write().execute_unprepared(sql).await.unwrap();
    }

    pub(super) async fn run(&mut self, step: &str) -> Result<()> {
        let fixture = self.fixture;
        let service = &fixture.service;
        match Vec::from_iter(step.split(' '))[..] {
            ["nothing"] => {}
            ["wait", hours, "hours"] => {
                fixture.pass(Duration::hours(hours.parse()?));
                self.owner = fixture.renew(&self.owner);
                self.member = fixture.renew(&self.member);
            }
            ["timer", "memberships"] => while begin_and_end(service).await? {},
            ["timer", "requests"] => while remind_and_expire(service).await? {},
            ["timer", "reminders"] => while remind(service).await? {},
            ["timer", "settlements"] => while deferred::settle(service).await? {},
            ["timer", "expiry"] => while expire(service).await? {},
            ["import", role] => self.import(role, Time::UNIX_EPOCH).await?,
            ["import", role, "with", "newer", "account"] => {
                self.import(role, fixture.now()).await?
            }
            ["import", role, "with", "only", attribute] => {
                let roles = vec![role.to_owned()];
                let attributes = pairs(attribute);
                let line = transfer::Membership { roles, attributes, ..Default::default() };
                self.import_membership(line, Time::UNIX_EPOCH).await?;
            }
            ["account", ref words @ ..] => self.change_account(words).await?,
            ["directory", ref words @ ..] => self.change_directory(words).await?,
            ["organisation", ref words @ ..] => self.change_organisation(words).await?,
            ["role", ref words @ ..] => self.change_role(words).await?,
            ["wiki", ref words @ ..] => self.change_wiki(words).await?,
            ref words @ ["invite" | "accept" | "ask" | "approve", ..] => self.offer(words).await?,
            ref words => self.change_membership(words).await?,
        }
        Ok(())
    }

    async fn change_membership(&self, words: &[&str]) -> Result<()> {
        let organisation_id = self.place(words);
        let user_id = self.member.id.to_string();
        let tomorrow = api::timestamp(self.start + Duration::days(1));
        let valid_from = words.ends_with(&["from", "tomorrow"]).then_some(tomorrow);
        let expires_at = match *words {
            [.., "until", "tomorrow"] => Some(tomorrow),
            [.., "for", hours, "hours"] => {
                Some(api::timestamp(self.start + Duration::hours(hours.parse()?)))
            }
            _ => None,
        };
        let attributes = pairs(&words.join(" "));
        let by = if words[0] == "leave" { &self.member } else { &self.owner };
        let mut client = by.memberships();
        match *words {
            ["add", role, ..] => {
                let request = request!(CreateMembershipRequest {
                    organisation_id,
                    user_id,
                    roles: vec![role.to_owned()],
                    valid_from,
                    expires_at,
                    attributes,
                    is_service_account: self.member.email.is_empty()
                });
                client.create_membership(request).await?;
            }
            ["set", field, value, ..] => {
                let roles = Vec::from_iter((field == "roles").then(|| value.to_owned()));
                let membership = request!(Membership {
                    organisation_id,
                    user_id,
                    roles,
                    valid_from,
                    expires_at,
                    attributes
                });
                let membership = Some(membership);
                let update_mask = mask(field);
                let request = request!(UpdateMembershipRequest { membership, update_mask });
                client.update_membership(request).await?;
            }
            ["suspend", ..] => {
                let request = request!(SuspendMembershipRequest { organisation_id, user_id });
                client.suspend_membership(request).await?;
            }
            ["resume"] => {
                let request = request!(ResumeMembershipRequest { organisation_id, user_id });
                client.resume_membership(request).await?;
            }
            ["remove", "all"] => {
                client.remove_all_memberships(RemoveAllMembershipsRequest { user_id }).await?;
            }
            ["remove" | "leave", ..] => {
                let recursive = words.contains(&"recursively");
                let request =
                    request!(RemoveMembershipRequest { organisation_id, user_id, recursive });
                client.remove_membership(request).await?;
            }
            ["move"] => {
                let new_organisation_id = organisation_id;
                let request = request!(MoveMembershipRequest {
                    organisation_id: self.id("trust"),
                    user_id,
                    new_organisation_id
                });
                client.move_membership(request).await?;
            }
            ["restore"] => {
                let request = request!(RestoreMembershipRequest { organisation_id, user_id });
                client.restore_membership(request).await?;
            }
            _ => bail!("unknown step"),
        }
        Ok(())
    }

    async fn offer(&mut self, words: &[&str]) -> Result<()> {
        let organisation_id = self.place(words);
        match *words {
            ["invite", role, ..] => {
                let offer = |it: &mut Invitation| {
                    it.roles = vec![role.to_owned()];
                    if words.ends_with(&["for", "a", "week"]) {
                        it.membership_expires_at =
                            Some(api::timestamp(self.start + Duration::days(7)));
                    }
                    if let [.., "with", role] = *words {
                        it.application_id = self.id("wiki");
                        it.callback_url = "https://wiki.example.com/invitations".to_owned();
                        it.application_roles = vec![role.to_owned()];
                    }
                };
                let email = &self.member.email;
                let invited = invitations::invite_with(&self.owner, &organisation_id, email, offer);
                let id = invited.await?.id;
                self.name("invitation", id);
            }
            ["accept"] => {
                let accepted = invitations::accept(&self.member, &self.id("invitation")).await?;
                if !accepted.access_request_id.is_empty() {
                    self.name("join-request", accepted.access_request_id);
                }
            }
            ["ask", role, ..] => {
                let is_for_wiki = words.ends_with(&["in", "wiki"]);
                let request = request!(CreateAccessRequestRequest {
                    organisation_id,
                    role: role.to_owned(),
                    application_id: if is_for_wiki { self.id("wiki") } else { String::new() }
                });
                let asked = self.member.access_requests().create_access_request(request).await?;
                self.name(
                    &format!("{role}-request"),
                    asked.into_inner().access_request.unwrap().id,
                );
            }
            ["approve", name] => {
                // An inviter cannot approve their own invitation.
                let request = request!(ApproveAccessRequestRequest { id: self.id(name) });
                let head = self.fixture.person("head@example.com");
                let by = if name == "join-request" { &head } else { &self.owner };
                by.access_requests().approve_access_request(request).await?;
            }
            _ => bail!("unknown step"),
        }
        Ok(())
    }

    async fn change_wiki(&self, words: &[&str]) -> Result<()> {
        let id = self.id("wiki");
        let mut client = self.owner.applications();
        match *words {
            ["grant", role, ..] => {
                let request = applications::grant(&id, &self.place(words), &self.member, &[role]);
                client.grant_application_access(request).await?;
            }
            ["withdraw", ..] => {
                let request = request!(WithdrawApplicationAccessRequest {
                    application_id: id,
                    organisation_id: self.place(words),
                    user_id: self.member.id.to_string()
                });
                client.withdraw_application_access(request).await?;
            }
            ["name", key] => {
                let attribute_keys = vec![key.to_owned()];
                let application = Some(request!(Application { id, attribute_keys }));
                let update_mask = mask("attribute_keys");
                let request = request!(UpdateApplicationRequest { application, update_mask });
                client.update_application(request).await?;
            }
            ["open"] => {
                let application = Some(request!(Application { id, open: true }));
                let update_mask = mask("open");
                let request = request!(UpdateApplicationRequest { application, update_mask });
                client.update_application(request).await?;
            }
            ["remove"] => {
                client.remove_application(request!(RemoveApplicationRequest { id })).await?;
            }
            _ => bail!("unknown step"),
        }
        Ok(())
    }

    async fn change_role(&mut self, words: &[&str]) -> Result<()> {
        let mut client = self.owner.roles();
        match *words {
            ["create", key, "in", owner] => {
                let mut request = request!(CreateRoleRequest { key: key.to_owned() });
                if owner == "wiki" {
                    request.application_id = self.id(owner);
                } else {
                    request.organisation_id = self.id(owner);
                    request.permissions = vec!["organisations.read".to_owned()];
                }
                self.name("role", client.create_role(request).await?.into_inner().role.unwrap().id);
            }
            ["permit", permission] => {
                let permissions = vec![permission.to_owned()];
                let role = Some(request!(Role { id: self.id("role"), permissions }));
                let update_mask = mask("permissions");
                client.update_role(request!(UpdateRoleRequest { role, update_mask })).await?;
            }
            [verb @ ("mark" | "unmark")] => {
                assert_eq!(mark(&self.owner, &self.id("role"), verb == "mark").await, "OK");
            }
            ["delete"] | ["replace", "by", _] => {
                let replacement = words.get(2).copied().unwrap_or_default().to_owned();
                let request = request!(DeleteRoleRequest { id: self.id("role"), replacement });
                client.delete_role(request).await?;
            }
            _ => bail!("unknown step"),
        }
        Ok(())
    }

    async fn change_organisation(&mut self, words: &[&str]) -> Result<()> {
        let fixture = self.fixture;
        let id = self.id("school");
        let display_name = format!("Root {id}");
        let mut client = self.owner.organisations();
        match *words {
            ["found"] => {
                let root = fixture.organisation(&self.owner, &display_name, "").await;
                self.name("new-root", root);
            }
            ["create"] => self.name("class", fixture.organisation(&self.owner, "Class", &id).await),
            ["import", "two"] => {
                let mut importer = self.importer().await?;
                for name in ["class", "club"] {
                    self.name(name, fixture.service.clock.new_id());
                    let line = transfer::Organisation {
                        id: self.id(name),
                        parent: id.clone(),
                        display_name: name.to_owned(),
                        ..Default::default()
                    };
                    importer.organisation(&line, &mut Vec::new()).await?;
                }
                importer.finish().await?;
            }
            ["onboard"] => {
                let billing = fixture.account("billing", onboarding::SCOPE);
                let owner = Some(request!(FirstOwner { email: self.member.email.clone() }));
                let request = request!(OnboardOrganisationRequest { display_name, owner });
                let answer = billing.onboarding().onboard_organisation(request).await?.into_inner();
                self.name("billing", billing.id);
                self.name("new-root", answer.organisation.unwrap().id);
                self.name("invitation", answer.invitation.unwrap().id);
            }
            ["require", "approvals"] => {
                self.name("head", fixture.member("head@example.com", &id, &["owner"]).await.id);
                invitations::policy(fixture, &id, |it| it.approval_required = true).await;
            }
            ["add", "without", "consent"] => {
                let head = fixture.member("head@example.com", &id, &["owner"]).await;
                self.name("head", head.id);
                let user_id = self.member.id.to_string();
                let request = request!(CreateMembershipRequest { organisation_id: id, user_id });
                head.memberships().create_membership(request).await?;
            }
            ["add", "stranger"] => {
                let head = fixture.member("head@example.com", &id, &["owner"]).await;
                let user_id = self.member.id.to_string();
                let request = request!(CreateMembershipRequest { organisation_id: id, user_id });
                head.memberships().create_membership(request).await?;
            }
            ["rename"] => {
                let organisation = Some(request!(Organisation { id, display_name }));
                let update_mask = mask("display_name");
                client
                    .update_organisation(request!(UpdateOrganisationRequest {
                        organisation,
                        update_mask
                    }))
                    .await?;
            }
            ["archive"] => {
                client.archive_organisation(request!(ArchiveOrganisationRequest { id })).await?;
            }
            ["restore"] => {
                client.restore_organisation(request!(RestoreOrganisationRequest { id })).await?;
            }
            ["move"] => {
                let new_parent_id = self.id("new-root");
                let request = request!(PreviewOrganisationMoveRequest {
                    id: id.clone(),
                    new_parent_id: new_parent_id.clone()
                });
                let etag = client.preview_organisation_move(request).await?.into_inner().etag;
                let request = request!(MoveOrganisationRequest { id, new_parent_id, etag });
                client.move_organisation(request).await?;
            }
            _ => bail!("unknown step"),
        }
        Ok(())
    }

    async fn change_account(&mut self, words: &[&str]) -> Result<()> {
        let fixture = self.fixture;
        let id = self.member.id;
        let report = async |status, change| {
            fixture.set_account_status(&self.member, status);
            fixture.report_account(&self.member, Uuid::max(), change).await;
        };
        match *words {
            ["suspend"] => report(UserStatus::Suspended, UserChange::Suspended).await,
            ["resume"] => report(UserStatus::Active, UserChange::Resumed).await,
            // No event reports this.
            ["found", state @ ("verified" | "unverified")] => {
                fixture.change_account(&self.member, |user| {
                    user.email_unverified = state == "unverified";
                    user.has_mfa = Some(false);
                });
                fixture.tell_sign_ins();
                users::refresh(&fixture.service, &[id], Trigger::Refresh).await?;
            }
            ["erase"] => {
                fixture.delete_account(&self.member);
                report(UserStatus::Disposed, UserChange::Erased).await;
            }
            ["owns", "platform"] => {
                let event = PlatformOwnerCreated { user_id: id.to_string() };
                let message =
                    fixture.identity_event("identity.platform_owner.created.v1", id, &event);
                platform_owner_created::handle(&fixture.service, message).await.unwrap();
            }
            ["is", "robot"] => {
                self.member = fixture.account("robot", "");
                self.name("robot", self.member.id);
            }
            ["delete", "robot"] => {
                let event = request!(ServiceAccountChanged {
                    service_account_id: id.to_string(),
                    actor_id: self.id("owner"),
                    change: ServiceAccountChange::Deleted.into()
                });
                let message =
                    fixture.identity_event("identity.service_account.changed.v1", id, &event);
                remote_audit::handle(&fixture.service, message).await.unwrap();
            }
            _ => bail!("unknown step"),
        }
        Ok(())
    }

    /// The directory has provisioned Ada, and has one group. A mapping also makes its members editors of the wiki.
    async fn change_directory(&mut self, words: &[&str]) -> Result<()> {
        let fixture = self.fixture;
        if words == ["create"] {
            let directory = fixture.directory().await;
            fixture.provision(&self.member, directory, true).await;
            self.name("directory", directory);
            self.name("group", fixture.group(directory, "Teachers", &[]).await);
            return Ok(());
        }
        let directory_id = self.id("directory");
        let directory = directory_id.parse()?;
        let group = self.id("group");
        let mapping = |role: &str| GroupMapping {
            directory_id: self.id("directory"),
            group_name: "Teachers".to_owned(),
            organisation_id: self.id("school"),
            roles: vec![role.to_owned()],
            applications: vec![MappedApplication {
                application_id: self.id("wiki"),
                roles: vec!["editor".to_owned()],
            }],
            ..Default::default()
        };
        match *words {
            ["join"] => fixture.regroup(directory, &group, &[self.member.id], &[]).await,
            ["leave"] => fixture.regroup(directory, &group, &[], &[self.member.id]).await,
            ["leave", "all"] => {
                let request = RemoveFromGroupsRequest { directory_id, user_id: self.id("ada") };
                fixture.identity().groups().remove_from_groups(request).await?;
            }
            ["deactivate"] => fixture.provision(&self.member, directory, false).await,
            ["reactivate"] => fixture.provision(&self.member, directory, true).await,
            ["delete"] => fixture.delete_directory(directory).await,
            ["delete", "group"] => {
                let request = DeleteGroupRequest { directory_id, id: group };
                fixture.identity().groups().delete_group(request).await?;
            }
            ["map", role] => {
                let created = groups::create_mapping(&self.owner, mapping(role), false).await?;
                self.name("mapping", created.group_mapping.unwrap().id);
            }
            ["remap", role] => {
                let mapping = GroupMapping { id: self.id("mapping"), ..mapping(role) };
                groups::update_mapping(&self.owner, mapping, false).await?;
            }
            ["unmap"] => {
                groups::delete_mapping(&self.owner, &self.id("mapping"), false).await?;
            }
            ["undo"] => {
                let changes = fixture.notices(directory).await.mapping_changes;
                groups::undo(&self.owner, &changes[0].id).await?;
            }
            _ => bail!("unknown step"),
        }
        fixture.follow_groups().await;
        Ok(())
    }

    /// Imports Ada with a role, and as an editor of the wiki.
    async fn import(&self, role: &str, updated_at: Time) -> Result<()> {
        let line = transfer::Membership {
            roles: vec![role.to_owned()],
            applications: BTreeMap::from([(self.id("wiki"), vec!["editor".to_owned()])]),
            ..Default::default()
        };
        self.import_membership(line, updated_at).await
    }

    async fn import_membership(&self, line: transfer::Membership, updated_at: Time) -> Result<()> {
        let Account { id, email, .. } = self.member.clone();
        let memberships = vec![transfer::Membership { organisation: self.id("school"), ..line }];
        let person =
            transfer::Person { subject: id.to_string(), memberships, ..Default::default() };
        let account = Some(transfer::Account { id, email, updated_at, ..Default::default() });
        let mut entries = [transfer::Entry { person, account, ..Default::default() }];
        let mut importer = self.importer().await?;
        importer.check(&mut entries).await?;
        importer.grant(&mut entries).await?;
        importer.finish().await
    }

    async fn importer(&self) -> Result<Importer> {
        let mut importer = Importer::open(&self.fixture.test_infra.infra, "legacy", false).await?;
        // The fixture counts the statements of its own pool.
        importer.service = self.fixture.service.clone();
        Ok(importer)
    }

    fn name(&mut self, name: &str, id: impl ToString) {
        self.names.push((id.to_string(), name.to_owned()));
    }

    /// Returns the newest identifier with this name.
    pub(super) fn id(&self, name: &str) -> String {
        self.names.iter().rfind(|(_, it)| it == name).expect(name).0.clone()
    }

    fn place(&self, words: &[&str]) -> String {
        self.id(if words.ends_with(&["at", "trust"]) { "trust" } else { "school" })
    }
}

fn mask(path: &str) -> Option<FieldMask> {
    Some(FieldMask { paths: vec![path.to_owned()] })
}
