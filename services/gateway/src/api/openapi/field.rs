use api::descriptors::{self, names};
use gateway_web::http::input::{Words, is_identifier};
use prost::Name;
use prost_reflect::FieldDescriptor;
use utoipa::openapi::{
    ArrayBuilder, KnownFormat, ObjectBuilder, RefOr, Required, SchemaFormat, Type,
    path::{Parameter, ParameterBuilder, ParameterIn},
    schema::{Schema, SchemaType},
};

/// A field of a body, or a parameter of a query. It says how the field is read, and describes it in the document.
#[derive(Clone)]
pub(crate) struct Field {
    pub name: String,
    /// The description of a field that the handler reads. The others have their comments in the proto.
    about: &'static str,
    pub kind: Kind,
    /// The field of the RPC that gets the value. Without one, the handler reads the value.
    pub proto: Option<FieldDescriptor>,
    pub is_required: bool,
    pub is_nullable: bool,
}

#[derive(Clone)]
pub(crate) enum Kind {
    Text,
    Id,
    Time,
    Number,
    Flag,
    Texts,
    /// Texts under keys that the caller chooses.
    TextMap,
    /// One of these words, each with its number in the proto.
    Words(Vec<(String, i32)>),
    Object(Vec<Field>),
    Objects(Vec<Field>),
}

impl Field {
    /// Returns the fields of a request, except these and those that come from headers or from the body as a whole.
    pub fn all<R: Name>(except: &[&str]) -> Vec<Self> {
        let request = descriptors::descriptor::<R>();
        let is_wanted = |field: &FieldDescriptor| {
            !except.contains(&field.name())
                && !["request_id", "update_mask"].contains(&field.name())
        };
        request.fields().filter(is_wanted).map(Self::of).collect()
    }

    /// Returns the fields of a creating request, except these and those that its resource does not have.
    pub fn shared<R: Name, M: Name>(except: &[&str]) -> Vec<Self> {
        let resource = descriptors::descriptor::<M>();
        let is_shared =
            |field: &FieldDescriptor| resource.get_field_by_name(field.name()).is_some();
        let mut fields = Self::all::<R>(except);
        fields.retain(|it| it.proto.as_ref().is_some_and(is_shared));
        fields
    }

    /// Returns these fields of a message.
    pub fn some<M: Name>(names: &[&str]) -> Vec<Self> {
        let message = descriptors::descriptor::<M>();
        let find = |name: &&str| {
            message
                .get_field_by_name(name)
                .unwrap_or_else(|| unreachable!("{} has no {name}", M::NAME))
        };
        names.iter().map(find).map(Self::of).collect()
    }

    fn of(field: FieldDescriptor) -> Self {
        use prost_reflect::Kind as Proto;
        let inner = descriptors::own_message(&field).map(|it| it.fields().map(Self::of).collect());
        let kind = match (field.kind(), inner) {
            (_, Some(fields)) if field.is_list() => Kind::Objects(fields),
            (_, Some(fields)) => Kind::Object(fields),
            (Proto::Enum(enumeration), _) => {
                let word = |value| Some((names::of_value(&value)?, value.number()));
                Kind::Words(enumeration.values().filter_map(word).collect())
            }
            (Proto::String, _) if field.is_list() => Kind::Texts,
            // An OAuth client ID need not be a UUID.
            (Proto::String, _) if field.name() == "client_id" => Kind::Text,
            (Proto::String, _) if is_identifier(field.name()) => Kind::Id,
            (Proto::String | Proto::Bytes, _) => Kind::Text,
            _ if field.is_map() => Kind::TextMap,
            (Proto::Bool, _) => Kind::Flag,
            (Proto::Int32, _) => Kind::Number,
            (Proto::Message(it), _) if it.name() == "Duration" => Kind::Number,
            _ if descriptors::is_time(&field) => Kind::Time,
            (other, _) => {
                unreachable!("REST cannot read {other:?} yet, the type of {}", field.full_name())
            }
        };
        let plain = Self::new(names::of_field(&field), kind, "");
        Self { is_nullable: names::is_nullable(&field), proto: Some(field), ..plain }
    }

    fn new(name: &str, kind: Kind, about: &'static str) -> Self {
        Self {
            name: name.to_owned(),
            about,
            kind,
            proto: None,
            is_required: false,
            is_nullable: false,
        }
    }

    /// Describes a text that the handler reads.
    pub fn text(name: &str, about: &'static str) -> Self {
        Self::new(name, Kind::Text, about)
    }

    /// Describes a boolean that the handler reads.
    pub fn flag(name: &str, about: &'static str) -> Self {
        Self::new(name, Kind::Flag, about)
    }

    /// Describes a word that the handler reads.
    pub fn one_of<T>(name: &str, words: &Words<T>, about: &'static str) -> Self {
        Self::new(
            name,
            Kind::Words(words.iter().map(|(word, _)| ((*word).to_owned(), 0)).collect()),
            about,
        )
    }

    /// Describes the version in the body of a change.
    pub fn etag() -> Self {
        Self::text("etag", "The version to change, as in `If-Match`.")
    }

    /// Marks the fields with these names as required, here and in nested objects.
    pub fn require(&mut self, names: &[&str]) {
        self.is_required |= names.contains(&self.name.as_str());
        if let Kind::Object(fields) | Kind::Objects(fields) = &mut self.kind {
            fields.iter_mut().for_each(|field| field.require(names));
        }
    }

    fn about(&self) -> Option<String> {
        let Some(field) = &self.proto else { return Some(self.about.to_owned()) };
        let comment = descriptors::comment(&field.parent_file(), field.path());
        match self.name.as_str() {
            "page_token" => Some("The `next_page_token` of the previous page.".to_owned()),
            "expires_in" => Some(format!("In seconds. {}", comment?)),
            _ => comment,
        }
    }

    /// Builds the OpenAPI description of a query parameter.
    pub fn parameter(&self) -> Parameter {
        ParameterBuilder::new()
            .name(&self.name)
            .parameter_in(ParameterIn::Query)
            .explode(matches!(self.kind, Kind::Texts).then_some(false))
            .required(if self.is_required { Required::True } else { Required::False })
            .description(self.about())
            .schema(Some(self.schema()))
            .build()
    }

    fn schema(&self) -> RefOr<Schema> {
        let simple = |kind: Type| {
            let kind = if self.is_nullable {
                SchemaType::from_iter([kind, Type::Null])
            } else {
                kind.into()
            };
            ObjectBuilder::new().schema_type(kind).description(self.about())
        };
        let object = match &self.kind {
            Kind::Text => simple(Type::String),
            Kind::Id => simple(Type::String).format(Some(uuid())),
            Kind::Time => {
                simple(Type::String).format(Some(SchemaFormat::KnownFormat(KnownFormat::DateTime)))
            }
            Kind::Number => simple(Type::Integer),
            Kind::Flag => simple(Type::Boolean),
            Kind::Words(words) => {
                let absent = self.is_nullable.then_some(serde_json::Value::Null);
                let words = words.iter().map(|(word, _)| serde_json::Value::from(word.as_str()));
                simple(Type::String).enum_values(Some(words.chain(absent)))
            }
            Kind::Object(fields) => with(simple(Type::Object), fields),
            // The object may be `null` for the same reason as a list.
            Kind::TextMap => {
                let or_null = |kind| {
                    ObjectBuilder::new().schema_type(SchemaType::from_iter([kind, Type::Null]))
                };
                or_null(Type::Object)
                    .additional_properties(Some(or_null(Type::String)))
                    .description(self.about())
            }
            Kind::Texts => return self.array(ObjectBuilder::new().schema_type(Type::String)),
            Kind::Objects(fields) => {
                let item = ObjectBuilder::new().schema_type(Type::Object);
                return self.array(with(item, fields));
            }
        };
        object.into()
    }

    /// Builds the schema of a list. An optional list may be `null`, which the gateway reads as empty.
    ///
    /// Without `null`, a generated Java client sends `[]` for a list that is not set. A `PATCH` then empties it.
    fn array(&self, item: ObjectBuilder) -> RefOr<Schema> {
        let kind = match self.is_required {
            true => Type::Array.into(),
            false => SchemaType::from_iter([Type::Array, Type::Null]),
        };
        let array = ArrayBuilder::new().schema_type(kind).description(self.about());
        array.items(RefOr::<Schema>::from(item)).into()
    }
}

/// Returns the format of an identifier.
pub(super) fn uuid() -> SchemaFormat {
    SchemaFormat::Custom("uuid".to_owned())
}

/// Builds the schema of an object with these fields.
pub(super) fn object(fields: &[Field]) -> RefOr<Schema> {
    with(ObjectBuilder::new().schema_type(Type::Object), fields).into()
}

fn with(object: ObjectBuilder, fields: &[Field]) -> ObjectBuilder {
    fields.iter().fold(object, |object, field| {
        let object = object.property(&field.name, field.schema());
        if field.is_required { object.required(&field.name) } else { object }
    })
}
