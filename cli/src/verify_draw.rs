//! `usher verify-draw`: repeats the draw of a waiting room from published data.

use std::fs::File;
use std::io::{BufRead, BufReader, Cursor};
use std::process::ExitCode;
use std::time::Duration;

use api_types::queue::ProofAnswer;
use catalogue::text;
use http::Uri;
use ledger::EventId;
use ledger::queue::beacon::Beacon;
use ops::draw::{DrawFile, Entrant, Flaw, Proven, Published, verify_proof};
use service_client::{Client, Limits, NO_AUTHORITIES, Request, has_authorities, system_trust};

use super::outgoing_proxy::OutgoingProxy;
use super::print_line;

const LIMITS: Limits = Limits {
    // Ten million people take 660 MB.
    answer_bytes_max: 700 << 20,
    ..Limits::with_deadline(Duration::from_secs(600))
};

/// A proof has less than 2 KB, so the first read of a file returns all of it.
const PROOF_BYTES_MAX: usize = 64 << 10;

/// Verifies the draw of a waiting room: repeats it from published data.
///
/// Checks that the roster has the published root and nobody twice, that the random value was published after the
/// roster was closed, and that its signature is genuine. Then computes the positions. A person's proof, saved from the
/// shop's page, only shows that person's entry. docs/organizers/fair-draw.md explains the method and its limits.
///
/// Exit codes: 0 the draw, or the proof, is correct; 1 it is not, or the file was changed.
#[derive(Clone, Debug, clap::Args)]
pub struct Args {
    /// Draw file or proof, or the address of a draw file: https://SHOP/api/v1/events/ID/queue/draw
    #[arg(value_name = "FILE|URL")]
    pub source: String,
    /// Also print the position of this person: the pseudonym from their page.
    #[arg(long, value_name = "PSEUDONYM")]
    pub person: Option<String>,
    /// For a ballot: `winners` of https://SHOP/api/v1/events/ID/queue. Prints whether the person has won, or else lists
    /// the winners. The organizer chooses this number and can raise it, so it is not part of the draw.
    #[arg(long, value_name = "COUNT")]
    pub winners: Option<u64>,
    #[command(flatten)]
    pub proxy: OutgoingProxy,
}

/// Why there is nothing to verify.
#[derive(Debug, thiserror::Error)]
pub enum Error {
    #[error("{path}: {source}")]
    File { path: String, source: std::io::Error },
    #[error("{url}: {why}")]
    Download { url: String, why: String },
    #[error("{0} is the proof of one person, and not a draw: the address of a draw ends in /events/ID/queue/draw")]
    OnlyProof(String),
    #[error("this is the draw of another event: {0}")]
    OtherEvent(String),
    #[error("nobody in this draw has the pseudonym {0}")]
    PersonUnknown(String),
}

pub async fn run(args: Args) -> Result<ExitCode, Error> {
    let is_url = args.source.starts_with("https://") || args.source.starts_with("http://");
    let unreadable = |source| Error::File {
        path: args.source.clone(),
        source,
    };
    let mut content: Box<dyn BufRead> = if is_url {
        Box::new(Cursor::new(download(&args.source).await?))
    } else {
        let file = File::open(&args.source).map_err(unreadable)?;
        Box::new(BufReader::with_capacity(PROOF_BYTES_MAX, file))
    };
    let proof = serde_json::from_slice::<ProofAnswer>(content.fill_buf().map_err(unreadable)?);
    let verified = match proof {
        // A shop that wants to hide its roster could answer with the proof of somebody else.
        Ok(_) if is_url => return Err(Error::OnlyProof(args.source)),
        Ok(proof) => verify_proof(&proof).map(|proven| describe_proof(&proof.pseudonym, &proven, args.winners)),
        Err(_) => match DrawFile::verify(content) {
            Ok(file) => {
                if is_url && event_in(&args.source) != Some(file.event) {
                    return Err(Error::OtherEvent(text::id(file.event.0)));
                }
                describe(&file);
                if let Some(person) = args.person {
                    let entrant = file.person(&person);
                    let entrant = entrant.ok_or_else(|| Error::PersonUnknown(person.clone()))?;
                    describe_person(&person, entrant, &file.draw, args.winners);
                } else if let Some(winners) = args.winners {
                    print_line("The winners, with their positions:");
                    for (position, pseudonym) in (1..=winners).zip(file.queue()) {
                        print_line(&format!("{position} {pseudonym:032x}"));
                    }
                }
                Ok(())
            }
            Err(flaw) => Err(flaw),
        },
    };
    Ok(match verified {
        Ok(()) => ExitCode::SUCCESS,
        Err(flaw) => {
            let verdict = match flaw {
                Flaw::NotDrawn(_) | Flaw::Unreadable(_) => "Not verified",
                _ => "NOT CORRECT",
            };
            print_line(&format!("{verdict}: {flaw}"));
            ExitCode::FAILURE
        }
    })
}

/// The event in the address of a draw file.
pub fn event_in(url: &str) -> Option<EventId> {
    let path = url.split(['?', '#']).next()?.strip_suffix("/queue/draw")?;
    text::parse_event(path.rsplit('/').next()?)
}

fn describe(file: &DrawFile) {
    let event = text::id(file.event.0);
    print_line(&format!("The draw of event {event} is correct."));
    if file.moved() > 0 {
        print_line(&format!("{} entries of large groups follow all others.", file.moved()));
    }
    describe_published(&file.draw);
}

fn describe_proof(pseudonym: &str, proven: &Proven, winners: Option<u64>) {
    let event = text::id(proven.event.0);
    print_line(&format!(
        "The proof of one person in the draw of event {event} is correct."
    ));
    match proven.entrant {
        Some(entrant) => describe_person(pseudonym, entrant, &proven.draw, winners),
        None => print_line(&format!(
            "Person {pseudonym} is in the roster. Their position, and whether they have won, follow only from the draw file: verify it with --person."
        )),
    }
    describe_published(&proven.draw);
    print_line("Whether anybody took part twice can only be seen in the whole draw file.");
}

fn describe_published(draw: &Published) {
    let after_s = draw.decided_at.since_ms(draw.closed_at) / 1_000;
    let beacon = draw.beacon.name();
    let lines = [
        format!("  people    {}", draw.people),
        format!("  roster    closed at {}", text::time(draw.closed_at)),
        format!("            root {}", text::hex(&draw.root)),
        format!(
            "  decided   by round {} of {beacon}, published {after_s} s later",
            draw.round
        ),
    ];
    lines.iter().for_each(|line| print_line(line));
    if draw.beacon == Beacon::Test {
        print_line("This was a demonstration: anyone can compute the test beacon's values in advance.");
    } else {
        print_line("Compare the root with one that somebody has kept since before the value was published.");
    }
}

fn describe_person(pseudonym: &str, entrant: Entrant, draw: &Published, winners: Option<u64>) {
    print_line(&format!(
        "Person {pseudonym} joined as number {} and was drawn to position {} of {}.",
        entrant.index + 1,
        entrant.position + 1,
        draw.people
    ));
    if let Some(winners) = winners {
        let not = if entrant.position < winners { "" } else { "not " };
        print_line(&format!("This person is {not}among the {winners} winners."));
    }
}

async fn download(url: &str) -> Result<Vec<u8>, Error> {
    let failed = |why: String| Error::Download {
        url: url.to_owned(),
        why,
    };
    let uri: Uri = url.parse().map_err(|_| failed("this is not a URL".into()))?;
    if uri.scheme_str() == Some("https") && !has_authorities() {
        return Err(failed(NO_AUTHORITIES.to_owned()));
    }
    let tls = system_trust(None).map_err(failed)?;
    let client = Client::new(&uri, &tls, LIMITS).map_err(failed)?;
    let path = uri.path_and_query().map_or("/", |path| path.as_str());
    let reply = client.call(&Request::get(path)).await;
    let reply = reply.map_err(|error| failed(error.to_string()))?;
    match reply.status {
        200 => Ok(reply.body),
        status => {
            // Foreign text: a terminal would obey control characters in it.
            let body = String::from_utf8_lossy(&reply.body);
            let body: String = body.escape_debug().take(500).collect();
            Err(failed(format!("status {status}: {body}")))
        }
    }
}
