//! The languages of pages, mails and tickets, and tables of texts with all languages side by side.
//!
//! To add a language, add it to [`Language`] and [`Language::ALL`], to [`Translated`] and to [`texts!`](crate::texts). The
//! compiler then refuses every text without a translation.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// A language in which the cluster writes to people.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "lowercase")]
pub enum Language {
    #[default]
    En,
    De,
}

impl Language {
    pub const ALL: [Self; 2] = [Self::En, Self::De];

    /// `code` as in `de` or `de-AT`.
    pub fn parse(code: &str) -> Option<Self> {
        let code = code.trim().get(..2)?.to_ascii_lowercase();
        Self::ALL.into_iter().find(|known| known.code() == code)
    }

    /// BCP 47.
    pub fn code(self) -> &'static str {
        match self {
            Self::En => "en",
            Self::De => "de",
        }
    }

    /// In the language itself.
    pub fn name(self) -> &'static str {
        match self {
            Self::En => "English",
            Self::De => "Deutsch",
        }
    }
}

/// A value for each language.
pub struct Translated<T> {
    pub en: T,
    pub de: T,
}

impl<T> Translated<T> {
    pub fn get(&self, language: Language) -> &T {
        match language {
            Language::En => &self.en,
            Language::De => &self.de,
        }
    }
}

/// A table of texts: a struct with a field for each text. `of` returns the struct in a language.
///
/// ```text
/// texts! {
///     pub struct Texts {
///         sold_out { en: "Sold out", de: "Ausverkauft" }
///         /// `{0}`: number of seats.
///         left { en: "{0} left", de: "noch {0}" }
///     }
/// }
/// ```
///
/// `{0}` and `{1}` stand for values, which [`fill`](crate::format::fill) inserts.
#[macro_export]
macro_rules! texts {
    ($(#[$about:meta])* pub struct $table:ident {
        $($(#[$doc:meta])* $text:ident { en: $en:literal, de: $de:literal $(,)? })*
    }) => {
        $(#[$about])*
        pub struct $table {
            $($(#[$doc])* pub $text: &'static str,)*
        }

        impl $table {
            pub fn of(language: $crate::Language) -> &'static Self {
                static TABLES: $crate::Translated<$table> = $crate::Translated {
                    en: $table { $($text: $en,)* },
                    de: $table { $($text: $de,)* },
                };
                TABLES.get(language)
            }
        }
    };
}
