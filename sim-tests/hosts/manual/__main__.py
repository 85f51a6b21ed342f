"""Entry point: `python3 -m manual STORY PROGRAM FOLDER`, as root in the parent directory."""

import argparse
from pathlib import Path

from manual import disasters, members
from manual.machines import Machines
from manual.site import Site

STORIES = {"disasters": disasters.run, "members": members.run}

parser = argparse.ArgumentParser(description=__doc__)
parser.add_argument("story", choices=STORIES)
parser.add_argument("program", type=Path)
parser.add_argument("folder", type=Path, help="an existing folder for temporary files")
arguments = parser.parse_args()
site = Site(arguments.program, arguments.folder)
with site.logs_on_failure():
    STORIES[arguments.story](Machines(site))
