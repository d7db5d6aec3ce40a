#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""A time-stamping authority over HTTP, for tests: `openssl ts` signs.

  authority.py DIR   serves on two free ports, which it writes to DIR/ports, the
                     second one with TLS and DIR/tls.pem. DIR has tsa.cnf for
                     openssl, and mode, read before each answer: honest, busy
                     (HTTP 503), other (a stamp of something else), reject (as for
                     an unknown digest), pss (signed with RSA-PSS), forged (the
                     same with a wrong signature). If DIR/login exists, it has
                     the user:password that a client must send. DIR/clock may have
                     another time for the stamps, as faketime reads it.
"""
import base64
import http.server
import os
import ssl
import subprocess
import sys
import threading

folder = sys.argv[1]


def path(name):
    return os.path.join(folder, name)


def mode():
    try:
        return open(path('mode')).read().strip()
    except OSError:
        return 'honest'


busy = threading.Lock()


def openssl(*args):
    return subprocess.run(['openssl', *args], check=True,
                          stdout=subprocess.PIPE).stdout


def sign_with_pss():
    """`openssl ts` cannot, so `openssl cms` signs the reply's content again."""
    openssl('ts', '-reply', '-in', path('reply'), '-token_out',
            '-out', path('token'))
    openssl('cms', '-verify', '-noverify', '-inform', 'DER',
            '-in', path('token'), '-out', path('info'))
    token = openssl('cms', '-sign', '-binary', '-nodetach', '-cades',
                    '-econtent_type', 'id-smime-ct-TSTInfo', '-md', 'sha256',
                    '-in', path('info'), '-outform', 'DER',
                    '-signer', path('tsa.crt'), '-inkey', path('tsa.key'),
                    '-keyopt', 'rsa_padding_mode:pss',
                    '-certfile', path('root.crt'))
    if mode() == 'forged':
        token = token[:-1] + bytes([token[-1] ^ 1])
    fields = bytes.fromhex('3003020100') + token  # status: granted
    return b'\x30\x82' + len(fields).to_bytes(2, 'big') + fields


def is_authorised(header):
    if not os.path.exists(path('login')):
        return True
    with open(path('login'), 'rb') as f:
        return header == 'Basic ' + base64.b64encode(f.read().strip()).decode()


def stamp(query):
    with open(path('query'), 'wb') as f:
        f.write(query)
    if mode() == 'other':
        subprocess.run(['openssl', 'ts', '-query', '-digest', '00' * 32,
                        '-sha256', '-cert', '-out', path('query')], check=True)
    if mode() == 'reject':
        openssl('ts', '-query', '-digest', '00' * 64, '-sha512',
                '-out', path('query'))
    clock = []
    if os.path.exists(path('clock')):
        clock = ['faketime', open(path('clock')).read().strip()]
    subprocess.run([*clock, 'openssl', 'ts', '-reply', '-config', path('tsa.cnf'),
                    '-queryfile', path('query'), '-out', path('reply')],
                   check=True)
    if mode() in ('pss', 'forged'):
        return sign_with_pss()
    return open(path('reply'), 'rb').read()


class Authority(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        query = self.rfile.read(int(self.headers['Content-Length']))
        if not is_authorised(self.headers['Authorization']):
            self.send_error(401)
            return
        is_fine = (mode() != 'busy' and
                   self.headers['Content-Type'] == 'application/timestamp-query')
        with busy:
            body = stamp(query) if is_fine else b'later'
        self.send_response(200 if is_fine else 503)
        self.send_header('Content-Type', 'application/timestamp-reply')
        self.send_header('Content-Length', str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, *_):
        pass


plain = http.server.HTTPServer(('127.0.0.1', 0), Authority)
secure = http.server.HTTPServer(('127.0.0.1', 0), Authority)
tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
tls.load_cert_chain(path('tls.pem'))
secure.socket = tls.wrap_socket(secure.socket, server_side=True)
with open(path('ports.new'), 'w') as f:
    f.write('%d %d' % (plain.server_port, secure.server_port))
os.rename(path('ports.new'), path('ports'))
threading.Thread(target=secure.serve_forever, daemon=True).start()
plain.serve_forever()
