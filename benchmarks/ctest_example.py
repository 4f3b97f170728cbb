"""The testing library's example project under ctest, with a process for each macro or for each golden decision."""
import json
import os
import resource
import shutil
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
        root, source, example = Path(folder, "root"), Path(folder, "source"), Path(folder, "example")
        shutil.copytree(EXAMPLE, source)
        with open(source / "CMakeLists.txt", "a", encoding="utf-8") as project:
            project.write("include(GoogleTest)\ngtest_discover_tests(router-test NO_PRETTY_VALUES PROPERTIES LABELS discovered)\n")
        install(build, root)
        config = next(root.glob("**/cmake/ssbroute"))
        run("cmake", "-G", "Ninja", "-S", source, "-B", example, "-DCMAKE_BUILD_TYPE=Release", f"-Dssbroute_DIR={config}")
        run("cmake", "--build", example)
        ctest = ("ctest", "--test-dir", str(example), "--no-tests=error", "--parallel", str(len(os.sched_getaffinity(0))))
        return [("CPU seconds of the example project, under ctest", run(*ctest, "--label-exclude", "discovered"), None),
                ("CPU seconds of the example project, with gtest_discover_tests", run(*ctest, "--label-regex", "discovered"), None)]
