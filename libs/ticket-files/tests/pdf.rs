//! Goal: a printed ticket can be scanned, read aloud, and read by people.
//!
//! Method: Poppler prints the file to a picture, and ZBar decodes the code in it and in the email's picture. `pdf()`
//! checks PDF/UA-1 itself. With `TICKET_PDF=ticket.pdf` the file is kept.

use std::process::Command;
use std::sync::Arc;

use test_programs::debian;
use ticket_files::{Document, Drawing, Logo, Page, Receipt, Table, code_png, pdf, receipt_pdf};

fn ticket(number: usize) -> Page {
    let fact = |name: &str, value: &str| (name.to_owned(), value.to_owned());
    let chairs = (0..30).flat_map(|row| (0..40).map(move |seat| [seat as f32 * 53.0, row as f32 * 95.0]));
    Page {
        event: "The Cherry Orchard".to_owned(),
        seller: "Old Theatre".to_owned(),
        when: "Saturday 20 February 2027, 19:30".to_owned(),
        place: "Old Theatre, Harbour Street 4, Lindhaven. Doors open 18:45.".to_owned(),
        label: format!("F {}", 12 + number),
        line: format!("Stalls F {}", 12 + number),
        colours: [[0x21, 0x48, 0xc8], [0xff, 0xff, 0xff]],
        facts: vec![
            fact("Block", "Stalls"),
            fact("Row", "F"),
            fact("Seat", "12"),
            fact("Enter by", "Door 2"),
        ],
        code: format!("{number}.{}", "eyJ2IjoxLCJ0IjoiYWJj".repeat(18)),
        hint: "Show this code at the door, on paper or on your phone. It admits one person, once.".to_owned(),
        notes: vec![
            fact("Łucja Žáková", "Ticket 1 of 2, order 7K4M"),
            fact("€68.00", "Fees and tax included"),
            fact(
                "Cannot come?",
                "Return this ticket until 13 February: tickets.oldtheatre.example",
            ),
        ],
        drawing: Some(Drawing {
            frame: [0.0, 0.0, 2_100.0, 2_900.0],
            chairs: chairs.collect(),
            way: vec![[0.0, 1_450.0], [1_000.0, 1_450.0], [1_000.0, 500.0]],
            seat: Some([1_000.0, 500.0]),
            description: "The way from door 2 to the seat".to_owned(),
            ..Drawing::default()
        }),
    }
}

#[test]
fn the_code_of_a_printed_ticket_can_be_read() {
    let pages = vec![ticket(0), ticket(1)];
    let document = Document {
        title: "Tickets: The Cherry Orchard".to_owned(),
        language: "en",
        continued: String::new(),
        pages: pages.clone(),
        logo: Some(logo()),
    };
    let file = pdf(&document).expect("an accessible PDF");
    assert!(file.len() < 70_000, "{} bytes", file.len());
    if let Ok(path) = std::env::var("TICKET_PDF") {
        std::fs::write(path, &file).expect("the path can be written");
    }
    let (Some(pdftoppm), Some(zbarimg)) = (debian("pdftoppm", "poppler-utils"), debian("zbarimg", "zbar-tools")) else {
        return;
    };
    let dir = std::env::temp_dir().join(format!("usher-ticket-{}", std::process::id()));
    std::fs::create_dir_all(&dir).expect("a directory");
    std::fs::write(dir.join("tickets.pdf"), &file).expect("it can be written");
    let printed = Command::new(pdftoppm)
        .args(["-r", "100", "-png", "tickets.pdf", "page"])
        .current_dir(&dir)
        .status();
    assert!(printed.expect("pdftoppm starts").success());
    for (number, page) in pages.iter().enumerate() {
        let picture = code_png(&page.code).expect("a short content");
        std::fs::write(dir.join("code.png"), picture).expect("it can be written");
        for name in [&format!("page-{}.png", number + 1), "code.png"] {
            let mut reader = Command::new(&zbarimg);
            reader.args(["--quiet", "--raw"]).arg(dir.join(name));
            let read = reader.output().expect("zbarimg starts").stdout;
            assert_eq!(String::from_utf8_lossy(&read).trim(), page.code, "{name}");
        }
    }
    std::fs::remove_dir_all(dir).expect("the directory is ours");
}

fn invoice(lines: usize) -> Receipt<'static> {
    let texts = |texts: &[&str]| texts.iter().map(|text| (*text).to_owned()).collect::<Vec<_>>();
    let fact = |name: &str, value: &str| (name.to_owned(), value.to_owned());
    let line = |number: usize| {
        let name = format!("Adults, Block {}", number + 1);
        [texts(&[&name, "2"]), texts(&["19%", "68.00", "136.00"])].concat()
    };
    Receipt {
        logo: None,
        language: "en",
        title: "Invoice".to_owned(),
        seller: texts(&[
            "Old Theatre Ltd",
            "Harbour Street 4",
            "12345 Lindhaven, DE",
            "VAT ID DE123456789",
        ]),
        recipient: texts(&["Ost & Sons", "Market 1", "1010 Vienna, AT", "VAT ID ATU12345678"]),
        facts: vec![
            fact("Number", "7K4MQ2XA-1-123"),
            fact("Date", "Friday 18 December 2026"),
            fact("Date of the event", "Saturday 20 February 2027"),
            fact("Order", "7K4MQ2"),
        ],
        subject: "The Cherry Orchard".to_owned(),
        place: "Old Theatre, Harbour Street 4, Lindhaven".to_owned(),
        lines: Table {
            head: texts(&["Description", "Quantity", "Tax rate", "Price (EUR)", "Total (EUR)"]),
            rows: (0..lines).map(line).collect(),
        },
        total: fact("Paid", "136.00 EUR"),
        sums: Table {
            head: texts(&["Tax rate", "Without tax", "Tax", "With tax"]),
            rows: vec![texts(&["19%", "114.29", "21.71", "136.00"])],
        },
        notes: texts(&["Prices contain the tax."]),
        page: "Page {0} of {1}".to_owned(),
    }
}

#[test]
fn a_receipt_can_be_copied_and_a_long_one_continues() {
    let short = receipt_pdf(&invoice(1)).expect("an accessible PDF");
    let long = receipt_pdf(&invoice(90)).expect("an accessible PDF");
    if let Ok(path) = std::env::var("RECEIPT_PDF") {
        std::fs::write(&path, &short).expect("the path can be written");
        std::fs::write(path + ".long.pdf", &long).expect("the path can be written");
    }
    let (Some(short), Some(long)) = (copied("receipt", &short), copied("receipts", &long)) else {
        return;
    };
    for text in ["7K4MQ2XA-1-123", "Ost & Sons", "Adults, Block 1", "136.00 EUR"] {
        assert!(short[0].contains(text), "{text} is not in {}", short[0]);
    }
    assert_eq!((short.len(), long.len()), (1, 3));
    assert!(long[2].contains("Adults, Block 90"), "{}", long[2]);
    assert!(long[2].contains("Page 3 of 3"), "{}", long[2]);
}

/// Texts in all scripts that tickets are printed in: an event, a venue, a name.
const SCRIPTS: [[&str; 3]; 14] = [
    ["Đêm nhạc Trịnh Công Sơn", "Nhà hát lớn Hà Nội", "Nguyễn Thị Ánh"],
    ["Αντιγόνη του Σοφοκλή", "Ωδείο Ηρώδου Αττικού", "Ελένη Παπαδοπούλου"],
    ["Вишнёвый сад", "Большой театр, Театральная площадь", "Анна Щёголева"],
    ["Գիշերային համերգ", "Օպերայի թատրոն", "Անի Սարգսյան"],
    ["თბილისის ღამე", "ოპერის თეატრი", "ნინო ბერიძე"],
    ["ערב של שירים", "היכל התרבות, תל אביב", "נועה לוי"],
    ["ليلة الموسيقى العربية", "دار الأوبرا، القاهرة", "فاطمة الزهراء"],
    ["งานดนตรีพื้นบ้านไทย", "ศูนย์วัฒนธรรมแห่งประเทศไทย", "สมหญิง ใจดี"],
    ["संगीत की रात", "राष्ट्रीय नाट्य विद्यालय, दिल्ली", "प्रिया शर्मा"],
    ["東京の夜", "国立劇場、千代田区", "佐藤 花子"],
    ["北京音乐会", "国家大剧院", "王小明"],
    ["서울 밤의 음악회", "예술의전당", "김민지"],
    ["Summer Party 🎉", "Beach 🏖️ Stage", "Ana ❤️ Duarte"],
    ["Concert مرحبا 2027 in שלום (Tokyo 東京)", "Saal 3", "Ana"],
];

fn in_script([event, venue, name]: [&str; 3]) -> Page {
    let mut page = ticket(0);
    page.event = event.to_owned();
    page.seller = venue.to_owned();
    page.place = format!("{venue}, {venue}");
    page.facts[0].1 = venue.to_owned();
    page.notes[0].0 = name.to_owned();
    page
}

/// A blue ring, wider than high.
fn logo() -> Arc<Logo> {
    let (width, height) = (300u32, 100u32);
    let pixels = (0..width * height).flat_map(|at| {
        let (x, y) = ((at % width) as f32 / 300.0, (at / width) as f32 / 100.0);
        let distance = ((x - 0.5).powi(2) + (y - 0.5).powi(2)).sqrt();
        let is_ring = (0.3..0.48).contains(&distance);
        [33, 72, 200, if is_ring { 255 } else { 0 }]
    });
    Arc::new(Logo::new(pixels.collect(), width, height))
}

fn document(pages: Vec<Page>) -> Document<'static> {
    Document {
        title: "Tickets".to_owned(),
        language: "en",
        continued: format!("More on page {}.", pages.len() + 1),
        pages,
        logo: None,
    }
}

/// The texts of each page, as a program reads them that copies from the file; `None` if it cannot be installed.
fn copied(name: &str, file: &[u8]) -> Option<Vec<String>> {
    let pdftotext = debian("pdftotext", "poppler-utils")?;
    let path = std::env::temp_dir().join(format!("usher-{name}-{}.pdf", std::process::id()));
    std::fs::write(&path, file).expect("it can be written");
    let copied = Command::new(pdftotext).arg(&path).arg("-").output();
    std::fs::remove_file(&path).expect("the file is ours");
    let copied = String::from_utf8(copied.expect("pdftotext starts").stdout).expect("UTF-8");
    let pages = copied.split_terminator('\u{c}');
    // Long texts have several lines.
    let words = |page: &str| page.split_whitespace().collect::<Vec<_>>().join(" ");
    Some(pages.map(words).collect())
}

/// Four tickets without a hall plan are the largest file whose pages are not compressed.
#[test]
fn a_few_tickets_without_a_hall_plan_stay_small_without_compression() {
    let file = |count: usize| {
        let pages = (0..count).map(|number| Page {
            code: format!("{number}.{}", "eyJ2IjoxLCJ0IjoiYWJj".repeat(6)),
            drawing: None,
            ..ticket(number)
        });
        pdf(&document(pages.collect())).expect("an accessible PDF")
    };
    let (four, five) = (file(4), file(5));
    assert!(four.len() < 120_000, "{} bytes", four.len());
    assert!(five.len() < four.len(), "{} bytes", five.len());
    if let Some(pages) = copied("uncompressed", &four) {
        assert!(pages[3].contains("The Cherry Orchard"), "{pages:?}");
    }
}

#[test]
fn texts_of_all_scripts_can_be_copied() {
    let file = pdf(&document(SCRIPTS.map(in_script).to_vec())).expect("an accessible PDF");
    // Only the letters that are used are in the file, of 9 MB of fonts.
    assert!(file.len() < 500_000, "{} bytes", file.len());
    if let Ok(path) = std::env::var("TICKET_PDF") {
        std::fs::write(path + ".scripts.pdf", &file).expect("the path can be written");
    }
    let Some(pages) = copied("scripts", &file) else {
        return;
    };
    for (page, texts) in pages.iter().zip(SCRIPTS) {
        // Words, because Poppler orders Hebrew and Arabic lines of an English page differently.
        let words = texts.iter().flat_map(|text| text.split([' ', ',', '،', '、']));
        for word in words {
            assert!(page.contains(word), "{word} is not in {page}");
        }
    }
    assert_eq!(pages.len(), SCRIPTS.len());
}

#[test]
fn a_letter_that_no_font_has_can_be_copied() {
    let mut page = ticket(0);
    page.event = "Cuneiform 𒐫 and Amharic ሰላም".to_owned();
    let document = document(vec![page]);
    let file = pdf(&document).expect("an accessible PDF");
    let Some(pages) = copied("spelled", &file) else {
        return;
    };
    assert!(pages[0].contains(&document.pages[0].event), "{}", pages[0]);
}

#[test]
fn a_text_that_is_too_long_for_a_receipt_follows_in_full() {
    let mut receipt = invoice(1);
    let name = format!("{}Ltd", "WOMEN MOW ".repeat(19));
    let line = format!("{}end", "WOMEN MOW MEADOWS ".repeat(40));
    receipt.facts[0].1.clone_from(&name);
    receipt.lines.rows[0][0].clone_from(&line);
    let file = receipt_pdf(&receipt).expect("an accessible PDF");
    let Some(pages) = copied("long-texts", &file) else {
        return;
    };
    for text in [name, line] {
        assert!(pages[1].contains(&text), "{text} is not in {pages:?}");
    }
}
