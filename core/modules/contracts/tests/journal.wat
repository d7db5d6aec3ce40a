;; SPDX-License-Identifier: Apache-2.0
;;
;; add(n) stores n, scans the storage, and sets a timer for add(7) unless n
;; starts with 7. The storage is named like the method, so the input needs only
;; a value at its end to become the request.
(module
  (import "vt" "request" (func $request (param i32 i32 i32) (result i32)))
  (import "vt" "answer" (func $answer (param i32)))
  (memory (export "memory") 1)
  (data (i32.const 0) "[]")
  (data (i32.const 16) "[\"add\",[],null,9]")
  (data (i32.const 48) "[0,[\"add\",7],900000]")
  (func $must (param i32 i32 i32)
    (if (i32.lt_s (call $request (local.get 0) (local.get 1) (local.get 2)) (i32.const 0))
      (then unreachable)))
  (func (export "vt_call") (local $length i32)
    (local.set $length (call $request (i32.const 0) (i32.const 0) (i32.const 2)))
    (call $answer (i32.const 128))
    (i32.store offset=127 (local.get $length) (i32.const 0x5d312c)) ;; ",1]"
    (call $must (i32.const 4) (i32.const 128) (i32.add (local.get $length) (i32.const 2)))
    (call $must (i32.const 5) (i32.const 16) (i32.const 17))
    (if (i32.ne (i32.load8_u (i32.const 135)) (i32.const 0x37))
      (then (call $must (i32.const 12) (i32.const 48) (i32.const 20))))))
