use std::collections::{BTreeSet, HashSet};

use kernel::{AuditAction, Uuid};
use service::Infra;
use transfer::{Entry, Organisation, Outcome, Role};

use super::{
    catalogue::Catalogue,
    copies, failure, new_organisation, new_role, offers,
    rights::Rights,
    subjects::{self, Claims},
};
use crate::{
    Organisations, TABLES,
    entity::{application, application_access, organisation},
    error::Error,
    foundation::writers::Outdated,
    shared_rules::consequences,
};

/// Imports organisations, roles, and the rights of people. It sends no email.
pub struct Importer {
    pub(crate) service: Organisations,
    source: String,
    is_dry_run: bool,
    /// What a dry run would have created, and the roots that the file calls suspended.
    planned: Catalogue,
    claims: Claims,
    /// The applications that the import concerns.
    applications: BTreeSet<Uuid>,
}

impl Importer {
    /// Prepares an import from a source.
    pub async fn open(infra: &Infra, source: &str, is_dry_run: bool) -> anyhow::Result<Self> {
        let database = infra.tables(&TABLES).await?;
        Ok(Self {
            service: Organisations::new(infra, database).await?,
            source: source.to_owned(),
            is_dry_run,
            planned: Catalogue::default(),
            claims: Claims::new(),
            applications: BTreeSet::new(),
        })
    }

    /// Imports an organisation. An existing one only gains the suspension and the reserved roles of the line.
    pub async fn organisation(
        &mut self,
        line: &Organisation,
        losses: &mut Vec<String>,
    ) -> anyhow::Result<Outcome> {
        let Self { service, planned, is_dry_run, applications, .. } = self;
        new_organisation::import(service, planned, *is_dry_run, applications, line, losses)
            .await
            .map_err(failure)
    }

    /// Imports a role. An existing one stays as it is.
    pub async fn role(&mut self, line: &Role, losses: &mut Vec<String>) -> anyhow::Result<Outcome> {
        let Self { service, planned, is_dry_run, .. } = self;
        new_role::import(service, planned, *is_dry_run, line, losses).await.map_err(failure)
    }

    /// Refuses the people whose memberships or subjects are wrong, before they get an account.
    pub async fn check(&mut self, entries: &mut [Entry]) -> anyhow::Result<()> {
        let database = self.service.database.read();
        let catalogue = self.catalogue(database, entries).await?;
        let now = self.service.clock.now();
        for entry in entries.iter_mut().filter(|entry| entry.is_accepted()) {
            let person = &entry.person;
            let resolve = |()| offers::resolve(&catalogue, person, now, &mut Vec::new());
            if let Err(reason) = subjects::parse(person).and_then(resolve) {
                entry.outcome = Outcome::Refused(reason);
            }
        }
        if !self.is_dry_run {
            self.claims.clear();
        }
        let accepted = entries.iter_mut().filter(|entry| entry.is_accepted()).collect();
        Ok(subjects::find_holders(database, &self.source, &mut self.claims, accepted).await?)
    }

    /// Stores the copies, former subjects and rights of the entries that have an account, in one transaction. No
    /// account may occur twice.
    pub async fn grant(&mut self, entries: &mut [Entry]) -> anyhow::Result<()> {
        for entry in entries.iter().filter(|entry| !entry.is_accepted()) {
            subjects::release(&mut self.claims, &entry.person);
        }
        let applications = self.grant_in_one_change(entries).await.map_err(failure)?;
        self.applications.extend(applications);
        Ok(())
    }

    /// Tells the applications of the file to compare everybody: once, instead of once for each person.
    pub async fn finish(self) -> anyhow::Result<()> {
        if self.is_dry_run {
            return Ok(());
        }
        let change = self.service.begin_as_usher(AuditAction::UsersImport).await?;
        for application in self.applications {
            consequences::notify(&change, Outdated::Application(application)).await?;
        }
        Ok(change.commit_as_usher().await?)
    }

    /// Returns the applications that the entries name, and those of the accounts that have changed.
    async fn grant_in_one_change(&self, entries: &mut [Entry]) -> Result<Vec<Uuid>, Error> {
        let change = self.service.begin_as_usher(AuditAction::UsersImport).await?;
        let (organisations, applications) = references(entries);
        let roots =
            Catalogue::lock(&change, &self.planned, organisations, applications).await?.roots();
        organisation::lock_roles_of_roots(&change, roots).await?;
        let catalogue = self.catalogue(&change, entries).await?;
        for id in catalogue.applications.keys() {
            application::lock_against_removal(&change, *id).await?;
        }
        let accounts =
            entries.iter().filter_map(|it| it.account.as_ref()).filter(|_| !self.is_dry_run);
        let copies = copies::store(&change, accounts.collect(), change.now).await?;

        let mut entries: Vec<_> =
            entries.iter_mut().filter_map(|it| Some((it.account.as_ref()?.id, it))).collect();
        let former_subjects = subjects::new_rows(&change, &self.source, &mut entries).await?;
        let mut offered = Vec::new();
        let mut keys = Vec::new();
        for (user, entry) in &mut entries {
            let offers = offers::resolve(&catalogue, &entry.person, change.now, &mut entry.losses);
            // The line has passed `check`, so an organisation, role or application has changed since then.
            let offers = offers.map_err(|_| Error::EtagMismatch)?;
            keys.extend(offers.iter().map(|it| (*user, it.organisation)));
            offered.push(offers);
        }

        // A new membership's attributes also reach the applications in which the person inherits a role there.
        let updated = entries
            .iter()
            .filter(|(_, entry)| entry.outcome == Outcome::Updated || has_attributes(entry));
        let mut updated = BTreeSet::from_iter(updated.map(|(user, _)| *user));
        updated.extend(copies.effects.iter().map(|(user, _)| *user));
        let subject = [application_access::Column::SubjectId];
        let held = db::by_keys::<application_access::Entity, _>(&change, &subject, updated);
        let held = held.all(change.connection()).await?.into_iter().map(|it| it.application_id);

        let mut rights = Rights::read(&change, keys).await?;
        for ((user, entry), offers) in entries.iter_mut().zip(offered) {
            for offer in offers {
                rights.add(&change, *user, entry, offer).await?;
            }
        }
        if !self.is_dry_run {
            if !db::insert_all(&change, former_subjects).await? {
                return Err(Error::EtagMismatch);
            }
            rights.record_accounts(&change, &self.source, &entries).await?;
            rights.write(&change, &copies).await?;
            change.commit_as_usher().await?;
        }
        Ok(catalogue.applications.into_keys().chain(held).collect())
    }

    async fn catalogue(
        &self,
        connection: &db::Connection,
        entries: &[Entry],
    ) -> Result<Catalogue, db::DbErr> {
        let (organisations, applications) = references(entries);
        Catalogue::read(connection, &self.planned, organisations, applications).await
    }
}

fn has_attributes(entry: &Entry) -> bool {
    entry.person.memberships.iter().any(|it| !it.attributes.is_empty())
}

/// Returns the organisations and the applications that the accepted entries name.
fn references(entries: &[Entry]) -> (HashSet<&str>, HashSet<&str>) {
    let accepted = entries.iter().filter(|entry| entry.is_accepted());
    let memberships = accepted.flat_map(|entry| &entry.person.memberships);
    let organisations = memberships.clone().map(|it| it.organisation.as_str()).collect();
    let applications =
        memberships.flat_map(|it| it.applications.keys()).map(String::as_str).collect();
    (organisations, applications)
}
