use std::sync::{
    Arc,
    atomic::{AtomicUsize, Ordering},
};

use sea_orm::Statement;
use service::Module;

use super::TestService;

impl TestService {
    /// Restarts the service without its timers, consumers and relay. Returns a counter of its SQL statements.
    pub(crate) async fn serve_only_rpcs(&mut self) -> Arc<AtomicUsize> {
        self.serve_and_count(|_| true).await
    }

    /// Like [`Self::serve_only_rpcs`], but counts only some statements.
    pub(crate) async fn serve_and_count(
        &mut self,
        counts: fn(&Statement) -> bool,
    ) -> Arc<AtomicUsize> {
        self.halt().await;
        let statements = Arc::new(AtomicUsize::new(0));
        let counter = statements.clone();
        self.service.database = self.service.database.clone().observed(move |it| {
            counter.fetch_add(counts(it.statement).into(), Ordering::SeqCst);
        });
        let Module { name, grpc, .. } = crate::module(&self.test_infra.infra, self.service.clone());
        self.served = self.test_infra.serve(Module { grpc, ..Module::new(name) }).await;
        statements
    }
}
