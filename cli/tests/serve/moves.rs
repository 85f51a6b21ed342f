//! A shop's directory is restored beside itself, copied and moved. No result may use the files of the original.

use std::fs;
use std::process::Command;

use super::shop::Shop;

/// The shop is stopped, and has a backup and a copy of its settings.
pub fn restore_copy_and_move(shop: &Shop, secret: &str) {
    let root = shop.dir.canonicalize().expect("a directory");
    let parent = root.parent().expect("a parent");
    let beside = |name: &str| Shop {
        dir: parent.join(name),
        domain: shop.domain.clone(),
    };
    let assert_uses_own_files = |shop: &Shop| {
        let settings: toml::Table = shop.settings().parse().expect("TOML");
        for (path, own) in [
            (&settings["data_dir"], "data"),
            (&settings["tls"]["key"], "tls/node-1.key"),
            (&settings["backup"]["to"], "backups"),
            (&settings["backup"]["key_file"], "secrets/backup.key"),
        ] {
            assert_eq!(path.as_str(), shop.dir.join(own).to_str());
        }
        let variables = fs::read_to_string(shop.dir.join("operator.env")).expect("a file");
        assert!(variables.contains(shop.dir.to_str().expect("UTF-8")));
    };

    fs::write(parent.join("secret.txt"), secret).expect("a file");
    let restored = beside("a \"trial\"");
    let (code, _) = restored.run("serve tickets.test --dir \"$1\" --restore nowhere --secret-file secret.txt");
    assert!(code != 0 && !restored.dir.exists(), "a refusal leaves nothing");
    let message = restored.succeed("serve tickets.test --dir \"$1\" --restore it*/backups --secret-file secret.txt");
    let (before_refunds, _) = message.split_once("reconcile --config").expect("steps");
    assert!(before_refunds.contains("RESTORED STATE: 2"), "{message}");
    assert_uses_own_files(&restored);

    let outdated = "has no current copy of the settings";
    assert!(!shop.run("doctor --dir \"$1\"").1.contains(outdated));
    let elsewhere = format!("texts_dir = \"{}/texts\"\n", parent.display());
    fs::create_dir(parent.join("texts")).expect("a folder");
    fs::write(root.join("node.toml"), elsewhere.clone() + &shop.settings()).expect("a file");
    assert!(shop.run("doctor --dir \"$1\"").1.contains(outdated));

    let (copy, moved, original) = (beside("copy"), beside("moved"), shop.settings());
    let adopt = |shop: &Shop| {
        let (code, refusal) = shop.run("serve tickets.test --dir \"$1\"");
        assert!(code == 2 && refusal.contains("was moved or copied"));
        // The `operator.env` of a copy names the original's settings, and that of a moved shop files that are gone.
        for command in [
            "start --exit-with-parent --config \"$1/node.toml\"",
            "backup reconcile --config \"$1/node.toml\"",
            "recover --dry-run --config \"$1/node.toml\"",
            "payments connect --dir \"$1\"",
        ] {
            let (code, text) = shop.run_without_variables(command);
            assert!(code == 2 && text.contains("was moved or copied"), "{text}");
        }
        let (_, report) = shop.run("doctor --dir \"$1\"");
        assert!(report.contains("--moved") && report.contains("failed: 1,"));
        let (_, remedy) = refusal.split_once("run: usher ").expect("a remedy");
        shop.succeed(remedy.trim());
        assert_uses_own_files(shop);
        assert!(shop.settings().starts_with(&format!("{elsewhere}# Edited.")));
    };
    let copied = Command::new("cp").arg("-a").args([&root, &copy.dir]).status();
    assert!(copied.expect("cp starts").success());
    adopt(&copy);
    assert_eq!(shop.settings(), original);
    fs::rename(&copy.dir, &moved.dir).expect("it is moved");
    adopt(&moved);

    let unsaved = "backup.key_file is not saved";
    assert!(!moved.run("doctor --dir \"$1\"").1.contains(unsaved));
    let key = |folder| moved.dir.join(folder).join("backup.key");
    fs::rename(key("secrets"), key("tls")).expect("it is moved");
    let settings = moved.settings().replace("secrets/backup.key", "tls/backup.key");
    fs::write(moved.dir.join("node.toml"), settings).expect("a file");
    assert!(moved.run("doctor --dir \"$1\"").1.contains(unsaved));
    let mut serving = moved.serve(&[], &[]);
    serving.await_output("The shop is open");
    serving.await_output(unsaved);
}
