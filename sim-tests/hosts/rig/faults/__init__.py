"""Faults. Each function applies one to a node, lets it last, and repairs it as the manual describes."""
