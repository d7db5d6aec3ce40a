// SPDX-License-Identifier: Apache-2.0

//go:build !wasm

package wire

// Editors and `go vet` compile contracts for the developer's machine.
const noChain = "a contract runs only on a chain or in `vtchain contract test`"

func hostRequest(int32, *byte, int32) int32 { panic(noChain) }

func hostAnswer(*byte) { panic(noChain) }
