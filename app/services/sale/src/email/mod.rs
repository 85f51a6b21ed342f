//! The one layout of all emails: headline, lead, one button, details and the reason for the email.
//!
//! [`Letterhead::message`](crate::brand::Letterhead::message) adds the logo, the organizer's text and the legal links,
//! and writes both versions. Only the plain-text version shows URLs. Programs read codes and links from it.
//!
//! An [`Email`] can wait in the outbox during an upgrade, so its fields keep their names.

pub(crate) mod html;
pub(crate) mod markup;

use serde::{Deserialize, Serialize};

pub use self::markup::paragraphs;

/// The content of an email. Empty parts are left out. It has no `Debug`, because it can contain a code.
#[derive(Default, Serialize, Deserialize)]
#[serde(default)]
pub struct Email {
    pub subject: String,
    pub headline: String,
    /// The sentence with which the plain text begins, because it has no headline. Email programs show it in the inbox.
    pub summary: String,
    /// The text below the headline. Empty lines separate paragraphs.
    pub lead: String,
    /// Whether the lead has a name or a message that a buyer wrote. Then its URLs stay text.
    pub quotes_buyer: bool,
    /// The part of the lead that is bold, such as a deadline.
    pub emphasis: String,
    pub code: Option<Code>,
    pub button: Option<Button>,
    pub details: Vec<Block>,
    /// Why the recipient gets the email, for the footer.
    pub reason: String,
}

/// A code to type, shown in large digits above the button. The summary or the lead has to contain it too.
#[derive(Serialize, Deserialize)]
pub struct Code {
    pub digits: String,
    /// The word between the code and the button.
    pub or: String,
}

#[derive(Serialize, Deserialize)]
pub struct Button {
    pub label: String,
    pub url: String,
    /// A short line below the button.
    pub note: String,
    /// The paragraph with the URL that replaces button and note in the plain text.
    pub plain: String,
}

/// A part of an email's details. A field `plain` is the block's paragraph in the plain text.
#[derive(Serialize, Deserialize)]
pub enum Block {
    Text(String),
    SmallPrint(String),
    /// The letterhead adds the event's picture.
    Event {
        name: String,
        when: String,
        place: String,
    },
    /// The heading of the following blocks. The plain text omits it.
    Heading {
        title: String,
        note: String,
    },
    Ticket(Box<Ticket>),
    /// A table of labels and bold values.
    Facts {
        rows: Vec<[String; 2]>,
        plain: String,
    },
    /// A table of items and amounts, whose last row is the total.
    Prices {
        rows: Vec<[String; 2]>,
        plain: String,
    },
    /// Labels and values to copy into a form, on a grey panel.
    Panel {
        rows: Vec<[String; 2]>,
        code: Option<QrCode>,
        plain: String,
    },
    /// A secondary link. The plain text has it after the button's.
    Link {
        label: String,
        url: String,
        plain: String,
    },
}

#[derive(Serialize, Deserialize)]
pub struct Ticket {
    /// The seat or the product.
    pub title: String,
    /// The name on the ticket, if it has one.
    pub holder: String,
    pub ticket_type: String,
    /// Further lines below the holder.
    pub lines: Vec<String>,
    /// Background and text colour (RGB) of the heading. `None` is grey.
    pub colours: Option<[[u8; 3]; 2]>,
    /// Without a code, the ticket shows `hint`.
    pub code: Option<QrCode>,
    /// What to do with the ticket.
    pub hint: String,
    pub plain: String,
}

/// An attached picture of a QR code.
#[derive(Serialize, Deserialize)]
pub struct QrCode {
    pub content_id: String,
    pub caption: String,
}

impl Button {
    /// A button whose URL follows the line `introduction` in the plain text.
    pub fn new(label: &str, introduction: &str, url: String) -> Self {
        Self {
            label: label.to_owned(),
            note: String::new(),
            plain: format!("{introduction}\n{url}"),
            url,
        }
    }

    /// A button that is labelled with its introduction, such as `View your order:`, without the colon.
    pub fn introduced_by(introduction: &str, url: String) -> Self {
        let label = introduction.trim_end_matches([':', '：']).trim_end();
        Self::new(label, introduction, url)
    }
}

impl Email {
    /// The plain-text version, without the letterhead.
    pub fn plain(&self) -> String {
        let mut paragraphs = vec![self.summary.as_str(), self.lead.as_str()];
        let mut links = Vec::from_iter(self.button.as_ref().map(|it| it.plain.as_str()));
        for block in &self.details {
            match block {
                Block::Text(plain)
                | Block::SmallPrint(plain)
                | Block::Facts { plain, .. }
                | Block::Prices { plain, .. }
                | Block::Panel { plain, .. } => paragraphs.push(plain),
                Block::Event { name, when, place } => {
                    paragraphs.extend([name, when, place].map(String::as_str));
                }
                Block::Heading { .. } => {}
                Block::Ticket(ticket) => paragraphs.push(&ticket.plain),
                Block::Link { plain, .. } => links.push(plain),
            }
        }
        paragraphs.extend(links);
        paragraphs.retain(|it| !it.is_empty());
        let text = paragraphs.join("\n\n");
        match self.reason.as_str() {
            "" => text + "\n",
            reason => format!("{text}\n\n--\n{reason}\n"),
        }
    }
}
