//! Goal: the records of the sender's domain are read as receivers read them, and an unknown state never counts as fine.
//!
//! Method: a name server on loopback with a fixed zone.

use hickory_resolver::TokioResolver;
use hickory_resolver::config::{NameServerConfig, ResolverConfig};
use hickory_resolver::net::runtime::TokioRuntimeProvider;
use hickory_resolver::proto::op::{Message, ResponseCode};
use hickory_resolver::proto::rr::rdata::TXT;
use hickory_resolver::proto::rr::{RData, Record};
use tokio::net::UdpSocket;

use super::{Verdict, check_with, spf};

/// Names and their TXT records. `|` separates the strings of a record.
#[rustfmt::skip] // it is a table
const ZONE: &[(&str, &[&str])] = &[
    ("good.org.", &["site-verification=1", "V=SPF1 inc|lude:_spf.mailer.net ip6:2001:db8::/32 a/24 x=y ~all"]),
    ("_dmarc.good.org.", &["other", "v = DMA|RC1 ; p=Reject; sp=none;"]),
    ("news.good.org.", &["v=spf1 redirect=good.org"]),
    ("own.good.org.", &["v=spf1 -all include:mailer.net"]),
    ("_dmarc.own.good.org.", &["v=DMARC1; p=quarantine; sp=reject"]),
    ("a.own.good.org.", &["v=spf1 mx +all"]),
    ("twice.good.org.", &["v=spf1 mx -all", "v=spf1 a -all"]),
    ("_dmarc.twice.good.org.", &["v=DMARC1; p=none", "v=DMARC1; p=reject"]),
    ("tickets.hall.co.uk.", &[]),
    ("_dmarc.hall.co.uk.", &["v=DMARC1; p=quarantine"]),
    ("bare.co.uk.", &["v=spf10 -all"]),
    ("_dmarc.bare.co.uk.", &["p=reject; v=DMARC1", "v=dmarc1; p=reject"]),
    ("_dmarc.co.uk.", &["v=DMARC1; p=reject"]),
    ("typo.org.", &["v=spf1 inlcude:mailer.net -all"]),
    ("_dmarc.typo.org.", &["v=DMARC1; p=none; sp=rejected"]),
];

fn answer(query: &[u8]) -> Option<Vec<u8>> {
    let mut message = Message::from_vec(query).expect("a query").into_response();
    let name = message.queries[0].name.clone();
    let asked = name.to_ascii().to_lowercase();
    match ZONE.iter().find(|(name, _)| *name == asked) {
        Some((_, texts)) => {
            for text in *texts {
                let txt = TXT::try_new(text.split('|').map(str::as_bytes)).expect("short strings");
                message.add_answer(Record::from_rdata(name.clone(), 60, RData::TXT(txt)));
            }
        }
        None if asked.contains("silent.") => return None,
        None if asked.contains("broken.") => message.metadata.response_code = ResponseCode::ServFail,
        None => message.metadata.response_code = ResponseCode::NXDomain,
    }
    Some(message.to_vec().expect("an answer"))
}

async fn name_server() -> TokioResolver {
    let socket = UdpSocket::bind("127.0.0.1:0").await.expect("a port");
    let address = socket.local_addr().expect("an address");
    tokio::spawn(async move {
        let mut query = [0; 1_500];
        while let Ok((size, client)) = socket.recv_from(&mut query).await {
            if let Some(answer) = answer(&query[..size]) {
                socket.send_to(&answer, client).await.expect("it is sent");
            }
        }
    });
    let mut server = NameServerConfig::udp(address.ip());
    server.connections[0].port = address.port();
    let config = ResolverConfig::from_name_servers(vec![server]);
    let builder = TokioResolver::builder_with_config(config, TokioRuntimeProvider::default());
    builder.build().expect("a resolver")
}

/// Each finding has the expected verdict and contains the expected words.
async fn expect(resolver: Result<TokioResolver, String>, domain: &str, host: &str, expected: &[(&str, &str)]) {
    let found = check_with(resolver, domain, host).await;
    assert_eq!(found.len(), expected.len(), "{found:?}");
    for (finding, (verdict, words)) in found.iter().zip(expected) {
        let actual = match finding.verdict {
            Verdict::Fine => "fine",
            Verdict::NotChecked { .. } => "not checked",
            Verdict::Warning { .. } => "warning",
        };
        assert!(
            actual == *verdict && finding.text.contains(words),
            "{finding:?} is not {verdict}: {words}"
        );
    }
}

#[tokio::test]
async fn spf_and_dmarc_are_read_as_receivers_read_them() {
    let resolver = name_server().await;
    let (has_spf, inherited) = (("fine", "has an SPF record"), ("fine", "policy none from good.org"));
    let (needs_dkim, no_dmarc) = (("not checked", "depend on DKIM"), ("warning", "no DMARC record"));
    let unread = ("not checked", "could not be read");
    #[rustfmt::skip] // it is a table
    let cases = [
        ("good.org", has_spf, ("fine", "policy reject, so")),
        ("news.good.org", has_spf, inherited),
        ("own.good.org", ("warning", "allows no server"), ("fine", "policy quarantine, so")),
        ("a.own.good.org", ("warning", "allows every server"), inherited),
        ("twice.good.org", ("warning", "2 SPF records"), ("warning", "2 DMARC records")),
        ("tickets.hall.co.uk", needs_dkim, ("fine", "policy quarantine from hall.co.uk")),
        ("bare.co.uk", needs_dkim, no_dmarc),
        ("typo.org", ("warning", "`inlcude:mailer.net`"), ("warning", "no valid policy")),
        ("missing.org", ("warning", "does not exist"), no_dmarc),
        ("broken.good.org", unread, unread),
        ("silent.good.org", unread, unread),
    ];
    for (domain, spf, dmarc) in cases {
        expect(Ok(resolver.clone()), domain, "smtp.mailer.net", &[spf, dmarc]).await;
    }
    expect(Err("none".to_owned()), "good.org", "smtp.mailer.net", &[unread, unread]).await;
}

#[tokio::test]
async fn a_mailbox_providers_address_needs_that_providers_server() {
    for (domain, host, verdict) in [
        ("yahoo.com", "smtp.mailer.net", "warning"),
        ("yahoo.co.uk", "smtp.gmail.com", "warning"),
        ("gmail.com", "smtp.notgmail.com", "warning"),
        ("gmail.com", "127.0.0.1", "warning"),
        ("googlemail.com", "smtp.gmail.com", "fine"),
        ("yahoo.co.uk", "smtp.mail.yahoo.com", "fine"),
        ("hotmail.de", "smtp.office365.com", "fine"),
    ] {
        expect(Err("none".to_owned()), domain, host, &[(verdict, domain)]).await;
    }
}

#[test]
fn a_name_as_an_address_and_an_eleventh_query_spoil_a_record() {
    assert_eq!(spf::flaw("ip4:192.0.2.0/24 ip6:::1 -all"), None);
    assert!(spf::flaw("ip4:mail.example.org -all").is_some());
    let includes = |count| "include:a.example ".repeat(count) + "-all";
    assert_eq!(spf::flaw(&includes(10)), None);
    assert!(spf::flaw(&includes(11)).is_some());
}
