//! The change of some settings in one table of `node.toml`. Only their lines change, so the operator's edits and
//! comments stay.

use std::path::Path;

use toml::Table;

use crate::CliError;

pub struct Edit<'a> {
    pub table: &'a str,
    /// The settings that are removed, unless `values` has them.
    pub replaced: &'a [&'a str],
    pub values: &'a Table,
}

impl Edit<'_> {
    /// The changed text of a settings file. Writes nothing.
    pub fn of_file(&self, path: &Path) -> Result<String, CliError> {
        let text = std::fs::read_to_string(path).map_err(|error| error.to_string());
        text.and_then(|text| self.of_text(&text))
            .map_err(|why| CliError::Failed(format!("{}: {why}", path.display())))
    }

    pub fn of_text(&self, text: &str) -> Result<String, String> {
        let changed = self.replace_lines(text);
        let mut expected = text.parse::<Table>().ok();
        let table = expected.as_mut().and_then(|it| it.get_mut(self.table));
        let table = table.and_then(toml::Value::as_table_mut);
        let has_table = table.is_some();
        if let Some(table) = table {
            table.retain(|key, _| !self.replaced.contains(&key));
            table.extend(self.values.clone());
        }
        if has_table && changed.parse::<Table>().ok() == expected {
            Ok(changed)
        } else {
            Err(format!(
                "write the table as a line `[{}]`, with one setting on each line after it",
                self.table
            ))
        }
    }

    fn replace_lines(&self, text: &str) -> String {
        let (mut changed, mut is_inside) = (String::new(), false);
        let heading = format!("[{}]", self.table);
        for line in text.lines() {
            let start = line.split(['=', '#']).next().unwrap_or_default().trim();
            if start.starts_with('[') {
                is_inside = start == heading;
            }
            let is_replaced = self.replaced.contains(&start) || self.values.contains_key(start);
            if !(is_inside && is_replaced) {
                changed.extend([line, "\n"]);
            }
            if start == heading {
                changed.push_str(&self.values.to_string());
            }
        }
        changed
    }
}
