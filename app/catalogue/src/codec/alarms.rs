use proto::{messages, numbers};

use crate::alarms::{Alarm, AlarmKind, Episode};
use crate::{Expectation, ResaleWatch};

numbers! {
    AlarmKind {
        CannotSell = 1, NoMajority = 2, DiskFull = 3, PaymentKeys = 4, PaymentsUnreachable = 5, WebhookSignatures = 6,
        MailRefused = 7, MailUnreachable = 8, ReplicaDiffers = 9, BackupFailing = 10, BackupDamaged = 11,
        InvariantViolated = 12, RestoreUnfinished = 13, Certificate = 14, DiskLow = 15, MoneyHeld = 16, Clock = 17,
        ReplicaMissing = 18, FilesDamaged = 19, BallotUndecided = 20, SettingsDiffer = 21, UpgradeUnfinished = 22,
        Unchecked = 23, NoSecondPlace = 24, BackupsUnencrypted = 25,
    }
}

messages! {
    Alarm = Alarm { kind, cause }
    Expectation = Expectation { people, arrivals_per_minute, purchases_per_minute }
    Episode = AlarmEpisode { kind, since: since_ms, ended_at: ended_at_ms, mailed_at: mailed_at_ms }
    ResaleWatch = ResaleWatch { milestone, sold_out_orders, suspicious_tickets, is_review_mailed, is_group_mailed }
}
