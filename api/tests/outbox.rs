//! Goal: the outbox gets no email that cannot be delivered, and its emails expire by the time of the log.

use std::sync::atomic::Ordering;

use base::people::profile::Profile;
use catalogue::backend::read_people;
use ledger::{BuyerId, EventId, OrderId};
use people::PeopleCommand;
use people::address::Address;
use sale::mails::outbox::queue_tickets;
use serde_json::json;
use test_server::TestServer;

const CODES: &str = "/api/v1/signin/codes";
const DAY_MS: u64 = 86_400_000;

#[tokio::test]
async fn an_impossible_address_is_refused_unless_an_account_has_it() {
    let server = TestServer::start().await;
    let context = &server.context;
    for email in ["ann@post_box.example", "ann@192.0.2.1"] {
        let join = json!({"event_id": "0190b1a0-0000-7000-8000-000000000001", "email": email});
        for (path, body) in [
            (CODES, json!({ "email": email })),
            ("/api/v1/queue/join-unverified", join),
        ] {
            let refusal = server.post(path, "", body).await;
            refusal.refused(422, "FIELD_INVALID");
        }
    }
    let waiting = || read_people(&*context.backend, |people, _| people.mails_waiting());
    assert_eq!(waiting(), 0);

    // Earlier releases have created accounts with such addresses.
    let address = Address::parse("ann@post_box.example").expect("an address");
    let profile = Profile::new(address.to_string(), locale::Language::default());
    let command = PeopleCommand::AddPerson {
        person: context.config.people.person_id(&address),
        profile: context.seal_profile(&profile),
    };
    assert!(context.propose_people(command).await.is_ok());
    let body = json!({"email": "Ann@post_box.example"});
    server.post(CODES, "", body).await.expect(202);
    assert_eq!(waiting(), 1);
}

/// The expiry was calculated from the clock of the node that queued the email, and compared with the time of the log.
#[tokio::test]
async fn a_queued_email_expires_by_the_time_of_the_log() {
    let server = TestServer::start().await;
    let context = &server.context;
    // In the second round the store has been idle for a month, and in the third this node's clock is a month ahead.
    for (idle_ms, lead_ms) in [(0, 0), (30 * DAY_MS, 0), (0, 30 * DAY_MS)] {
        server.backend.advance(idle_ms);
        server.backend.clock_lead_ms.store(lead_ms, Ordering::SeqCst);
        let queued = queue_tickets(context, EventId(1), BuyerId(2), OrderId(3)).await;
        assert!(queued.is_ok());
        let left_ms = read_people(&*context.backend, |people, _| {
            let (_, newest) = people.mails().next_back().expect("it is queued");
            newest.until.since_ms(people.now())
        });
        assert_eq!(left_ms.div_ceil(DAY_MS), 14, "{idle_ms} {lead_ms}");
    }
}
