//! Goal: the safety rules in `model/` detect errors of the planner. Method: they have to catch each planted
//! bug of the area "members".

use probes::Bug;
use proptest::prelude::*;
use proptest::test_runner::{Config, TestRunner};

use crate::model::{ModelCluster, action, voters_by_group};

#[test]
fn every_planted_bug_of_members_is_caught() {
    let bugs = Bug::ALL.iter().copied();
    for bug in bugs.filter(|bug| bug.area() == "members") {
        probes::plant(bug);
        let mut runner = TestRunner::new(Config {
            cases: 3_000,
            failure_persistence: None,
            ..Config::default()
        });
        let runs = (voters_by_group(), prop::collection::vec(action(), 0..120));
        let found = runner.run(&runs, |(voters, actions)| {
            let mut cluster = ModelCluster::new(&voters);
            for action in &actions {
                cluster.perform(action).map_err(TestCaseError::fail)?;
            }
            cluster.settle().map_err(TestCaseError::fail)
        });
        assert!(found.is_err(), "{} was not caught", bug.name());
    }
}
