//! Reading and parsing of forms with a file (`multipart/form-data`, RFC 7578), as browsers send them.

use std::convert::Infallible;

use api::bodies::BodyRule;
use api::extract;
use api_types::problem::Code;
use axum::extract::Request;
use bytes::Bytes;
use futures::stream;
use http::header;
use multer::Multipart;
use web::shop::{Failure, Visitor};

/// Size limit of a form's fields, without its file.
const FIELDS_BYTES_MAX: usize = 64 << 10;

/// The preview of a list has one for each of 500 columns and 200 statuses.
const FIELDS_MAX: usize = 1_000;

/// A form of at most one file.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct FileForm {
    pub fields: Vec<(String, String)>,
    /// Name and content; `None` if no file was chosen.
    pub file: Option<(String, Bytes)>,
}

impl FileForm {
    /// Reads the form of a request, after the checks of [`Visitor::admit_file`]. `None` if it has more than a file of the rule's size.
    pub async fn receive(
        visitor: &Visitor,
        mut request: Request,
        mut rule: BodyRule,
        event_id: &str,
    ) -> Result<Option<Self>, Failure> {
        rule.bytes_max += FIELDS_BYTES_MAX;
        let admitted = visitor.admit_file(&mut request, rule, event_id);
        admitted.await?;
        let (parts, body) = request.into_parts();
        let body = match extract::bytes(&parts.headers, body, rule.bytes_max).await {
            Ok(body) => body,
            Err(problem) if problem.code() == Code::BODY_TOO_LARGE => return Ok(None),
            Err(_) => return Err(Failure::BadForm),
        };
        let content_type = parts.headers.get(header::CONTENT_TYPE);
        let content_type = content_type.and_then(|value| value.to_str().ok());
        let form = Self::read(content_type.unwrap_or_default(), body).await;
        form.map(Some).ok_or(Failure::BadForm)
    }

    /// `None` if the body is incomplete, has too many fields, or is no such form.
    pub async fn read(content_type: &str, body: Bytes) -> Option<Self> {
        let boundary = multer::parse_boundary(content_type).ok()?;
        let mut parts = Multipart::new(stream::iter([Ok::<_, Infallible>(body)]), boundary);
        let (mut form, mut count) = (Self::default(), 0);
        while let Some(part) = parts.next_field().await.ok()? {
            count += 1;
            if count > FIELDS_MAX {
                return None;
            }
            // Browsers write quotation marks as `%22`.
            let [name, file_name] =
                [part.name(), part.file_name()].map(|it| Some(it?.replace("%22", "\"")));
            let content = part.bytes().await.ok()?;
            match file_name {
                // Browsers send an empty file if none was chosen.
                Some(name) if name.is_empty() && content.is_empty() => {}
                Some(name) => form.file = Some((name, content)),
                None => {
                    let value = String::from_utf8(content.into()).ok()?;
                    form.fields.push((name?, value));
                }
            }
        }
        Some(form)
    }

    /// The first value of a field; empty if the form has none.
    pub fn get(&self, name: &str) -> &str {
        let found = self.fields.iter().find(|(known, _)| known == name);
        found.map_or("", |(_, value)| value)
    }
}
