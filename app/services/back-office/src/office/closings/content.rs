//! Till name, remark, time zone and series of a closing, stored encrypted because the first two can name people.

use api_types::problem::Problem;
use base::Context;
use base::text_fields::{is_line, lines};
use bytes::Bytes;
use people::secrets::Purpose;
use serde::{Deserialize, Serialize};

const TILL_CHARS_MAX: usize = 100;

const REMARK_CHARS_MAX: usize = 1_000;

/// Without `Debug`, so that it does not get into logs.
#[derive(Default, Serialize, Deserialize)]
pub struct Content {
    pub till: String,
    /// Lines end with `\n`.
    pub remark: String,
    /// As [`ClosingView::time_zone`](api_types::office::ClosingView::time_zone).
    #[serde(default)]
    pub time_zone: Option<String>,
    /// As [`ClosingView::series`](api_types::office::ClosingView::series).
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub series: Option<String>,
}

impl Content {
    /// # Errors
    /// `FIELD_INVALID` for texts that are too long, or cannot be shown.
    pub fn new(till: &str, remark: &str) -> Result<Self, Problem> {
        let till = till.trim();
        if !is_line(till, TILL_CHARS_MAX) {
            let detail = format!("1 to {TILL_CHARS_MAX} characters in one line");
            return Err(Problem::field("till", detail));
        }
        let remark = lines(remark, REMARK_CHARS_MAX).ok_or_else(|| {
            let detail = format!("at most {REMARK_CHARS_MAX} characters");
            Problem::field("remark", detail)
        })?;
        Ok(Self {
            till: till.to_owned(),
            remark,
            time_zone: None,
            series: None,
        })
    }

    pub fn seal(&self, context: &Context) -> Bytes {
        let plain = serde_json::to_vec(self).expect("texts can be written as JSON");
        let secrets = &context.config.people;
        secrets.seal(Purpose::Closing, context.random_bytes(), &plain)
    }

    /// Empty texts if they were damaged, or encrypted with the secret of another cluster. The amounts can be read then.
    pub fn open(context: &Context, sealed: &[u8]) -> Self {
        let plain = context.config.people.open(Purpose::Closing, sealed);
        let content = plain.and_then(|plain| serde_json::from_slice(&plain).ok());
        content.unwrap_or_else(|| {
            tracing::error!("a closing cannot be decrypted; do all nodes have the same `secret`?");
            Self::default()
        })
    }
}
