# SPDX-License-Identifier: Apache-2.0
VT_PLUGIN([signature], [p256], [yes], [ECDSA signatures on P-256 through OpenSSL])
