//! Goal: a shop whose directory was deleted is restored from its second place, with only the saved secret.
//!
//! Method: as in `starts`. The place is chosen in the setup, moved in the back office, and mounted elsewhere for the
//! restore.

use std::fs;
use std::path::Path;

use serde_json::json;

use super::starts::{PROXY, send, shop, status, with_cookies};
use super::{free_address, wait_for};

fn directory(path: &Path) -> String {
    format!("kind=directory&directory={}", path.display()).replace(' ', "+")
}

fn await_full_backup(place: &Path, cluster: &str) {
    wait_for(|| {
        let entries = fs::read_dir(place).map_err(|error| error.to_string())?;
        let is_full = |path: &Path| {
            let name = path.file_name().expect("a name").to_string_lossy();
            name.starts_with(cluster) && name.ends_with("_full")
        };
        let mut paths = entries.map(|entry| entry.expect("an entry").path());
        let is_complete = |path: &Path| path.join(ops::backup::manifest::HASH_FILE).exists();
        if paths.any(|path| is_full(&path) && is_complete(&path)) {
            Ok(())
        } else {
            Err(format!("{} has no full backup", place.display()))
        }
    });
}

#[test]
fn a_shop_is_restored_from_the_place_that_its_admin_has_chosen_last() {
    let parent = tempfile::tempdir().expect("a directory");
    let parent = parent.path().canonicalize().expect("a directory");
    let [http, admin, peer] = [(); 3].map(|()| free_address());
    let line = format!("--behind-proxy --listen {http} --admin {admin} --peer {peer}");
    let flags: Vec<_> = line.split(' ').collect();
    let shop = shop(&parent, "tickets.test");
    let no_beacon = [("USHER_BEACON_URLS", "[]")];
    let mut serving = shop.serve(&flags, &no_beacon);
    let link = serving.await_output("/setup?token=");
    let get = |path: &str, headers: &str| send(http, &format!("GET {path}"), headers, "");
    let post = |path: &str, headers: &str, form: &str| {
        let headers = format!("{headers}Content-Type: application/x-www-form-urlencoded\r\n");
        send(http, &format!("POST {path}"), &headers, form)
    };
    let backup_setting = |name: &str| {
        let settings: toml::Table = shop.settings().parse().expect("TOML");
        let value = settings.get(name).or(settings["backup"].get(name));
        value.and_then(|it| it.as_str()).expect(name).to_owned()
    };
    let browser = with_cookies(&get(&link, PROXY));
    post("/setup", &browser, link.trim_start_matches("/setup?"));
    let answers = json!({
        "shop_name": "Barn", "admin_email": "admin@tickets.test", "has_confirmed_email": true,
        "mail": { "smtp": format!("smtp://{}", free_address()), "from": "tickets@tickets.test" },
        "skips_stripe": true, "legal": {}, "has_saved_secret": true,
    });
    fs::write(shop.dir.join("setup/answers.json"), answers.to_string()).expect("a file");
    let secret = get("/setup/backups/secret", &browser);
    fs::write(parent.join("secret.txt"), secret).expect("a file");
    let unanswered = post("/setup/open", &browser, "");
    assert!(unanswered.contains("location: /setup/backups\r"));

    let [first, second, foreign] = ["first", "second", "foreign"].map(|it| parent.join(it));
    fs::create_dir(&foreign).expect("a directory");
    fs::write(foreign.join("settings_of_another_shop"), "").expect("a file");
    let assert_refuses_bad_places = |path: &str, headers: &str| {
        for (form, reason) in [
            (String::new(), "Choose one of the three"),
            (directory(Path::new("relative")), "form of the example"),
            (directory(&shop.dir.join("more")), "would be lost with it."),
            (directory(&foreign), "has other files"),
            (directory(&parent.join("secret.txt/a")), "could not write"),
            ("kind=bucket&bucket=a&secret_key=hidden".to_owned(), "Fill in"),
        ] {
            let page = post(path, headers, &form);
            assert!(status(&page) == "422" && page.contains(reason), "{page}");
            assert!(!page.contains("value=\"hidden\""));
        }
    };
    assert_refuses_bad_places("/setup/backups/place", &browser);
    let chosen = post("/setup/backups/place", &browser, &directory(&first));
    assert!(chosen.contains("location: /setup/open\r"), "{chosen}");
    assert_eq!(fs::read_dir(&first).expect("a directory").count(), 0);
    assert!(get("/setup/open", &browser).contains("This is the same disk"));
    let organizer = with_cookies(&post("/setup/open", &browser, ""));
    let cluster = backup_setting("cluster_id");
    await_full_backup(&first, &cluster);

    let page = "/organizer/backups";
    assert!(get(page, &organizer).contains("on the same disk"));
    assert_refuses_bad_places(page, &organizer);
    let private = format!("kind=bucket&endpoint={peer}&bucket=a&access_key=b&secret_key=c");
    assert!(post(page, &organizer, &private).contains("Enter a public address"));
    assert_eq!(status(&post(page, &organizer, &directory(&second))), "303");
    assert_eq!(Path::new(&backup_setting("to")), second);
    await_full_backup(&second, &cluster);
    let log = shop.succeed(&format!("audit-log --admin {admin}"));
    assert!(log.contains("backup.move"), "{log}");
    drop(serving);

    fs::remove_dir_all(&shop.dir).expect("a directory");
    let mounted = parent.join("mounted");
    fs::rename(&second, &mounted).expect("it is moved");
    shop.succeed("serve tickets.test --dir \"$1\" --restore mounted --secret-file secret.txt");
    assert_eq!(Path::new(&backup_setting("to")), mounted);
    shop.succeed("backup reconcile --config \"$1/node.toml\" --apply");
    let _serving = shop.serve(&[], &no_beacon);
    await_full_backup(&mounted, &backup_setting("cluster_id"));
    let houses = shop.succeed(&format!("house list --admin {admin}"));
    assert!(houses.contains("Barn"), "{houses}");
}
