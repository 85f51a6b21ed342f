//! The tasks of each role in a house.

use base::auth::Task;
use people::HouseRole;

#[test]
fn each_role_has_its_tasks() {
    let tasks = |role| {
        let tasks = Task::ALL.into_iter().filter(move |task| task.is_of(role));
        tasks.map(Task::name).collect::<Vec<_>>().join(" ")
    };
    let table = [
        (
            HouseRole::Everything,
            "figures sale orders people tickets doors house counter customers revenue",
        ),
        (HouseRole::Sale, "figures sale orders counter revenue"),
        (
            HouseRole::BoxOffice,
            "figures orders people tickets counter customers revenue",
        ),
        (HouseRole::Gate, "figures tickets doors"),
        (HouseRole::Numbers, "figures revenue"),
        (HouseRole::Cashier, "figures tickets counter customers"),
    ];
    assert_eq!(table.map(|(role, _)| role), HouseRole::ALL);
    for (role, expected) in table {
        assert_eq!(tasks(role), expected, "{role:?}");
    }
}
