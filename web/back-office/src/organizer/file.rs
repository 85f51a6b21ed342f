//! Reading and parsing of forms with a file (`multipart/form-data`, RFC 7578), as browsers send them.

use api::bodies::BodyRule;
use api::extract;
use axum::extract::Request;
use bytes::Bytes;
use futures::{StreamExt, stream};
use http::header;
use multer::{Constraints, Multipart, SizeLimit};
use tokio::time::timeout;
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
    /// Reads the form of a request, after the checks of [`Visitor::admit_file`]. `None` if it has more than a file of
    /// the rule's size.
    pub async fn receive(
        visitor: &Visitor,
        mut request: Request,
        mut rule: BodyRule,
        event_id: &str,
    ) -> Result<Option<Self>, Failure> {
        rule.bytes_max += FIELDS_BYTES_MAX;
        let admitted = visitor.admit_file(&mut request, rule, event_id);
        admitted.await?;
        Self::read(request, rule.bytes_max).await
    }

    /// Parses the body while it arrives, so that its file is in memory once. `None` if it has more than `bytes_max`.
    ///
    /// # Errors
    /// The body is incomplete or too slow, has too many fields, or is no such form.
    pub async fn read(request: Request, bytes_max: usize) -> Result<Option<Self>, Failure> {
        let announced = extract::announced_length(request.headers());
        if announced.is_some_and(|length| length > bytes_max as u64) {
            return Ok(None);
        }
        let content_type = request.headers().get(header::CONTENT_TYPE);
        let boundary = content_type.and_then(|it| multer::parse_boundary(it.to_str().ok()?).ok());
        let boundary = boundary.ok_or(Failure::BadForm)?;
        // multer copies all chunks that are ready before it passes any on, so it gets one at a time.
        let chunks = stream::unfold(request.into_body().into_data_stream(), |mut rest| async {
            tokio::task::yield_now().await;
            Some((rest.next().await?, rest))
        });
        // Memory was taken for the announced length.
        let size = SizeLimit::new().whole_stream(announced.unwrap_or(bytes_max as u64));
        let parts = Multipart::with_constraints(chunks, boundary, Constraints::new().size_limit(size));
        let form = Self::collect(parts, announced.unwrap_or(0) as usize);
        match timeout(extract::time_max(bytes_max), form).await {
            Ok(Ok(Some(form))) => Ok(Some(form)),
            Ok(Err(multer::Error::StreamSizeExceeded { .. })) => Ok(None),
            _ => Err(Failure::BadForm),
        }
    }

    /// `None` if there are too many fields, or one has no name or is no text.
    async fn collect(mut parts: Multipart<'_>, file_capacity: usize) -> multer::Result<Option<Self>> {
        let mut form = Self::default();
        for _ in 0..=FIELDS_MAX {
            let Some(mut part) = parts.next_field().await? else {
                return Ok(Some(form));
            };
            // Browsers write quotation marks as `%22`.
            let [name, file_name] = [part.name(), part.file_name()].map(|it| Some(it?.replace("%22", "\"")));
            let mut content = Vec::with_capacity(file_name.as_ref().map_or(0, |_| file_capacity));
            while let Some(chunk) = part.chunk().await? {
                content.extend_from_slice(&chunk);
            }
            match file_name {
                // Browsers send an empty file if none was chosen.
                Some(name) if name.is_empty() && content.is_empty() => {}
                Some(name) => form.file = Some((name, content.into())),
                None => match name.zip(String::from_utf8(content).ok()) {
                    Some(field) => form.fields.push(field),
                    None => break,
                },
            }
        }
        Ok(None)
    }

    /// The first value of a field; empty if the form has none.
    pub fn get(&self, name: &str) -> &str {
        let found = self.fields.iter().find(|(known, _)| known == name);
        found.map_or("", |(_, value)| value)
    }
}
