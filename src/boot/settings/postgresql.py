"""Writes src/main/texts/settings/postgresql.txt anew, from the list of parameters in Patroni's package."""
import pathlib, subprocess, sys, tempfile

MAJORS = [15, 16, 17, 18]

with tempfile.TemporaryDirectory() as folder:
    subprocess.run([sys.executable, "-m", "pip", "install", "-q", "--no-deps", "--target", folder, "patroni==4.1.5", "PyYAML==6.0.2"], check=True)
    sys.path.insert(0, folder)
    import yaml

    known = yaml.safe_load(pathlib.Path(folder, "patroni/postgresql/available_parameters/0_postgres.yml").read_text())

lines = []
for name, spans in {**known["recovery_parameters"], **known["parameters"]}.items():
    # A late version of each series: some parameters came with a minor version.
    has = [major for major in MAJORS
           if any(span["version_from"] <= major * 10000 + 98 < (span.get("version_till") or 10**7) for span in spans)]
    if has:
        lines.append(name.lower() + (f" since {has[0]}.0" if has[0] != MAJORS[0] else "") + (f" until {has[-1]}.0" if has[-1] != MAJORS[-1] else ""))
head = "versions " + " ".join(f"{major}.0" for major in MAJORS)
(pathlib.Path(__file__).resolve().parents[2] / "main/texts/settings/postgresql.txt").write_text("\n".join([head, *sorted(lines), ""]))
