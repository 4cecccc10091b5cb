//! The facts of the OpenAPI document and of the discovery document of OpenID Connect.

use std::{collections::BTreeSet, slice};

use serde_json::Value;

/// Lists each route with its parameters, bodies and refusals.
pub(super) fn of_routes(document: &Value) -> BTreeSet<String> {
    let mut facts = Facts { document, list: BTreeSet::new() };
    for (path, operations) in members(&document["paths"]) {
        for (method, operation) in members(operations) {
            facts.operation(&format!("{} {path}", method.to_uppercase()), operation);
        }
    }
    facts.list
}

/// Lists each address and each possible value in the discovery document, which applications read.
pub(super) fn of_discovery(document: &Value) -> BTreeSet<String> {
    let issuer = plain(&document["issuer"]);
    let mut list = BTreeSet::new();
    for (name, value) in members(document) {
        let values = value.as_array().map_or(slice::from_ref(value), Vec::as_slice);
        // What is not supported yet may come later.
        for value in values.iter().filter(|value| **value != false) {
            list.insert(format!("openid {name} {}", plain(value).replace(&issuer, "ISSUER")));
        }
    }
    list
}

struct Facts<'a> {
    document: &'a Value,
    list: BTreeSet<String>,
}

/// The direction in which a value travels.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Direction {
    Request,
    Answer,
}

impl Facts<'_> {
    fn add(&mut self, fact: String) {
        self.list.insert(fact);
    }

    fn operation(&mut self, route: &str, operation: &Value) {
        self.add(route.to_owned());
        if let Some(name) = operation["operationId"].as_str() {
            self.add(format!("{route} is called {name}"));
        }
        if members(&operation["security"][0]).next().is_some() {
            self.add(format!("{route} requires a token"));
        }
        for parameter in elements(&operation["parameters"]) {
            let name = plain(&parameter["name"]);
            let name = match parameter["in"].as_str() {
                Some("query") => format!("?{name}"),
                Some("header") => format!("header {name}"),
                // The path names it.
                _ => continue,
            };
            self.value(&format!("{route} {name}"), &parameter["schema"], Direction::Request);
            if parameter["required"] == true {
                self.add(format!("{route} requires {name}"));
            }
        }
        let body = &operation["requestBody"];
        if body["required"] == true {
            self.add(format!("{route} requires body"));
        }
        self.contents(&format!("{route} body"), body, Direction::Request);
        for (status, answer) in members(&operation["responses"]) {
            if status.starts_with('2') {
                let place = format!("{route} {status}");
                for (name, _) in members(&answer["headers"]) {
                    self.add(format!("{place} header {name}"));
                }
                self.contents(&place, answer, Direction::Answer);
                self.add(place);
                continue;
            }
            // All refusals have the same body. The description lists the reasons, and `default` those that
            // every route has.
            self.contents("refusal", answer, Direction::Answer);
            let place = if status == "default" { "refusal" } else { &format!("{route} {status}") };
            for reason in plain(&answer["description"]).split(", ") {
                self.add(format!("{place} {reason}"));
            }
        }
    }

    fn contents(&mut self, place: &str, holder: &Value, direction: Direction) {
        for (kind, content) in members(&holder["content"]) {
            self.add(format!("{place} {kind}"));
            self.value(place, &content["schema"], direction);
        }
    }

    /// Lists the type of a value, its possible values and its fields. The fields of an object, and the elements
    /// of an array, show its type.
    fn value(&mut self, place: &str, schema: &Value, direction: Direction) {
        if let Some(name) = schema["$ref"].as_str() {
            let name = name.rsplit('/').next().unwrap_or_default();
            return self.value(place, &self.document["components"]["schemas"][name], direction);
        }
        for part in ["oneOf", "anyOf", "allOf"].iter().flat_map(|of| elements(&schema[of])) {
            self.value(place, part, direction);
        }
        let has_parts = schema["items"].is_object() || schema["properties"].is_object();
        let types = elements(&schema["type"]).iter().chain(Some(&schema["type"]));
        for kind in types.filter_map(Value::as_str) {
            match (kind, direction) {
                ("null", Direction::Answer) => self.add(format!("{place} may be null")),
                ("null", Direction::Request) => self.add(format!("{place} null")),
                ("array" | "object", _) if has_parts => {}
                // A request may not contain other texts than these values.
                ("string", Direction::Request) if schema["enum"].is_array() => {}
                _ => self.add(format!("{place} {}", schema["format"].as_str().unwrap_or(kind))),
            }
        }
        for value in elements(&schema["enum"]).iter().filter(|value| !value.is_null()) {
            self.add(format!("{place} {value}"));
        }
        if schema["items"].is_object() {
            self.value(&format!("{place}[]"), &schema["items"], direction);
        }
        for (name, field) in members(&schema["properties"]) {
            self.value(&format!("{place}.{name}"), field, direction);
            let is_required = elements(&schema["required"]).iter().any(|it| it == name);
            match direction {
                Direction::Request if is_required => self.add(format!("{place} requires {name}")),
                Direction::Answer if !is_required => {
                    self.add(format!("{place}.{name} may be missing"));
                }
                _ => {}
            }
        }
    }
}

/// Returns the members of an object. Another value has none.
fn members(value: &Value) -> impl Iterator<Item = (&String, &Value)> {
    value.as_object().into_iter().flatten()
}

/// Returns the elements of an array. Another value has none.
fn elements(value: &Value) -> &[Value] {
    value.as_array().map_or(&[], Vec::as_slice)
}

/// Returns a text without quotes.
fn plain(value: &Value) -> String {
    value.as_str().map_or_else(|| value.to_string(), str::to_owned)
}
