"""Tests that run the commands of the operators' manual as printed."""
