"""Prints what Patroni reports of its cluster and of this member. Arguments: PORT MAX_LAG [CA_FILE [or-http]]."""

import json
import ssl
import sys
import time
from datetime import datetime
from http.client import HTTPConnection, HTTPException, HTTPSConnection


def connect(port: int, ca_file: str = "", fallback: str = "") -> HTTPConnection:
    if ca_file:
        context = ssl.create_default_context(cafile=ca_file)
        # From 3.13 on, Python would reject a CA without the key usage extension, which the servers accept.
        context.verify_flags &= ~ssl.VERIFY_X509_STRICT
        api = HTTPSConnection("127.0.0.1", port, timeout=15, context=context)
        try:
            api.connect()
            return api
        except OSError:
            if not fallback:
                raise
    return HTTPConnection("127.0.0.1", port, timeout=15)


def report(api: HTTPConnection, max_lag: str) -> str:
    def get(path: str) -> "tuple[int, str]":
        api.request("GET", path)
        response = api.getresponse()
        return response.status, response.read().decode()

    own = get("/patroni")[1]
    replayed = json.loads(own).get("xlog", {}).get("replayed_timestamp")
    # Without a replayed commit, the age is that of the epoch.
    age = time.time() - (datetime.fromisoformat(replayed).timestamp() if replayed else 0)
    cluster = get("/cluster")[1]
    replica, current = get("/replica")[0], get("/replica?lag=" + max_lag)[0]
    status, config = get("/config")
    mode = json.loads(config).get("synchronous_mode") if status == 200 else "unknown"
    return f"{cluster}\n{own}\nreplica {replica} {current} {int(age)}\nsynchronous_mode {mode}"


try:
    # One print, so that a failed request leaves no partial answer.
    print(report(connect(int(sys.argv[1]), *sys.argv[3:]), sys.argv[2]))
except (OSError, HTTPException, ValueError) as error:
    # Messages show only the start of an error, and a traceback has the cause at its end.
    sys.exit(f"{type(error).__name__}: {error}")
