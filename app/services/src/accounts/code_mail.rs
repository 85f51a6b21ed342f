//! The email with a sign-in code. Plain text without pictures: mail servers deliver it fastest.

use locale::Language;
use locale::format::fill;
use mail::Message;

locale::texts! {
    pub struct Texts {
        /// `{0}`: code, `{1}`: name of the shop.
        subject { en: "{0} is your code for {1}", de: "{0} ist Ihr Code für {1}" }
        /// `{0}`: code.
        opening {
            en: "Your code is {0}\n\nEnter it on the page where you are signing in. It is valid for 10 minutes.",
            de: "Ihr Code lautet {0}\n\nGeben Sie ihn auf der Seite ein, auf der Sie sich anmelden. Er gilt 10 Minuten lang.",
        }
        or_link {
            en: "Or open this link and press the button there:",
            de: "Oder öffnen Sie diesen Link und drücken Sie dort auf den Knopf:",
        }
        ending {
            en: "If you did not ask for this code, you can ignore this mail. Never tell the code to anyone.",
            de: "Wenn Sie keinen Code angefordert haben, können Sie diese Mail ignorieren. Geben Sie den Code an niemanden weiter.",
        }
    }
}

/// What the mail contains besides its fixed words.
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
        let t = Texts::of(self.language);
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
