//! Connection strings of the PostgreSQL export, and its escaping of text for `COPY`.

use std::time::Duration;

use api_types::record::{CustomerRow, Rows};
use export::parts::{configure, lines, parse};
use tokio_postgres::Config;
use tokio_postgres::config::{Host, SslMode};

#[test]
fn both_forms_are_read_and_only_the_credentials_end_at_an_at_sign() {
    for (text, expected) in [
        ("postgres://", ""),
        (
            "postgresql://u:p%40@db:1/x",
            "user=u|password=p@|host=db|port=1|dbname=x",
        ),
        ("postgres://db:1/x?user=u@team", "host=db|port=1|dbname=x|user=u@team"),
        ("postgres://db:1?user=u@team", "host=db|port=1|user=u@team"),
        ("postgres://u@db/x?options=a@b&", "user=u|host=db|dbname=x|options=a@b"),
        ("postgres://db/x@y", "host=db|dbname=x@y"),
        ("postgres://u:a?b=c@db", "user=u|password=a?b=c|host=db"),
        ("postgres://u:1/b=@db", "user=u|password=1/b=|host=db"),
        ("postgres://[::1]:1,%2Ftmp/", "host=::1,/tmp|port=1,"),
        (
            r"host = db password='a \'b' user=\\ dbname=''",
            r"host=db|password=a 'b|user=\|dbname=",
        ),
    ] {
        let pairs = parse(text, |name| name == "user").expect(text);
        let pairs: Vec<_> = pairs.iter().map(|(name, value)| format!("{name}={value}")).collect();
        assert_eq!(pairs.join("|"), expected, "{text}");
    }
    for text in [
        "",
        "db",
        "host='db",
        "host=db x",
        "mysql://u:p@db?a=b",
        "postgres://[::1",
        "postgres://db?a",
    ] {
        assert!(parse(text, |_| false).is_err(), "{text}");
    }
}

/// `environment` is `NAME=value` pairs, separated by spaces.
fn open(url: &str, environment: &str) -> Result<Config, String> {
    let variable = |name: &str| {
        let mut pairs = environment.split(' ').filter_map(|pair| pair.split_once('='));
        Some(pairs.find(|pair| pair.0 == name)?.1.to_owned())
    };
    configure(url, None, variable)
        .map(|(config, _)| config)
        .map_err(|error| error.to_string())
}

#[test]
fn variables_are_the_defaults_of_the_connection_string() {
    let environment = r"PGHOST=other PGPORT=1 PGPASSWORD=a'\ PGSSLMODE=require PGSSLCERT=ignored";
    let config = open(
        "postgres://u@db/x?tcp_user_timeout=1500&keepalives_count=2",
        environment,
    )
    .expect("it is valid");
    assert_eq!(config.get_hosts(), [Host::Tcp("db".to_owned())]);
    assert_eq!((config.get_ports(), config.get_dbname()), (&[1][..], Some("x")));
    assert_eq!(config.get_password(), Some(&br"a'\"[..]));
    assert_eq!(config.get_tcp_user_timeout(), Some(&Duration::from_millis(1_500)));
    assert_eq!(config.get_keepalives_retries(), Some(2));
    for (url, environment, expected) in [
        ("postgres://db", "", SslMode::Require),
        ("postgres://localhost,db", "", SslMode::Require),
        ("host=localhost hostaddr=192.0.2.1", "", SslMode::Require),
        ("postgres://localhost,127.0.0.1,[::1]", "", SslMode::Prefer),
        ("postgres://db", environment, SslMode::Require),
        ("host=db sslmode=disable", environment, SslMode::Disable),
        ("postgres://db?ssl=true", "PGSSLMODE=disable", SslMode::Require),
        ("postgres://db", "PGREQUIRESSL=1", SslMode::Require),
        ("postgres://db", "PGREQUIRESSL=1 PGSSLMODE=prefer", SslMode::Prefer),
        ("host=/run/postgresql", environment, SslMode::Disable),
        (
            "hostaddr=127.0.0.1 gssencmode=disable",
            "PGSSLMODE=require",
            SslMode::Require,
        ),
    ] {
        assert_eq!(
            open(url, environment).expect(url).get_ssl_mode(),
            expected,
            "{url} {environment}"
        );
    }
}

#[test]
fn an_invalid_url_is_explained_without_its_password() {
    for (url, environment, expected) in [
        ("mysql://u:hunter2@db/x", "", "expected postgres://"),
        ("postgres://u:a@hunter2@db/x", "", "%40"),
        ("postgres://u:hunter2@db:port/x", "", "port"),
        ("postgres://u:hunter2@/x", "", "no host"),
        ("postgres://u:hunter2@db/x?sslmode=yes", "", "sslmode must be"),
        ("postgres://u:hunter2@db/x?sslmode=verify-ca", "", "--root-cert"),
        (
            "postgres://u:hunter2@db/x?sslmode=require&sslrootcert=system",
            "",
            "verify-full",
        ),
        ("postgres://u:hunter2@db/x?sslrootcert=/no/such.pem", "", "/no/such.pem"),
        (
            "postgres://u:hunter2@db/x",
            "PGSSLROOTCERT=/no/such.pem",
            "/no/such.pem",
        ),
        ("postgres://u:hunter2@db/x?sslcert=a", "", "sslcert is not supported"),
        ("host=db sslpassword=hunter2", "", "sslpassword is not supported"),
        ("postgres://u:hunter2@db/x", "PGSSLCRL=a", "PGSSLCRL is not supported"),
        ("postgres://u:hunter2@db/x", "PGGSSENCMODE=require", "disable or prefer"),
    ] {
        let error = open(url, environment).expect_err(url);
        assert!(error.contains(expected) && !error.contains("hunter2"), "{url}: {error}");
    }
}

#[test]
fn text_cannot_end_its_column_or_row() {
    let mut rows = Rows::default();
    rows.customers.push(CustomerRow {
        id: "\\N".to_owned(),
        email: "a\tb\r\n\\.\n".to_owned(),
        name: Some("O'\"\0🎭".to_owned()),
        news_consent_at: None,
    });
    let expected = "\\\\N\ta\\tb\\r\\n\\\\.\\n\tO'\"\u{fffd}🎭\t\\N\n";
    assert_eq!(lines(&rows, &CustomerRow::TABLE), expected);
}
