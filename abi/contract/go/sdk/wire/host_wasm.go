// SPDX-License-Identifier: Apache-2.0

package wire

//go:wasmimport vt request
//go:noescape
func hostRequest(operation int32, text *byte, length int32) int32

//go:wasmimport vt answer
//go:noescape
func hostAnswer(out *byte)

//go:wasmexport vt_call
func hostCall() { run() }
