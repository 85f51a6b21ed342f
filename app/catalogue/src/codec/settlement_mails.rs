use proto::messages;

use crate::settlement_mails::{Recipient, SettlementScope};

messages! {
    SettlementScope = SettlementScope { event, is_tour }
    Recipient = SettlementRecipient { person, mailbox, contact, mailed_until: mailed_until_ms }
}
