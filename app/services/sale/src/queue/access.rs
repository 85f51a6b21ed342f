//! The check of who may join a phase: by a shared code, a generated code, or an entry of an uploaded list.
//!
//! Lists are stored as keyed hashes, so they contain no readable code or address.

use api_types::problem::{Code, Problem};
use base::SaleContext;
use base::identity::Caller;
use bytes::Bytes;
use catalogue::{EventRecord, ListKind, PhaseAccess, text};
use ledger::BuyerId;
use sha2::{Digest, Sha256};

use crate::events::tour::Members;
use crate::vouchers::text::{generated_number, letters};
use crate::vouchers::tries::CodeTries;

const TYPED_BYTES_MAX: usize = 256;
/// Places at which a typed text is divided into a member number and its second value.
const GAPS_MAX: usize = 8;

/// The keyed hash of an access code or member number, ignoring case and punctuation. Leading zeros of member numbers
/// are ignored too, because spreadsheets drop them.
pub fn hash_of_entry(key: &[u8; 16], kind: ListKind, entry: &str) -> u64 {
    let letters = letters(entry);
    match kind {
        ListKind::MemberNumbers => hash(key, letters.trim_start_matches('0').as_bytes()),
        ListKind::Codes | ListKind::Emails => hash(key, letters.as_bytes()),
    }
}

/// The keyed hash under which an access list stores an email address. It is computed from the person's id, which
/// derives from the address.
pub fn hash_of_person(key: &[u8; 16], person: BuyerId) -> u64 {
    hash(key, &person.0.to_be_bytes())
}

/// The keyed hash of a member number with the second value of its line. `number` is from [`hash_of_entry`], and `check`
/// from [`hash_of_person`] or [`hash_of_check`].
pub fn hash_of_member(key: &[u8; 16], number: u64, check: u64) -> u64 {
    hash(
        key,
        &[&b"/"[..], &number.to_be_bytes()[..], &check.to_be_bytes()[..]].concat(),
    )
}

/// The keyed hash of a surname or a postcode, ignoring case, punctuation, accents and leading zeros. Müller, Mueller
/// and Muller are equal.
pub fn hash_of_check(key: &[u8; 16], value: &str) -> u64 {
    let spellings = [("ß", "ss"), ("ae", "a"), ("oe", "o"), ("ue", "u")].into_iter();
    let plain = charts::formats::words(value).concat();
    let plain = spellings.fold(plain, |text, (from, to)| text.replace(from, to));
    hash(key, plain.trim_start_matches('0').as_bytes())
}

/// The keyed hash under which an access list stores a code, a member number or a person. The hash is never 0, because
/// it also serves as the number of an access code, and the ledger refuses the number 0.
fn hash(key: &[u8; 16], bytes: &[u8]) -> u64 {
    let hash = Sha256::new().chain_update(b"usher access 1").chain_update(key);
    (text::id_of(hash.chain_update(bytes).finalize().into()) as u64).max(1)
}

/// The rule for who may join a sale phase, together with the loaded contents of the files that the rule refers to.
pub struct LoadedAccess {
    access: PhaseAccess,
    files: Vec<Bytes>,
}

impl LoadedAccess {
    /// Loads the lists that the organizer has uploaded to restrict who may join a sale phase, such as a list of email
    /// addresses.
    ///
    /// # Errors
    /// A front node cannot load lists, and returns an error that makes it forward the request to a core node.
    /// `NOT_READY` if a list's file is not available on any node.
    pub async fn load(context: &SaleContext, access: &PhaseAccess) -> Result<Self, Problem> {
        let mut files = Vec::new();
        for file in access.files() {
            let pin = context.core()?.load_document(file.document).await?;
            let missing = || Problem::new(Code::NOT_READY, "the list is being installed");
            files.push(pin.ok_or_else(missing)?.bytes());
        }
        let access = access.clone();
        Ok(Self { access, files })
    }

    /// Whether a sale phase's uploaded access lists contain `hash`, the keyed hash of an access code, a member number
    /// or a person.
    pub fn lists(&self, hash: u64) -> bool {
        let wanted = hash.to_be_bytes();
        let has = |file: &Bytes| file.as_chunks().0.binary_search(&wanted).is_ok();
        self.files.iter().any(has)
    }

    /// Checks a typed access code. `None` if it is wrong, `Some(None)` for the shared code, and `Some(Some(number))`
    /// for a single-use code, which the ledger binds to one buyer.
    fn find(&self, typed: &str, person: BuyerId) -> Option<Option<u64>> {
        match &self.access {
            PhaseAccess::SharedCode(code) => (letters(code) == letters(typed)).then_some(None),
            PhaseAccess::GeneratedCodes { key, count } => {
                let number = generated_number(key, typed).filter(|it| it <= count);
                number.map(|number| Some(number.into()))
            }
            PhaseAccess::List {
                kind: ListKind::Emails, ..
            } => None,
            PhaseAccess::List {
                kind: ListKind::MemberNumbers,
                key,
                ..
            } => self.find_member(key, typed, person).map(Some),
            PhaseAccess::List { kind, key, .. } => {
                let hash = hash_of_entry(key, *kind, typed);
                self.lists(hash).then_some(Some(hash))
            }
        }
    }

    /// The hash of the member number, if it is listed alone, with the caller's address, or with the rest of the text.
    /// Numbers, surnames and postcodes can all contain spaces, so every division of the text is tried, in both orders.
    fn find_member(&self, key: &[u8; 16], typed: &str, person: BuyerId) -> Option<u64> {
        let number = |text: &str| hash_of_entry(key, ListKind::MemberNumbers, text);
        if self.lists(number(typed)) {
            return Some(number(typed));
        }
        let gaps = typed.match_indices([' ', ',', '/']).take(GAPS_MAX);
        let parts = gaps.map(|(at, _)| typed.split_at(at));
        let parts = parts.flat_map(|(left, right)| [(left, right), (right, left)]);
        let with_text = parts.map(|(text, check)| (number(text), hash_of_check(key, check)));
        let mut pairs = std::iter::once((number(typed), hash_of_person(key, person))).chain(with_text);
        let found = pairs.find(|(number, check)| self.lists(hash_of_member(key, *number, *check)));
        found.map(|(number, _)| number)
    }
}

/// Checks that the caller may join the waiting room of a sale phase. Returns the number that identifies the caller's
/// single-use access code; `None` if the phase does not use single-use codes.
///
/// # Errors
/// `VOUCHER_TRIES_MAX` after too many wrong codes.
pub(super) async fn check(
    context: &SaleContext,
    record: &EventRecord,
    access: &PhaseAccess,
    caller: &Caller,
    typed: Option<&str>,
) -> Result<Option<u64>, Problem> {
    let person = caller.require_buyer()?;
    if let PhaseAccess::List {
        kind: ListKind::Emails,
        key,
        ..
    } = access
    {
        let hash = hash_of_person(key, person);
        let detail = "sign in with the email address that the organizer has of you";
        return if LoadedAccess::load(context, access).await?.lists(hash) {
            Ok(None)
        } else {
            Err(Problem::new(Code::NOT_ON_LIST, detail))
        };
    }
    let required = || Problem::new(Code::PHASE_CODE_REQUIRED, "join with your code or member number").at("code");
    let typed = typed.filter(|it| !it.trim().is_empty()).ok_or_else(required)?;
    if typed.len() > TYPED_BYTES_MAX {
        return Err(Problem::field("code", format!("at most {TYPED_BYTES_MAX} bytes")));
    }
    let loaded = LoadedAccess::load(context, access).await?;
    match CodeTries::of(caller).attempt(context, || loaded.find(typed, person))? {
        Some(single) => Ok(single),
        None => Err(refusal(context, record, typed, person).await?.at("code")),
    }
}

/// The error for a wrong access code. If the code is valid for another phase of the tour, the error names that phase.
async fn refusal(
    context: &SaleContext,
    record: &EventRecord,
    typed: &str,
    person: BuyerId,
) -> Result<Problem, Problem> {
    for phase in Members::of(&context.core()?, record).phases {
        if let Some(access) = &phase.details.access
            && LoadedAccess::load(context, access).await?.find(typed, person).is_some()
        {
            let detail = format!("this code is for the phase {:?}", phase.name);
            return Ok(Problem::new(Code::PHASE_CODE_OF_OTHER_PHASE, detail)
                .with("phase_id", text::id(phase.plan.event.0))
                .with("phase", phase.name.clone()));
        }
    }
    Ok(Problem::new(Code::PHASE_CODE_UNKNOWN, "this phase has no such code"))
}
