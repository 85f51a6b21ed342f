//! Objects name others by their ids, unless the parameter `expand` asks for them (<https://docs.stripe.com/expand>).

use serde_json::Value;

use crate::Account;
use crate::form::Form;
use crate::refusal::Refusal;
use crate::rights::Key;

const DEPTH_MAX: usize = 4;

impl Account {
    pub(crate) fn expand(&self, key: &Key, object: &mut Value, form: &Form) -> Result<(), Refusal> {
        for path in form.list("expand").unwrap_or_default() {
            let parts: Vec<&str> = path.split('.').collect();
            if parts.len() > DEPTH_MAX {
                return Err(refused(path, "Expansions have a maximum depth of four levels."));
            }
            self.expand_path(key, object, &parts, path)?;
        }
        Ok(())
    }

    fn expand_path(&self, key: &Key, object: &mut Value, parts: &[&str], path: &str) -> Result<(), Refusal> {
        let [name, rest @ ..] = parts else {
            return Ok(());
        };
        if object["object"] == "list" {
            if *name != "data" {
                let why = format!("You may want to try expanding 'data.{path}' instead.");
                return Err(refused(path, &why));
            }
            let members = object["data"].as_array_mut().into_iter().flatten();
            for member in members {
                self.expand_path(key, member, rest, path)?;
            }
            return Ok(());
        }
        let field = object.get_mut(*name);
        let field = field.ok_or_else(|| refused(path, "It doesn't exist."))?;
        if let Some(id) = field.as_str() {
            let found = self.object(id);
            let found = found.ok_or_else(|| refused(path, "It is not an object."))?;
            // Stripe does not document which rights this needs, and names them in its answer.
            self.check_right(
                key,
                match found["object"].as_str() {
                    Some("balance_transaction") => "balance_read",
                    Some("charge") => "charge_read",
                    _ => "payment_intent_read",
                },
            )?;
            *field = found;
        }
        if field.is_null() {
            Ok(())
        } else {
            self.expand_path(key, field, rest, path)
        }
    }
}

fn refused(path: &str, why: &str) -> Refusal {
    let why = format!("This property cannot be expanded ({path}). {why}");
    Refusal::new(400, why)
}
