//! Answers from standard input, which is a terminal or a pipe.

use std::io::{BufRead, IsTerminal, Read, stdin};

use rustix::termios::{LocalModes, OptionalActions, tcgetattr, tcsetattr};

use crate::{CliError, print_line};

/// Much more than a key has.
const LINE_BYTES_MAX: u64 = 4_096;

fn unreadable(error: impl std::fmt::Display) -> CliError {
    CliError::Invalid(format!("standard input: {error}"))
}

/// `None` at the end of the input.
fn read_line() -> Result<Option<String>, CliError> {
    let mut line = String::new();
    let bytes = stdin().lock().take(LINE_BYTES_MAX).read_line(&mut line);
    Ok((bytes.map_err(unreadable)? > 0).then(|| line.trim().to_owned()))
}

/// Reads a line for each prompt. A terminal does not show them, even if all are pasted at once. `None` if the input
/// ends before.
pub fn read_secrets<const N: usize>(prompts: [&str; N]) -> Result<Option<[String; N]>, CliError> {
    let shown = stdin().is_terminal().then(|| tcgetattr(stdin()));
    let shown = shown.transpose().map_err(unreadable)?;
    if let Some(mut hidden) = shown.clone() {
        hidden.local_modes.remove(LocalModes::ECHO);
        tcsetattr(stdin(), OptionalActions::Now, &hidden).map_err(unreadable)?;
    }
    let read = |prompt: &str| {
        if shown.is_some() {
            print_line(&format!("{prompt} (the input is not shown):"));
        }
        read_line()
    };
    let lines: Result<Option<Vec<String>>, CliError> = prompts.into_iter().map(read).collect();
    if let Some(shown) = &shown {
        tcsetattr(stdin(), OptionalActions::Now, shown).map_err(unreadable)?;
    }
    Ok(lines?.and_then(|it| it.try_into().ok()))
}

/// Asks a question on a terminal. `None` for a script, which is not asked.
pub fn confirms(question: &str) -> Result<Option<bool>, CliError> {
    if !stdin().is_terminal() {
        return Ok(None);
    }
    print_line(question);
    let answer = read_line()?.unwrap_or_default().to_lowercase();
    Ok(Some(matches!(answer.as_str(), "y" | "yes")))
}
