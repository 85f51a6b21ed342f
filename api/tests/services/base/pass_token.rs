//! Authentication tokens of Apple Wallet passes.

use base::keys::PassTokens;
use base::keys::code_id::CodeMarks;
use ledger::{ShardId, TicketId};

#[test]
fn a_token_is_good_for_its_ticket_and_names_its_revision() {
    let tokens = PassTokens::new(&[1; 32]);
    let marks = CodeMarks::new(&[], ShardId(1));
    let verify = |tokens: &PassTokens, ticket, token: &str| {
        let value = format!("ApplePass {token}");
        tokens.verify(TicketId(ticket), Some(&value), marks).ok()
    };
    let token = tokens.token(TicketId(7), 300, marks);
    assert!(token.len() >= 16, "Apple demands it");
    assert_eq!(verify(&tokens, 7, &token), Some(300));
    assert_eq!(verify(&tokens, 8, &token), None);
    assert_eq!(verify(&tokens, 7, &token.replace("300-", "301-")), None);
    assert_eq!(verify(&PassTokens::new(&[2; 32]), 7, &token), None);
    for wrong in ["", "-", "300-", "300-00", &token[..20]] {
        assert_eq!(verify(&tokens, 7, wrong), None, "{wrong}");
    }
    assert!(tokens.verify(TicketId(7), None, marks).is_err());
    let [first, second] = [5, 6].map(|mark| {
        let restore = catalogue::Restore {
            mark,
            cuts_s: vec![1],
            code_series: vec![0],
        };
        let marks = CodeMarks::new(&[restore], ShardId(1));
        assert_eq!(tokens.token(TicketId(7), 300, marks), token);
        tokens.token(TicketId(7), 2049, marks)
    });
    assert_ne!(first, second, "two restores of one backup");
    assert_ne!(tokens.device("a"), tokens.device("b"));
}
