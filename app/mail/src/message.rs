use bytes::Bytes;
use people::secrets::{PeopleSecrets, Purpose};
use serde::{Deserialize, Serialize};

/// A mail. In the outbox of the people's store it is encrypted. Without `Debug`, because it contains an address and
/// often a code.
#[derive(Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Message {
    /// The recipient's address.
    pub to: String,
    pub subject: String,
    pub text: String,
    /// The same as a page. Pictures refer to attachments, as in `cid:ticket-1`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub html: Option<String>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub attachments: Vec<Attachment>,
    /// The sender's name, in place of the configured one. The address stays the same, because the mail server accepts
    /// no other.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub sender: Option<String>,
    /// The address to which people answer, if not to the sender.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub reply_to: Option<String>,
    /// The URL that ends such mails with a POST request (RFC 8058).
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub unsubscribe: Option<String>,
}

#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Attachment {
    pub name: String,
    pub content_type: String,
    /// For pictures that the page shows.
    pub content_id: Option<String>,
    pub content: Vec<u8>,
}

impl Message {
    /// `random` must come from a cryptographic source.
    pub fn seal(&self, secrets: &PeopleSecrets, random: [u8; 12]) -> Bytes {
        let plain = serde_json::to_vec(self).expect("texts can be written as JSON");
        secrets.seal(Purpose::Mail, random, &plain)
    }

    /// `None` if the content was damaged or encrypted with another key.
    pub fn open(secrets: &PeopleSecrets, sealed: &[u8]) -> Option<Self> {
        serde_json::from_slice(&secrets.open(Purpose::Mail, sealed)?).ok()
    }
}
