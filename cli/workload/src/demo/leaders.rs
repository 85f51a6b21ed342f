//! The list of the sections that each node leads.

use std::collections::BTreeMap;
use std::time::{Duration, Instant};

use ops::verify::online::fetch;

use super::Error;
use super::stadium::Stadium;
use crate::local_cluster::node_monitor::group_leaders;
use crate::local_cluster::{self, Cluster};

const INSTALL_TIMEOUT: Duration = Duration::from_secs(60);
const POLL_INTERVAL: Duration = Duration::from_millis(50);

/// One line for each node that leads a shard of the stadium, which must be the cluster's only event.
pub async fn describe(cluster: &Cluster, stadium: &Stadium) -> Result<Vec<String>, Error> {
    let shards = await_shards(cluster, stadium).await?;
    let leaders = group_leaders(&cluster.admin_addresses()).await;
    let lines = cluster.members().filter_map(|node| {
        let is_led = |name: &str| shards.get(name).and_then(|it| leaders.get(it)) == Some(&node.id);
        let sections = ranges(stadium, is_led);
        (!sections.is_empty()).then(|| format!("{} leads sections {sections}", node.name()))
    });
    Ok(lines.collect())
}

/// The shard of each section by its name, once all shards have installed the event.
async fn await_shards(cluster: &Cluster, stadium: &Stadium) -> Result<BTreeMap<String, u32>, Error> {
    let start = Instant::now();
    loop {
        let mut shards = BTreeMap::new();
        for group in fetch::replica(cluster.nodes[0].admin).await?.groups {
            shards.extend(group.sections.iter().map(|it| (it.name(), group.shard)));
        }
        let mut sections = stadium.sections.iter();
        let Some(missing) = sections.find(|it| !shards.contains_key(&it.name)) else {
            return Ok(shards);
        };
        if start.elapsed() > INSTALL_TIMEOUT {
            return Err(Error::Cluster(local_cluster::Error::Timeout {
                what: "the event".to_owned(),
                wanted: "installed",
                seconds: INSTALL_TIMEOUT.as_secs(),
                last: format!("no shard has section {}", missing.name),
            }));
        }
        tokio::time::sleep(POLL_INTERVAL).await;
    }
}

/// The names of the selected sections. Consecutive ones of the same kind become a range.
fn ranges(stadium: &Stadium, is_selected: impl Fn(&str) -> bool) -> String {
    let runs = stadium
        .sections
        .chunk_by(|a, b| is_selected(&a.name) == is_selected(&b.name) && a.grid.is_some() == b.grid.is_some());
    let selected = runs.filter(|run| is_selected(&run[0].name));
    let names = selected.map(|run| match run {
        [first, .., last] => format!("{}-{}", first.name, last.name),
        _ => run[0].name.clone(),
    });
    names.collect::<Vec<_>>().join(" ")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn consecutive_sections_of_one_kind_become_a_range() {
        let stadium = Stadium::with_seats(8_000);
        assert_eq!(ranges(&stadium, |it| it != "B02"), "B01 B03-B07 Floor1");
        assert_eq!(ranges(&stadium, |_| false), "");
    }
}
