# SPDX-License-Identifier: Apache-2.0
#
# The modules that a build may leave out. A node without one recognises its
# transactions and state by these numbers, so an entry stays when its folder is
# deleted. The build checks each entry against the module's schema. `code` is
# the error with which a node refuses the module's transactions.
#
# Each comes after those that it uses. Append only: the order of their end_block
# hooks is a consensus rule.
hosting:
  code: 1000
  since: 2
  ledger: application
  kinds: [40, 41, 42, 43, 44, 45, 46, 47]
  tags: {asset: [6, 7], application: [3, 4, 202, 228], log: [56, 57, 142, 143]}
applications:
  code: 1001
  since: 2
  ledger: application
  kinds: [48, 49, 50, 134, 222]
  tags: {asset: [246], application: [5, 6, 7, 8, 203, 204, 247]}
rates:
  code: 1002
  since: 2
  kinds: [52, 53]
  tags: {log: [60, 61, 62]}
exchange:
  code: 1003
  since: 2
  kinds: [54, 55, 56, 113]
  callable: [order, order_cancel, pay]
  tags: {asset: [8], log: [63, 64, 65, 66, 102, 145, 160, 161, 162, 163, 212]}
custody:
  code: 1004
  since: 2
  kinds: [57, 58, 59, 60, 61, 62, 63, 64, 65, 66, 67, 68, 69, 70, 71, 72, 73, 74, 75, 76, 170, 171, 172, 173, 174, 175, 176, 177, 178, 179, 180, 181, 182, 183, 221]
  tags: {log: [67, 68, 69, 70, 71, 72, 73, 74, 75, 76, 77, 78, 79, 80, 81, 82, 83, 84, 85, 86, 87, 88, 89, 90, 91, 92, 93, 94, 95, 96, 97, 157, 244, 245]}
invoices:
  code: 1005
  since: 2
  kinds: [80, 81, 82]
  tags: {log: [100, 101]}
checkout:
  code: 1006
  since: 3
  kinds: [185, 186, 187, 188, 189]
  tags: {log: [180, 181, 182, 183, 184, 185]}
evm:
  code: 1007
  since: 3
  ledger: contract
  kinds: [200, 201, 202]
  tags: {contract: [220, 221, 222, 223, 224, 225, 226]}
