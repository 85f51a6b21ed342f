//! Type check of the checkout page's script, and of our stand-in for Stripe.js, against the TypeScript types of the
//! real Stripe.js.

use std::path::Path;

use test_stripe::STRIPE_JS;

use crate::typescript::compile;

/// TypeScript declarations of the globals that the browser test gives to the stand-in of Stripe.js.
const TEST: &str = r#"
import type {} from "@stripe/stripe-js";
declare global {
  interface Window {
    standInElements: object;
    standInToken(method: string, returnUrl: string): Promise<string>;
    standInBank(secret: string): Promise<unknown>;
  }
}
"#;

pub(super) fn check(packages: &Path) {
    let script = include_str!("../../form.js");
    let files = |script: &str| {
        [
            ("form.js", script.to_owned()),
            ("stand-in.js", STRIPE_JS.to_owned()),
            ("test.d.ts", TEST.to_owned()),
        ]
    };
    compile(packages, &files(script), false);

    // The compiler knows the type of Stripe.js only from a comment in the script. Without it, it would accept
    // everything.
    let misspelt = script.replace("mode:", "mood:");
    assert_ne!(misspelt, script);
    let accepted = std::panic::catch_unwind(|| compile(packages, &files(&misspelt), false));
    assert!(accepted.is_err(), "an invented option was accepted");
}
