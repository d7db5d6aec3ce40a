# SPDX-License-Identifier: Apache-2.0
"""Smoke"""
from harness import Chain, Network
from outside import bitcoin_family

with Chain() as chain:
    node = bitcoin_family()
    network = Network(chain, node)
    network.add_asset("LTC", 8, minimum="0.001", fee="0.0005")
    node.deposit(chain.run("settlement", "deposit", "LTC", key="bob"), "2")
    network.mine_until("the credit", lambda: chain.balance("bob", "LTC") == 2)
    w = chain.withdraw("bob", "0.5", "LTC", node.call("getnewaddress"))
    network.mine_until("paid", lambda: w()["state"] == "paid")
    print(w(), network.check_reserves("LTC"), chain.findings(), network.log("op1"))
