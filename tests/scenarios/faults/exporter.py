"""exporter.py FOLDER PORT: serves metrics. It does 100 things a second; with $BROKEN it does none after a restart."""
import os
import sys
import time
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path

mark, begin = Path(sys.argv[1], "started"), time.monotonic()
is_broken = mark.exists() and "BROKEN" in os.environ
mark.touch()
MOVED = {"/old": "/a/b?c=/d", "/a/b?c=/d": "e", "/a/e": "http://{}/metrics", "/loop": "loop", "/tls": "https://{}/"}


class Page(BaseHTTPRequestHandler):
    def do_GET(self):
        if self.path in MOVED:
            self.send_response(307)
            self.send_header("Location", MOVED[self.path].format(self.headers["Host"]))
            return self.end_headers()
        done = 100 * (time.monotonic() - begin)
        self.send_response(200 if self.path == "/metrics" else 404)
        self.end_headers()
        self.wfile.write(f'# TYPE done counter\ndone{{result="bad"}} {7 * done}\n'
                         f'done{{result="ok"}} {0 if is_broken else done}\nlag {99 if is_broken else 1}\n'.encode())

    def log_message(self, *_):
        pass


HTTPServer(("127.0.0.1", int(sys.argv[2])), Page).serve_forever()
