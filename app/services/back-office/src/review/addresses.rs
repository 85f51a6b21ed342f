//! The parts of an email address that reveal how it was made: the name, a number, and the owner of the domain.

/// Providers with many customers, by the name before the ending, so that `yahoo` stands for all its countries. `example` has the
/// domains for documentation. Other large providers are recognized by how their customers buy.
const PROVIDERS: &str = "126 163 a1 aim alice aol arcor att bbox bell bellsouth bigpond bk bluewin bol btinternet centrum charter \
    chello comcast cox daum duck earthlink email example fastmail free freemail freenet gmail gmx googlemail hanmail hetnet hey \
    hispeed hotmail icloud inbox interia kabelmail kakao kpnmail laposte libero list live mac mail mailbox me msn naver neuf o2 \
    onet online op optusnet orange outlook planet pm posteo prodigy proton protonmail qq rambler rediffmail rocketmail \
    rogers sapo sbcglobal seznam sfr shaw sina sky skynet sunrise sympatico t-online talktalk telefonica telenet telia telus terra \
    tiscali tuta tutamail tutanota ukr uol verizon videotron virgilio virginmedia vodafone wanadoo web wp xs4all xtra yahoo yandex \
    ymail ziggo zoho zohomail";

/// Labels that are part of the ending before a country's, as in `co.uk`.
const SECOND_LEVELS: [&str; 14] = [
    "ac", "co", "com", "edu", "go", "gob", "gouv", "gov", "gv", "ne", "net", "or", "org", "sch",
];

/// Labels of universities, schools and authorities, which give addresses to many unrelated people.
const INSTITUTIONS: [&str; 16] = [
    "ac", "alumni", "edu", "etu", "fh", "gob", "gouv", "gov", "hs", "k12", "sch", "stud",
    "student", "students", "tu", "uni",
];

/// Length from which a mix of hexadecimal digits and letters is taken for a random one.
const RANDOM_CHARS_MIN: usize = 6;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Owner {
    Provider,
    Institution,
    /// A person, a family or a company.
    Private,
}

/// In small letters.
#[derive(Debug, PartialEq, Eq)]
pub struct Parts {
    /// The name without dots and without what follows a `+`.
    pub mailbox: String,
    /// The letters of the mailbox.
    pub stem: String,
    /// The digits of the mailbox.
    pub digits: String,
    /// The domain that its owner has registered, or a customer's own subdomain of a provider.
    pub domain: String,
    pub owner: Owner,
}

impl Parts {
    pub fn of(address: &str) -> Option<Self> {
        let address = address.to_lowercase();
        let (local, host) = address.rsplit_once('@')?;
        let name = local.split('+').next().unwrap_or(local);
        let words = name.split(|letter: char| !letter.is_alphanumeric());
        let chosen: String = words.filter(|word| !is_random(word)).collect();
        let (domain, owner) = domain(host);
        Some(Self {
            mailbox: name.replace('.', ""),
            stem: chosen.chars().filter(|it| !it.is_ascii_digit()).collect(),
            digits: chosen.chars().filter(char::is_ascii_digit).collect(),
            domain,
            owner,
        })
    }

    pub fn number(&self) -> Option<u64> {
        self.digits.parse().ok()
    }

    /// Whether the number can be a year of birth, which strangers with the same name have close to each other.
    pub fn has_year(&self) -> bool {
        let number = self.number();
        matches!(
            (self.digits.len(), number),
            (2, Some(50..=99)) | (4, Some(1930..=2029))
        )
    }
}

/// Letters before a number, as in `abe012`, are a name.
fn is_random(word: &str) -> bool {
    let after_name = word.trim_start_matches(|letter: char| letter.is_ascii_alphabetic());
    let is_mixed = after_name.contains(|letter: char| letter.is_ascii_alphabetic());
    let is_hex = word.chars().all(|letter| letter.is_ascii_hexdigit());
    is_hex && is_mixed && word.len() >= RANDOM_CHARS_MIN
}

fn domain(host: &str) -> (String, Owner) {
    let labels: Vec<&str> = host.split('.').collect();
    let ending = match labels[..] {
        [.., _, second, top] if top.len() == 2 && SECOND_LEVELS.contains(&second) => 2,
        _ => 1,
    };
    let at = labels.len().saturating_sub(ending + 1);
    let is_provider = |label: &str| PROVIDERS.split(' ').any(|known| known == label);
    // As in `uni-bonn.de`, `student.ethz.ch` and `ox.ac.uk`. The last label is a country, unless it is one of these two.
    let (top, names) = labels.split_last().unwrap_or((&"", &[]));
    let mut words = names.iter().flat_map(|label| label.split('-'));
    let is_institution = matches!(*top, "edu" | "gov")
        || words.any(|word| INSTITUTIONS.contains(&word) || word.starts_with("univ"));
    let is_relay = host == "privaterelay.appleid.com";
    match at {
        _ if is_relay => (host.to_owned(), Owner::Provider),
        0 if is_provider(labels[0]) => (host.to_owned(), Owner::Provider),
        _ if is_institution => (host.to_owned(), Owner::Institution),
        _ if is_provider(labels[at]) => (labels[at - 1..].join("."), Owner::Private),
        _ => (labels[at..].join("."), Owner::Private),
    }
}
