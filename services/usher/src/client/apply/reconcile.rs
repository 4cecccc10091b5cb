//! Carries a plan out. Each step reads its resource again, so a run can follow an interrupted one, or run beside one.

use std::time::Duration;

use anyhow::anyhow;
use api::{
    identity::v1::SetServiceAccountWorkloadRequest,
    organisation::v1::{ErrorReason, UpdateLogoRequest},
};
use prost_reflect::DynamicMessage;
use tonic::Code;
use usher_client::Reason;

use super::{
    file::{Entry, File, Given, Problems},
    kind::Kind,
    message::{resources, text},
    plan::{Action, Plan},
    remote::{Remote, describe, has_code, has_reason},
    skipped::SUSPENDED,
};

/// Internal: attempts at one step of `usher apply` while something else changes the same resource.
const MAX_ATTEMPTS: u32 = 10;

impl Remote {
    /// Takes the steps of a plan, and adds the identifiers of new resources to it. Stops at the first that fails.
    ///
    /// With `keeps_going`, it skips a change that a suspended root refuses.
    pub async fn reconcile(
        &mut self,
        file: &File,
        plan: &mut Plan,
        keeps_going: bool,
    ) -> anyhow::Result<()> {
        let steps = file.entries.iter().zip(&mut plan.steps);
        let (skipped, mut steps): (Vec<_>, Vec<_>) =
            steps.filter(|(_, it)| it.is_work()).partition(|(_, it)| it.action == Action::Skip);
        for (entry, step) in skipped {
            let id = step.id.as_deref().unwrap_or_default();
            self.apply_key_settings(entry, id)
                .await
                .map_err(|error| stopped(file, entry, error))?;
        }
        for (entry, _) in steps.iter().filter(|(_, it)| it.action == Action::Adopt) {
            self.adopt(entry).await.map_err(|error| stopped(file, entry, error))?;
        }
        // Policies and applications can name roles and applications that come after them.
        for (entry, _) in steps.iter().filter(|(it, _)| it.kind <= Kind::ApplicationRole) {
            self.find_or_create(entry).await.map_err(|error| stopped(file, entry, error))?;
        }
        for (entry, step) in &mut steps {
            let suspended = [Reason::Organisation(ErrorReason::OrganisationSuspended)];
            match self.converge(entry).await {
                Ok(id) => step.id = Some(id).filter(|id| !id.is_empty()),
                Err(error) if keeps_going && has_reason(&error, &suspended) => step.skip(SUSPENDED),
                Err(error) => return Err(stopped(file, entry, error)),
            }
        }
        Ok(())
    }

    /// Makes one resource match its entry, and returns its identifier.
    async fn converge(&mut self, entry: &Entry) -> anyhow::Result<String> {
        let mut attempt = 1;
        loop {
            let error = match self.converge_once(entry).await {
                Ok(id) => return Ok(id),
                Err(error) => error,
            };
            // The organisation service learns of a new directory by an event.
            let early = [
                Reason::Organisation(ErrorReason::PasswordAccountsRefused),
                Reason::Organisation(ErrorReason::DirectoryNotFound),
                Reason::Identity(api::identity::v1::ErrorReason::DirectoryNotFound),
            ];
            let is_early = has_reason(&error, &early);
            if attempt == MAX_ATTEMPTS || !is_early && !has_code(&error, &[Code::Aborted]) {
                return Err(error);
            }
            tokio::time::sleep(Duration::from_millis(100) * attempt).await;
            attempt += 1;
        }
    }

    async fn converge_once(&mut self, entry: &Entry) -> anyhow::Result<String> {
        let current = self.find_or_create(entry).await?;
        let id = text(&current, "id");
        let found = self.compare(entry, &current).await?;
        let (logo, mut changed): (Vec<_>, Vec<_>) = self
            .confirm(entry, &current, found)
            .await?
            .into_iter()
            .partition(|it| it.path == "logo");
        let mut secrets = self.due_foreign_secrets(entry, &id).await?;
        secrets.retain(|secret| changed.iter().all(|it| it.path != secret.path));
        changed.extend(secrets);
        let (workload, changed): (Vec<_>, Vec<_>) =
            changed.into_iter().partition(|it| it.path.starts_with("workload_"));
        let mut updated = None;
        if !changed.is_empty() {
            let request = self.update_request(entry, Some(&current), &changed);
            updated = resources(&self.call(&request).await?).pop();
        }
        if !workload.is_empty() {
            let request = SetServiceAccountWorkloadRequest {
                id: id.clone(),
                workload_issuer: entry.text("workload_issuer").unwrap_or_default().to_owned(),
                workload_subject: entry.text("workload_subject").unwrap_or_default().to_owned(),
                etag: text(updated.as_ref().unwrap_or(&current), "etag"),
            };
            self.send(request).await?;
        }
        if let Some(Given::Logo(png)) = logo.first().map(|it| &it.given) {
            self.send(UpdateLogoRequest { id: id.clone(), png: png.clone(), ..Default::default() })
                .await?;
        }
        self.apply_key_settings(entry, &id).await?;
        self.finish_person(entry, &current).await?;
        Ok(id)
    }

    async fn find_or_create(&mut self, entry: &Entry) -> anyhow::Result<DynamicMessage> {
        if let Some(found) = self.read(entry).await? {
            return Ok(found);
        }
        let request = self.create_request(entry);
        match self.call(&request).await {
            Ok(response) => {
                let created = resources(&response).pop().ok_or(anyhow!("the response is empty"))?;
                self.bind(entry.kind, entry.key(), text(&created, "id"));
                Ok(created)
            }
            // Another run may have been faster.
            Err(error) => {
                self.read_keys().await?;
                self.read(entry).await?.ok_or(error)
            }
        }
    }
}

fn stopped(file: &File, entry: &Entry, error: anyhow::Error) -> anyhow::Error {
    let mut problems = Problems::default();
    if let Err(error) = problems.refused(entry, error, "") {
        problems.at(entry, "", format!("{:#}", describe(error)));
    }
    let problems = problems.describe(&file.path);
    anyhow!("{problems}\nThe steps before this one are done. The next run continues from there.")
}
