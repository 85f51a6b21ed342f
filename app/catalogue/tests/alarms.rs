//! Goal: the catalogue keeps the beginning of a problem over restarts, and decides when its next email is due.

use catalogue::alarms::{Alarm, AlarmKind, CAUSE_BYTES_MAX, CAUSES_MAX, EPISODE_GAP_MS, MAIL_GAP_MS, REMINDER_MS};
use catalogue::{Catalogue, CatalogueCommand, CatalogueRejection, version};
use ledger::Timestamp;

const KIND: AlarmKind = AlarmKind::BackupFailing;

pub fn report(node: u64, kinds: &[AlarmKind], at: u64) -> CatalogueCommand {
    let alarms = kinds.iter().map(|kind| Alarm::new(*kind, "no space"));
    CatalogueCommand::ReportAlarms {
        node,
        alarms: alarms.collect(),
        at: Timestamp(at),
    }
}

pub fn mailed(kind: AlarmKind, at: u64) -> CatalogueCommand {
    CatalogueCommand::RecordAlarmsMailed {
        kinds: vec![kind],
        at: Timestamp(at),
    }
}

pub fn after(commands: &[CatalogueCommand]) -> Catalogue {
    let mut catalogue = crate::members::cluster().at_version(version::ALARMS);
    for command in commands {
        catalogue.apply(command).expect("a valid command");
    }
    catalogue
}

#[test]
fn problem_keeps_its_beginning_until_no_node_has_reported_it_for_an_hour() {
    let since = |returns_at| {
        let catalogue = after(&[
            report(1, &[KIND], 100),
            report(2, &[KIND], 200),
            report(1, &[], 300),
            report(2, &[], 400),
            report(3, &[KIND], returns_at),
        ]);
        catalogue.alarms().episode(KIND, Timestamp(0)).since.0
    };
    assert_eq!(since(399 + EPISODE_GAP_MS), 100);
    assert_eq!(since(400 + EPISODE_GAP_MS), 400 + EPISODE_GAP_MS);
}

#[test]
fn lasting_problem_is_mailed_weekly_a_returning_one_daily_and_a_risk_once() {
    let is_due = |catalogue: &Catalogue, kind, now| {
        let now = Timestamp(now);
        catalogue.alarms().episode(kind, now).is_mail_due(now)
    };
    assert!(is_due(&after(&[report(1, &[KIND], 1)]), KIND, 2));
    let lasting = after(&[report(1, &[KIND], 1), mailed(KIND, 2)]);
    assert!(!is_due(&lasting, KIND, 1 + REMINDER_MS));
    assert!(is_due(&lasting, KIND, 2 + REMINDER_MS));

    let returned = after(&[
        report(1, &[KIND], 1),
        mailed(KIND, 2),
        report(1, &[], 3),
        report(1, &[KIND], 3 + EPISODE_GAP_MS),
    ]);
    assert!(!is_due(&returned, KIND, 1 + MAIL_GAP_MS));
    assert!(is_due(&returned, KIND, 2 + MAIL_GAP_MS));

    let risk = AlarmKind::NoSecondPlace;
    let chosen = after(&[report(1, &[risk], 1), mailed(risk, 2)]);
    assert!(!is_due(&chosen, risk, 100 * REMINDER_MS));
}

#[test]
fn report_is_bounded_and_needs_a_member_and_the_version() {
    let long = Alarm::new(KIND, format!("a{}", "ü".repeat(CAUSE_BYTES_MAX)));
    let mut catalogue = after(&[CatalogueCommand::ReportAlarms {
        node: 1,
        alarms: vec![long; 2 * CAUSES_MAX],
        at: Timestamp(1),
    }]);
    let stored = catalogue.alarms().report(1).iter();
    let lengths: Vec<_> = stored.map(|it| it.cause.len()).collect();
    assert_eq!(lengths, [CAUSE_BYTES_MAX - 1; CAUSES_MAX]);

    let unknown = catalogue.apply(&report(99, &[KIND], 1));
    assert_eq!(unknown, Err(CatalogueRejection::NodeUnknown));
    let mut old = crate::members::cluster().at_version(version::ALARMS - 1);
    for command in [report(1, &[KIND], 1), mailed(KIND, 1)] {
        let required = version::ALARMS;
        let too_low = CatalogueRejection::VersionTooLow { required };
        assert_eq!(old.apply(&command), Err(too_low));
    }
}
