"""The container image's user, variables and entry point, as its Dockerfile states them."""

import json
import re

from manual.pages import ROOT

_DOCKERFILE = (ROOT / "deploy/docker/Dockerfile").read_text()


def _find(pattern: str) -> str:
    [found] = re.findall(pattern, _DOCKERFILE, re.M)
    return str(found)


USER = int(_find(r"useradd .*--uid (\d+)"))
GROUP = int(_find(r"groupadd .*--gid (\d+)"))
VOLUME = _find(r"^VOLUME (.*)")
VARIABLES = _find(r"^ENV (.*)").split()
ENTRYPOINT: list[str] = [word.removeprefix("/usr/bin/") for word in json.loads(_find(r"^ENTRYPOINT (.*)"))]
