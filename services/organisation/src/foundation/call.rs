pub(crate) mod application_limits;
mod billing;

use std::{
    ops::Deref,
    sync::{Arc, OnceLock},
};

use kernel::{
    APPOINT_SCOPE, AuditAction, EmailAddress, Fields, Malformed, Strength, Time, Uuid, parse_id,
};
use sea_orm::{DbErr, EntityTrait as _};
use service::{Caller, CallerKind, RequestKey};
use tonic::{Request, Status};
use tracing::Span;

use crate::{
    domain::rights::{Denied, GrantorKind, Rights},
    entity::{invitation::InviterKind, membership, organisation, person},
    error::Error,
    foundation::grants::Grantor,
};

/// One call of an RPC: its caller, its action, and the key that identifies a retry.
pub(crate) struct Call {
    caller: Caller,
    pub action: AuditAction,
    /// The person that a service account claims to act for. It is written into the audit log and gives no
    /// rights.
    pub on_behalf_of: Option<Uuid>,
    /// The key by which a retry is recognised.
    request_key: Result<RequestKey, Malformed>,
    organisation: OnceLock<Uuid>,
    /// The place of the call in its trace. Its events continue there, also if it shares a transaction.
    pub span: Span,
}

/// A kind of caller that is refused unless the row of the RPC names it.
#[derive(PartialEq)]
pub(crate) enum SpecialCaller {
    /// Applications with the scope `api`, which act for the person who is signed in to them.
    ///
    /// The use case must take its rights from [`Call::rights`]. People accept invitations and decide on requests
    /// themselves.
    Applications,
    /// Applications with the scope `api.manage`. The use case must apply the [`application_limits`].
    Managing,
    /// The provisioning account, which needs all that a file of `usher apply` can say.
    Provisioning,
}

/// The header in which a service account names the person that it acts for.
const ON_BEHALF_OF: &str = "usher-on-behalf-of";

impl Call {
    /// Creates the call of a request. It is not generic, so that all RPCs share its code.
    ///
    /// `identified` is the `request_id` with the encoded request, if the caller may repeat the call (AIP-155).
    pub(crate) fn new(
        request: Request<()>,
        action: AuditAction,
        admitted: &[SpecialCaller],
        identified: Option<(&str, Vec<u8>)>,
    ) -> Result<Arc<Self>, Status> {
        let application = match request.extensions().get::<Caller>() {
            Some(caller) if caller.manages => SpecialCaller::Managing,
            _ => SpecialCaller::Applications,
        };
        let caller = match admitted.contains(&application) {
            true => Caller::or_application(&request)?,
            false => Caller::of(&request)?,
        };
        if caller.is_provisioning() && !admitted.contains(&SpecialCaller::Provisioning) {
            let why = "the provisioning account can only do what a file of `usher apply` can say";
            return Err(Error::from(Denied::Provisioning(why)).into());
        }
        let on_behalf_of = on_behalf_of(&caller, &request)?;
        let request_key = identified.map_or(Ok(RequestKey::default()), |(id, mut encoded)| {
            // A retry is answered before any check, so it must not get the answer to another application.
            if let Some(application) = caller.application.filter(|_| caller.manages) {
                encoded.extend(application.as_bytes());
            }
            Ok(RequestKey::new(&caller, action.as_str(), parse_id(id)?, &encoded))
        });
        Ok(Arc::new(Self {
            caller,
            action,
            on_behalf_of,
            request_key,
            organisation: OnceLock::new(),
            span: Span::current(),
        }))
    }

    /// Creates a call for work that goes on in the background, in the name of a caller who has begun it.
    pub(crate) fn in_background(caller: Caller, action: AuditAction) -> Self {
        let organisation = OnceLock::new();
        Self {
            caller,
            action,
            on_behalf_of: None,
            request_key: Ok(RequestKey::default()),
            organisation,
            span: Span::current(),
        }
    }

    /// Creates a call in the name of an inviter who is not present. `None` if their account was erased.
    pub(crate) async fn of_inviter(
        connection: &db::Connection,
        id: Uuid,
        kind: InviterKind,
        action: AuditAction,
        now: Time,
    ) -> Result<Option<Self>, DbErr> {
        let (kind, as_of) = match kind {
            InviterKind::ServiceAccount => (CallerKind::Service { scopes: Vec::new() }, now),
            InviterKind::Person => {
                let mut known = person::of(connection, &[id]).await?;
                let Some(person) = known.remove(&id) else { return Ok(None) };
                let Ok(email) = EmailAddress::parse(&person.email) else { return Ok(None) };
                (CallerKind::Person { email, display_name: person.display_name }, person.as_of)
            }
        };
        Ok(Some(Self::in_background(Caller::background(id, kind, as_of), action)))
    }

    /// Gives the call of an absent service account the scope `administrators.appoint`.
    pub(crate) fn appointing(mut self) -> Self {
        if let CallerKind::Service { scopes } = &mut self.caller.kind {
            scopes.push(APPOINT_SCOPE.to_owned());
        }
        self
    }

    /// Creates a call by the same caller for one row of an import, or one half of a move. It has its own organisation.
    pub(crate) fn for_row(&self) -> Self {
        Self {
            caller: self.caller.clone(),
            action: self.action,
            on_behalf_of: self.on_behalf_of,
            request_key: Ok(RequestKey::default()),
            organisation: OnceLock::new(),
            span: self.span.clone(),
        }
    }

    /// Creates a call by the same caller for a step that the audit log records as another action.
    pub(crate) fn with_action(&self, action: AuditAction) -> Self {
        Self { action, ..self.for_row() }
    }

    /// The key by which a retry is recognised.
    ///
    /// # Errors
    ///
    /// Returns [`Error::Invalid`] if the `request_id` is not a UUID.
    pub(crate) fn request_key(&self) -> Result<&RequestKey, Error> {
        self.request_key.as_ref().map_err(|_| {
            let mut fields = Fields::default();
            self.add_request_id_violation(&mut fields);
            Error::Invalid(fields)
        })
    }

    /// Adds a violation for a malformed `request_id` to the violations of the other fields.
    pub(crate) fn add_request_id_violation(&self, fields: &mut Fields) {
        if let Err(malformed) = self.request_key {
            fields.reject("request_id", malformed);
        }
    }

    /// Sets the organisation that the call is about. If the call is refused, the audit log names it.
    pub(crate) fn set_organisation(&self, organisation: Uuid) {
        let _ = self.organisation.set(organisation);
    }

    /// The organisation that the call is about. `None` if the call was refused before it was known.
    pub(crate) fn organisation(&self) -> Option<Uuid> {
        self.organisation.get().copied()
    }

    /// Returns true for the callers that have the platform owner's rights without a membership.
    pub(crate) fn is_operator(&self) -> bool {
        self.is_provisioning() || self.is_usher()
    }

    /// Returns the caller's current rights at an organisation.
    pub(crate) async fn rights(
        &self,
        connection: &db::Connection,
        organisation: Uuid,
        now: Time,
    ) -> Result<Rights, DbErr> {
        self.set_organisation(organisation);
        if self.is_operator() {
            let found = organisation::Entity::find_by_id(organisation).one(connection).await?;
            // Usher takes rights away in archived and suspended organisations too.
            let rights = found.map(|it| Rights {
                suspended: it.is_suspended && !self.is_usher(),
                ..Rights::of_provisioning(it.depth, it.archived_by.is_some() && !self.is_usher())
            });
            return Ok(rights.unwrap_or_default().for_action(self.action));
        }
        let held = membership::rights(connection, self.subject, organisation, now).await?;
        self.usable(connection, held, organisation).await
    }

    /// Returns true if this is the caller, who needs no right for it. An application always needs one.
    pub(crate) fn is_about_caller(&self, subject: Uuid) -> bool {
        subject == self.subject && self.acts_only_in.is_none()
    }

    /// Requires that a person's session has this strength. Service accounts have no second factors.
    pub(crate) fn require_strength(&self, wanted: Strength) -> Result<(), Error> {
        if matches!(self.kind, CallerKind::Service { .. }) || self.strength >= wanted {
            return Ok(());
        }
        Err(Denied::SecondFactor(wanted).into())
    }

    /// Refuses the provisioning account if the member is a person. It can only invite people.
    pub(crate) fn require_to_provision(&self, is_service_account: bool) -> Result<(), Denied> {
        let why = "the provisioning account can only change the memberships of service accounts";
        if self.is_provisioning() && !is_service_account {
            Err(Denied::Provisioning(why))
        } else {
            Ok(())
        }
    }

    /// Returns the caller as the grantor of rights to a subject. `rights` are the caller's at that organisation.
    pub(crate) fn grantor<'a>(&self, rights: &'a Rights, to: Uuid) -> Grantor<'a> {
        Grantor { kind: self.grantor_kind(), rights, to_self: to == self.subject }
    }

    /// The kind of grantor that the caller is. With `api`, an application gives no more than a service account.
    pub(crate) fn grantor_kind(&self) -> GrantorKind {
        if self.is_operator() {
            return GrantorKind::Provisioning;
        }
        if let Some(application) = self.managing_application() {
            return GrantorKind::Application(application);
        }
        if self.has_scope(APPOINT_SCOPE) {
            return GrantorKind::BackOffice;
        }
        if self.is_person() { GrantorKind::Person } else { GrantorKind::ServiceAccount }
    }
}

impl Deref for Call {
    type Target = Caller;

    fn deref(&self) -> &Caller {
        &self.caller
    }
}

fn on_behalf_of<T>(caller: &Caller, request: &Request<T>) -> Result<Option<Uuid>, Status> {
    let Some(header) = request.metadata().get(ON_BEHALF_OF) else { return Ok(None) };
    // People act for themselves, and an application for the person who is signed in.
    if !matches!(caller.kind, CallerKind::Service { .. }) {
        return Ok(None);
    }
    let mut fields = Fields::default();
    let id = header.to_str().map_err(|_| Malformed("a UUID")).and_then(parse_id);
    match fields.read(ON_BEHALF_OF, id) {
        Some(id) => Ok(Some(id)),
        None => Err(service::invalid(&fields)),
    }
}

#[cfg(test)]
mod tests {
    use api::organisation::v1::{
        CreateInvitationRequest, GetMembershipRequest, GetOrganisationRequest, Invitation,
        ListInvitationsRequest, RemoveMembershipRequest,
    };
    use kernel::Uuid;
    use sea_orm::{ColumnTrait as _, EntityTrait as _, QueryFilter as _};
    use testkit::TestInfra;

    use crate::{
        entity::audit_record,
        testing::{ACTING, TestService, reason},
    };

    testkit::on_both_databases!(an_application_has_the_rights_of_a_person_in_one_organisation);

    async fn an_application_has_the_rights_of_a_person_in_one_organisation(test_infra: TestInfra) {
        let fixture = TestService::of_depth(test_infra, 3).await;
        let (owner, root) = fixture.root("ABC Holdings").await;
        let school = fixture.organisation(&owner, "Hillside", &root).await;
        let class = fixture.organisation(&owner, "Class 1", &school).await;
        fixture.invite(&owner, &class, "child@example.com").await;
        let application = fixture.application_for(&owner, &school);

        let invite = async |organisation: &str, role: &str| {
            let invitation = Some(Invitation {
                organisation_id: organisation.to_owned(),
                email: "ada@example.com".to_owned(),
                roles: vec![role.to_owned()],
                ..Default::default()
            });
            let request = CreateInvitationRequest { invitation, ..Default::default() };
            application.invitations().create_invitation(request).await
        };
        for other in [&root, &class] {
            assert_eq!(reason(invite(other, "user").await), "ORGANISATION_NOT_FOUND");
            let permission = "organisations.read";
            assert!(fixture.allows(&owner, other, permission).await);
            assert!(!fixture.allows(&application, other, permission).await);
        }
        assert_eq!(reason(invite(&school, "approver").await), "ROLE_NOT_INVITABLE");
        let invited = invite(&school, "user").await.unwrap().into_inner().invitation.unwrap();
        assert_eq!(invited.inviter_id, owner.id.to_string());
        let record = audit_record::Entity::find()
            .filter(audit_record::Column::InvitationId.eq(invited.id.parse::<Uuid>().unwrap()));
        let record = record.one(fixture.service.database.read()).await.unwrap().unwrap();
        assert!(record.details.contains(&format!("by_application={ACTING}")), "{record:?}");

        let list = ListInvitationsRequest {
            organisation_id: school.clone(),
            recursive: true,
            ..Default::default()
        };
        let listed = application.invitations().list_invitations(list).await.unwrap().into_inner();
        let ids: Vec<_> = listed.invitations.into_iter().map(|it| it.id).collect();
        assert_eq!(ids, [invited.id], "those of other organisations are not listed");
        let get = GetOrganisationRequest { id: school.clone() };
        let found = application.organisations().get_organisation(get).await.unwrap().into_inner();
        assert!(found.organisation.unwrap().path.is_empty(), "those above are not shown");

        // People need no right to see or end their own membership. An application does.
        let own = GetMembershipRequest { organisation_id: root.clone(), ..Default::default() };
        owner.memberships().get_membership(own.clone()).await.unwrap();
        let refused = application.memberships().get_membership(own).await;
        assert_eq!(reason(refused), "ORGANISATION_NOT_FOUND");
        let leave = RemoveMembershipRequest { organisation_id: root, ..Default::default() };
        let refused = application.memberships().remove_membership(leave).await;
        assert_eq!(reason(refused), "ORGANISATION_NOT_FOUND");
    }
}
