//! The shared home of the accounts of one mailbox, which adds up their limits (ADR 0156).

use std::collections::BTreeSet;

use api_types::problem::Problem;
use ledger::events::EventPlan;
use ledger::quotas::Claimant;
use ledger::{BuyerId, Command, Rejection, ShardId};

use crate::identity::Caller;
use crate::{SaleContext, rejections};

impl SaleContext {
    /// Gives an account with a +tag the home of its mailbox, which is `wanted` if neither had one, and links the two.
    /// Returns the home; `None` for any other account, and at an event that counts accounts.
    ///
    /// # Errors
    /// The purchase limit's error if no shard can count both: the account has its home elsewhere, or the mailbox has
    /// too many accounts.
    pub async fn link_mailbox(
        &self,
        plan: &EventPlan,
        caller: &Caller,
        wanted: ShardId,
    ) -> Result<Option<ShardId>, Problem> {
        match caller.address.mailbox.filter(|_| plan.rules.counts_mailboxes) {
            // Boxed, because few reservations need it.
            Some(mailbox) => Box::pin(self.link(plan, caller.person, mailbox, wanted))
                .await
                .map(Some),
            None => Ok(None),
        }
    }

    /// The linked accounts of a person's mailbox but their own, according to the local replicas.
    pub fn other_accounts(&self, plan: &EventPlan, person: BuyerId) -> Result<Vec<BuyerId>, Problem> {
        let mut all = BTreeSet::new();
        for shard in plan.shards() {
            all.extend(self.read(shard, |ledger, _| ledger.other_accounts(plan.event, person))?);
        }
        Ok(Vec::from_iter(all))
    }

    async fn link(
        &self,
        plan: &EventPlan,
        account: BuyerId,
        mailbox: BuyerId,
        wanted: ShardId,
    ) -> Result<ShardId, Problem> {
        let event = plan.event;
        let wanted = self.look_up_home(plan, account).await?.unwrap_or(wanted);
        let home = self.claim_home(plan, Claimant::Person(mailbox), wanted);
        let home = home.await?;
        let own = self.claim_home(plan, Claimant::Person(account), home);
        if own.await? != home {
            return Err(rejections::problem(Rejection::BuyerSeatsMax { left: 0 }));
        }
        // The first shard counts the uses of promo codes. A front has no replica, and repeats the commands.
        for shard in BTreeSet::from([home, plan.first_shard()]) {
            if self.read(shard, |ledger, _| ledger.is_linked(event, account, mailbox)) != Ok(true) {
                let link = Command::LinkMailbox {
                    event,
                    account,
                    mailbox,
                };
                self.propose_unseen(shard, link).await?;
            }
        }
        Ok(home)
    }
}
