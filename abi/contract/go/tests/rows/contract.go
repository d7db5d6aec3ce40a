// SPDX-License-Identifier: Apache-2.0

// Package rows changes stored values in place, for rows.test.
package rows

import (
	"math/big"
	"slices"
	"strings"

	"vtchain/vt"
)

var errRefused = vt.NewError("Refused")

type Seat struct {
	Number int
	Guest  string
}

type Limits struct{ Daily int }

type Account struct {
	Balance int
	Limits  *Limits
	Marks   []int
	Parent  *Account
}

type Holding struct {
	ID    int
	Asset vt.Asset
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
	accounts vt.Map[int, *Account]
	pools    vt.Map[vt.Asset, int]
	holdings vt.Map[Holding, *Limits]
	queue    vt.Cell[[]*Seat]
	bench    vt.Cell[[]Seat]
	claims   vt.Cell[[]Holding]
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

// SwapAndSet stores the first seat as the held object, or as a copy.
func (r *Rows) SwapAndSet(a, b int, copies bool) {
	x, y := r.seats.Get(a), r.seats.Get(b)
	if copies {
		x = &Seat{x.Number, x.Guest}
	}
	x.Number, y.Number = y.Number, x.Number
	r.seats.Set(a, x)
	r.seats.Set(b, y)
}

// Clash recovers from a duplicate while another seat has a pending change.
func (r *Rows) Clash() bool {
	x, y := r.seats.Get(1), r.seats.Get(2)
	x.Number, y.Number = 30, 21
	err := r.seats.TrySet(1, x)
	x.Number = 11
	return err != nil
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

// Pay moves money between accounts that may share memory, after a call back has
// changed the second.
func (r *Rows) Pay(shared string) error {
	a := &Account{Balance: 100, Limits: &Limits{1}, Marks: []int{1, 2}}
	b := &Account{Balance: 100, Limits: &Limits{2}, Marks: []int{2}}
	limits := b.Limits
	if shared == "parts" {
		b.Limits, b.Marks = a.Limits, a.Marks[1:]
	} else if shared == "row" {
		a.Parent = b
	}
	r.accounts.Set(1, a)
	r.accounts.Set(2, b)
	err := vt.Call(vt.Current().Self, "relimit")
	a.Balance -= 30
	b.Balance += 30
	limits.Daily += 2
	return err
}

//vt:reentrant
func (r *Rows) Relimit() {
	account := r.accounts.Get(2)
	account.Limits, account.Marks = &Limits{50}, []int{60}
}

//vt:view
func (r *Rows) Statement(id int) (numbers []int) {
	for a := r.accounts.Get(id); a != nil; a = a.Parent {
		numbers = append(append(numbers, a.Balance, a.Limits.Daily), a.Marks...)
	}
	return numbers
}

// Book holds a guest's seat in a list, and assigns its number after a call back.
func (r *Rows) Book(guests string, change string, byValue bool, number int) string {
	queue, bench := []*Seat{}, []Seat{}
	for _, guest := range guests {
		queue, bench = append(queue, &Seat{0, string(guest)}), append(bench, Seat{0, string(guest)})
	}
	seat := queue[0]
	if byValue {
		seat = &bench[0]
		r.bench.Set(bench)
	} else {
		r.queue.Set(queue)
	}
	if err := vt.Call(vt.Current().Self, "rearrange", change, byValue); err != nil { // fails: stale
		panic(err)
	}
	seat.Number = number
	return seat.Guest
}

// Note holds a slice of numbers while a call back changes it.
func (r *Rows) Note(change string) (int, error) {
	log := r.log.Get()
	err := vt.Call(vt.Current().Self, "rearrangeLog", change)
	return log[0], err
}

//vt:reentrant
func (r *Rows) RearrangeLog(change string) {
	rearrange(r.log.Entry(), change, 9, func(n *int) { *n++ })
	if change == "edit+delete" {
		r.log.Delete()
	}
}

// Claim stores an item that the node spells in another way.
func (r *Rows) Claim() (int, error) {
	r.AddClaim()
	err := vt.Call(vt.Current().Self, "addClaim")
	return len(r.claims.Get()), err
}

//vt:reentrant
func (r *Rows) AddClaim() { r.claims.Set(append(r.claims.Get(), Holding{})) }

//vt:reentrant
func (r *Rows) Rearrange(change string, byValue bool) {
	if byValue {
		rearrange(r.bench.Entry(), change, Seat{0, "n"}, func(seat *Seat) { seat.Number++ })
	} else {
		rearrange(r.queue.Entry(), change, &Seat{0, "n"}, func(seat **Seat) { (*seat).Number++ })
	}
}

func rearrange[T any](list *[]T, change string, added T, edit func(*T)) {
	for step := range strings.SplitSeq(change, "+") {
		switch step {
		case "shift":
			*list = (*list)[1:]
		case "reverse":
			slices.Reverse(*list)
		case "push":
			*list = append(*list, added)
		case "edit":
			edit(&(*list)[0])
		}
	}
}

//vt:view
func (r *Rows) Queue() (text string) {
	for _, seat := range r.queue.Get() {
		text += seat.Guest + string(rune('0'+seat.Number))
	}
	return text
}

// Spell reports for pairs of spellings whether they give one object.
func (r *Rows) Spell() (same []bool) {
	zeros := vt.Asset(strings.Repeat("0", 62))
	for _, pair := range [][2]vt.Asset{
		{"", vt.TokenAsset()}, {vt.TokenAsset(), "00" + zeros}, {"01" + zeros, vt.GasAsset()},
		{"AB" + zeros, "ab" + zeros}, {"", "01" + zeros},
	} {
		r.pools.Set(pair[0], 1)
		r.holdings.Set(Holding{1, pair[0]}, &Limits{})
		same = append(same, r.pools.Entry(pair[0]) == r.pools.Entry(pair[1]) &&
			r.holdings.Get(Holding{1, pair[0]}) == r.holdings.Get(Holding{1, pair[1]}))
	}
	return same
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
