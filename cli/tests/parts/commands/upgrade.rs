//! Output of `usher cluster upgrade`.

use cli::parts::table;
use server::version::{NodeRelease, Survey};

#[test]
fn the_table_shows_what_prevents_the_upgrade_or_how_to_finish_it() {
    let node = |id, release: Option<&str>, supports| NodeRelease {
        id,
        release: release.map(str::to_owned),
        supports,
    };
    let mut survey = Survey {
        version: 1,
        common: 1,
        nodes: vec![node(1, Some("0.2.0"), 2), node(2, None, 0)],
        missing: vec!["node 2 does not answer".to_owned()],
    };
    let text = table(&survey);
    assert!(text.contains("\n   2  no answer    0\n"), "{text}");
    assert!(text.ends_with("version 1\nnode 2 does not answer"), "{text}");
    (survey.common, survey.missing) = (2, Vec::new());
    assert!(table(&survey).contains("upgrade --finish"));
    survey.version = 2;
    assert!(table(&survey).ends_with("the cluster is at version 2"));
}
