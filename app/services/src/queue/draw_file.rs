//! `GET /api/v1/events/{id}/queue/draw`: the whole roster as a text file, from the moment it is closed.
//!
//! The first line is a JSON object ([`DrawFileHead`]). Each further line is the pseudonym of one person, in the order of
//! the roster. A file for two million people has 66 MB, so it is sent in parts that are read when the client is ready.

use bytes::{BufMut, Bytes, BytesMut};
use catalogue::text;
use ledger::queue::pseudonym;
use ledger::{BuyerId, EventId, ShardId};

use crate::Context;

/// People in one part of the file.
pub const PART_PEOPLE: u64 = 4_096;

/// A pseudonym and the end of its line.
const LINE_BYTES: usize = 33;

/// The lines of some people of the roster. An error ends the connection, so that an incomplete file is not taken for the
/// whole one.
pub fn lines(
    context: &Context,
    shard: ShardId,
    event: EventId,
    key: &[u8; 32],
    people: std::ops::Range<u64>,
) -> Result<Bytes, std::io::Error> {
    let range = people.start as usize..people.end as usize;
    let buyers: Option<Vec<BuyerId>> = context
        .read(shard, |ledger, _| {
            let room = ledger.waiting_room(event)?;
            room.roster().get(range).map(<[_]>::to_vec)
        })
        .ok()
        .flatten();
    let buyers = buyers.ok_or_else(|| std::io::Error::other("the event was removed"))?;
    let mut lines = BytesMut::with_capacity(buyers.len() * LINE_BYTES);
    for buyer in buyers {
        let pseudonym = pseudonym(key, buyer);
        lines.put_slice(text::hex(&pseudonym.to_be_bytes()).as_bytes());
        lines.put_u8(b'\n');
    }
    Ok(lines.freeze())
}
