//! Authentication tokens of Apple Wallet passes.

use base::keys::PassTokens;
use ledger::TicketId;

#[test]
fn a_token_is_good_for_its_ticket_and_names_its_revision() {
    let tokens = PassTokens::new(&[1; 32]);
    let verify = |tokens: &PassTokens, ticket, token: &str| {
        let value = format!("ApplePass {token}");
        tokens.verify(TicketId(ticket), Some(&value)).ok()
    };
    let token = tokens.token(TicketId(7), 300);
    assert!(token.len() >= 16, "Apple demands it");
    assert_eq!(verify(&tokens, 7, &token), Some(300));
    assert_eq!(verify(&tokens, 8, &token), None);
    assert_eq!(verify(&tokens, 7, &token.replace("300-", "301-")), None);
    assert_eq!(verify(&PassTokens::new(&[2; 32]), 7, &token), None);
    for wrong in ["", "-", "300-", "300-00", &token[..20]] {
        assert_eq!(verify(&tokens, 7, wrong), None, "{wrong}");
    }
    assert!(tokens.verify(TicketId(7), None).is_err());
    assert_ne!(tokens.device("a"), tokens.device("b"));
}
