//! A ticket, and certificates as Apple issues them.

use std::path::{Path, PathBuf};
use std::process::Command;

use tempfile::TempDir;
use test_programs::debian;
use wallets::apple::{Labels, PassCertificate, Pictures};
use wallets::{ChangingDigits, Colours, Event, Order, Place, Ticket};

pub const PASS_TYPE: &str = "pass.example.tickets";
/// 2026-12-22T12:00:00Z.
pub const NOW_S: u64 = 1_797_940_800;

pub const ENGLISH: Labels = Labels {
    ticket: "Ticket",
    event: "Event",
    when: "Begins",
    place: "Place",
    door: "Entrance",
    section: "Block",
    seat: "Seat",
    kind: "Ticket type",
    days: "Valid on",
    holder: "Holder",
    doors: "Doors open",
    address: "Address",
    order: "Order",
    terms: "Terms",
    contact: "Questions",
    seller: "Seller",
    page: "Order online",
    when_changed: "The event now begins {0}.",
    section_changed: "Your block is now {0}.",
    place_changed: "Your place is now {0}.",
    door_changed: "Please use entrance {0}.",
    seat_changed: "Your seat is now {0}.",
    holder_changed: "The ticket is now for {0}.",
};

pub const GERMAN: Labels = Labels {
    event: "Veranstaltung",
    door: "Eingang",
    seat: "Platz",
    seat_changed: "Ihr Platz ist jetzt {0}.",
    ..ENGLISH
};

pub fn changing_digits() -> ChangingDigits {
    ChangingDigits {
        secret: "a6950a5cfdf271dd0f6a857311f44a9729b61fd5".to_owned(),
        period_ms: 30_000,
        length: 6,
    }
}

pub fn ticket() -> Ticket {
    Ticket {
        id: "0190b1a0-0000-7000-8000-000000000009".to_owned(),
        event: Event {
            id: "0190b1a0-0000-7000-8000-000000000002".to_owned(),
            name: "Möbius \"live\" <b>100%</b>".to_owned(),
            seller: "Old Theatre".to_owned(),
            venue: "Great Hall".to_owned(),
            address: "Harbour Street 4, Bremen".to_owned(),
            starts_at: Some("2026-12-31T19:30:00+01:00".to_owned()),
            doors_at: Some("2026-12-31T18:45:00+01:00".to_owned()),
            ends_at: Some("2026-12-31T22:00:00+01:00".to_owned()),
            intervals: None,
            terms: "Tickets can be returned until a day before.".to_owned(),
            terms_continued: "Full terms: see the shop.".to_owned(),
            contact: "ask@theatre.example".to_owned(),
            colours: Colours {
                ground: [0x1b, 0x5e, 0x7a],
                text: [0xff; 3],
            },
        },
        order: Order {
            name: "00000A".to_owned(),
            page: Some("https://tickets.example/o/a".to_owned()),
        },
        place: Place {
            door: Some("B".to_owned()),
            section: "Stalls".to_owned(),
            row: Some("F".to_owned()),
            seat: Some("12".to_owned()),
            label: Some("F 12".to_owned()),
        },
        kind: Some("Reduced".to_owned()),
        days: None,
        holder: "Ada Lovelace".to_owned(),
        code: "HTTPS://TICKETS.EXAMPLE/T/ABC123".to_owned(),
        short_code: "AB12 CD34".to_owned(),
        changing: None,
        is_void: false,
    }
}

pub fn pictures() -> Pictures {
    Pictures::drawn(ticket().event.colours)
}

/// Certificates of a pass type, of the authority that issued it, and of the root.
pub struct Chain {
    pub openssl: PathBuf,
    folder: TempDir,
}

impl Chain {
    /// `None`: openssl is missing, and the calling test is skipped.
    pub fn new() -> Option<Self> {
        let openssl = debian("openssl", "openssl")?;
        let folder = tempfile::tempdir().expect("a directory");
        let chain = Self { openssl, folder };
        let extensions = "[ca]\nbasicConstraints=critical,CA:TRUE\n[pass]\nkeyUsage=critical,digitalSignature\n";
        chain.write("extensions", extensions.as_bytes());
        chain.run("req -x509 -newkey rsa:2048 -nodes -days 3650 -subj /CN=Root -keyout root.key -out root.pem");
        chain.issue("wwdr", "/CN=Developer Relations/OU=G4", "root", "ca", 3_000);
        chain.issue("pass", &subject(PASS_TYPE), "wwdr", "pass", 300);
        Some(chain)
    }

    /// Writes `name.key` and `name.pem`.
    pub fn issue(&self, name: &str, subject: &str, issuer: &str, extensions: &str, days: u32) {
        let request = format!("req -newkey rsa:2048 -nodes -keyout {name}.key -out {name}.csr");
        let request: Vec<&str> = request.split(' ').chain(["-subj", subject]).collect();
        self.call(&request);
        self.run(&format!(
            "x509 -req -in {name}.csr -CA {issuer}.pem -CAkey {issuer}.key -set_serial 77 -days {days} \
             -extfile extensions -extensions {extensions} -out {name}.pem"
        ));
    }

    pub fn path(&self) -> &Path {
        self.folder.path()
    }

    pub fn write(&self, name: &str, content: &[u8]) {
        std::fs::write(self.path().join(name), content).expect("written");
    }

    pub fn read(&self, name: &str) -> Vec<u8> {
        std::fs::read(self.path().join(name)).expect(name)
    }

    /// Arguments of openssl, separated by spaces.
    pub fn run(&self, arguments: &str) -> String {
        self.call(&arguments.split(' ').collect::<Vec<_>>())
    }

    fn call(&self, arguments: &[&str]) -> String {
        let (is_good, text) = self.attempt(arguments);
        assert!(is_good, "{arguments:?}: {text}");
        text
    }

    /// Whether openssl succeeds, and what it prints.
    pub fn attempt(&self, arguments: &[&str]) -> (bool, String) {
        let mut command = Command::new(&self.openssl);
        let output = command.args(arguments).current_dir(self.path()).output();
        let output = output.expect("openssl starts");
        let text = [output.stdout, output.stderr].concat();
        let text = String::from_utf8_lossy(&text).into_owned();
        (output.status.success(), text)
    }

    pub fn certificate(&self) -> PassCertificate {
        let [certificate, key, issuer] = ["pass.pem", "pass.key", "wwdr.pem"].map(|name| self.read(name));
        PassCertificate::read(&certificate, &key, &issuer).expect("they fit together")
    }
}

/// The subject of a certificate for passes.
pub fn subject(pass_type: &str) -> String {
    format!("/UID={pass_type}/CN=Pass Type ID: {pass_type}/OU=TEAM123456/O=Old Theatre/C=DE")
}
