use api::operations::v1::{resource_key_service_server::ResourceKeyService, *};
use tonic::Request;

use super::Answer;
use crate::{Organisations, call::Call, resource_keys as slices};

impl ResourceKeyService for Organisations {
    async fn list_resource_keys(
        &self,
        request: Request<ListResourceKeysRequest>,
    ) -> Answer<ListResourceKeysResponse> {
        let (call, request) = Call::read(request, "resource_keys.list")?;
        self.answer(&call, slices::list(self, &call, request)).await
    }

    async fn adopt_resource(
        &self,
        request: Request<AdoptResourceRequest>,
    ) -> Answer<AdoptResourceResponse> {
        let (call, request) = Call::change(request, "resource_keys.adopt", |_| "")?;
        self.answer(&call, slices::adopt(self, &call, request)).await
    }
}
