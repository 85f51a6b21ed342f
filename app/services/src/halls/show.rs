//! Reading a hall: its plan in any format, the document of the shop's map, and the way to a seat.

/// The value of the header `usher-lost`. A plan can have hundreds of standing areas, and proxies read 4 kB of headers.
pub fn summary(lost: &[String]) -> String {
    const BYTES_MAX: usize = 2_000;
    let mut bytes = 0;
    let fitting = lost.iter().take_while(|what| {
        bytes += what.len() + "; ".len();
        bytes <= BYTES_MAX
    });
    let mut named: Vec<String> = fitting.cloned().collect();
    if named.len() < lost.len() {
        named.push(format!("and {} more", lost.len() - named.len()));
    }
    named.join("; ")
}
