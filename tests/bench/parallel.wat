;; SPDX-License-Identifier: Apache-2.0
;;
;; work(key, 1000000 + steps) takes so many steps of a random generator, and
;; stores a number that depends on the result under the key. The arguments have
;; three and seven digits, as in ["work",100,1000500].
(module
  (import "vt" "request" (func $request (param i32 i32 i32) (result i32)))
  (import "vt" "answer" (func $answer (param i32)))
  (memory (export "memory") 1)
  (data (i32.const 0) "[]")
  (func (export "vt_call") (local $at i32) (local $steps i32) (local $x i32)
    (drop (call $request (i32.const 0) (i32.const 0) (i32.const 2)))
    (call $answer (i32.const 100))
    (local.set $at (i32.const 113))
    (loop $digit
      (local.set $steps (i32.add (i32.mul (local.get $steps) (i32.const 10))
        (i32.sub (i32.load8_u (local.get $at)) (i32.const 48))))
      (local.set $at (i32.add (local.get $at) (i32.const 1)))
      (br_if $digit (i32.lt_u (local.get $at) (i32.const 119))))
    (loop $step
      (local.set $x (i32.add (i32.mul (local.get $x) (i32.const 1664525)) (i32.const 1013904223)))
      (local.set $x (i32.xor (local.get $x) (i32.shr_u (local.get $x) (i32.const 15))))
      (local.set $steps (i32.sub (local.get $steps) (i32.const 1)))
      (br_if $step (i32.gt_s (local.get $steps) (i32.const 0))))
    ;; The storage is named like the method, so the input is also the request.
    (i32.store8 (i32.const 112) (i32.add (i32.const 49) (i32.shr_u (local.get $x) (i32.const 29))))
    (if (i32.lt_s (call $request (i32.const 4) (i32.const 100) (i32.const 20)) (i32.const 0))
      (then unreachable))))
