"""Fault scenarios for a production cluster on separate hosts (docs/internals/host-faults.md)."""
