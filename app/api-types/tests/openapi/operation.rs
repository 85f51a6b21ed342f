//! An operation of the OpenAPI document. The property `openapi` of a row calls its methods.

use http::StatusCode;
use serde_json::{Value, json};
use utoipa::openapi::path::ParameterIn;
use utoipa::{IntoParams, ToSchema};

use api_types::problem::ProblemBody;

const JSON: &str = "application/json";

const HOUSE: &str =
    "Id of one of the caller's houses. The default is their first house, unless the route states otherwise.";

const IDEMPOTENCY_KEY: &str = "Repeating a request with the same key and body has no further effect. The same key with another body is \
    refused (`IDEMPOTENCY_KEY_REUSED`). A reservation that was refused because its seats are taken stays refused for ten minutes, so \
    a new attempt needs a new key.";

/// The properties of a row, as they are written in the table.
pub struct Row {
    pub tag: &'static str,
    pub doc: &'static [&'static str],
    pub name: &'static str,
    pub method: &'static str,
    pub path: &'static str,
    pub parameters: &'static [&'static str],
    pub has_body: bool,
    pub status: u16,
    pub access: &'static str,
    pub scope: &'static str,
    pub arguments: &'static [&'static str],
}

pub struct Operation {
    pub row: Row,
    pub json: Value,
    /// The named schemas to which it refers.
    pub schemas: Vec<(String, Value)>,
}

impl Operation {
    pub fn new(row: Row) -> Self {
        let scheme = match row.access {
            "Public" | "DevelopmentOnly" => None,
            "QueueToken" => Some("queue_token"),
            "WebhookSignature" => Some("webhook_signature"),
            "PassToken" => Some("pass_token"),
            _ => Some("bearer"),
        };
        let mut json = json!({
            "operationId": row.name,
            "tags": [row.tag.replace('_', " ")],
            // An empty list states that the route is public.
            "security": Vec::from_iter(scheme.map(|scheme| json!({scheme: []}))),
        });
        let lines: Vec<&str> = row.doc.iter().map(|line| line.trim()).collect();
        let mut paragraphs = lines.split(|line| line.is_empty()).map(|lines| lines.join(" "));
        json["summary"] = paragraphs.next().into();
        if let Some(description) = paragraphs.reduce(|all, next| format!("{all}\n\n{next}")) {
            json["description"] = description.into();
        }
        let (status, parameters, schemas) = (row.status, row.parameters, Vec::new());
        let mut operation = Self { row, json, schemas };
        for name in parameters {
            operation
                .add_parameter(json!({"name": name, "in": "path", "required": true, "schema": {"type": "string"}}));
        }
        operation
            .also_empty(status, reason(status))
            .problem("4XX", "The request was refused")
            .problem("5XX", "The node cannot answer now")
    }

    /// Adds the headers that follow from the row. They come last, because generated clients keep the order of
    /// parameters.
    pub fn with_common_headers(mut self) -> Self {
        if self.row.arguments.contains(&"house") {
            self = self.header("Usher-House", HOUSE);
        }
        if self.row.method == "POST" && self.row.access != "WebhookSignature" {
            self = self.header("Idempotency-Key", IDEMPOTENCY_KEY).parameter(
                "Idempotency-Key",
                json!({"type": "string", "pattern": "^[ -~]{1,255}$"}),
            );
        }
        self
    }

    pub fn query<Q: IntoParams>(mut self) -> Self {
        for parameter in Q::into_params(|| Some(ParameterIn::Query)) {
            let mut parameter = json!(parameter);
            // An optional parameter is absent, and never null.
            if parameter["schema"]["type"][1] == "null" {
                parameter["schema"]["type"] = parameter["schema"]["type"][0].take();
            }
            self.add_parameter(parameter);
        }
        self
    }

    /// An optional header of the request.
    pub fn header(mut self, name: &str, description: &str) -> Self {
        let schema = json!({"type": ["string", "null"]});
        self.add_parameter(
            json!({"name": name, "in": "header", "description": description, "required": false, "schema": schema}),
        );
        self
    }

    /// Replaces the schema of a parameter.
    pub fn parameter(mut self, name: &str, schema: Value) -> Self {
        let mut parameters = self.json["parameters"].as_array_mut().into_iter().flatten();
        let parameter = parameters.find(|parameter| parameter["name"] == name);
        parameter.expect("the route has this parameter")["schema"] = schema;
        self
    }

    pub fn body<B: ToSchema>(mut self) -> Self {
        let schema = self.reference::<B>();
        self.json["requestBody"] = json!({"required": true, "content": {JSON: {"schema": schema}}});
        self
    }

    /// The JSON body can be absent or `null`.
    pub fn optional_body(mut self) -> Self {
        let schema = self.json["requestBody"]["content"][JSON]["schema"].take();
        let schema = json!({"oneOf": [schema, {"type": "null"}]});
        self.json["requestBody"] = json!({"content": {JSON: {"schema": schema}}});
        self
    }

    /// The body is a file whose format the server detects. `usual` is its most common media type.
    pub fn upload(mut self, usual: &str) -> Self {
        let schema = if usual.starts_with("image/") {
            binary()
        } else {
            json!({"type": "string"})
        };
        // The only media type for files that the generator for Python supports.
        let content = json!({"application/octet-stream": {"schema": binary()}, usual: {"schema": schema}});
        self.json["requestBody"] = json!({"required": true, "content": content});
        self
    }

    pub fn answer<A: ToSchema>(mut self) -> Self {
        let schema = self.reference::<A>();
        self.json(schema)
    }

    /// [`Self::json`], [`Self::text`] or [`Self::file`] has to follow.
    pub fn untyped_answer(mut self) -> Self {
        *self.content() = json!({});
        self
    }

    /// The answer can be JSON with this schema.
    pub fn json(self, schema: Value) -> Self {
        self.with_content(JSON, schema)
    }

    /// The answer can be text of this media type.
    pub fn text(self, media_type: &str) -> Self {
        self.with_content(media_type, json!({"type": "string"}))
    }

    /// The answer can be a binary file of this media type.
    pub fn file(self, media_type: &str) -> Self {
        self.with_content(media_type, binary())
    }

    /// A further status with the row's answer.
    pub fn also(mut self, status: u16, description: &str) -> Self {
        let content = self.content().clone();
        self.response(
            &status.to_string(),
            json!({"description": description, "content": content}),
        )
    }

    /// A further status with another type of answer.
    pub fn also_with<A: ToSchema>(mut self, status: u16, description: &str) -> Self {
        let content = json!({JSON: {"schema": self.reference::<A>()}});
        self.response(
            &status.to_string(),
            json!({"description": description, "content": content}),
        )
    }

    /// A further status without a body.
    pub fn also_empty(self, status: u16, description: &str) -> Self {
        self.response(&status.to_string(), json!({"description": description}))
    }

    /// A refusal whose status is listed beside `4XX` and `5XX`.
    pub fn refusal(self, status: u16) -> Self {
        self.problem(&status.to_string(), reason(status))
    }

    fn problem(mut self, status: &str, description: &str) -> Self {
        let content = json!({"application/problem+json": {"schema": self.reference::<ProblemBody>()}});
        self.response(status, json!({"description": description, "content": content}))
    }

    fn response(mut self, status: &str, response: Value) -> Self {
        self.json["responses"][status] = response;
        self
    }

    /// The media types of the answer with the row's status.
    fn content(&mut self) -> &mut Value {
        &mut self.json["responses"][self.row.status.to_string()]["content"]
    }

    fn with_content(mut self, media_type: &str, schema: Value) -> Self {
        self.content()[media_type] = json!({"schema": schema});
        self
    }

    fn add_parameter(&mut self, parameter: Value) {
        match &mut self.json["parameters"] {
            Value::Array(parameters) => parameters.push(parameter),
            absent => *absent = json!([parameter]),
        }
    }

    fn reference<T: ToSchema>(&mut self) -> Value {
        let mut schemas = vec![(T::name().into_owned(), T::schema())];
        T::schemas(&mut schemas);
        let schemas = schemas.into_iter();
        self.schemas.extend(schemas.map(|(name, schema)| (name, json!(schema))));
        json!({"$ref": format!("#/components/schemas/{}", T::name())})
    }
}

fn binary() -> Value {
    json!({"type": "string", "format": "binary"})
}

fn reason(status: u16) -> &'static str {
    let status = StatusCode::from_u16(status).expect("a status");
    status.canonical_reason().expect("a standard status")
}
