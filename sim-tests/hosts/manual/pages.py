"""Code blocks of the operators' manual, and a shell that runs them unchanged."""

import re
import subprocess
import textwrap
import time
from collections.abc import Iterator, Mapping
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]
_PART = re.compile(r"^#+ (?P<heading>[^\n]+)$|^ *```(?P<language>\w*)\n(?P<code>.*?)^ *```$", re.M | re.S)


def _blocks(page: str, language: str) -> Iterator[tuple[str, str]]:
    heading = ""
    for part in _PART.finditer((ROOT / "docs/operators" / f"{page}.md").read_text()):
        heading = part["heading"] or heading
        if part["language"] == language:
            yield heading, textwrap.dedent(part["code"])


def blocks(page: str, heading: str, language: str = "sh") -> list[str]:
    """The code blocks below a heading."""
    found = [code for above, code in _blocks(page, language) if above == heading]
    assert found, f"{page}.md has no {language} block below {heading!r}"
    return found


class Shell:
    """An operator's terminal. Exported variables last from one block to the next."""

    def __init__(self, folder: Path, environment: Mapping[str, str]) -> None:
        folder.mkdir()
        self.folder = folder
        self._environment = environment
        self._variables = folder.with_suffix(".variables")
        self._variables.touch()
        self._executed: set[str] = set()
        self._start = time.monotonic()

    def run(self, code: str, status: int = 0, keep_going: bool = False) -> str:
        """Runs commands until one fails, checks the exit status, and returns their output."""
        print(f"[{time.monotonic() - self._start:.0f} s] $ {code.strip()}", flush=True)
        script = f". {self._variables}\n{code}\nstatus=$?; export -p > {self._variables}; exit $status"
        done = subprocess.run(
            ["timeout", "240", "bash", "+e" if keep_going else "-e", "-o", "pipefail", "-c", script],
            cwd=self.folder,
            env=self._environment,
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
            check=False,
        )
        print(textwrap.indent(done.stdout[-2000:], "    "), flush=True)
        assert done.returncode == status, f"exit status {done.returncode} instead of {status}: {code}"
        self._executed.add(code)
        return done.stdout

    def follow(self, page: str, heading: str) -> str:
        """Runs all commands below a heading."""
        return "".join(self.run(code) for code in blocks(page, heading))

    def edit(self, name: str, old: str, new: str) -> None:
        """Makes a change that a page describes in words."""
        file = self.folder / name
        assert old in file.read_text(), f"{name} lacks {old!r}"
        file.write_text(file.read_text().replace(old, new, 1))

    def check_complete(self, *pages: str) -> None:
        """Fails if one of these pages has commands that were not run."""
        for page in pages:
            left = [heading for heading, code in _blocks(page, "sh") if code not in self._executed]
            assert not left, f"{page}.md has untested commands below {left}"
