//! Reading of the shop's problems: this node's [`crate::alarms`], its health, and the reports of the other nodes.

use std::collections::BTreeMap;

use catalogue::backend::read_catalogue;

use super::SaleContext;
use crate::alarms::{Alarm, AlarmKind, Cause, ListedAlarm};

/// Reasons of `GET /readyz` that concern the sale. Others, such as an update of the node, do not.
const UNHEALTHY: [&str; 5] = ["consensus", "leader", "fresh", "progress", "disk"];

impl SaleContext {
    /// This node's alarms at this moment, the most urgent first. The caller must not hold the lock of a replica.
    pub fn own_alarms(&self) -> Vec<Alarm> {
        let mut alarms = self.alarms.found();
        if !self.backend.has_disk_space() {
            let cause = "new orders are refused for lack of disk space";
            alarms.push(Alarm::new(AlarmKind::DiskFull, cause));
        }
        let missing = self.backend.ready().err().unwrap_or_default();
        if let Some(reason) = missing.iter().find(|it| UNHEALTHY.contains(&it.what)) {
            let cause = format!("this node is not ready: {}", reason.detail);
            alarms.push(Alarm::new(AlarmKind::CannotSell, cause));
        }
        alarms.sort_by_key(|it| it.kind);
        self.alarms.record_seen(&alarms, self.backend.now());
        alarms
    }

    /// The problems of all nodes, the most urgent first: this node's present ones, and the latest reports of the
    /// others.
    pub fn shop_alarms(&self) -> Vec<ListedAlarm> {
        self.list_alarms(self.own_alarms(), true)
    }

    /// [`Self::own_alarms`] by kind, with their beginnings.
    pub fn node_alarms(&self) -> Vec<ListedAlarm> {
        self.list_alarms(self.own_alarms(), false)
    }

    fn list_alarms(&self, own: Vec<Alarm>, with_others: bool) -> Vec<ListedAlarm> {
        let (own_node, first_seen) = (self.alarms.node(), self.alarms.first_seen());
        let now = self.backend.now();
        read_catalogue(&*self.backend, |catalogue| {
            let is_cluster = catalogue.registry().nodes().nth(1).is_some();
            let others = catalogue.reported_alarms();
            let others = others.filter(|(node, _)| with_others && Some(*node) != own_node);
            let own = own.iter().map(|alarm| (own_node, alarm));
            let mut causes = BTreeMap::<AlarmKind, Vec<Cause>>::new();
            for (node, alarm) in own.chain(others.map(|(node, alarm)| (Some(node), alarm))) {
                let known = causes.entry(alarm.kind).or_default();
                if known.iter().all(|it| it.text != alarm.cause) {
                    let (node, text) = (node.filter(|_| is_cluster), alarm.cause.clone());
                    known.push(Cause { node, text });
                }
            }
            let listed = causes.into_iter().map(|(kind, causes)| {
                let since = first_seen.get(&kind).copied().unwrap_or(now);
                let episode = catalogue.alarms().episode(kind, since);
                ListedAlarm { episode, causes }
            });
            listed.collect()
        })
    }
}
