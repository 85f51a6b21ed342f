//! The email with a sign-in code. Plain text without pictures: mail servers deliver it fastest.

use locale::Language;
use locale::format::fill;
use mail::Message;

use crate::texts::CodeMailTexts;

/// The variable parts of the email.
pub struct CodeMail<'a> {
    pub to: String,
    pub language: Language,
    /// Name of the shop.
    pub shop: &'a str,
    pub code: &'a str,
    /// Opens a page that signs in when its button is pressed. `None` if the shop's address is not configured.
    pub link: Option<String>,
    /// Titles and addresses of what the shop says about itself.
    pub legal: Vec<(&'static str, String)>,
}

impl CodeMail<'_> {
    pub fn message(self) -> Message {
        let Self { shop, code, .. } = self;
        let t = CodeMailTexts::of(self.language);
        let link = self
            .link
            .map_or(String::new(), |link| format!("{}\n{link}\n\n", t.or_link));
        let legal = self.legal.iter();
        let legal: String = legal
            .map(|(title, address)| format!("\n{title}: {address}\n"))
            .collect();
        Message {
            to: self.to,
            subject: fill(t.subject, &[code, shop]),
            text: format!(
                "{}\n\n{link}{}\n{legal}",
                fill(t.opening, &[code]),
                t.ending
            ),
            ..Message::default()
        }
    }
}
