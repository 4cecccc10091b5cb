use utoipa::openapi::{
    ArrayBuilder, KnownFormat, ObjectBuilder, RefOr, Required, SchemaFormat, Type,
    path::{Parameter, ParameterBuilder, ParameterIn},
    schema::{Schema, SchemaType},
};

use crate::http::input::Words;

/// The description of a field in a body, or of a parameter in a query.
pub(crate) struct Field {
    pub name: &'static str,
    about: &'static str,
    kind: Kind,
    pub is_required: bool,
    is_nullable: bool,
}

enum Kind {
    Text,
    Id,
    Time,
    Number,
    Flag,
    Texts,
    Words(Vec<&'static str>),
    Object(Vec<Field>),
    Objects(Vec<Field>),
}

impl Field {
    fn new(name: &'static str, kind: Kind, about: &'static str) -> Self {
        Self { name, about, kind, is_required: false, is_nullable: false }
    }

    pub fn text(name: &'static str, about: &'static str) -> Self {
        Self::new(name, Kind::Text, about)
    }

    pub fn id(name: &'static str, about: &'static str) -> Self {
        Self::new(name, Kind::Id, about)
    }

    pub fn time(name: &'static str, about: &'static str) -> Self {
        Self::new(name, Kind::Time, about)
    }

    pub fn number(name: &'static str, about: &'static str) -> Self {
        Self::new(name, Kind::Number, about)
    }

    pub fn flag(name: &'static str, about: &'static str) -> Self {
        Self::new(name, Kind::Flag, about)
    }

    pub fn texts(name: &'static str, about: &'static str) -> Self {
        Self::new(name, Kind::Texts, about)
    }

    pub fn one_of<T>(name: &'static str, words: &Words<T>, about: &'static str) -> Self {
        Self::new(name, Kind::Words(words.iter().map(|(word, _)| *word).collect()), about)
    }

    pub fn object(name: &'static str, fields: Vec<Self>, about: &'static str) -> Self {
        Self::new(name, Kind::Object(fields), about)
    }

    pub fn objects(name: &'static str, fields: Vec<Self>, about: &'static str) -> Self {
        Self::new(name, Kind::Objects(fields), about)
    }

    /// Marks the field as required.
    pub fn required(mut self) -> Self {
        self.is_required = true;
        self
    }

    /// Allows `null`, which removes the current value.
    pub fn nullable(mut self) -> Self {
        self.is_nullable = true;
        self
    }

    /// Returns the two parameters that every list has.
    pub fn paging() -> [Self; 2] {
        [
            Self::number("page_size", "The largest number of results, 1 to 100; 50 if left out."),
            Self::text("page_token", "The `next_page_token` of the previous page."),
        ]
    }

    /// Builds the OpenAPI description of a query parameter.
    pub fn parameter(&self) -> Parameter {
        ParameterBuilder::new()
            .name(self.name)
            .parameter_in(ParameterIn::Query)
            .required(if self.is_required { Required::True } else { Required::False })
            .description(Some(self.about))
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
            ObjectBuilder::new().schema_type(kind).description(Some(self.about))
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
                let words = words.iter().copied().map(serde_json::Value::from);
                simple(Type::String).enum_values(Some(words.chain(absent)))
            }
            Kind::Object(fields) => with(simple(Type::Object), fields),
            Kind::Texts => {
                return array(self.about, ObjectBuilder::new().schema_type(Type::String));
            }
            Kind::Objects(fields) => {
                let item = ObjectBuilder::new().schema_type(Type::Object);
                return array(self.about, with(item, fields));
            }
        };
        object.into()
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
        let object = object.property(field.name, field.schema());
        if field.is_required { object.required(field.name) } else { object }
    })
}

fn array(about: &str, item: ObjectBuilder) -> RefOr<Schema> {
    ArrayBuilder::new().items(RefOr::<Schema>::from(item)).description(Some(about)).into()
}

/// Builds the schema of a response field whose value is one of these names.
pub(crate) fn words<T>(words: &Words<T>) -> utoipa::openapi::Object {
    let words: Vec<_> = words.iter().map(|(word, _)| *word).collect();
    ObjectBuilder::new().schema_type(Type::String).enum_values(Some(words)).build()
}
