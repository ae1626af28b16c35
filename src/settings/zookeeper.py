"""Writes src/main/texts/settings/zookeeper.txt and its types anew, from the server's jar, which is the argument."""
import re
import subprocess
import sys
import zipfile

import type_lists

SERIES = "3.9"
# The server builds these names at run time.
PREFIXES = ["authProvider.", "metricsProvider.", "ssl.", "group.", "weight."]

jar = sys.argv[1]
types = dict.fromkeys(PREFIXES, "any")

# The server turns each key that it does not parse itself into the system property zookeeper.KEY.
with zipfile.ZipFile(jar) as archive:
    for entry in archive.namelist():
        if entry.endswith(".class"):
            # A string in a class file follows its tag and its length.
            for length, text in re.findall(rb"\x01\x00(.)(zookeeper\.[\w.-]+)", archive.read(entry), re.DOTALL):
                types[text[len("zookeeper."):length[0]].decode()] = "any"

code = subprocess.check_output(["javap", "-c", "-cp", jar, "org.apache.zookeeper.server.quorum.QuorumPeerConfig"], text=True)
parser = code.split(" parseProperties(")[1].split("\n\n")[0]
for name, branch in re.findall(r"// String (\S+)\n[^\n]*String\.equals:(.*?)goto", parser, re.DOTALL):
    types[name] = "integer" if "parseInt" in branch else "~true|~false" if "parseBoolean" in branch else "any"
type_lists.write_with_names("zookeeper", [SERIES], {name: {SERIES: kind} for name, kind in types.items()})
