//! Lets all unary RPCs share one copy of tonic's code for a call.
//!
//! That code is generic over the messages, and has about 40 kB for each RPC, in each client and each server. Here,
//! tonic sees only bytes. `build.rs` makes the generated clients and servers use this module.

use std::pin::Pin;

use prost::{
    Message,
    bytes::{Buf as _, BufMut as _, Bytes},
};
use tonic::{
    Request, Response, Status,
    client::{Grpc, GrpcService},
    codec::{Codec, DecodeBuf, Decoder, EncodeBuf, Encoder},
    codegen::{Body, BoxFuture, StdError, http::uri::PathAndQuery},
    server::UnaryService,
};

/// Makes a call as a client.
pub(crate) async fn call<T, In: Message, Out: Message + Default>(
    client: &mut Grpc<T>,
    request: Request<In>,
    path: PathAndQuery,
    codec: BytesCodec,
) -> Result<Response<Out>, Status>
where
    T: GrpcService<tonic::body::Body, Future: Send> + Send,
    T::ResponseBody: Body<Error: Into<StdError>> + Send + 'static,
{
    let response = call_encoded(client, request.map(encode), path, codec).await?;
    let (metadata, message, extensions) = response.into_parts();
    Ok(Response::from_parts(metadata, decode(message)?, extensions))
}

/// Calls the unary RPC at a path with an encoded request, and returns the encoded response.
///
/// # Errors
///
/// The service cannot be reached, or refuses the call.
pub async fn call_path<T>(service: T, path: &str, request: Vec<u8>) -> Result<Bytes, Status>
where
    T: GrpcService<tonic::body::Body, Future: Send> + Send,
    T::ResponseBody: Body<Error: Into<StdError>> + Send + 'static,
{
    let path = path.parse().map_err(|_| Status::internal("the path of an RPC is malformed"))?;
    let request = Request::new(request.into());
    Ok(call_encoded(&mut Grpc::new(service), request, path, BytesCodec).await?.into_inner())
}

/// The future is a trait object. So those of the callers stay small, and the compiler proves only here that it is
/// `Send`.
fn call_encoded<T>(
    client: &mut Grpc<T>,
    request: Request<Bytes>,
    path: PathAndQuery,
    codec: BytesCodec,
) -> Pin<Box<dyn Future<Output = Result<Response<Bytes>, Status>> + Send + '_>>
where
    T: GrpcService<tonic::body::Body, Future: Send> + Send,
    T::ResponseBody: Body<Error: Into<StdError>> + Send + 'static,
{
    Box::pin(async move {
        let not_ready = |error: T::Error| format!("Service was not ready: {}", error.into());
        client.ready().await.map_err(not_ready).map_err(Status::unknown)?;
        client.unary(request, path, codec).await
    })
}

/// One RPC of a server, which takes and returns encoded messages.
pub(crate) struct Method(Box<dyn FnMut(Request<Bytes>) -> Answer + Send>);

type Answer = BoxFuture<Response<Bytes>, Status>;

impl Method {
    pub(crate) fn new<In, S>(mut method: S) -> Self
    where
        In: Message + Default,
        S: UnaryService<In, Response: Message, Future: Send + 'static> + Send + 'static,
    {
        Self(Box::new(move |request| {
            let (metadata, extensions, message) = request.into_parts();
            let answer = match decode(message) {
                Ok(message) => Ok(method.call(Request::from_parts(metadata, extensions, message))),
                Err(status) => Err(status),
            };
            Box::pin(async move { Ok(answer?.await?.map(encode)) })
        }))
    }
}

impl UnaryService<Bytes> for Method {
    type Response = Bytes;
    type Future = Answer;

    fn call(&mut self, request: Request<Bytes>) -> Answer {
        self.0(request)
    }
}

fn encode(message: impl Message) -> Bytes {
    message.encode_to_vec().into()
}

/// Decodes a message. The error is `INTERNAL`, as gRPC specifies it.
fn decode<M: Message + Default>(bytes: Bytes) -> Result<M, Status> {
    M::decode(bytes).map_err(undecodable)
}

fn undecodable(error: prost::DecodeError) -> Status {
    Status::internal(error.to_string())
}

/// The codec for messages that are already encoded.
pub(crate) struct BytesCodec;

impl Codec for BytesCodec {
    type Encode = Bytes;
    type Decode = Bytes;
    type Encoder = Self;
    type Decoder = Self;

    fn encoder(&mut self) -> Self {
        Self
    }

    fn decoder(&mut self) -> Self {
        Self
    }
}

impl Encoder for BytesCodec {
    type Item = Bytes;
    type Error = Status;

    fn encode(&mut self, message: Bytes, buffer: &mut EncodeBuf<'_>) -> Result<(), Status> {
        buffer.put(message);
        Ok(())
    }
}

impl Decoder for BytesCodec {
    type Item = Bytes;
    type Error = Status;

    fn decode(&mut self, buffer: &mut DecodeBuf<'_>) -> Result<Option<Bytes>, Status> {
        Ok(Some(buffer.copy_to_bytes(buffer.remaining())))
    }
}
