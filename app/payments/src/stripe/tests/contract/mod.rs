//! Goal: the pinned versions of Stripe's API and Stripe.js accept everything that the gateway and the checkout page
//! send. Every field that the gateway and the page read exists in those versions.
//!
//! Method: the test installs Stripe's own clients (npm packages `stripe` and `@stripe/stripe-js`) in the releases that
//! match the gateway's API version. It records the gateway's calls to a stand-in for Stripe. The TypeScript compiler
//! checks these calls, their answers, the stand-in's table of parameters and the page's script against the clients'
//! types. Finally, Stripe's client repeats the calls, and must send the same requests as the gateway.

mod client;
mod packages;
mod page;
mod talk;
mod words;

use std::process::Command;

pub(in crate::stripe) use self::talk::{Talk, talk};
use crate::typescript::{compile, run};

#[test]
fn stripe_accepts_what_the_gateway_sends_and_knows_what_it_reads() {
    let talk = talk();
    let Some(packages) = packages::install(talk.version()) else {
        return;
    };
    let program = client::program(&talk);
    let folder = compile(&packages, &[("contract.mts", program)], true);
    assert!(!talk.events.is_empty(), "the gateway has made no payment");
    let sent = run(Command::new("node").arg("out/contract.mjs"), &folder);
    client::compare(&talk, &sent);
    words::check(&talk, &packages);
}

#[test]
fn stripe_js_has_the_options_that_the_page_gives_it() {
    let Some(packages) = packages::install(talk().version()) else {
        return;
    };
    page::check(&packages);
}
