"""Loads moto once, which takes seconds, and serves copies of it, which take none.

Each line of standard input names the log of one copy. The answer is a line with the copy's port on
127.0.0.1 and its process id. All copies end with this process, and this process with its input.
"""

import os
import signal
import sys
import threading

from moto.moto_api._internal import mock_random
from moto.moto_server.werkzeug_app import (
    DomainDispatcherApplication,
    MotoRequestHandler,
    create_backend_app,
)
from werkzeug.serving import make_server
from werkzeug.test import Client

# What the simulator needs of moto. A service is loaded at its first request; these change nothing.
FIRST_REQUESTS = {
    "ec2": "/?Action=DescribeVpcs",
    "elasticloadbalancing": "/?Action=DescribeTargetGroups&Version=2015-12-01",
    "route53": "/2013-04-01/hostedzone",
}


def loaded():
    application = DomainDispatcherApplication(create_backend_app)
    for service, path in FIRST_REQUESTS.items():
        signed = f"AWS4-HMAC-SHA256 Credential=test/20260101/us-east-1/{service}/aws4_request"
        reply = Client(application).get(path, headers={"Authorization": signed})
        if reply.status_code != 200:
            sys.exit(f"moto answers {reply.status} for {service}: {reply.get_data(as_text=True)}")
    return application


def end_with(parent):
    os.read(parent, 1)
    os._exit(0)


def serve(application, log, parent):
    signal.signal(signal.SIGCHLD, signal.SIG_DFL)
    os.dup2(os.open(log, os.O_WRONLY | os.O_APPEND | os.O_CREAT, 0o644), sys.stderr.fileno())
    threading.Thread(target=end_with, args=[parent], daemon=True).start()
    mock_random.seed()  # else all copies would make the same ids
    server = make_server(
        "127.0.0.1", 0, application, threaded=True, request_handler=MotoRequestHandler
    )
    print(server.server_port, os.getpid(), flush=True)
    nothing = os.open(os.devnull, os.O_RDWR)
    os.dup2(nothing, sys.stdin.fileno())
    os.dup2(nothing, sys.stdout.fileno())
    server.serve_forever()


application = loaded()
signal.signal(signal.SIGCHLD, signal.SIG_IGN)  # copies that ended leave nothing behind
parent, alive = os.pipe()
for line in sys.stdin:
    if os.fork() == 0:
        os.close(alive)
        serve(application, line.rstrip("\n"), parent)
os._exit(0)  # at once, without taking apart what was loaded
