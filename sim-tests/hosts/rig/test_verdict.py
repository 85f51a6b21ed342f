"""Tests of the pass criteria at their limits."""

import unittest

from .client import Attempt
from .monitor import Alert
from .verdict import Availability, first_page, longest_gap, wrong_pages


class Criteria(unittest.TestCase):
    def test_retries_and_the_repair_count_only_against_a_scenario(self) -> None:
        attempts = [
            Attempt("before", 90, 1, 503, False),
            Attempt("interrupted", 99, 3.1, 200, False),
            Attempt("good", 100, 3, 201, False),
            Attempt("undecided", 101, 1, 202, False),
            Attempt("bad retry", 103, 1, 0, True),
            Attempt("good retry", 105, 1, 200, True),
            Attempt("good during the repair", 160, 1, 200, False),
            Attempt("bad during the repair", 161, 1, 404, False),
        ]
        self.assertEqual(Availability.of(attempts, 100, 60), Availability(bad=4, requests=2))

    def test_one_percent_is_the_limit(self) -> None:
        self.assertTrue(Availability(5, 500).is_enough())
        self.assertFalse(Availability(5, 499).is_enough())
        self.assertFalse(Availability(0, 0).is_enough())

    def test_gaps_at_both_ends_count(self) -> None:
        self.assertEqual(longest_gap([1, 9, 14], 10, 15), 5)
        self.assertEqual(longest_gap([9, 11], 10, 70), 59)

    def test_only_a_timely_page_about_the_faulty_node_counts(self) -> None:
        right, other = Alert("A", "page", frozenset({"n1"})), Alert("A", "page", frozenset({"n2"}))
        fired = {other: 110.0, Alert("B", "ticket", frozenset({"n1"})): 110.0}
        self.assertIsNone(first_page(fired | {right: 161}, "n1", 100))
        self.assertEqual(first_page(fired | {right: 160}, "n1", 100), right)
        self.assertEqual(wrong_pages(fired | {right: 160}, {"n1"}), [other])
