;; SPDX-License-Identifier: Apache-2.0
;;
;; The contract of check_plugin.c. The first letter of its input selects a
;; function from the table.
(module
  (import "vt" "request" (func $request (param i32 i32 i32) (result i32)))
  (import "vt" "answer" (func $answer (param i32)))
  (import "wasi_snapshot_preview1" "fd_write"
    (func $fd_write (param i32 i32 i32 i32) (result i32)))
  (import "wasi_snapshot_preview1" "proc_exit" (func $proc_exit (param i32)))
  (import "wasi_snapshot_preview1" "clock_time_get"
    (func $clock_time_get (param i32 i64 i32) (result i32)))
  (import "wasi_snapshot_preview1" "random_get"
    (func $random_get (param i32 i32) (result i32)))
  (memory 1)
  ;; The input is at 0, and the output at 100.
  (data (i32.const 200) "debug\0apanic:\0a\09caf\c3\a9\0a")
  (data (i32.const 240) "\c8\00\00\00\06\00\00\00\ce\00\00\00\0e\00\00\00")
  (global $letter (mut i32) (i32.const 0))
  (global $size (mut i32) (i32.const 0))
  (table funcref (elem $nothing $echo $fail $count $spin $recurse $hoard $panic
    $exit $wild_request $wild_answer $error $nest $world))

  (func (export "_initialize")
    (global.set $letter (i32.const 65))
    (i32.store8 (i32.const 101) (i32.const 97)))
  (func (export "vt_call")
    (global.set $size (call $request (i32.const 0) (i32.const 0) (i32.const 0)))
    (call $answer (i32.const 0))
    (call_indirect (i32.sub (i32.load8_u (i32.const 0)) (i32.const 97))))
  (func $return (param i32 i32)
    (drop (call $request (i32.const 1) (local.get 0) (local.get 1)))
    (unreachable))
  (func $return_digit (param i32)
    (i32.store8 (i32.const 100) (i32.add (local.get 0) (i32.const 48)))
    (call $return (i32.const 100) (i32.const 1)))
  (func $print (param i32 i32)
    (drop (call $fd_write (local.get 0) (local.get 1) (i32.const 1) (i32.const 300))))

  (func $nothing)
  (func $echo (call $return (i32.const 0) (global.get $size)))
  (func $fail (drop (call $request (i32.const 2) (i32.const 0) (global.get $size))))
  ;; It changes a global, the memory and its size, and shows all three.
  (func $count
    (global.set $letter (i32.add (global.get $letter) (i32.const 1)))
    (i32.store8 (i32.const 100) (global.get $letter))
    (i32.store8 (i32.const 101) (i32.add (i32.load8_u (i32.const 101)) (i32.const 1)))
    (i32.store8 (i32.const 102) (i32.add (memory.grow (i32.const 1)) (i32.const 48)))
    (call $return (i32.const 100) (i32.const 3)))
  (func $spin (loop (br 0)))
  (func $recurse (call $recurse))
  (func $hoard (local $at i32)
    (loop
      (local.set $at (i32.shl (memory.grow (i32.const 1)) (i32.const 16)))
      (memory.fill (local.get $at) (i32.const 1) (i32.const 65536))
      (br 0)))
  (func $panic
    (call $print (i32.const 1) (i32.const 240))
    (call $print (i32.const 2) (i32.const 248))
    (call $print (i32.const 1) (i32.const 240))
    (unreachable))
  (func $exit
    (call $print (i32.const 1) (i32.const 240))
    (call $proc_exit (i32.const 2)))
  (func $wild_request
    (drop (call $request (i32.const 3) (i32.const 65535) (i32.const -1))))
  (func $wild_answer (call $answer (i32.const 65536)))
  (func $error
    (call $return_digit
      (i32.sub (i32.const 0) (call $request (i32.const 99) (i32.const 200) (i32.const 5)))))
  ;; From deep in the stack, it calls itself with one letter less. Each call
  ;; then appends the letter that it had stored before.
  (func $nest (call $descend (i32.const 8000)))
  (func $descend (param $depth i32) (local $length i32)
    (if (local.get $depth)
      (then (call $descend (i32.sub (local.get $depth) (i32.const 1))) (unreachable)))
    (global.set $letter (i32.add (global.get $letter) (global.get $size)))
    (local.set $length
      (call $request (i32.const 10) (i32.const 1) (i32.sub (global.get $size) (i32.const 1))))
    (call $answer (i32.const 100))
    (i32.store8 offset=100 (local.get $length) (global.get $letter))
    (call $return (i32.const 100) (i32.add (local.get $length) (i32.const 1))))
  (func $world
    (drop (call $clock_time_get (i32.const 0) (i64.const 0) (i32.const 300)))
    (drop (call $random_get (i32.const 308) (i32.const 2)))
    (call $return_digit
      (i32.add (i64.eq (i64.load (i32.const 300)) (i64.const 1234000000))
               (i32.eq (i32.load (i32.const 308)) (i32.const 0xd83b))))))
