//! Names of invented customers.

/// The buyer as whom visitors are signed in.
pub const VISITOR_EMAIL: &str = "alex.visitor@example.org";
pub const VISITOR_NAME: &str = "Alex Visitor";

// The lengths have no common divisor, so that 21 × 25 numbers get different names.
const FIRST: [&str; 21] = [
    "Ada", "Bruno", "Clara", "Dario", "Elin", "Farid", "Greta", "Hugo", "Ines", "Jonas", "Kaya", "Leo", "Mina", "Noor",
    "Oskar", "Pia", "Ravi", "Selma", "Tomas", "Vera", "Yuki",
];
const LAST: [&str; 25] = [
    "Alderbrook",
    "Birchmoor",
    "Cloverdal",
    "Dunewick",
    "Elmhaven",
    "Fernquist",
    "Gullmark",
    "Heathersby",
    "Ivystrand",
    "Juniperlund",
    "Kelpford",
    "Larkvik",
    "Mossgard",
    "Nettlemere",
    "Otterholm",
    "Pebbleton",
    "Quaywood",
    "Reedvall",
    "Sedgeberg",
    "Thistlemo",
    "Umberley",
    "Vinterfold",
    "Wrenstad",
    "Yarrowby",
    "Zephyrson",
];

pub struct Customer {
    pub name: String,
    pub email: String,
}

pub fn visitor() -> Customer {
    Customer {
        name: VISITOR_NAME.to_owned(),
        email: VISITOR_EMAIL.to_owned(),
    }
}

pub fn customer(number: usize) -> Customer {
    let (first, last) = (FIRST[number % FIRST.len()], LAST[number % LAST.len()]);
    Customer {
        name: format!("{first} {last}"),
        email: format!("{first}.{last}@example.org").to_lowercase(),
    }
}
