use api::operations::v1::{resource_key_service_server::ResourceKeyService, *};
use service::Caller;
use tonic::{Request, Response, Status};

use crate::{Identity, resource_keys};

impl ResourceKeyService for Identity {
    async fn list_resource_keys(
        &self,
        request: Request<ListResourceKeysRequest>,
    ) -> Result<Response<ListResourceKeysResponse>, Status> {
        let caller = Caller::of(&request)?;
        Ok(Response::new(resource_keys::list(self, &caller, request.into_inner()).await?))
    }

    async fn adopt_resource(
        &self,
        request: Request<AdoptResourceRequest>,
    ) -> Result<Response<AdoptResourceResponse>, Status> {
        let caller = Caller::of(&request)?;
        Ok(Response::new(resource_keys::adopt(self, &caller, request.into_inner()).await?))
    }
}
