#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""A data node that does not tell the truth: passes calls on to a real one and
changes what comes back.

  relay.py NODE FILE    writes its own address to FILE, and reads FILE.mode
                        before each call: honest, balance (more on every
                        account), omit (the second of a list is missing),
                        value or proof (that part of a look-up is changed),
                        stale (what was said once is said again) or slow (a
                        list waits while there is FILE.held, for 3 s at most)
                        or lose (tx.submit gets no answer) or first (every
                        request id has run as FILE.first, which has `id` and
                        `raw`) or forget (an hour has passed, no request id is
                        remembered, and all have expired) or ahead (its clock
                        is an hour ahead) or future (three hours) or race (no
                        request id is used until tx.submit, which makes it
                        honest) or stall (tx.submit gets no further than `sent`)
                        or busy (tx.submit is busy unless it waits for `received`)
                        or behind (the same, but it refuses the nonce)
                        or oldest (the request id in FILE.oldest is forgotten)
"""
import http.server
import json
import os
import sys
import time
import urllib.request

node, file = sys.argv[1:3]
old = {}


def ask(body):
    request = urllib.request.Request(
        'http://%s/rpc' % node, body, {'Content-Type': 'application/json'})
    return json.load(urllib.request.urlopen(request, timeout=60))


def mode():
    try:
        return open(file + '.mode').read().strip()
    except OSError:
        return 'honest'


def change(how, call, answer):
    result = answer.get('result')
    if how == 'balance' and call['method'] == 'account.get' and result:
        for row in result['balances']:
            row['amount'] = '1' + row['amount']
    if how == 'omit' and call['method'] == 'tx.list' and result:
        del result['txs'][1:2]
    if how == 'value' and result and 'value' in result:
        result['value'] = {'note': 'forged'}
    if how == 'proof' and result and 'value' in result:
        result['proof'] = result['proof'][:-2] + '00'
    if how == 'forget' and call['method'] == 'chain.status':
        result['final_time_ms'] = int(result['final_time_ms']) + 3600 * 1000
    return answer


def invent(how, call):
    """The members of an answer for which the real node is not asked."""
    method = call['method']
    if how == 'first' and method in ('ledger.request', 'tx.proof'):
        first = json.load(open(file + '.first'))
        return {'result': {'value': {'tx': first['id']}, 'tx': first['raw']}}
    if how == 'race' and method == 'tx.submit':
        with open(file + '.mode', 'w') as f:
            f.write('honest')
    if how in ('forget', 'race') and method == 'ledger.request':
        return {'result': {'value': None}}
    if how == 'oldest' and method == 'ledger.request':
        if call['params']['id'] == open(file + '.oldest').read().strip():
            return {'result': {'value': None}}
    if how == 'behind' and method == 'tx.submit' and call['params']['wait'] != 'received':
        return {'error': {'code': -32000, 'message': 'nonce is ahead of the account',
                          'data': {'code': 'nonce_gap'}}}
    if how == 'busy' and method == 'tx.submit' and call['params']['wait'] != 'received':
        return {'error': {'code': -32002, 'message': 'too many wait'}}
    if how == 'forget' and method == 'tx.submit':
        return {'error': {'code': -32000, 'message': 'expired',
                          'data': {'code': 'request_expired'}}}
    return None


def hold():
    open(file + '.held', 'w').close()
    for _ in range(60):
        if os.path.exists(file + '.held'):
            time.sleep(0.05)


def answer(call):
    if isinstance(call, list):
        return [answer(one) for one in call]
    how = mode()
    invented = invent(how, call)
    if how == 'stall' and call['method'] == 'tx.submit':
        invented = {'error': {'code': -32003, 'message': 'not in time',
                              'data': {'stage': 'sent'}}}
    if invented:
        return dict(invented, jsonrpc='2.0', id=call.get('id'))
    key = json.dumps([call['method'], call.get('params')], sort_keys=True)
    if how == 'stale' and key in old:
        return dict(old[key], id=call.get('id'))
    given = ask(json.dumps(call).encode())
    old[key] = given
    if how == 'slow' and call['method'] == 'tx.list':
        hold()
    return change(how, call, given)


class Relay(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        body = self.rfile.read(int(self.headers['Content-Length']))
        if mode() == 'lose' and b'tx.submit' in body:
            return
        text = json.dumps(answer(json.loads(body))).encode()
        self.send_response(200)
        self.send_header('Content-Type', 'application/json')
        self.send_header('Content-Length', str(len(text)))
        self.end_headers()
        self.wfile.write(text)

    def date_time_string(self, timestamp=None):
        hours = {'ahead': 1, 'future': 3}.get(mode(), 0)
        return super().date_time_string(time.time() + 3600 * hours)

    def log_message(self, *_):
        pass


server = http.server.ThreadingHTTPServer(('127.0.0.1', 0), Relay)
with open(file, 'w') as f:
    f.write('127.0.0.1:%d' % server.server_port)
server.serve_forever()
