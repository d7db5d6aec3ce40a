# SPDX-License-Identifier: Apache-2.0
"""Run it with `pytest`, or with `python3 -m unittest discover tests`."""

import unittest

from chain import Chain, ChainError


class CounterTest(unittest.TestCase):
    def test_anyone_can_add_a_number(self) -> None:
        with Chain() as chain:
            counter = chain.deploy()

            self.assertEqual(chain.call(counter, "add", 5), 5)
            chain.call(counter, "add", -2, as_="bob")
            with self.assertRaises(ChainError) as failure:
                chain.call(counter, "add", "many")
            self.assertEqual(failure.exception.name, "TypeError")
            chain.wait("1h")
            self.assertEqual(chain.query(counter, "get"), 3)
            self.assertEqual(chain.events(), [])
