#!/usr/bin/env python3
"""Takes updates from myriarchd and runs a command for each host: receiver.py PORT COMMAND

The command gets the host name and the version. Whether it worked is told by the collector itself,
which comes back with its new version; the server waits for that and for nothing else.
"""
import hashlib
import hmac
import http.server
import json
import os
import re
import subprocess
import sys
import threading
import time

SECRET = os.environ["MYRIARCH_EXEC_HOOK"].encode()
MOST_BYTES = 16 * 1024 * 1024
MOST_SECONDS = 300  # between the clocks of the two hosts
# Updates that were begun or taken back: the server may ask twice, and a cancel can overtake the update.
# Keep this in a file where a second update would do harm.
seen = set()
lock = threading.Lock()


def is_signed(headers, body):
    sent = headers.get("X-Myriarch-Timestamp", "")
    if not sent.isdigit() or abs(time.time() - int(sent)) > MOST_SECONDS:
        return False
    right = hmac.new(SECRET, sent.encode() + b"." + body, hashlib.sha256).hexdigest()
    return hmac.compare_digest("sha256=" + right, headers.get("X-Myriarch-Signature", ""))


def is_new(target):
    with lock:
        known = target["updateId"] in seen
        seen.add(target["updateId"])
        return not known


def update(target, version):
    # Agents name themselves, and ssh would take "-oProxyCommand=..." for an option.
    if not re.fullmatch(r"[A-Za-z0-9][A-Za-z0-9._-]*", target["hostname"]):
        print(f"not a host name: {target['hostname']!r}", file=sys.stderr)
        return
    # One text, because several threads print.
    line = f"update {target['hostname']} {target['currentVersion']} -> {version}\n"
    print(line, end="", flush=True)
    subprocess.run([sys.argv[2], target["hostname"], version], check=False)


class Receiver(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        size = int(self.headers.get("Content-Length", "0"))
        body = self.rfile.read(size) if size <= MOST_BYTES else b""
        if not is_signed(self.headers, body):
            self.send_error(401)
            return
        call = json.loads(body)
        # Those that are to be left alone are not begun any more; what runs already comes to its end.
        for target in filter(is_new, call["targets"]):
            if call["event"] == "collector.update":
                threading.Thread(target=update, args=(target, call["toVersion"])).start()
        self.send_response(202)
        self.send_header("Content-Length", "0")
        self.end_headers()


if __name__ == "__main__":
    address = ("127.0.0.1", int(sys.argv[1]))
    server = http.server.ThreadingHTTPServer(address, Receiver)
    print("listening on port", server.server_port, flush=True)
    server.serve_forever()
