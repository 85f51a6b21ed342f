//! All payment providers. A new one is a file that implements [`PaymentGateway`], and its line in [`PROVIDERS`].

use std::sync::Arc;

use crate::{PaymentGateway, sandbox, stripe};

const PROVIDERS: [Provider; 2] = [sandbox::PROVIDER, stripe::PROVIDER];

/// A provider that can be chosen in the settings.
pub struct Provider {
    /// The value of `payments.gateway`.
    pub name: &'static str,
    /// Checks the settings and prepares the connection. It makes no call yet.
    pub open: fn(&ProviderSettings) -> Result<Arc<dyn PaymentGateway>, SettingError>,
}

/// The section `[payments]`, with the contents of the files that it names. It has no `Debug`, because it contains keys.
#[derive(Clone, Default)]
pub struct ProviderSettings {
    /// `payments.url`; `None`: the provider's own address.
    pub url: Option<String>,
    pub secret_key: Option<String>,
    pub publishable_key: Option<String>,
    /// `payments.methods`; `None`: the provider's default.
    pub methods: Option<Vec<String>>,
    /// Any of them may sign a webhook.
    pub webhook_secrets: Vec<Vec<u8>>,
    /// `payments.orders_per_minute`; `None`: what the provider allows usually.
    pub orders_per_minute: Option<u32>,
    /// Address of the shop's pages, without a slash at the end, to which buyers return from their bank.
    pub shop_url: String,
}

/// A setting that cannot be used.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{field}: {reason}")]
pub struct SettingError {
    /// As in `payments.url`.
    pub field: &'static str,
    pub reason: String,
}

impl SettingError {
    pub(crate) fn new(field: &'static str, reason: impl Into<String>) -> Self {
        let reason = reason.into();
        Self { field, reason }
    }
}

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

    /// A new provider is its own files, a line in the list of modules and a line in the table. Tests may know it.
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
        let own = ["stripe", "failure_matrix"].map(|name| root.join("app/payments/src").join(name));
        files.retain(|path| {
            let text = read_to_string(path).unwrap_or_default();
            let code = text.split("mod tests {").next().unwrap_or_default();
            let names = ["mod stripe;", "stripe::", "\"stripe\""];
            !own.iter().any(|own| path.starts_with(own))
                && names.iter().any(|name| code.contains(name))
        });
        files.sort();
        let expected =
            ["lib.rs", "providers.rs"].map(|name| root.join("app/payments/src").join(name));
        assert_eq!(files, expected);
    }
}
