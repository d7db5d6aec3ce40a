# SPDX-License-Identifier: Apache-2.0
VT_PLUGIN([signature], [passkey], [yes], [WebAuthn signatures on P-256 through OpenSSL])
