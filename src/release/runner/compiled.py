"""Copies the classes that the checkout has already compiled."""

import shutil
from pathlib import Path

from host import Refusal, git
from inputs import Inputs

SOURCES = ("src/main/", "src/test/java/", "src/test/resources/", "templates/", "pom.xml")


def class_of(source: str) -> Path | None:
    if source.startswith(("templates/", "src/main/texts/")):
        return Path("target/classes/dev/statefulstack/internal/text/values/Texts.class")
    for sources, classes in (("src/main/java/", "classes"), ("src/test/java/", "test-classes")):
        if source.startswith(sources) and source.endswith(".java") and not source.endswith("-info.java"):
            return Path("target", classes, source.removeprefix(sources)).with_suffix(".class")
    return None


def check_classes(inputs: Inputs) -> None:
    if changed := git("diff", "--name-only", inputs.commit, "--", *SOURCES).splitlines():
        raise Refusal(f"{changed[0]} differs from {inputs.commit[:12]}; commit it, or leave out --compiled")
    for source in inputs.blobs:
        compiled = class_of(source)
        if compiled and (not compiled.exists() or compiled.stat().st_mtime < Path(source).stat().st_mtime):
            raise Refusal(f"{source} is newer than its class; compile it, or leave out --compiled")


def copy_classes(inputs: Inputs, copy: Path) -> None:
    check_classes(inputs)
    for folder in ("target/classes", "target/test-classes"):
        shutil.copytree(folder, copy / folder)
    shutil.copytree(copy / "src/test/resources", copy / "target/test-classes", dirs_exist_ok=True)
    # The user may have edited and compiled meanwhile.
    check_classes(inputs)
