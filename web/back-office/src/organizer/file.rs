//! Reading and parsing of forms with a file (`multipart/form-data`, RFC 7578), as browsers send them.

use api::bodies::BodyRule;
use api::extract;
use api_types::problem::Code;
use axum::extract::Request;
use bytes::Bytes;
use http::header;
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
        let form = Self::read(content_type.unwrap_or_default(), &body);
        form.map(Some).ok_or(Failure::BadForm)
    }

    /// `None` if the body is incomplete, has too many fields, or is no such form.
    pub fn read(content_type: &str, body: &Bytes) -> Option<Self> {
        let boundary = content_type.split(';').find_map(|part| {
            let (name, value) = part.trim().split_once('=')?;
            let is_boundary = name.eq_ignore_ascii_case("boundary");
            is_boundary.then(|| value.trim_matches('"'))
        });
        let boundary = boundary.filter(|boundary| !boundary.is_empty())?;
        let delimiter = format!("\r\n--{boundary}");
        let mut form = Self::default();
        // The first part begins without an end of line.
        let mut at = body
            .starts_with(&delimiter.as_bytes()[2..])
            .then(|| delimiter.len() - 2)?;
        loop {
            let rest = &body[at..];
            if rest.starts_with(b"--") {
                return Some(form);
            }
            if form.fields.len() >= FIELDS_MAX {
                return None;
            }
            let start = at + rest.starts_with(b"\r\n").then_some(2)?;
            let end = start + find(&body[start..], delimiter.as_bytes())?;
            form.add(&body.slice(start..end))?;
            at = end + delimiter.len();
        }
    }

    /// The first value of a field; empty if the form has none.
    pub fn get(&self, name: &str) -> &str {
        let found = self.fields.iter().find(|(known, _)| known == name);
        found.map_or("", |(_, value)| value)
    }

    fn add(&mut self, part: &Bytes) -> Option<()> {
        let end = find(part, b"\r\n\r\n")?;
        let headers = std::str::from_utf8(&part[..end]).ok()?;
        let content = part.slice(end + 4..);
        let disposition = headers.lines().find_map(|line| {
            let (name, value) = line.split_once(':')?;
            let is_it = name.eq_ignore_ascii_case("content-disposition");
            is_it.then_some(value)
        })?;
        match parameter(disposition, "filename") {
            // Browsers send an empty file if none was chosen.
            Some(name) if name.is_empty() && content.is_empty() => {}
            Some(name) => self.file = Some((name, content)),
            None => {
                let value = String::from_utf8(content.to_vec()).ok()?;
                self.fields.push((parameter(disposition, "name")?, value));
            }
        }
        Some(())
    }
}

/// The value of `name="..."`, in which browsers write quotation marks as `%22`.
fn parameter(disposition: &str, name: &str) -> Option<String> {
    let start = format!("; {name}=\"");
    let (_, rest) = disposition.split_once(&start)?;
    let (value, _) = rest.split_once('"')?;
    Some(value.replace("%22", "\""))
}

fn find(text: &[u8], sought: &[u8]) -> Option<usize> {
    text.windows(sought.len()).position(|part| part == sought)
}
