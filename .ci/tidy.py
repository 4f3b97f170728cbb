#!/usr/bin/env python3
"""Runs clang-tidy on C++ sources and headers: tidy.py BUILD FILE..., where BUILD has compile_commands.json.

Library headers take most of the time, so the files of one target are checked as one translation unit. Findings are limited to the
files named. A clean unit is cached by its preprocessed text, and the cache is shared between clones.

SSBROUTE_TIDY_PLUGIN is the path of the compiled skip_system_headers.cpp. Without it, the run takes several times as long.
"""
import concurrent.futures
import hashlib
import json
import os
import re
import shlex
import subprocess
import sys
import tempfile
from dataclasses import dataclass, replace
from pathlib import Path

CACHE = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache") / "ssbroute" / "clang-tidy"
CONFIGURATION = Path(".clang-tidy").resolve()
PLUGIN_SOURCE = Path(__file__).resolve().with_name("skip_system_headers.cpp")
LOAD_PLUGIN = [f"--load={plugin}"] if (plugin := os.environ.get("SSBROUTE_TIDY_PLUGIN")) else []
VERSION = subprocess.check_output(["clang-tidy", "--version"])
SETTINGS = b"".join(file.read_bytes() for file in (CONFIGURATION, PLUGIN_SOURCE, Path(__file__))) + VERSION
# Clang's analyzer skips included .cpp files unless the main file's name contains "UnifiedSource".
UNIT_NAME = "UnifiedSource.cpp"
# Shallow mode analyzes every function but follows only calls of small ones. Deep mode spends its budget inside library code.
ANALYZER = ["-Xclang", "-analyzer-config", "-Xclang", "mode=shallow,max-nodes=30000"]


@dataclass
class Unit:
    files: list[Path]
    flags: list[str]


def target_of(entry: dict[str, str]) -> Unit:
    file = Path(entry["directory"], entry["file"])
    sources = re.findall(r"^#include<(.*)>$", file.read_text(), re.M) if "-unity" in file.name else [file]
    flags = [word for word in shlex.split(entry["command"]) if word.startswith(("-I", "-D", "-std", "-isystem"))]
    return Unit([Path(source).resolve() for source in sources], flags)


def plugin_target() -> Unit:
    headers = subprocess.check_output(["llvm-config", "--includedir"], text=True).strip()
    return Unit([PLUGIN_SOURCE], ["-std=c++17", f"-isystem{headers}"])


def nearest(targets: list[Unit], file: Path) -> Unit:
    return max(targets, key=lambda target: max(len(os.path.commonpath([file, source])) for source in target.files))


def units_for(build: Path, files: list[Path]) -> list[Unit]:
    entries = json.loads((build / "compile_commands.json").read_text())
    targets = [target_of(entry) for entry in entries if entry["file"].endswith(".cpp")]
    remaining = set(files)
    units = []
    for target in [*targets, plugin_target()]:
        if chosen := [file for file in target.files if file in remaining]:
            units.append(replace(target, files=chosen))
            remaining.difference_update(chosen)
    # Sources for other platforms, and headers that none of the files include, are checked one by one.
    included = tuple(f"/{name}" for file in files for name in re.findall(r'^#include "(.*)"', file.read_text(), re.M))
    units += [replace(nearest(targets, file), files=[file]) for file in sorted(remaining) if not str(file).endswith(included)]
    return sorted(units, key=lambda unit: -len(unit.files))


def findings(build: Path, unit: Unit, files: list[Path]) -> str:
    with tempfile.TemporaryDirectory() as folder:
        source, dependencies = Path(folder, UNIT_NAME), Path(folder, "dependencies")
        source.write_text("".join(f'#include "{file}"\n' for file in unit.files))
        preprocess: list[str | Path] = ["clang++", *unit.flags, "-E", "-C", "-P", "-MMD", "-MF", dependencies, source]
        text = subprocess.check_output(preprocess, cwd=build)
        seen = {(build / name).resolve() for name in shlex.split(dependencies.read_text().replace("\\\n", ""))}
        line_filter = json.dumps([{"name": os.path.relpath(file)} for file in sorted(seen.intersection(files))])
        stamp = CACHE / hashlib.sha256(SETTINGS + line_filter.encode() + text.replace(os.getcwdb(), b"")).hexdigest()
        if stamp.exists():
            return ""
        done = subprocess.run(
            ["clang-tidy", "--quiet", f"--config-file={CONFIGURATION}", f"--line-filter={line_filter}", "--header-filter=.*", source,
             *LOAD_PLUGIN, "--", *unit.flags, *ANALYZER], cwd=build, text=True, capture_output=True, check=False)
    if done.returncode != 0:
        return done.stdout or f"clang-tidy exited with status {done.returncode} on {unit.files[0]}\n{done.stderr}"
    stamp.touch()
    return ""


def main() -> int:
    build, *files = (Path(argument).resolve() for argument in sys.argv[1:])
    units = units_for(build, files)
    CACHE.mkdir(parents=True, exist_ok=True)
    failed = 0
    with concurrent.futures.ThreadPoolExecutor(len(os.sched_getaffinity(0))) as pool:
        for report in filter(None, pool.map(lambda unit: findings(build, unit, files), units)):
            print(report, flush=True)
            failed += 1
    print(f"clang-tidy: {len(files)} files in {len(units)} units, {failed} with findings", file=sys.stderr)
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
