// SPDX-License-Identifier: Apache-2.0

// Package rows changes stored values in place, for rows.test.
package rows

import (
	"math/big"
	"strings"

	"vtchain/vt"
)

var errRefused = vt.NewError("Refused")

type Seat struct {
	Number int
	Guest  string
}

//vt:contract
type Rows struct {
	seats    vt.Map[int, *Seat]
	byNumber vt.Index[int, *Seat] `vt:"unique,seats,Number"`
	counts   vt.Map[int, int]
	byCount  vt.Index[int, int] `vt:"index,counts"`
	funds    vt.Map[int, *big.Int]
	total    vt.Cell[int]
	log      vt.Cell[[]int]
}

func (r *Rows) Init() {
	for id := 1; id <= 3; id++ {
		r.seats.Set(id, &Seat{Number: 10 * id, Guest: `"`})
		r.counts.Set(id, id)
	}
	r.total.Set(0)
	r.log.Set([]int{0})
}

func (r *Rows) Renumber(id, number int, fails bool) error {
	r.seats.Get(id).Number = number
	if fails {
		return errRefused
	}
	return nil
}

func (r *Rows) RenumberAndSet(id, number int) {
	seat := r.seats.Get(id)
	seat.Number = number
	r.seats.Set(id, seat)
}

func (r *Rows) Swap(a, b int) {
	x, y := r.seats.Get(a), r.seats.Get(b)
	x.Number, y.Number = y.Number, x.Number
}

// Replace gives a new seat the number that another has just given up.
func (r *Rows) Replace(old, id int) {
	seat := r.seats.Get(old)
	seat.Number++
	r.seats.Set(id, &Seat{Number: seat.Number - 1})
}

// Skip moves the second seat to the end while the loop is at the first.
func (r *Rows) Skip() (ids []int) {
	for id := range r.byNumber.Select(9).All() {
		if ids = append(ids, id); id == 1 {
			r.seats.Get(2).Number = 99
		}
	}
	return ids
}

func (r *Rows) Count(id, n int) int {
	*r.counts.Entry(id) += n
	*r.total.Entry() += n
	r.log.Get()[0] = n
	largest, _, _ := r.byCount.Select(1).Reverse().First()
	return largest
}

func (r *Rows) SetNil() {
	r.seats.Set(1, nil) // fails: nil
}

//vt:view
func (r *Rows) Preview(number int) { r.seats.Get(1).Number = number } // fails: view

// Lend changes a seat before and after another contract calls back.
func (r *Rows) Lend(other vt.Address, fails bool) (string, error) {
	seat := r.seats.Get(1)
	seat.Guest = "a"
	err := vt.Call(other, "bounce", fails)
	seat.Guest += "c"
	if fails {
		err = nil
	}
	return seat.Guest, err
}

func (r *Rows) Bounce(fails bool) error {
	if err := vt.Call(vt.Caller(), "sign"); err != nil || !fails {
		return err
	}
	return errRefused
}

//vt:reentrant
func (r *Rows) Sign() {
	r.seats.Get(1).Guest += "b"
	r.funds.Set(1, big.NewInt(5))
}

// Share stores one number under two keys, of which a call back replaces one.
func (r *Rows) Share(other vt.Address) error {
	zero := new(big.Int)
	r.funds.Set(1, zero)
	r.funds.Set(2, zero)
	return vt.Call(other, "bounce", false)
}

func (r *Rows) Later() error {
	_, err := vt.Schedule(vt.Current().TimeMs+1000, 5_000_000, "sign")
	return err
}

func (r *Rows) Fill(first, count, size int) {
	for id := first; id < first+count; id++ {
		r.seats.Set(id, &Seat{id, strings.Repeat("x", size)})
	}
}

//vt:view
func (r *Rows) Size() (size int) {
	for _, seat := range r.seats.Scan(vt.Range[int]{Limit: 9999}) {
		size += len(seat.Guest)
	}
	return size
}
