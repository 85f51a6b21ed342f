//! Matching of the disputes that a provider lists for a payment with the disputes in the ledger. It ensures that no
//! chargeback is posted twice, and that two chargebacks of equal amounts are not merged.
//!
//! If the provider's id of a dispute is unknown, the dispute gets the substitute id `PAYMENT.AMOUNT.N`. A substitute id
//! in either list matches one dispute with the same amount in the other list.
//!
//! Ids recorded from Adyen's webhooks can also have these forms:
//!
//! - `ID@TIME` is a second chargeback.
//! - `ID#rest` is what remains of the chargeback `ID` after a partial reversal.
//! - `REVERSAL>ID` notes that a reversal was applied to the chargeback `ID`.

use ledger::payments::{Dispute as RecordedDispute, PaymentRef};

use crate::Dispute;

type Rule<'a> = &'a dyn Fn(&Dispute, &RecordedDispute) -> bool;

/// Converts the id under which the ledger has recorded a dispute into the form in which a settlement report states it.
fn listed_id(known: &RecordedDispute) -> &str {
    known.id.as_str().split(['@', '#']).next().unwrap_or_default()
}

/// Selects the ledger's dispute records that can be matched with the disputes that the provider lists. Two kinds of
/// records are omitted:
///
/// - A record that is only a note about a chargeback's reversal or about an arbitration verdict.
/// - A chargeback that was partly reversed, because the remaining amount has a record of its own.
fn latest(recorded: &[RecordedDispute]) -> Vec<&RecordedDispute> {
    let has_rest = |id: &str| {
        recorded
            .iter()
            .any(|it| it.id.as_str().strip_suffix("#rest") == Some(id))
    };
    let is_own = |it: &&RecordedDispute| !it.id.as_str().contains('>') && !has_rest(it.id.as_str());
    recorded.iter().filter(is_own).collect()
}

/// Matches the disputes that the provider lists for the payment `reference` with those in the ledger, so that none is
/// recorded twice. Returns the listed disputes, each with the id under which the ledger has recorded it or will record
/// it.
pub fn match_disputes(reference: &PaymentRef, listed: &[Dispute], recorded: &[RecordedDispute]) -> Vec<Dispute> {
    let payment = reference.id();
    let prefix = format!("{payment}.");
    let is_substitute = |id: &str| id.starts_with(&prefix);
    let has_same_id = |new: &Dispute, known: &RecordedDispute| new.id == listed_id(known);
    let is_same = |new: &Dispute, known: &RecordedDispute| has_same_id(new, known) && !is_substitute(&new.id);
    let may_be_same = |new: &Dispute, known: &RecordedDispute| {
        // A bounce has the id of its payment.
        let ids = [new.id.as_str(), listed_id(known)].map(PaymentRef::id_in);
        !ids.contains(&payment) && ids.into_iter().any(is_substitute) && new.amount == known.amount
    };
    let is_alike = |new: &Dispute, known: &RecordedDispute| may_be_same(new, known) && new.status == known.status;
    // The last rule is for a substitute whose amount a partial reversal has changed.
    let rules: [Rule<'_>; 4] = [&is_same, &is_alike, &may_be_same, &has_same_id];
    let mut left = latest(recorded);
    let mut ids: Vec<Option<&str>> = vec![None; listed.len()];
    for fits in rules {
        for (new, id) in listed.iter().zip(&mut ids).filter(|(_, id)| id.is_none()) {
            let found = left.iter().rposition(|known| fits(new, known));
            *id = found.map(|at| left.remove(at).id.as_str());
        }
    }
    let mut taken: Vec<String> = recorded.iter().map(|it| it.id.as_str().to_owned()).collect();
    let mut matched = listed.to_vec();
    for (new, id) in matched.iter_mut().zip(ids) {
        if let Some(id) = id {
            id.clone_into(&mut new.id);
            continue;
        }
        // Another dispute can have this substitute.
        let mut number = 2;
        while taken.contains(&new.id) {
            number += 1;
            new.id = format!("{prefix}{}.{number}", new.amount);
        }
        taken.push(new.id.clone());
    }
    matched
}

#[cfg(test)]
mod tests {
    use ledger::Money;
    use ledger::Timestamp;
    use ledger::payments::DisputeStatus::{self, Bounced, ChargedBack as Lost, Won};

    use super::*;

    type Row = (&'static str, DisputeStatus, u64);

    fn ids(listed: &[Row], recorded: &[Row]) -> String {
        let listed = listed.iter().map(|&(id, status, amount)| Dispute {
            id: id.to_owned(),
            status,
            amount: ledger::Money(amount),
            reason: String::new(),
        });
        let recorded = recorded.iter().map(|&(id, status, amount)| RecordedDispute {
            id: id.into(),
            status,
            amount: Money(amount),
            reason: "".into(),
            at: Timestamp(0),
            reports: 1,
            transfer_clerk: None,
        });
        let (listed, recorded) = (Vec::from_iter(listed), Vec::from_iter(recorded));
        let matched = match_disputes(&"account:eu:P".into(), &listed, &recorded);
        Vec::from_iter(matched.into_iter().map(|it| it.id)).join(" ")
    }

    #[test]
    fn a_recorded_dispute_stands_for_one_listed_one() {
        let two = [("A", Lost, 9), ("B", Lost, 9)];
        #[rustfmt::skip] // it is a table
        let cases: [(&[Row], &[Row], &str); 11] = [
            (&two, &[("C", Lost, 9)], "A B"),
            (&two, &[("P.9.1", Lost, 9)], "P.9.1 B"),
            (&two, &[("P.9.1", Lost, 9), ("A", Lost, 9)], "A P.9.1"),
            (&two, &[("P.8.1", Lost, 8), ("account:eu:P", Bounced, 9)], "A B"),
            (&[("P.9.1", Lost, 9), ("P.9.3", Lost, 9)], &[("A", Lost, 9)], "A P.9.3"),
            // Release 0.5.0 has taken the reversal of a duplicate for that of the only chargeback.
            (&[("P.9.1", Lost, 9), ("P.9.3", Won, 9)], &[("P.9.1", Won, 9)], "P.9.3 P.9.1"),
            (&[("A", Won, 9), ("A.2", Lost, 9)], &[("A", Won, 9), ("A.2@77", Lost, 9)], "A A.2@77"),
            (&[("A", Lost, 4)], &[("A", Won, 9), ("A#rest", Lost, 4)], "A#rest"),
            (&[("P.9.1", Won, 9), ("P.9.3", Lost, 9)], &[("A", Won, 9), ("R>A", Won, 9)], "A P.9.3"),
            (&[("P.9.1", Lost, 9)], &[("P#0", Bounced, 9)], "P.9.1"),
            (&[("P.9.1", Lost, 4)], &[("P.9.1", Lost, 9)], "P.9.1"),
        ];
        for (listed, recorded, expected) in cases {
            assert_eq!(ids(listed, recorded), expected, "{listed:?} {recorded:?}");
        }
    }
}
