use std::sync::Arc;

use api::organisation::v1::{change_service_server::ChangeService, *};
use tonic::{Request, Response, codegen::BoxStream};

use super::Answer;
use crate::{Organisations, call::Call, feed as slices};

impl ChangeService for Organisations {
    async fn list_changes(
        &self,
        request: Request<ListChangesRequest>,
    ) -> Answer<ListChangesResponse> {
        let (call, request) = Call::read(request, "changes.list")?;
        self.answer(&call, slices::list::list(self, &call, request)).await
    }

    async fn watch_changes(
        &self,
        request: Request<WatchChangesRequest>,
    ) -> Answer<BoxStream<WatchChangesResponse>> {
        let (call, request) = Call::read(request, "changes.list")?;
        let call = Arc::new(call);
        match slices::watch::watch(self, &call, request).await {
            Ok(changes) => Ok(Response::new(Box::pin(changes))),
            Err(error) => Err(self.refuse(&call, error).await),
        }
    }
}
