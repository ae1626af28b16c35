"""Writes src/main/texts/settings/etcd.txt and its types anew, from the flag definitions in etcd's Go module."""
import json
import pathlib
import re
import subprocess

import type_lists

RELEASES = {"3.5": "3.5.32", "3.6": "3.6.17", "3.7": "3.7.0"}
TYPES = {
    "Bool": "=true|=false",
    "Duration": "go-duration",
    "Int": "integer",
    "Int64": "integer",
    "Uint": "integer 0..",
    "Uint64": "integer 0..",
}
FLAG = re.compile(r'fs\.(\w*)Var\(\s*[^\n]*?,\s*"([a-z][a-z0-9-]+)",')

types: dict[str, dict[str, str]] = {}
for series, release in RELEASES.items():
    module = json.loads(subprocess.check_output(["go", "mod", "download", "-json", f"go.etcd.io/etcd/server/v3@v{release}"]))
    source = "".join(pathlib.Path(module["Dir"], package, "config.go").read_text() for package in ("embed", "etcdmain"))
    for kind, name in FLAG.findall(source):
        types.setdefault(name, {})[series] = TYPES.get(kind, "any")
    for name in re.findall(r'FlagName += "([a-z-]+)"', source):
        types.setdefault(name, {})[series] = "any"
type_lists.write_with_names("etcd", list(RELEASES), types)
