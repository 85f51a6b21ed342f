//! `usher chart`: checks, converts and invents hall plans, without a cluster.

use std::path::{Path, PathBuf};
use std::process::ExitCode;

use charts::formats::{Format, Imported, Options, Side, export};
use charts::halls::Example;
use charts::{Hall, Places};
use spreadsheets::Kind;

use super::{CliError, print_line, print_table};

#[derive(Clone, Debug, clap::Subcommand)]
pub enum Args {
    /// Prints the plan of an invented hall: club, theatre, arena or stadium.
    Example {
        #[arg(value_parser = ["club", "theatre", "arena", "stadium"])]
        hall: String,
    },
    /// Checks a plan, and shows the sections and categories that an event in this hall has.
    Check {
        /// Our own JSON, a seating plan of pretix, a table (CSV, XLSX, XLS, ODS) or a drawing (SVG).
        file: PathBuf,
        /// The side of the drawing at which the stage is. Found in the plan by default.
        #[arg(long, value_parser = ["top", "bottom", "left", "right"])]
        stage: Option<String>,
    },
    /// Prints a plan in another format. What that format cannot express is listed on standard error.
    Convert {
        file: PathBuf,
        #[arg(long, value_parser = ["usher", "pretix", "csv", "svg"], default_value = "usher")]
        to: String,
        /// Writes a table for people instead: a workbook (xlsx), or CSV for English (en) or German (de) spreadsheets.
        #[arg(long, value_name = "KIND", value_parser = Kind::NAMES, conflicts_with = "to")]
        spreadsheet: Option<String>,
        /// The side of the drawing at which the stage is. Found in the plan by default.
        #[arg(long, value_parser = ["top", "bottom", "left", "right"])]
        stage: Option<String>,
    },
}

pub fn run(args: Args) -> Result<ExitCode, CliError> {
    match args {
        Args::Example { hall } => {
            let example = Example::parse(&hall).expect("clap accepts only these names");
            let chart = example.chart();
            let plan = serde_json::to_string_pretty(&chart).expect("texts and numbers are JSON");
            print_line(&plan);
        }
        Args::Check { file, stage } => {
            describe(&read(&file, stage.as_deref())?.hall);
        }
        Args::Convert {
            file,
            to,
            spreadsheet,
            stage,
        } => {
            let Imported { chart, hall, .. } = read(&file, stage.as_deref())?;
            if let Some(kind) = spreadsheet.as_deref().and_then(Kind::parse) {
                print_table(&hall.table(), kind)?;
                return Ok(ExitCode::SUCCESS);
            }
            let format = Format::parse(&to).expect("clap accepts only these names");
            let exported = export(format, &chart, &hall);
            print_line(&exported.text);
            for lost in exported.lost {
                eprintln!("lost: {lost}");
            }
        }
    }
    Ok(ExitCode::SUCCESS)
}

/// Reads a plan, and tells on standard error what was guessed.
fn read(file: &Path, stage: Option<&str>) -> Result<Imported, CliError> {
    let plan = std::fs::read(file).map_err(|source| CliError::File {
        path: file.to_owned(),
        source,
    })?;
    let name = file.file_stem().map_or("Hall".into(), |name| name.to_string_lossy());
    let stage = stage.map(Side::parse).transpose();
    let stage = stage.map_err(|fault| CliError::Failed(fault.to_string()))?;
    let options = Options {
        format: None,
        name: &name,
        stage,
    };
    let read = charts::formats::read(&plan, &options)
        .map_err(|faults| CliError::Failed(format!("{}:\n{faults}", file.display())))?;
    read.notes.iter().for_each(|note| eprintln!("note: {note}"));
    Ok(read)
}

fn describe(hall: &Hall) {
    print_line(&format!("{}, {} blocks", hall.name, hall.blocks.len()));
    for (number, category) in hall.categories.iter().enumerate() {
        let sections = hall
            .sections
            .iter()
            .filter(|section| usize::from(section.category) == number);
        let places: u32 = sections.map(charts::Section::capacity).sum();
        print_line(&format!(
            "  category {}  {:>6} places  {}",
            category.key, places, category.name
        ));
    }
    for section in &hall.sections {
        let shape = match &section.places {
            Places::Seated { rows, .. } => format!("{} rows", rows.len()),
            Places::Standing { .. } => "standing".to_owned(),
        };
        print_line(&format!(
            "  section {:<24} {:>6} places, {shape}",
            section.name,
            section.capacity()
        ));
    }
}
