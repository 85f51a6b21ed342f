//! Extracts the shell commands of a Markdown document, by heading.

/// A heading with its commands.
#[derive(Debug, PartialEq, Eq)]
pub struct Procedure {
    pub heading: String,
    pub commands: Vec<String>,
}

/// All headings that have commands, in order.
pub fn procedures(text: &str) -> Vec<Procedure> {
    let (mut all, mut heading, mut in_commands) = (Vec::<Procedure>::new(), String::new(), false);
    for line in text.lines() {
        let line = line.trim();
        if line.starts_with("```") {
            in_commands = !in_commands && line == "```sh";
        } else if in_commands {
            let command = without_comment(line);
            if command.is_empty() {
                continue;
            }
            match all.last_mut() {
                Some(last) if last.heading == heading => last.commands.push(command),
                _ => all.push(Procedure {
                    heading: heading.clone(),
                    commands: vec![command],
                }),
            }
        } else if line.starts_with('#') {
            line.trim_start_matches('#').trim().clone_into(&mut heading);
        }
    }
    all
}

fn without_comment(line: &str) -> String {
    let end = if line.starts_with('#') {
        0
    } else {
        line.find(" #").unwrap_or(line.len())
    };
    line[..end].trim().to_owned()
}

#[test]
fn commands_are_found_under_their_headings_without_comments() {
    let text = "# A\n```sh\nusher x   # why\n# only a comment\n   usher y --to '#1'\n```\n## B\n```toml\nz\n```\n### C\n```sh\nusher z\n```\n";
    let found = procedures(text);
    let expected = [("A", vec!["usher x", "usher y --to '#1'"]), ("C", vec!["usher z"])];
    let expected = expected.map(|(heading, commands)| Procedure {
        heading: heading.to_owned(),
        commands: commands.into_iter().map(str::to_owned).collect(),
    });
    assert_eq!(found, expected);
}
