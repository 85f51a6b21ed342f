apiVersion: v2
name: usher
description: A replicated ticketing engine for sales in which demand exceeds supply
type: application
# Both are the version in Cargo.toml.
version: 0.7.0
appVersion: "0.7.0"
kubeVersion: ">=1.30.0-0"
