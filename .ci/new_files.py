#!/usr/bin/env python3
"""Lists the files created since a commit: new_files.py REV PATHSPEC...

A moved file is not new. Renames are followed commit by commit, so later edits do not hide them.
"""
import os
import subprocess
import sys


def git(*arguments: str) -> list[str]:
    return subprocess.check_output(["git", "-c", "core.quotePath=false", *arguments], text=True).splitlines()


def new_files(revision: str, *patterns: str) -> list[str]:
    old = set(git("ls-tree", "-r", "--name-only", revision))
    renames = ["--name-status", "--find-renames", "-l0", "--diff-filter=R"]
    for line in filter(None, git("log", "--reverse", "--format=", *renames, f"{revision}..") + git("diff", *renames, "HEAD")):
        _, before, after = line.split("\t")
        if before in old:
            old.remove(before)
            old.add(after)
    present = git("ls-files", "--cached", "--others", "--exclude-standard", "--", *patterns)
    return [file for file in present if file not in old and os.path.exists(file)]


if __name__ == "__main__":
    for name in new_files(*sys.argv[1:]):
        print(name)
