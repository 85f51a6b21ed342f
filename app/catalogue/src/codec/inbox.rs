use proto::messages;

use crate::InboxItem;

messages! {
    InboxItem = InboxItem { account, id, received_at: received_at_ms, content }
}
