//! Goal: a zipped statement takes little more memory than its largest part, whatever its texts and its encoding are.
//!
//! Method: the allocator records the peak while a file is read. It counts for all threads, so this program has one
//! test.

use std::io::{Cursor, Write};

use bank::read_statements;
use peak_alloc::PeakAlloc;
use zip::CompressionMethod::Stored;

#[global_allocator]
static HEAP: PeakAlloc = PeakAlloc;

const MIB: usize = 1 << 20;
const WINDOWS: &[u8] = br#"<?xml version="1.0" encoding="windows-1252"?>"#;
/// `€` in Windows-1252. It has three bytes in UTF-8.
const EURO: u8 = 0x80;

fn zipped(start: &[u8], inner: &[&[u8]]) -> Vec<u8> {
    let mut zip = zip::ZipWriter::new(Cursor::new(Vec::new()));
    let options = zip::write::SimpleFileOptions::default().compression_method(Stored);
    zip.start_file("statement.xml", options).expect("a part");
    let open = b"<Document><BkToCstmrStmt><Stmt><Acct><Id><IBAN>DE89370400440532013000</IBAN></Id></Acct>";
    let close = b"</Stmt></BkToCstmrStmt></Document>";
    for part in [start, open, &inner.concat(), close] {
        zip.write_all(part).expect("it is in memory");
    }
    zip.finish().expect("an archive").into_inner()
}

fn entry(inner: &[u8]) -> Vec<u8> {
    let open: &[u8] = br#"<Ntry><Amt Ccy="EUR">1</Amt><CdtDbtInd>CRDT</CdtDbtInd><Sts>BOOK</Sts><BookgDt><Dt>2027-03-12</Dt></BookgDt>"#;
    [open, inner, b"</Ntry>"].concat()
}

#[test]
fn long_texts_are_refused_within_their_memory() {
    let refused = |file: Vec<u8>, cause: &str, mib_max: usize| {
        let before = HEAP.current_usage();
        HEAP.reset_peak_usage();
        let error = read_statements(&file).map(drop).expect_err(cause);
        let mib = (HEAP.peak_usage() - before) / MIB;
        assert!(error.to_string().contains(cause), "{error}");
        assert!(mib <= mib_max, "{cause}: {mib} MiB");
    };
    let euros = vec![EURO; 32 * MIB];
    refused(zipped(WINDOWS, &[&euros]), "another encoding", 33);
    refused(zipped(WINDOWS, &[&euros[..2 * MIB]]), "one element", 16);
    refused(zipped(b"\xef\xbb\xbf", &[&euros[..4 * MIB]]), "encoding", 5);
    let (letters, piece) = (vec![b'a'; 4 * MIB], "a".repeat(1_000) + "&amp;");
    refused(zipped(b"", &[b"<", &letters, b":a/>"]), "one element", 8);
    let pieces = piece.repeat(4_000);
    refused(zipped(b"", &[pieces.as_bytes()]), "one element", 8);

    let note = [&b"<AddtlNtryInf>"[..], &[EURO, 0xfc], b"&#252;&amp;</AddtlNtryInf>"];
    let read = read_statements(&zipped(WINDOWS, &[&entry(&note.concat())]));
    assert_eq!(read.expect("a statement")[0].entries[0].text, "€üü&");
}
