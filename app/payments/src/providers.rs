//! The table of payment providers. A new one is a module that implements [`PaymentGateway`](crate::PaymentGateway), and
//! an entry in [`PROVIDERS`].

use crate::{Provider, adyen, sandbox, stripe};

const PROVIDERS: [Provider; 3] = [sandbox::PROVIDER, stripe::PROVIDER, adyen::PROVIDER];

/// The provider with this name.
pub fn find_provider(name: &str) -> Option<Provider> {
    PROVIDERS.into_iter().find(|provider| provider.name == name)
}

/// The names of all providers.
pub fn provider_names() -> Vec<&'static str> {
    PROVIDERS.iter().map(|provider| provider.name).collect()
}

#[cfg(test)]
mod tests {
    use std::fs::{read_dir, read_to_string};
    use std::path::{Path, PathBuf};

    fn sources(dir: &Path, found: &mut Vec<PathBuf>) {
        for entry in read_dir(dir).into_iter().flatten().flatten() {
            let path = entry.path();
            if path.is_dir() {
                sources(&path, found);
            } else if path.extension().is_some_and(|extension| extension == "rs") {
                found.push(path);
            }
        }
    }

    /// Only `lib.rs` and `providers.rs` may name a provider outside its own module, the tests, and `usher serve`, which
    /// asks for Stripe's keys.
    #[test]
    fn no_other_code_knows_a_provider() {
        let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
        let mut files = Vec::new();
        let manifest = read_to_string(root.join("Cargo.toml")).unwrap();
        let members = manifest.split("members = [").nth(1).unwrap();
        let members = members.split(']').next().unwrap();
        for member in members.split('"').skip(1).step_by(2) {
            sources(&root.join(member).join("src"), &mut files);
        }
        let own = ["app/payments/src/stripe", "app/payments/src/tests", "cli/src/serve"];
        let own = own.map(|folder| root.join(folder));
        files.retain(|path| {
            let text = read_to_string(path).unwrap_or_default();
            let code = text.split("mod tests {").next().unwrap_or_default();
            let names = ["mod stripe;", "stripe::", "\"stripe\""];
            !own.iter().any(|own| path.starts_with(own)) && names.iter().any(|name| code.contains(name))
        });
        files.sort();
        let expected = ["lib.rs", "providers.rs"].map(|name| root.join("app/payments/src").join(name));
        assert_eq!(files, expected);
    }
}
