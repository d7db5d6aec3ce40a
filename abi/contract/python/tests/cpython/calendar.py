# SPDX-License-Identifier: Apache-2.0
"""This hides a module that the runtime has imported already."""
NAME = "own"
