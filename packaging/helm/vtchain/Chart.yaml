# SPDX-License-Identifier: Apache-2.0
apiVersion: v2
name: vtchain
description: One organisation's nodes of a VTChain network
type: application
version: 0.4.0
appVersion: "0.4.0"
kubeVersion: ">=1.25.0-0"
