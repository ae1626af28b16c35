"""Copies the classes that the checkout has already compiled."""

import shutil
from pathlib import Path

from host import Refusal, git

SOURCES = ("src/main/", "src/test/java/", "src/test/resources/", "templates/", "pom.xml")
RESOURCES = ("templates/", "src/main/texts/")


def class_of(source: str) -> Path | None:
    for sources, classes in (("src/main/java/", "classes"), ("src/test/java/", "test-classes")):
        if source.startswith(sources) and source.endswith(".java") and not source.endswith("-info.java"):
            return Path("target", classes, source.removeprefix(sources)).with_suffix(".class")
    return None


def check_classes(commit: str) -> None:
    if changed := git("diff", "--name-only", commit, "--", *SOURCES).splitlines():
        raise Refusal(f"{changed[0]} differs from {commit[:12]}; commit it, or leave out --compiled")
    files = (file for file in Path("target/classes").rglob("*") if file.is_file() and file.suffix != ".class")
    resources = {file.read_bytes() for file in files}
    for source in git("ls-tree", "-r", "--name-only", commit, "--", *SOURCES).splitlines():
        compiled = class_of(source)
        if compiled and (not compiled.exists() or compiled.stat().st_mtime < Path(source).stat().st_mtime):
            raise Refusal(f"{source} is newer than its class; compile it, or leave out --compiled")
        if source.startswith(RESOURCES) and Path(source).read_bytes() not in resources:
            raise Refusal(f"{source} is not in target/classes as it is now; compile it, or leave out --compiled")


def copy_classes(commit: str, copy: Path) -> None:
    check_classes(commit)
    for folder in ("target/classes", "target/test-classes"):
        shutil.copytree(folder, copy / folder)
    shutil.copytree(copy / "src/test/resources", copy / "target/test-classes", dirs_exist_ok=True)
    # The user may have edited and compiled meanwhile.
    check_classes(commit)
