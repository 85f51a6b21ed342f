"""Test of the Helm chart: `cargo xtask chart`."""
