# SPDX-License-Identifier: Apache-2.0
from .records import Sample, State

__all__ = ["Sample", "State"]
