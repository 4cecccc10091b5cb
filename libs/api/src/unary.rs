//! Lets all unary RPCs share one copy of tonic's code for a call.
//!
//! That code is generic over the messages, and has about 40 kB for each RPC, in each client and each server. Here,
//! tonic sees only bytes. `build.rs` makes the generated clients and servers use this module.

use std::{
    convert::Infallible,
    marker::PhantomData,
    pin::Pin,
    task::{Context, Poll, ready},
};

use prost::{
    Message,
    bytes::{Buf as _, BufMut as _, Bytes},
};
use tonic::{
    Request, Response, Status,
    client::{Grpc, GrpcService},
    codec::{Codec, DecodeBuf, Decoder, EnabledCompressionEncodings, EncodeBuf, Encoder},
    codegen::{
        Body, BoxFuture, StdError,
        http::{self, uri::PathAndQuery},
    },
    server::UnaryService,
};

/// The future of an encoded response. It is a trait object, so the compiler need not prove in each caller that it is
/// `Send`.
type Answer<'a> = Pin<Box<dyn Future<Output = Result<Response<Bytes>, Status>> + Send + 'a>>;

/// The future of a client's call.
#[must_use = "a call is not sent until it is awaited"]
pub struct Call<'a, Out>(Answer<'a>, PhantomData<fn() -> Out>);

impl<Out: Message + Default> Future for Call<'_, Out> {
    type Output = Result<Response<Out>, Status>;

    fn poll(self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Self::Output> {
        let response = ready!(self.get_mut().0.as_mut().poll(context))?;
        let (metadata, message, extensions) = response.into_parts();
        Poll::Ready(Ok(Response::from_parts(metadata, decode(message)?, extensions)))
    }
}

/// Makes a call as a client.
pub(crate) fn call<'a, T, Out>(
    client: &'a mut Grpc<T>,
    request: Request<impl Message>,
    path: &'static str,
) -> Call<'a, Out>
where
    T: GrpcService<tonic::body::Body, Future: Send> + Send,
    T::ResponseBody: Body<Error: Into<StdError>> + Send + 'static,
{
    Call(call_encoded(client, request.map(encode), PathAndQuery::from_static(path)), PhantomData)
}

/// Internal: size of the response behind a REST call. Only the list of all directories can come near it.
pub const MAX_RPC_RESPONSE_BYTES: usize = 64 << 20;

/// Calls the unary RPC at a path with an encoded request, and returns the encoded response.
pub(crate) async fn call_path<T>(service: T, path: &str, request: Vec<u8>) -> Result<Bytes, Status>
where
    T: GrpcService<tonic::body::Body, Future: Send> + Send,
    T::ResponseBody: Body<Error: Into<StdError>> + Send + 'static,
{
    let path = path.parse().map_err(|_| Status::internal("the path of an RPC is malformed"))?;
    let request = Request::new(request.into());
    let mut client = Grpc::new(service).max_decoding_message_size(MAX_RPC_RESPONSE_BYTES);
    Ok(call_encoded(&mut client, request, path).await?.into_inner())
}

fn call_encoded<T>(client: &mut Grpc<T>, request: Request<Bytes>, path: PathAndQuery) -> Answer<'_>
where
    T: GrpcService<tonic::body::Body, Future: Send> + Send,
    T::ResponseBody: Body<Error: Into<StdError>> + Send + 'static,
{
    Box::pin(async move {
        let not_ready = |error: T::Error| format!("Service was not ready: {}", error.into());
        client.ready().await.map_err(not_ready).map_err(Status::unknown)?;
        client.unary(request, path, BytesCodec).await
    })
}

/// One RPC of a server, which takes and returns encoded messages.
type Method = Box<dyn FnOnce(Request<Bytes>) -> Answer<'static> + Send>;

/// Answers a call as a server. The encodings and sizes are those of the request and of the response.
pub(crate) fn serve<B>(
    request: http::Request<B>,
    encodings: [EnabledCompressionEncodings; 2],
    max_sizes: [Option<usize>; 2],
    method: Method,
) -> BoxFuture<http::Response<tonic::body::Body>, Infallible>
where
    B: Body<Error: Into<StdError> + Send> + Send + 'static,
{
    let mut server = tonic::server::Grpc::new(BytesCodec)
        .apply_compression_config(encodings[0], encodings[1])
        .apply_max_message_size_config(max_sizes[0], max_sizes[1]);
    Box::pin(async move { Ok(server.unary(SingleCall(Some(method)), request).await) })
}

struct SingleCall(Option<Method>);

impl UnaryService<Bytes> for SingleCall {
    type Response = Bytes;
    type Future = Answer<'static>;

    fn call(&mut self, request: Request<Bytes>) -> Self::Future {
        self.0.take().expect("a unary call has one request")(request)
    }
}

pub(crate) fn decode_request<In: Message + Default>(
    request: Request<Bytes>,
) -> Result<Request<In>, Status> {
    let (metadata, extensions, message) = request.into_parts();
    Ok(Request::from_parts(metadata, extensions, decode(message)?))
}

pub(crate) fn encode_response(
    outcome: Result<Response<impl Message>, Status>,
) -> Result<Response<Bytes>, Status> {
    Ok(outcome?.map(encode))
}

fn encode(message: impl Message) -> Bytes {
    message.encode_to_vec().into()
}

/// Decodes a message. The error is `INTERNAL`, as gRPC specifies it.
fn decode<M: Message + Default>(bytes: Bytes) -> Result<M, Status> {
    M::decode(bytes).map_err(undecodable)
}

pub(crate) fn undecodable(error: prost::DecodeError) -> Status {
    Status::internal(error.to_string())
}

/// The codec for messages that are already encoded.
struct BytesCodec;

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
