# SPDX-License-Identifier: Apache-2.0
#
# Declared commands that belong to no module. docs/modules.md has the format.
peers: {call: peer.list, print: vt_cli_print_peers, chain: none, help: list the peers of a node}
chain status:
  call: chain.status
  print: vt_cli_print_chain
  help: show heights, roots and counters of a chain
  chain: argument
  chain_name: NAME
  example: main
chain directory:
  call: chain.directory
  help: list the nodes that serve a chain, with their addresses
  details: Each node announces itself every few minutes and signs the announcement with its certificate.
  chain: argument
  chain_name: NAME
  columns: {NODE: name, ORGANISATION: organisation, ADDRESS: address, DOES: roles, FROM: first_height}
  right: [first_height]
  empty: "nobody says that it serves the chain: set [api] public on its nodes"
  example: main
settlement list:
  call: settlement.list
  help: show which blocks external ledgers have recorded
  details: >-
    Shows each adapter in [settlements] of the node's INI, with the last block that its ledger has permanently
    recorded and any error.
  chain: none
  columns: {NAME: name, CHAIN: chain, PLUGIN: plugin, BLOCK: settled.height, REFERENCE: settled.reference,
    TROUBLE: trouble}
  right: [settled.height]
  empty: "no settlements: see [settlements] of the node's INI"
