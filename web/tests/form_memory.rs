//! Goal: a form with a file takes the memory that its admission has counted (ADR 0126).
//!
//! Method: an allocator that counts, in a program with one test.

use std::convert::Infallible;

use axum::body::Body;
use axum::extract::Request;
use bytes::Bytes;
use http::header::{CONTENT_LENGTH, CONTENT_TYPE};
use peak_alloc::PeakAlloc;
use web_back_office::for_tests::FileForm;

#[global_allocator]
static HEAP: PeakAlloc = PeakAlloc;

const FILE_BYTES: usize = 8 << 20;

#[tokio::test]
async fn the_file_of_a_form_is_in_memory_once() {
    let start = "--b\r\nContent-Disposition: form-data; name=\"file\"; filename=\"a.csv\"\r\n\r\n";
    let sent = Bytes::from([start, &"a".repeat(FILE_BYTES), "\r\n--b--\r\n"].concat());
    let chunks = sent.chunks(64 << 10).map(|it| Ok::<_, Infallible>(sent.slice_ref(it)));
    let request = Request::builder()
        .header(CONTENT_TYPE, "multipart/form-data; boundary=b")
        .header(CONTENT_LENGTH, sent.len())
        .body(Body::from_stream(futures::stream::iter(Vec::from_iter(chunks))));
    HEAP.reset_peak_usage();
    let before = HEAP.current_usage();
    let form = FileForm::read(request.expect("a request"), sent.len()).await;
    let used = HEAP.peak_usage() - before;
    let file = form.expect("a form").and_then(|it| it.file).expect("a file");
    assert_eq!(file.1.len(), FILE_BYTES);
    assert!(used < FILE_BYTES + (1 << 20), "{used} bytes");
}
