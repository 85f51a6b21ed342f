//! A shop whose setup is unfinished: its identity, its addresses and the answers so far.

use std::path::Path;

use ops::entropy::{random_hex, random_uuid};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use server::config::Config;
use server::durable_file::sync_dir;
use uuid::Uuid;

use super::answers::Answers;
use super::directory::{ShopDir, entries, in_file, read_if_present};
use super::settings::NewSettings;
use super::site::Site;
use crate::backup::schedule::has_data;
use crate::{CliError, print_line};

const ANSWERS: &str = "answers.json";
/// The secret and the admin's address with which `data/` was created.
const FOUNDER: &str = "founder.json";

#[derive(Clone)]
pub struct Draft {
    pub dir: ShopDir,
    pub cluster_id: Uuid,
    pub site: Site,
}

#[derive(Serialize, Deserialize)]
struct Stored {
    cluster_id: Uuid,
    secret: String,
    site: Site,
}

impl Draft {
    /// `None` before the first start, and after the setup.
    pub fn load(dir: &ShopDir) -> Result<Option<Self>, CliError> {
        Ok(read::<Stored>(&dir.draft())?.map(|stored| Self {
            dir: dir.clone(),
            cluster_id: stored.cluster_id,
            site: stored.site,
        }))
    }

    /// Stores the draft with the addresses of this start, so that a mistyped domain or flag can be corrected.
    pub(super) fn begin(dir: &ShopDir, site: Site, former: Option<Self>) -> Result<Self, CliError> {
        let (draft, secret) = match former {
            Some(former) => {
                let secret = former.secret()?;
                (Self { site, ..former }, secret)
            }
            None => (Self::new(dir, site)?, random_hex(32)),
        };
        draft.store_with(secret)?;
        Ok(draft)
    }

    fn store_with(&self, secret: String) -> Result<(), CliError> {
        let stored = Stored {
            cluster_id: self.cluster_id,
            secret,
            site: self.site.clone(),
        };
        self.dir.write(&self.dir.draft(), &json(&stored))
    }

    fn new(dir: &ShopDir, site: Site) -> Result<Self, CliError> {
        if has_data(&dir.data()) || !entries(&dir.backups())?.is_empty() {
            return Err(CliError::Invalid(format!(
                "{} has the data or the backups of a shop, but no node.toml. Put that file back, or restore the shop (docs/operators/serve-restore.md). For a new shop, choose another --dir",
                dir.root().display()
            )));
        }
        Ok(Self {
            dir: dir.clone(),
            cluster_id: random_uuid(),
            site,
        })
    }

    /// The setting `secret`. With it, the backups are enough for a restore. It is read each time, because
    /// [`Self::hand_over`] replaces it.
    pub fn secret(&self) -> Result<String, CliError> {
        let path = self.dir.draft();
        let missing = || CliError::Failed(format!("{} is missing", path.display()));
        Ok(read::<Stored>(&path)?.ok_or_else(missing)?.secret)
    }

    /// Prepares the setup for another browser. The former one may know the secret, and may have entered its own address
    /// as the admin's.
    pub fn hand_over(&self) -> Result<(), CliError> {
        // First, so that no crash leaves a new secret that counts as saved.
        self.store(&Answers {
            mail_code: None,
            has_confirmed_email: false,
            has_saved_secret: false,
            ..self.answers()?
        })?;
        self.store_with(random_hex(32))
    }

    /// Moves the data of an interrupted opening aside, if it was created with another secret or admin.
    ///
    /// Nothing was sold with it: the node has never listened, and `usher start` refuses an unfinished setup.
    pub(super) fn set_aside_foreign_data(&self, answers: &Answers) -> Result<(), CliError> {
        let (file, data, root) = (self.dir.setup().join(FOUNDER), self.dir.data(), self.dir.root());
        let founder = (self.secret()?, answers.admin_email.clone());
        if has_data(&data) && read(&file)?.as_ref() != Some(&founder) {
            let aside = root.join(format!("data.interrupted-{}", random_hex(4)));
            std::fs::rename(&data, &aside).map_err(in_file(&data))?;
            sync_dir(root).map_err(in_file(root))?;
            print_line(&format!(
                "An interrupted opening had another secret or admin. Its data is now in {}",
                aside.display()
            ));
        }
        self.dir.write(&file, &json(&founder))
    }

    pub fn answers(&self) -> Result<Answers, CliError> {
        Ok(read(&self.dir.setup().join(ANSWERS))?.unwrap_or_default())
    }

    pub fn store(&self, answers: &Answers) -> Result<(), CliError> {
        let path = self.dir.setup().join(ANSWERS);
        self.dir.write(&path, &json(answers))
    }

    /// The settings that these answers would give, for checks. Their secret files are valid until the next call.
    ///
    /// # Errors
    /// [`CliError::Config`] names the setting of a wrong answer.
    pub fn candidate(&self, answers: &Answers) -> Result<Config, CliError> {
        let files = ShopDir::new(&self.dir.setup().join("candidate"))?;
        self.settings(&self.secret()?, answers).write_into(&files)
    }

    /// The settings before any answer. Writes nothing.
    pub fn initial_config(&self) -> Result<Config, CliError> {
        self.settings(&self.secret()?, &Answers::default()).config()
    }

    /// Writes `node.toml` and `secrets/`.
    pub(super) fn write_settings(&self, answers: &Answers) -> Result<Config, CliError> {
        self.settings(&self.secret()?, answers).write_into(&self.dir)
    }

    fn settings<'a>(&'a self, secret: &'a str, answers: &'a Answers) -> NewSettings<'a> {
        NewSettings {
            dir: &self.dir,
            cluster_id: self.cluster_id,
            secret,
            site: &self.site,
            answers,
        }
    }
}

fn json(value: &impl Serialize) -> Vec<u8> {
    serde_json::to_vec_pretty(value).expect("texts, addresses and paths in UTF-8 are plain data")
}

fn read<T: DeserializeOwned>(path: &Path) -> Result<Option<T>, CliError> {
    // The parser's message could quote a secret.
    let damaged = |error: serde_json::Error| {
        CliError::Failed(format!(
            "{} is damaged in line {}. Delete it to begin the setup again",
            path.display(),
            error.line()
        ))
    };
    let parse = |text: String| serde_json::from_str(&text).map_err(damaged);
    read_if_present(path)?.map(parse).transpose()
}
