//! Keys of the people's store: pseudonyms, codes, and the encryption of personal data.
//!
//! All are derived from the cluster's root secret. The state machine never needs them: API servers encrypt before they
//! propose a command, and decrypt what they read.

use bytes::Bytes;
use hmac::{Hmac, KeyInit, Mac};
use ledger::{BuyerId, EventId, TicketId, Timestamp};
use ring::aead::{Aad, CHACHA20_POLY1305, LessSafeKey, NONCE_LEN, Nonce, UnboundKey};
use sha2::{Digest, Sha256};

use crate::address::Address;
use crate::{HouseId, SessionId, SignInId};

/// First byte of encrypted data. Another format or key gets another number.
const FORMAT: u8 = 1;

/// What [`PeopleSecrets::seal`] adds to a text: format, nonce and tag.
pub const SEALED_EXTRA_BYTES: usize = 1 + NONCE_LEN + ring::aead::MAX_TAG_LEN;

pub struct PeopleSecrets {
    person: Hmac<Sha256>,
    code: Hmac<Sha256>,
    seal: LessSafeKey,
}

/// The purpose of encrypted data. Data of one purpose cannot be decrypted as that of another.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Purpose {
    Profile,
    /// What holders of tickets have answered.
    Answers,
    /// The company to which an invoice is addressed.
    InvoiceAddress,
    /// What a clerk has written about an order.
    Note,
    /// The content of a pro forma invoice.
    ProForma,
    /// The address for the mails about an order, in place of the buyer's own.
    MailTo,
    /// The till and the remark of a closing.
    Closing,
    Mail,
    /// A letter of an organizer to many people.
    Letter,
    /// What a browser keeps while its user is at an identity provider.
    Cookie,
    /// The address in the link of a mail with a code.
    Link,
    /// The code in the sign-in link of a restored shop.
    RestoreLink,
    /// What a passkey has to sign.
    Challenge,
    /// The code with which a phone becomes the scanner of a door.
    GateSetup,
    /// What a ticket says that another system has sold.
    ImportedTicket,
    /// The address of a new member of a house.
    Member,
    /// The receiver of a webhook, whose URL can contain a token.
    WebhookUrl,
    /// With which a phone with Apple Wallet is reached.
    PushToken,
    /// The link in the email about a ticket transfer.
    TransferLink,
    /// Both parts of a [`crate::BankRecord`].
    BankRecord,
    /// The address to which the settlement of an event is sent.
    SettlementRecipient,
}

impl Purpose {
    fn label(self) -> Aad<&'static [u8]> {
        Aad::from(match self {
            Self::Profile => b"usher profile",
            Self::Answers => b"usher answers",
            Self::InvoiceAddress => b"usher invoice address",
            Self::Note => b"usher note",
            Self::ProForma => b"usher pro forma",
            Self::MailTo => b"usher mail to",
            Self::Closing => b"usher closing",
            Self::Mail => b"usher mail",
            Self::Letter => b"usher letter",
            Self::Cookie => b"usher cookie",
            Self::Link => b"usher link",
            Self::RestoreLink => b"usher restore link",
            Self::Challenge => b"usher challenge",
            Self::GateSetup => b"usher gate setup",
            Self::ImportedTicket => b"usher imported ticket",
            Self::Member => b"usher member",
            Self::WebhookUrl => b"usher webhook url",
            Self::PushToken => b"usher push token",
            Self::TransferLink => b"usher transfer link",
            Self::BankRecord => b"usher bank record",
            Self::SettlementRecipient => b"usher settlement recipient",
        })
    }
}

impl PeopleSecrets {
    /// `derive` returns the cluster's key with this label.
    pub fn new(derive: impl Fn(&str) -> [u8; 32]) -> Self {
        let mac = |label| Hmac::new_from_slice(&derive(label)).expect("HMAC takes keys of any length");
        let seal = UnboundKey::new(&CHACHA20_POLY1305, &derive("people/seal/1"));
        Self {
            person: mac("people/person"),
            code: mac("people/code"),
            seal: LessSafeKey::new(seal.expect("the key has 32 bytes")),
        }
    }

    /// The pseudonym under which ledgers and the people's store know the owner of a mailbox. It can be computed only
    /// with the cluster's secret.
    pub fn person_id(&self, address: &Address) -> BuyerId {
        let hash = self.person.clone().chain_update(address.canonical());
        BuyerId(first_half(hash.finalize().into_bytes().into()))
    }

    /// The [`Self::person_id`] of an address's [mailbox](Address::mailbox); `None` if that is the address's own id.
    pub fn mailbox_id(&self, address: &Address) -> Option<BuyerId> {
        let mailbox = address.mailbox();
        (mailbox.canonical() != address.canonical()).then(|| self.person_id(&mailbox))
    }

    /// The pseudonym of an email domain. No address has it, because an address begins with a name.
    pub fn domain_id(&self, domain: &str) -> u128 {
        let hash = self.person.clone().chain_update(b"@").chain_update(domain);
        first_half(hash.finalize().into_bytes().into())
    }

    /// The code that is sent for a sign-in.
    pub fn code(&self, sign_in: SignInId, digits: u8) -> String {
        self.code_at(None, sign_in, digits)
    }

    /// [`Self::code`] at the domain of a house. It tells nothing about the sign-in's code at any other domain (ADR
    /// 0141).
    pub fn code_at(&self, house: Option<HouseId>, sign_in: SignInId, digits: u8) -> String {
        let mut mac = self.code.clone();
        if let Some(house) = house {
            mac.update(b"house");
            mac.update(&house.0.to_be_bytes());
        }
        mac.update(&sign_in.0.to_be_bytes());
        let number = first_half(mac.finalize().into_bytes().into());
        format!("{:0width$}", number % 10u128.pow(digits.into()), width = digits.into())
    }

    /// Tells networks apart that ask for codes of one address, without telling which they are. Never 0.
    pub fn network(&self, person: BuyerId, network: &str) -> u64 {
        let mac = self.person.clone().chain_update(b"network");
        let mac = mac.chain_update(person.0.to_be_bytes());
        let hash = mac.chain_update(network).finalize().into_bytes();
        (first_half(hash.into()) as u64).max(1)
    }

    /// The renewal secret of the session that a request starts, so that a repetition of the request starts the same
    /// session. `key` is the request's `Idempotency-Key`.
    pub fn session_secret(&self, sign_in: SignInId, key: &str) -> [u8; 32] {
        let mac = self.code.clone().chain_update(b"session");
        let mac = mac.chain_update(sign_in.0.to_be_bytes());
        mac.chain_update(key).finalize().into_bytes().into()
    }

    /// The renewal secret of the session that a passkey's signature starts. A repeated request starts the same one.
    pub fn passkey_session_secret(&self, signature: &[u8]) -> [u8; 32] {
        let mac = self.code.clone().chain_update(b"passkey");
        mac.chain_update(signature).finalize().into_bytes().into()
    }

    /// The key of a voucher's single codes, so that a repetition of the request makes the same ones. `key` is the
    /// request's `Idempotency-Key`.
    pub fn voucher_key(&self, event: EventId, key: &str) -> [u8; 16] {
        let mac = self.code.clone().chain_update(b"voucher");
        let mac = mac.chain_update(event.0.to_be_bytes());
        first_half(mac.chain_update(key).finalize().into_bytes().into()).to_be_bytes()
    }

    /// The id of an imported ticket in the feed and the export. Its own id is a plain hash of its code, so a short code
    /// could be guessed from it.
    pub fn imported_ticket_id(&self, ticket: TicketId) -> TicketId {
        let mac = self.code.clone().chain_update(b"imported ticket");
        let hash = mac.chain_update(ticket.0.to_be_bytes()).finalize();
        TicketId::new(ticket.shard(), first_half(hash.into_bytes().into()))
    }

    /// The id of a bank record. `name` can contain a payer's IBAN, which could be guessed from a plain hash.
    pub fn bank_record_id(&self, name: &str) -> u128 {
        let mac = self.code.clone().chain_update(b"bank record");
        first_half(mac.chain_update(name).finalize().into_bytes().into())
    }

    /// The signature in the link with which a person revokes their consent to a house's news. It never changes.
    pub fn unsubscribe_signature(&self, house: HouseId, person: BuyerId) -> [u8; 16] {
        let mac = self.code.clone().chain_update(b"unsubscribe");
        let mac = mac.chain_update(house.0.to_be_bytes());
        let hash = mac.chain_update(person.0.to_be_bytes()).finalize();
        first_half(hash.into_bytes().into()).to_be_bytes()
    }

    /// The signature in the link with which a recipient stops the settlements of a house.
    pub fn settlement_stop_signature(&self, house: HouseId, person: BuyerId) -> [u8; 16] {
        let mac = self.code.clone().chain_update(b"stop settlements");
        let mac = mac.chain_update(house.0.to_be_bytes());
        let hash = mac.chain_update(person.0.to_be_bytes()).finalize();
        first_half(hash.into_bytes().into()).to_be_bytes()
    }

    /// Proof that a person was asked for consent with this wording. `withdrawn_at` is the time of their latest
    /// revocation or erasure.
    pub fn wording_signature(
        &self,
        (house, person): (HouseId, BuyerId),
        withdrawn_at: Option<Timestamp>,
        wording: &str,
    ) -> [u8; 16] {
        let mac = self.code.clone().chain_update(b"consent wording");
        let mac = mac.chain_update(house.0.to_be_bytes());
        let mac = mac.chain_update(person.0.to_be_bytes());
        let mac = mac.chain_update(withdrawn_at.map_or(0, |at| at.0).to_be_bytes());
        first_half(mac.chain_update(wording).finalize().into_bytes().into()).to_be_bytes()
    }

    /// Encrypts `plain`. `random` must come from a cryptographic source.
    pub fn seal(&self, purpose: Purpose, random: [u8; NONCE_LEN], plain: &[u8]) -> Bytes {
        let mut sealed = Vec::with_capacity(plain.len() + SEALED_EXTRA_BYTES);
        sealed.push(FORMAT);
        sealed.extend(random);
        let mut text = plain.to_vec();
        let nonce = Nonce::assume_unique_for_key(random);
        self.seal
            .seal_in_place_append_tag(nonce, purpose.label(), &mut text)
            .expect("ChaCha20 encrypts up to 256 GiB");
        sealed.append(&mut text);
        sealed.into()
    }

    /// Decrypts what [`Self::seal`] returned for the same purpose. `None`: it was damaged, or encrypted with another
    /// key.
    pub fn open(&self, purpose: Purpose, sealed: &[u8]) -> Option<Vec<u8>> {
        let (format, rest) = sealed.split_first()?;
        let (nonce, text) = rest.split_at_checked(NONCE_LEN)?;
        if *format != FORMAT {
            return None;
        }
        let nonce = Nonce::try_assume_unique_for_key(nonce).ok()?;
        let mut text = text.to_vec();
        let plain = self.seal.open_in_place(nonce, purpose.label(), &mut text);
        let length = plain.ok()?.len();
        text.truncate(length);
        Some(text)
    }
}

/// The id of the session that this secret renews.
pub fn session_id(secret: &[u8; 32]) -> SessionId {
    let hash = Sha256::new().chain_update(b"usher session");
    SessionId(first_half(hash.chain_update(secret).finalize().into()))
}

/// [`session_id`] at the domain of a house. At any other domain, the secret names no session (ADR 0141).
pub fn session_id_at(house: Option<HouseId>, secret: &[u8; 32]) -> SessionId {
    let Some(house) = house else {
        return session_id(secret);
    };
    let hash = Sha256::new().chain_update(b"usher house session");
    let hash = hash.chain_update(house.0.to_be_bytes());
    SessionId(first_half(hash.chain_update(secret).finalize().into()))
}

fn first_half(hash: [u8; 32]) -> u128 {
    u128::from_be_bytes(hash[..16].try_into().expect("16 of 32 bytes"))
}
