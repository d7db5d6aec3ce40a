;; SPDX-License-Identifier: Apache-2.0
;;
;; Gas and stack limits are consensus rules. Each figure is the sum of the
;; prices in opcodes.h, as the comment beside it shows.

(module
  (memory 1)
  (table 1 funcref)
  (elem (i32.const 0) $twice)
  (data (i32.const 0) "12345678")
  (global $depth (export "depth") (mut i32) (i32.const 0))
  (func $twice (param i32) (result i32) (i32.add (local.get 0) (local.get 0)))
  (func (export "count") (param i32)
    (loop (br_if 0 (local.tee 0 (i32.sub (local.get 0) (i32.const 1))))))
  (func (export "choose") (param i32) (result i32)
    (if (result i32) (local.get 0)
      (then (i32.const 1))
      (else (i32.div_u (i32.const 6) (i32.const 3)))))
  (func (export "switch") (param i32)
    (block (block (br_table 0 1 (local.get 0))) (drop (i32.const 0))))
  (func (export "calls") (result i32) (local i64 i64 i64 i64 i64 i64 i64 i64)
    (call_indirect (param i32) (result i32) (call $twice (i32.const 1)) (i32.const 0)))
  (func (export "fill") (param i32) (memory.fill (i32.const 0) (i32.const 0) (local.get 0)))
  (func (export "grow") (param i32) (result i32) (memory.grow (local.get 0)))
  (func (export "grow_table") (param i32) (result i32) (table.grow 0 (ref.null func) (local.get 0)))
  (func (export "late_trap") (block (br 0)) (unreachable))

  (func (export "spin") (loop (br 0)))
  (func (export "spin_table") (loop (br_table 0 0 (i32.const 1))))
  (func (export "spin_value") (i32.const 0) (loop (param i32) (i32.const 1) (br 0)))
  (func (export "spin_skip") (loop (block (br_if 0 (i32.const 1)) (drop (memory.size))) (br 0)))
  (func (export "hoard") (loop (br_if 0 (i32.ne (memory.grow (i32.const 1)) (i32.const -1)))))
  (func $deeper (global.set $depth (i32.add (global.get $depth) (i32.const 1))))
  (func $recurse (export "recurse") (call $deeper) (call $recurse))
  (func $tree (export "tree") (param i32)
    (if (local.get 0) (then
      (call $tree (i32.sub (local.get 0) (i32.const 1)))
      (call $tree (i32.sub (local.get 0) (i32.const 1)))))))
(assert_gas 3974) ;; page 1024, entry 2, element segment 16 + 2, data segment 16 + 2, block 2912
(snapshot)

(invoke "count" (i32.const 10))
(assert_gas 70) ;; 10 x (get 1, const 1, sub 1, tee 1, br_if 3)
(assert_return (invoke "choose" (i32.const 1)) (i32.const 1))
(assert_gas 6) ;; get 1, if 3, const 1, else 1
(assert_return (invoke "choose" (i32.const 0)) (i32.const 2))
(assert_gas 14) ;; get 1, if 3, const 1, const 1, div 8
(invoke "switch" (i32.const 0))
(assert_gas 11) ;; get 1, br_table 8, const 1, drop 1
(invoke "switch" (i32.const 5))
(assert_gas 9)
(assert_return (invoke "calls") (i32.const 4))
(assert_gas 46) ;; locals 2, const 1, call 12 + 2, const 1, call_indirect 20 + 2, 2 x 3
(invoke "fill" (i32.const 4000))
(assert_gas 3931) ;; operands 3, fill 16 + 1000, block 2816 + 96
(assert_return (invoke "grow" (i32.const 2)) (i32.const 1))
(assert_gas 2061) ;; get 1, grow 12 + 2 x 1024
(assert_return (invoke "grow" (i32.const 65536)) (i32.const -1))
(assert_gas 13)
(assert_return (invoke "grow_table" (i32.const 100)) (i32.const 1))
(assert_gas 220) ;; operands 2, grow 16 + 100 x 2, the first change of 1 entry 2
(assert_return (invoke "grow_table" (i32.const 65536)) (i32.const -1))

;; A call runs out of gas exactly when it costs more than it has.
(gas 70)
(assert_return (invoke "count" (i32.const 10)))
(gas 69)
(assert_trap (invoke "count" (i32.const 10)) "out of gas")
(assert_gas 69)
(gas 46)
(assert_return (invoke "calls") (i32.const 4))
(gas 45)
(assert_trap (invoke "calls") "out of gas")
(gas 1018)
(assert_trap (invoke "fill" (i32.const 4000)) "out of gas")

;; Gas is not tested at forward branches, and a trap consumes all of it.
(gas 1)
(assert_trap (invoke "late_trap") "unreachable")
(assert_gas 1)

;; Bombs.
(gas 1000000)
(assert_trap (invoke "spin") "out of gas")
(assert_trap (invoke "spin_table") "out of gas")
(assert_trap (invoke "spin_value") "out of gas")
(assert_trap (invoke "spin_skip") "out of gas")
(assert_trap (invoke "tree" (i32.const 64)) "out of gas")
(assert_trap (invoke "fill" (i32.const -1)) "out of gas")
(gas 500000)
(assert_trap (invoke "hoard") "out of gas")
(gas 1000000)
(reset)
(assert_return (invoke "grow" (i32.const 0)) (i32.const 1))
(assert_return (invoke "grow_table" (i32.const 0)) (i32.const 1))
(assert_exhaustion (invoke "recurse") "call stack exhausted")
(assert_gas 1000000)
(assert_return (get "depth") (i32.const 8191)) ;; $deeper is the 8192nd frame

(gas 1023)
(assert_trap (module (memory 1)) "out of gas")
(assert_trap (module (func (loop (br 0))) (start 0)) "out of gas")
(assert_trap (module (memory 65536)) "module exceeds a limit")

;; The model of the cache.
(gas 1000000)
(module
  (memory 16)
  (data "") (data "") (data "") (data "")
  (table 100 funcref)
  (func (export "load") (param i32) (drop (i32.load (local.get 0))))
  (func (export "store") (param i32) (i32.store (local.get 0) (i32.const -1)))
  (func (export "byte") (param i32) (result i32) (i32.load8_u (local.get 0)))
  (func (export "copy") (param i32 i32 i32)
    (memory.copy (local.get 0) (local.get 1) (local.get 2)))
  (func (export "row")
    (i32.store (i32.const 0) (i32.const 1))
    (i32.store (i32.const 4096) (i32.const 1))
    (unreachable))
  (func (export "set") (table.set 0 (i32.const 0) (ref.null func)))
  (func (export "drop") (data.drop 0)))
(snapshot)
(invoke "load" (i32.const 0))
(assert_gas 2919) ;; get 1, load 5, drop 1, block 2816, miss 96
(invoke "store" (i32.const 4092))
(assert_gas 5) ;; the block is hot
(invoke "store" (i32.const 4093))
(assert_gas 2917) ;; the last byte counts
(invoke "copy" (i32.const 8192) (i32.const 8192) (i32.const 516096))
(assert_gas 495955) ;; operands 3, copy 16 + 129024, 126 blocks x 2912
(invoke "load" (i32.const 0))
(assert_gas 7) ;; 128 blocks are hot
(invoke "load" (i32.const 524288))
(assert_gas 2919)
(invoke "store" (i32.const 4092))
(assert_gas 101) ;; it was the oldest, but it has been used
(assert_trap (invoke "load" (i32.const 1048573)) "out of bounds memory access")
(invoke "load" (i32.const 1048572))
(assert_trap (invoke "load" (i32.const 1048573)) "out of bounds memory access")
(invoke "set")
(assert_gas 216) ;; operands 2, set 12 + 2, the first change of 100 entries 200
(invoke "set")
(assert_gas 16)
(invoke "drop")
(assert_gas 13) ;; drop 12, the first drop among 4 segments 1
(invoke "drop")
(assert_gas 12)

;; A reset makes all blocks new again, and undoes a store that began in a card
;; which is not marked.
(reset)
(invoke "store" (i32.const 4093))
(assert_gas 5733) ;; operands 2, store 3, miss 96, the block and the one below
(invoke "load" (i32.const 0))
(assert_gas 103) ;; the one below is paid for, but not hot
(reset)
(assert_return (invoke "byte" (i32.const 4093)) (i32.const 0))
(assert_gas 2918)

;; Misses alone cannot go beyond the limit, even where gas is not tested.
(reset)
(gas 5823)
(assert_trap (invoke "row") "out of gas")
(reset)
(gas 5824)
(assert_trap (invoke "row") "unreachable")
