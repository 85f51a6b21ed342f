//! Routes of the place of the backups, and of a shop that was restored from one.

rows! { restore_rows:
    /// Where a shop of `usher serve` writes its backups.
    backup_place_show(): GET "/api/v1/organizer/backup-place" -> 200 backup_place::BackupPlaceView {
        access: ORGANIZERS "`house` in the founder's house or in all houses", load: Browse, scope: NoEvent, domain: Absent, key: Unbound, body: SMALL,
        answer: services::back_office::backup_place::show(caller),
    }
    /// Tests another place, and writes the backups there from now on. The former place keeps those that it has.
    backup_place_change(): POST "/api/v1/organizer/backup-place" query versions::VersionQuery, json backup_place::NewBackupPlace -> 204 () {
        access: ORGANIZERS "`house` in the founder's house or in all houses", load: NeverShed, scope: NoEvent, domain: Absent, key: Bound, body: SMALL,
        answer: services::back_office::backup_place::change(audit, query, json),
    }
    /// What a restore has lost, as the payment providers show it, and the decisions that are open. It changes nothing.
    restore_show(): GET "/api/v1/organizer/restore" query restore::RestoreQuery -> 200 restore::RestoreView {
        access: ORGANIZERS "`house` in the founder's house or in all houses", load: Browse, scope: NoEvent, domain: Absent, key: Unbound, body: SMALL,
        answer: services::back_office::restored::view::show(caller, query),
    }
    /// Answers a question about the order with this id. Until then, the order is on hold. It also works after the shop
    /// has resumed.
    restore_decide(id): POST "/api/v1/organizer/restore/decisions/{id}", json restore::RestoreAnswer -> 204 () {
        access: ORGANIZERS "`house` in the founder's house or in all houses", load: NeverShed, scope: NoEvent, domain: Absent, key: Bound, body: SMALL,
        answer: services::back_office::restored::decide(audit, id, json),
    }
    /// Resumes a restored shop: it sells, sends and refunds again. Lost orders are refunded, and their buyers get an
    /// email. Never resume a copy that only tests a backup.
    restore_resume(): POST "/api/v1/organizer/restore/resume", json restore::ResumeShopRequest -> 204 () {
        access: ORGANIZERS "`house` in the founder's house or in all houses", load: NeverShed, scope: NoEvent, domain: Absent, key: Bound, body: SMALL,
        answer: services::back_office::restored::resume(audit, json),
    }
}
