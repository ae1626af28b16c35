"""Prepares a build of statefulstack, and has the command lines of its three routes: the CLI, Maven and the library."""

import os
import shutil
import sys
import zlib
from pathlib import Path

from processes import Arguments, Usage, measure

PROJECT = Path(__file__).resolve().parents[2]
SOURCES = PROJECT / "src/benchmark/java/com/example"
ROUTES = ("CLI", "Maven", "library")

LIBRARY = "<groupId>dev.statefulstack</groupId><artifactId>statefulstack</artifactId><version>{version}</version>"
POM = """<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>com.example</groupId><artifactId>company</artifactId><version>1</version>
  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
  </properties>
  <dependencies><dependency>{library}</dependency></dependencies>
  <build>
    <plugins>
      <plugin><artifactId>maven-resources-plugin</artifactId><version>3.5.0</version></plugin>
      <plugin><artifactId>maven-compiler-plugin</artifactId><version>3.16.0</version></plugin>
      <plugin>{library}</plugin>
    </plugins>
  </build>
</project>
"""


def unpack(work: Path) -> Path:
    """Returns the directory of the command that "mvn package" has packed."""
    archives = list(PROJECT.glob("target/statefulstack-*-bin.tar.gz"))
    if len(archives) != 1:
        sys.exit(f"expected one target/*-bin.tar.gz, but found {len(archives)}: run mvn clean package -DskipTests")
    home = work / f"unpacked-{fingerprint(archives)}"
    if not home.exists():
        shutil.unpack_archive(archives[0], home)
    return next(home.iterdir())


def fingerprint(files: list[Path]) -> str:
    # Every build of the jar unpacks with the same modification time, but not with the same change time.
    return f"{zlib.crc32(repr([(file, file.stat().st_ctime_ns) for file in files]).encode()):08x}"


class Build:
    """A packed command, with a compiled project and caches of its own, which later runs reuse."""

    def __init__(self, home: Path, work: Path, with_maven: bool) -> None:
        self.home = home
        self.launcher = home / "bin/statefulstack"
        jars = list(home.glob("lib/statefulstack-*.jar"))
        if len(jars) != 1:
            sys.exit(f"{home} must be an unpacked statefulstack-*-bin.tar.gz, with the directories bin and lib")
        self.jar = jars[0]
        sources = sorted(SOURCES.glob("*.java"))
        self.project = work / f"project-{fingerprint([self.jar, *sources])}"
        self.project.mkdir(parents=True, exist_ok=True)
        self.classes = self.project / "classes"
        self.variables = {"STATEFULSTACK_CACHE": str(self.project / "cache")}
        # The launcher and Maven choose their Java in the same way.
        self.java = Path(os.environ["JAVA_HOME"], "bin/java") if os.environ.get("JAVA_HOME") else Path("java")
        repository = self.project / "repository"
        # Maven only reads the tail, so the user's own copy of statefulstack is neither used nor replaced.
        self.maven = ["mvn", "-B", f"-Dmaven.repo.local={repository}", f"-Dmaven.repo.local.tail={Path.home() / '.m2/repository'}"]
        if not self.classes.exists():
            measure([self.java.with_name("javac"), "-proc:none", "-cp", self.jar, "-d", self.classes, *sources])
        if with_maven and not (self.project / "target/classes/com").exists():
            self._prepare_maven(repository)
        # Fills the launcher's cache, and the cache of scripts.
        self.run_kafka()

    def _prepare_maven(self, repository: Path) -> None:
        version = self.jar.stem.removeprefix("statefulstack-")
        library = LIBRARY.format(version=version)
        # The command's jar is also the plugin, and contains its dependencies.
        installed = repository / "dev/statefulstack/statefulstack" / version
        installed.mkdir(parents=True, exist_ok=True)
        self.jar.copy_into(installed)
        (installed / f"{self.jar.stem}.pom").write_text(f"<project><modelVersion>4.0.0</modelVersion>{library}</project>\n")
        (self.project / "pom.xml").write_text(POM.format(library=library))
        shutil.copytree(SOURCES, self.project / "src/main/java/com/example", dirs_exist_ok=True)
        # The JVM options that init writes.
        (self.project / ".mvn").mkdir(exist_ok=True)
        (PROJECT / "templates/project/jvm.config").copy_into(self.project / ".mvn")
        measure([*self.maven, "compile"], directory=self.project)

    def run_kafka(self) -> Usage:
        return measure([self.launcher, "run", PROJECT / "examples/kafka.jsh"], variables=self.variables, expected="kind: StatefulSet")

    def command_line(self, route: str, goal: str, folder: Path, plan_format: str, environment: str) -> Arguments:
        """Only the goal secrets takes the environment, because it serves one cluster. No goal contacts a cluster."""
        if route == "library":
            class_path = f"{self.jar}{os.pathsep}{self.classes}"
            return [self.java, "-cp", class_path, "com.example.LibraryCalls", goal, folder, plan_format]
        if route == "Maven":
            properties = [f"outputDirectory={folder}", f"plan.format={plan_format}", "failOn=none", "lint.failOn=error"]
            if goal == "secrets":
                properties += ["secrets.print", "secrets.offline", f"environment={environment}"]
            phases = [] if goal == "lint" else ["compile"]
            return [*self.maven, "--offline", *phases, f"statefulstack:{goal}", *(f"-Dstatefulstack.{each}" for each in properties)]
        stacks = f"--classes={self.classes}"
        options: dict[str, Arguments] = {
            "generate": [stacks, "--output", folder],
            "check": [stacks, "--output", folder],
            "plan": [stacks, "--format", plan_format, "--fail-on", "none", folder],
            "lint": ["--fail-on", "error", folder],
            "secrets": [stacks, "--print", "--offline", "--environment", environment],
            "requirements": [stacks],
        }
        return [self.launcher, goal, *options[goal]]
