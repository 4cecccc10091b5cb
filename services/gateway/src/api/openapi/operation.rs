use std::collections::BTreeMap;

use api::{Reason, descriptors};
use axum::{http::StatusCode, routing::MethodFilter};
use gateway_web::http::problem::{Problem, http_status};
use kernel::{Fields, Malformed};
use prost::Name;
use prost_reflect::MessageDescriptor;
use serde_json::Value;
use utoipa::{
    ToSchema,
    openapi::{
        ArrayBuilder, Content, HeaderBuilder, HttpMethod, ObjectBuilder, Ref, RefOr, Required,
        ResponseBuilder, Type,
        path::{self, OperationBuilder, Parameter, ParameterBuilder, ParameterIn},
        request_body::RequestBodyBuilder,
        schema::Schema,
        security::SecurityRequirement,
    },
};

use super::{
    field::{self, Field},
    schema::{self, Components},
};

pub(crate) const JSON: &str = "application/json";

/// The description of one operation. It says what a call reads and answers, and is part of the OpenAPI document.
#[derive(Clone, Default)]
pub(crate) struct Operation {
    id: &'static str,
    summary: &'static str,
    /// The group of the API to which it belongs.
    pub(super) tag: &'static str,
    pub(super) method: Method,
    pub path: &'static str,
    pub status: StatusCode,
    pub query: Vec<Field>,
    pub body: Vec<Field>,
    body_example: Option<Value>,
    answer: Option<ResponseBody>,
    /// The path of a new resource, with the names of its fields in braces.
    pub location: &'static str,
    refusals: BTreeMap<u16, Vec<Reason>>,
    pub needs_token: bool,
    changes_nothing: bool,
    is_idempotent: bool,
    pub is_conditional: bool,
    pub has_etag: bool,
}

#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(super) enum Method {
    #[default]
    Get,
    Post,
    Put,
    Patch,
    Delete,
}

impl Method {
    /// Returns the method for the router, and for the document.
    pub fn spellings(self) -> (MethodFilter, HttpMethod) {
        match self {
            Self::Get => (MethodFilter::GET, HttpMethod::Get),
            Self::Post => (MethodFilter::POST, HttpMethod::Post),
            Self::Put => (MethodFilter::PUT, HttpMethod::Put),
            Self::Patch => (MethodFilter::PATCH, HttpMethod::Patch),
            Self::Delete => (MethodFilter::DELETE, HttpMethod::Delete),
        }
    }
}

/// The body of a successful response.
#[derive(Clone)]
enum ResponseBody {
    Message(MessageDescriptor),
    /// A shape of its own: the content type, the schema, and the schemas that it needs.
    Own(&'static str, Box<RefOr<Schema>>, Components),
}

impl Operation {
    pub fn get(path: &'static str, status: u16) -> Self {
        Self::new(Method::Get, path, status)
    }

    pub fn post(path: &'static str, status: u16) -> Self {
        Self::new(Method::Post, path, status)
    }

    pub fn put(path: &'static str, status: u16) -> Self {
        Self::new(Method::Put, path, status)
    }

    pub fn patch(path: &'static str, status: u16) -> Self {
        Self::new(Method::Patch, path, status)
    }

    pub fn delete(path: &'static str, status: u16) -> Self {
        Self::new(Method::Delete, path, status)
    }

    /// Creates an operation that needs an access token and returns this status if it succeeds.
    fn new(method: Method, path: &'static str, status: u16) -> Self {
        let status = StatusCode::from_u16(status).unwrap_or_default();
        Self { method, path, status, needs_token: true, ..Self::default() }
    }

    /// Sets the `operationId` and the summary.
    ///
    /// Generated clients name their methods after `id`, so a released one never changes.
    pub fn named(self, id: &'static str, summary: &'static str) -> Self {
        Self { id, summary, ..self }
    }

    /// Marks the operation as usable without an access token.
    pub fn for_everybody(mut self) -> Self {
        self.needs_token = false;
        self
    }

    /// Adds query parameters.
    pub fn query(mut self, fields: impl IntoIterator<Item = Field>) -> Self {
        self.query.extend(fields);
        self
    }

    /// Adds fields of the body.
    pub fn body(mut self, fields: impl IntoIterator<Item = Field>) -> Self {
        self.body.extend(fields);
        self
    }

    /// Marks fields of the query or the body as required. Call it after they are added.
    pub fn required(mut self, names: &[&str]) -> Self {
        self.query.iter_mut().chain(&mut self.body).for_each(|field| field.require(names));
        self
    }

    /// Declares that the operation has a body only because its question is long.
    pub fn changes_nothing(mut self) -> Self {
        self.changes_nothing = true;
        self
    }

    /// Returns true if `Idempotency-Key` and `If-Match` are checked. A change never ignores a version silently.
    pub fn reads_change_headers(&self) -> bool {
        let is_change = self.needs_token && !self.body.is_empty() && !self.changes_nothing;
        is_change || self.is_idempotent || self.is_conditional
    }

    /// Sets an example body. It is needed where some fields cannot be combined.
    pub fn body_example(mut self, example: Value) -> Self {
        self.body_example = Some(example);
        self
    }

    /// Declares that the operation supports the header `Idempotency-Key`.
    pub fn idempotent(mut self) -> Self {
        self.is_idempotent = true;
        self
    }

    /// Declares that the operation supports the header `If-Match`.
    pub fn conditional(mut self) -> Self {
        self.is_conditional = true;
        self.refuses(&[Reason::EtagMismatch]).refuses_with(412, Reason::EtagMismatch)
    }

    /// Declares that the response has the header `ETag`.
    pub fn with_etag(mut self) -> Self {
        self.has_etag = true;
        self
    }

    /// Sets the header `Location` of the response, such as `/api/roles/{id}`.
    pub fn with_location(mut self, location: &'static str) -> Self {
        self.location = location;
        self
    }

    /// Sets the response body to this message of the proto: the response of the RPC, or one of its fields.
    pub fn answers<M: Name>(mut self) -> Self {
        self.answer = Some(ResponseBody::Message(descriptors::descriptor::<M>()));
        self
    }

    /// Returns the message that [`Operation::answers`] has set.
    pub fn message(&self) -> Option<&MessageDescriptor> {
        match &self.answer {
            Some(ResponseBody::Message(message)) => Some(message),
            _ => None,
        }
    }

    /// Sets the response body to a shape of its own, with this content type.
    pub fn answers_as<T: ToSchema>(mut self, content_type: &'static str) -> Self {
        let schema = Ref::from_schema_name(T::name()).into();
        self.answer = Some(ResponseBody::Own(content_type, Box::new(schema), components::<T>()));
        self
    }

    /// Sets the response body to an object whose format is described elsewhere.
    pub fn answers_object(mut self) -> Self {
        let schema = ObjectBuilder::new().schema_type(Type::Object).into();
        self.answer = Some(ResponseBody::Own(JSON, Box::new(schema), Vec::new()));
        self
    }

    /// Sets the response body to a list without pages.
    pub fn answers_list<T: ToSchema>(mut self) -> Self {
        let item = RefOr::<Schema>::from(Ref::from_schema_name(T::name()));
        self.answer = Some(ResponseBody::Own(
            JSON,
            Box::new(ArrayBuilder::new().items(item).into()),
            components::<T>(),
        ));
        self
    }

    /// Adds the services' reasons that an error can have, besides those that all operations share.
    pub fn refuses(self, reasons: &[Reason]) -> Self {
        reasons.iter().fold(self, |operation, &reason| {
            let code = reason.code().expect("a reason of a service");
            operation.refuses_with(http_status(code).as_u16(), reason)
        })
    }

    /// Adds a reason whose status the gateway chooses itself.
    pub fn refuses_with(mut self, status: u16, reason: Reason) -> Self {
        self.refusals.entry(status).or_default().push(reason);
        self
    }

    /// Converts the description into the OpenAPI format, and adds the schemas that its response needs.
    pub fn into_openapi(mut self, components: &mut Components) -> path::Operation {
        self.add_common_refusals();
        let mut builder = OperationBuilder::new()
            .operation_id(Some(self.id))
            .summary(Some(self.summary))
            .tag(self.tag)
            .security(match self.needs_token {
                true => SecurityRequirement::new("access_token", [""; 0]),
                false => SecurityRequirement::default(),
            });
        for parameter in path_parameters(self.path) {
            builder = builder.parameter(parameter);
        }
        // Generators would make two arguments with one name. The query goes on working for callers who use it.
        let is_in_body = |field: &&Field| self.body.iter().any(|it| it.name == field.name);
        for field in self.query.iter().filter(|field| !is_in_body(field)) {
            builder = builder.parameter(field.parameter());
        }
        if self.is_idempotent {
            let about = "A UUID. A retry within 24 hours replays the first response.";
            let id = ObjectBuilder::new().schema_type(Type::String).format(Some(field::uuid()));
            builder = builder.parameter(header("Idempotency-Key", about, id));
        }
        if self.is_conditional {
            let about = "The `ETag` of an earlier response. If it is outdated, nothing changes.";
            let tag = ObjectBuilder::new().schema_type(Type::String);
            builder = builder.parameter(header("If-Match", about, tag));
        }
        if !self.body.is_empty() {
            let is_needed = self.body.iter().any(|field| field.is_required);
            let mut content = Content::new(Some(field::object(&self.body)));
            content.example = self.body_example.take();
            let body = RequestBodyBuilder::new()
                .content(JSON, content)
                .required(Some(if is_needed { Required::True } else { Required::False }));
            builder = builder.request_body(Some(body.build()));
        }
        for (status, reasons) in &self.refusals {
            builder = builder.response(status.to_string(), refusal(*status, reasons));
        }
        let failed =
            [Reason::Overloaded, Reason::Unavailable, Reason::DeadlineExceeded, Reason::Internal];
        builder
            .response("default", problem(&failed, Problem::overloaded()))
            .response(self.status.as_u16().to_string(), self.success(components))
            .build()
    }

    fn add_common_refusals(&mut self) {
        // Every operation refuses query parameters that it does not know.
        self.refusals.entry(400).or_default().push(Reason::InvalidArgument);
        if !self.body.is_empty() {
            self.refusals.entry(400).or_default().push(Reason::BodyMalformed);
            self.refusals.entry(413).or_default().push(Reason::BodyTooLarge);
            self.refusals.entry(415).or_default().push(Reason::ContentTypeUnsupported);
        }
        if self.needs_token {
            self.refusals.entry(401).or_default().push(Reason::TokenInvalid);
            // Tokens of applications may lack the scope `api`, and cannot do everything.
            self.refusals
                .entry(403)
                .or_default()
                .extend([Reason::ScopeMissing, Reason::ApplicationRefused]);
        }
        if self.is_idempotent {
            self.refusals.entry(409).or_default().push(Reason::RequestIdReused);
        }
    }

    fn success(self, components: &mut Components) -> ResponseBuilder {
        let code = self.status;
        let text =
            || HeaderBuilder::new().schema(Some(ObjectBuilder::new().schema_type(Type::String)));
        let mut response =
            ResponseBuilder::new().description(code.canonical_reason().unwrap_or_default());
        if code == StatusCode::CREATED {
            response = response.header("Location", text().build());
        }
        if self.has_etag {
            response = response.header("ETag", text().build());
        }
        match self.answer {
            Some(ResponseBody::Message(message)) => {
                response.content(JSON, Content::new(Some(schema::add(&message, components))))
            }
            Some(ResponseBody::Own(content_type, schema, needed)) => {
                components.extend(needed);
                response.content(content_type, Content::new(Some(*schema)))
            }
            None => response,
        }
    }
}

fn components<T: ToSchema>() -> Components {
    let mut components = vec![(T::name().into_owned(), T::schema())];
    T::schemas(&mut components);
    components
}

/// Describes the variable parts of a path, such as `{id}`.
fn path_parameters(path: &str) -> impl Iterator<Item = Parameter> {
    let names = path.split('/').filter_map(|part| part.strip_prefix('{')?.strip_suffix('}'));
    names.map(|name| {
        let text = ObjectBuilder::new().schema_type(Type::String);
        ParameterBuilder::new()
            .name(name)
            .parameter_in(ParameterIn::Path)
            .required(Required::True)
            .schema(Some(text))
            .build()
    })
}

fn header(name: &str, about: &str, schema: ObjectBuilder) -> Parameter {
    ParameterBuilder::new()
        .name(name)
        .parameter_in(ParameterIn::Header)
        .required(Required::False)
        .description(Some(about))
        .schema(Some(schema))
        .build()
}

fn refusal(status: u16, reasons: &[Reason]) -> ResponseBuilder {
    let code = StatusCode::from_u16(status).unwrap_or_default();
    let first = reasons.first().copied().unwrap_or(Reason::Unknown);
    let example = if first == Reason::InvalidArgument {
        let example = Fields::rejected("organisation_id", Malformed("a UUID"));
        Problem::invalid(example.violations().to_vec())
    } else {
        Problem::new(code, first, "A sentence that tells people what happened.")
    };
    problem(reasons, example)
}

fn problem(reasons: &[Reason], example: Problem) -> ResponseBuilder {
    let schema = RefOr::<Schema>::from(Ref::from_schema_name("Problem"));
    let mut content = Content::new(Some(schema));
    content.example = serde_json::to_value(example.document()).ok();
    let names = Vec::from_iter(reasons.iter().map(|it| it.as_str())).join(", ");
    ResponseBuilder::new().description(names).content("application/problem+json", content)
}
