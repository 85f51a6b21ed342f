//! `usher backup reconcile`: prints what a restore has lost, and resumes the shop.

use std::process::ExitCode;
use std::time::Duration;

use locale::Language;
use locale::format::price;
use ops::admin_client::AdminClient;
use server::admin::{LossesView, ReconcileOptions};
use server::config::Config;

use crate::{CliError, print_line};

/// Before the first start.
pub(super) async fn unstarted(config: &Config, options: ReconcileOptions) -> Result<ExitCode, CliError> {
    let view = ops::backup::reconcile::reconcile(config, options).await?;
    let code = print(&view, options);
    if options.apply {
        print_line("next: start every node. This one resumes the shop, and returns the payments");
    }
    Ok(code)
}

pub(super) async fn running(admin: &str, options: ReconcileOptions) -> Result<ExitCode, CliError> {
    // The node reads all payments from the providers.
    let client = AdminClient::new(admin)?.with_deadline(Duration::from_hours(1));
    let ReconcileOptions { apply, force } = options;
    let path = format!("/admin/reconcile?apply={apply}&force={force}");
    let view: LossesView = client.parse(&client.post(&path, "").await?)?;
    let code = print(&view, options);
    if apply {
        print_line("the shop is open, and returns the payments");
    }
    Ok(code)
}

fn print(view: &LossesView, options: ReconcileOptions) -> ExitCode {
    for (list, is_lost) in [(&view.payments, true), (&view.others, false)] {
        for item in list {
            let amount = price(Language::EN, item.amount, &item.currency);
            let (payment, order, what) = (&item.reference, &item.order, &item.what);
            let buyer = match &item.email {
                Some(email) => format!(", and {email} gets an email"),
                None if is_lost => ". The buyer's address is not known: look it up at the provider".to_owned(),
                None => String::new(),
            };
            print_line(&format!("payment {payment} of order {order}: {amount}: {what}{buyer}"));
        }
    }
    for (order, question) in &view.decisions {
        print_line(&format!(
            "order {order} is held until an admin decides in the back office: {question}"
        ));
    }
    for event in &view.cancelled_events {
        print_line(&format!(
            "event {event} was cancelled after the backup: its sale is paused. Cancel it again"
        ));
    }
    for (account, why) in &view.unread_accounts {
        print_line(&format!("account {account} is left out: {why}"));
    }
    print_line(&format!("{} payments of lost orders", view.payments.len()));
    if view.is_reading {
        print_line(
            "the node records the refunds and chargebacks. Those that need a decision then appear in the back office",
        );
    }
    if options.apply {
        return ExitCode::SUCCESS;
    }
    if view.are_held {
        print_line("next: resume the shop with --apply, even if nothing is listed. Never do that on a copy for a test");
    }
    if view.payments.is_empty() && view.is_complete {
        ExitCode::SUCCESS
    } else {
        ExitCode::FAILURE
    }
}
