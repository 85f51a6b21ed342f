//! The checks of the shop itself: its list of problems, and what [`Probes`] find at this moment.

use api_types::readiness::Verdict::{self, Fix, Risk};
use base::Context;
use base::alarms::{Alarm, AlarmKind, Cause, ListedAlarm, Severity};
use base::config::ChallengeMode;
use base::config::probes::{Probes, SenderFinding, SenderVerdict};
use futures::future::join;
use ledger::queue::beacon::Beacon;
use locale::Language;
use locale::format::{LocalTime, fill, number};

use super::next_sale::Opening;
use super::row::{Check, Row};
use crate::texts::ReadyCheckTexts;

pub(super) struct Shop<'a> {
    pub(super) context: &'a Context,
    pub(super) language: Language,
    pub(super) t: &'static ReadyCheckTexts,
    pub(super) opening: &'a Opening,
    pub(super) time_zone: &'a str,
}

impl Shop<'_> {
    /// The problem of an account that takes no real money. The house's own admins get it too.
    pub(super) fn payment_mode(&self) -> Option<Row> {
        let (t, house) = (self.t, self.opening.record.organizer);
        if self.context.lacks_provider(house) {
            return Some(Row::new(Risk, t.no_provider, t.no_provider_remedy));
        }
        let is_test = self.context.is_test_mode(Some(people::HouseId(house)));
        is_test.then(|| Row::new(Fix, t.test_keys, t.test_keys_remedy))
    }

    /// Adds its rows. One with the verdict `Ready` is left out if another row of its check has a problem.
    pub(super) async fn check(&self, rows: &mut Vec<(Check, Row)>) {
        let (t, probes) = (self.t, self.context.probes.get().map(|it| &**it));
        let alarms = self.context.shop_alarms();
        rows.extend(alarms.iter().flat_map(|it| self.problems(it)));
        let (sender, draw) = join(self.sender_records(probes), self.draw(probes)).await;
        let backups = if self.context.config.dev {
            Row::new(Risk, t.not_checked, t.not_in_development)
        } else {
            Row::ready(t.backups_fine)
        };
        let own = [
            (Check::PaymentKeys, Some(Row::ready(t.keys_fine))),
            (Check::Draw, draw),
            (Check::Certificate, Some(self.certificate(probes))),
            (Check::Backups, Some(backups)),
            (Check::BotProtection, self.bot_protection()),
            (Check::Shop, Some(Row::ready(t.shop_fine))),
        ];
        let own = own.into_iter().filter_map(|(it, row)| Some((it, row?)));
        let sender = sender.into_iter().map(|row| (Check::SenderRecords, row));
        for (check, row) in sender.chain(own) {
            if row.verdict != Verdict::Ready || rows.iter().all(|(known, _)| *known != check) {
                rows.push((check, row));
            }
        }
    }

    /// One row, but one for each check that could not run.
    fn problems(&self, alarm: &ListedAlarm) -> Vec<(Check, Row)> {
        let (kind, view) = (alarm.episode.kind, after_sale::alarms::view(alarm, self.language));
        let row = |verdict, causes: &[Cause]| {
            let row = Row::new(verdict, &view.title, &view.remedy).with_detail(&view.effect);
            row.with_causes(causes.iter().map(|it| it.text.clone()).collect())
        };
        if kind != AlarmKind::Unchecked {
            let is_risk = kind.severity() == Severity::Risk;
            let verdict = if is_risk { Risk } else { Fix };
            return vec![(check_of(kind), row(verdict, &alarm.causes))];
        }
        let unchecked = alarm.causes.chunks(1).map(|cause| {
            let mut kinds = AlarmKind::ALL.iter().copied();
            let about = kinds.find(|it| cause[0].text.starts_with(&Alarm::unchecked(*it, "").cause));
            (about.map_or(Check::Shop, check_of), row(Risk, cause))
        });
        unchecked.collect()
    }

    /// Empty without a mail server, which has a row of its own.
    async fn sender_records(&self, probes: Option<&dyn Probes>) -> Vec<Row> {
        let t = self.t;
        let Some(probes) = probes else {
            return Vec::new();
        };
        let findings = probes.sender_records().await;
        let problem = |finding: &SenderFinding| {
            let (found, to_do) = match finding.step {
                "spf" => (t.spf_wrong, t.records_remedy),
                "dmarc" => (t.dmarc_wrong, t.records_remedy),
                _ => (t.foreign_domain, t.foreign_domain_remedy),
            };
            let (row, cause) = match &finding.verdict {
                SenderVerdict::Fine => return None,
                SenderVerdict::NotChecked { .. } => {
                    let row = Row::new(Risk, t.not_checked, t.records_unread);
                    (row, finding.text.clone())
                }
                SenderVerdict::Warning { remedy } => {
                    let row = Row::new(Fix, found, to_do).with_detail(t.spam);
                    (row, format!("{}: {remedy}", finding.text))
                }
            };
            Some(row.with_causes(vec![cause]))
        };
        let mut rows: Vec<_> = findings.iter().filter_map(problem).collect();
        if rows.is_empty() && !findings.is_empty() {
            rows.push(Row::ready(t.records_fine));
        }
        rows
    }

    async fn draw(&self, probes: Option<&dyn Probes>) -> Option<Row> {
        let (t, (beacon, _)) = (self.t, self.opening.record.plan.rules.public_draw()?);
        if beacon == Beacon::Test {
            return Some(Row::new(Risk, t.test_beacon, t.test_beacon_remedy));
        }
        let answered = match probes {
            Some(probes) => probes.beacon().await,
            None => None,
        };
        Some(match answered {
            Some(time) => {
                let ms = number(self.language, time.as_millis() as u64);
                Row::ready(fill(t.beacon_answered, &[&ms]))
            }
            None => Row::new(Risk, t.beacon_silent, t.beacon_remedy).with_detail(t.beacon_effect),
        })
    }

    fn certificate(&self, probes: Option<&dyn Probes>) -> Row {
        let t = self.t;
        let Some(certificate) = probes.and_then(Probes::certificate) else {
            return Row::new(Risk, t.no_certificate, t.no_certificate_remedy);
        };
        let until = LocalTime::new(certificate.valid_until, self.time_zone).date(self.language);
        let valid = fill(t.valid_until, &[&until]);
        if certificate.renews_itself {
            Row::ready(valid).with_detail(t.renews_itself)
        } else if certificate.valid_until <= self.opening.opens_at {
            Row::new(Fix, t.expires_before, t.expires_before_remedy).with_detail(valid)
        } else {
            Row::ready(valid)
        }
    }

    /// `None` without a waiting room, which is where challenges are set.
    fn bot_protection(&self) -> Option<Row> {
        let (t, config) = (self.t, &self.context.config);
        self.opening.record.plan.rules.queue.as_ref()?;
        Some(match config.challenge {
            ChallengeMode::Off | ChallengeMode::Trivial => Row::new(Risk, t.no_challenge, t.no_challenge_remedy),
            _ if config.human_check.is_some() => Row::ready(t.captcha),
            _ => Row::ready(t.proof_of_work),
        })
    }
}

fn check_of(kind: AlarmKind) -> Check {
    use AlarmKind::*;
    match kind {
        PaymentKeys | PaymentsUnreachable | WebhookSignatures => Check::PaymentKeys,
        BackupFailing | BackupDamaged | NoSecondPlace | BackupsUnencrypted => Check::Backups,
        Certificate => Check::Certificate,
        _ => Check::Shop,
    }
}
