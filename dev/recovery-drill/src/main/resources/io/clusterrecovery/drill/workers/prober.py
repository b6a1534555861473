"""Calls a Service twice a second, for an hour at most. Prints the time and outcome of each request.

usage: prober.py NAME-OR-ADDRESS
"""

import http.client
import sys
import time
from contextlib import closing

LIMIT_SECONDS = 3600
PAUSE_SECONDS = 0.5
REQUEST_LIMIT_SECONDS = 5


def call(service: str) -> str:
    """Resolves the name and connects anew, so that each request needs DNS and kube-proxy's rules."""
    try:
        with closing(http.client.HTTPConnection(service, timeout=REQUEST_LIMIT_SECONDS)) as connection:
            connection.request("GET", "/")
            status = connection.getresponse().status
            return "ok" if status == http.client.OK else f"status {status}"
    except (OSError, http.client.HTTPException) as error:
        return repr(error)


def main(service: str) -> None:
    end = time.monotonic() + LIMIT_SECONDS
    while time.monotonic() < end:
        print(time.strftime("%H:%M:%S"), call(service), flush=True)
        time.sleep(PAUSE_SECONDS)


if __name__ == "__main__":
    main(sys.argv[1])
