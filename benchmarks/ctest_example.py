"""The testing library's example project under ctest, which starts a process for each test."""
import json
import os
import resource
import subprocess
import tempfile
from pathlib import Path

import results

EXAMPLE = Path(__file__).resolve().parents[1] / "docs/library/example"


def run(*command: str | Path) -> float:
    """Returns the CPU seconds of the command and its children."""
    before = resource.getrusage(resource.RUSAGE_CHILDREN)
    subprocess.run(command, stdout=subprocess.DEVNULL, check=True, env={**os.environ, "RC_PARAMS": "seed=1"})
    after = resource.getrusage(resource.RUSAGE_CHILDREN)
    return after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime


def install(build: Path, root: Path) -> None:
    # `meson install` would also build every test.
    targets = json.loads(subprocess.check_output(["meson", "introspect", "--targets", build]))
    run("ninja", "-C", build, *(os.path.relpath(name, build) for one in targets if one["installed"] for name in one["filename"]))
    run("meson", "install", "-C", build, "--no-rebuild", "--destdir", root)


def lines(build: Path) -> list[results.Result]:
    with tempfile.TemporaryDirectory() as folder:
        root, example = Path(folder, "root"), Path(folder, "example")
        install(build, root)
        config = next(root.glob("**/cmake/ssbroute"))
        run("cmake", "-G", "Ninja", "-S", EXAMPLE, "-B", example, "-DCMAKE_BUILD_TYPE=Release", f"-Dssbroute_DIR={config}")
        run("cmake", "--build", example)
        return [("CPU seconds of the example project, in one process", run(example / "router-test"), None),
                ("CPU seconds of the example project, under ctest",
                 run("ctest", "--test-dir", example, "--no-tests=error", "--parallel", str(len(os.sched_getaffinity(0)))), None)]
