//! Texts about the archive of events.

use api_types::events::ArchiveObstacle;

use crate::texts::ArchiveTexts;

impl ArchiveTexts {
    pub fn obstacle(&self, obstacle: ArchiveObstacle) -> &'static str {
        match obstacle {
            ArchiveObstacle::SaleOpen => self.sale_open,
            ArchiveObstacle::NotOver => self.not_over,
            ArchiveObstacle::Reservation => self.reservation,
            ArchiveObstacle::Payment => self.payment,
            ArchiveObstacle::Refund => self.refund,
            ArchiveObstacle::Debt => self.debt,
            ArchiveObstacle::Email => self.email,
            ArchiveObstacle::RecentChange => self.recent_change,
        }
    }
}
