use proto::messages;

use crate::repairs::{Finding, Generation};

messages! {
    Generation = ShardGeneration { shard, number, founder, voters }
    Finding = RepairFinding { text, measure }
}
