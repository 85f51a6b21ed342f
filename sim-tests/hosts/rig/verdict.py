"""Figures and pass criteria of a scenario, without I/O.

Bad retries and bad requests during the repair count too, but the total has only the first attempts during the fault.
The longest time without a sale is that of the worse proxy. Its target is 3 s; the arrivals alone cause 0.5 s.
"""

import itertools
from dataclasses import dataclass

from .client import Attempt
from .monitor import Alert

BAD_PERCENT_MAX = 1
ALERT_WITHIN_S = 60


@dataclass(frozen=True)
class Availability:
    bad: int
    requests: int

    @classmethod
    def of(cls, attempts: list[Attempt], start: float, fault_s: float) -> "Availability":
        """Every bad attempt counts, also a retry and one during the repair.

        The total has only first attempts during the fault, so that neither retries nor a long run dilute the share.
        """
        bad = sum(attempt.is_bad and attempt.at + attempt.took >= start for attempt in attempts)
        return cls(bad, sum(not attempt.is_retry and start <= attempt.at < start + fault_s for attempt in attempts))

    def is_enough(self) -> bool:
        return self.requests > 0 and self.bad * 100 <= self.requests * BAD_PERCENT_MAX

    def __str__(self) -> str:
        return f"{self.bad}/{self.requests}"


def longest_gap(sales: list[float], start: float, end: float) -> float:
    """The longest time without a sale, from the last sale before `start` until `end`."""
    first = max((at for at in sales if at <= start), default=start)
    times = [first, *sorted(at for at in sales if start < at < end), end]
    return max(later - earlier for earlier, later in itertools.pairwise(times))


def first_page(fired: dict[Alert, float], node: str, start: float) -> Alert | None:
    """The first alert that pages in time and names the node."""
    timely = [alert for alert, at in fired.items() if start <= at <= start + ALERT_WITHIN_S]
    pages = [alert for alert in timely if alert.severity == "page" and node in alert.nodes]
    return min(pages, key=fired.__getitem__, default=None)


def wrong_pages(fired: dict[Alert, float], faulty: set[str]) -> list[Alert]:
    """Alerts that page and name only healthy nodes."""
    return [alert for alert in fired if alert.severity == "page" and alert.nodes and not alert.nodes & faulty]
