# SPDX-License-Identifier: Apache-2.0
"""A sign-in token is a signed envelope for a chain id that no chain has."""
import math
import re
import time
from datetime import timedelta

from .errors import InputError
from .key import AnySigner
from .transaction import Envelope, RequestId, encode_envelope
from .wire import sized, tagged_hash


def sign_in(signer: AnySigner, audience: str,
            lifetime: float | timedelta = 3600) -> str:
    """Returns a bearer token for the signer's account, without asking a node.

    `audience` is an origin that the node lists in `[api] sign_in`. The lifetime is in
    seconds.
    """
    if not re.fullmatch(r"https?://[a-z0-9.:_\[\]-]+", audience):
        raise InputError("the audience must be an origin in lower case and without a "
                         "path, such as https://apps.example")
    seconds = lifetime.total_seconds() if isinstance(lifetime, timedelta) else lifetime
    if not 0 < seconds < math.inf:
        raise InputError("`lifetime` must be a positive number of seconds, or a "
                         "timedelta")
    chain_id = tagged_hash("VTC/sign-in/1", audience.encode()).hex()
    now_ms = int(time.time() * 1000)
    request = RequestId.random(now_ms + int(seconds * 1000))
    # The gas limit holds the time of issue, by which a node ends a sign-in.
    envelope = Envelope(chain_id, 0, 0, now_ms, 0, request)
    body = encode_envelope(signer, 0, audience.encode(), envelope)
    return "vts_" + (body + sized(signer.sign(tagged_hash("VTC/tx/1", body)))).hex()
