// SPDX-License-Identifier: Apache-2.0

// Package everything uses every type and operation, for everything.test of the
// C SDK.
package everything

import (
	"errors"

	"contract/sample"
	"vtchain/vt"
)

var errRefused = vt.NewError("Refused")

//vt:contract
type Everything struct {
	kept    vt.Cell[sample.Sample]
	squares vt.Map[square, int]
	tickSum vt.Cell[int64]
}

type square struct {
	state sample.State
	name  string
	index int32
}

type Part struct {
	SomeText string
	Extra    *int64
}

type Payment struct {
	Asset  vt.Asset
	Amount vt.Amount
}

type Facts struct {
	Contract vt.Address
	Owner    *vt.Address
	Caller   vt.Address
	TimeMs   int64
	HasChain bool
}

type Paid struct {
	from    vt.Address
	payment Payment
}

type Ticked struct{}

//vt:view
func (Everything) Echo(sample sample.Sample) sample.Sample { return sample }

func (e *Everything) Keep(sample *sample.Sample) {
	if sample == nil {
		e.kept.Delete()
	} else {
		e.kept.Set(*sample)
	}
}

//vt:view
func (e *Everything) Load() *sample.Sample {
	if value, ok := e.kept.Lookup(); ok {
		return &value
	}
	return nil
}

func (e *Everything) Fill(state sample.State, name string, count int32) {
	for i := range count {
		e.squares.Set(square{state, name, i}, int(i*i)) // fails: key
	}
}

//vt:view
func (e *Everything) Page(state sample.State, name string, after *int32, limit int32) (values []int) {
	r := vt.Range[square]{Limit: int(limit), Prefix: square{state: state, name: name}, Parts: 2}
	if after != nil {
		r.After = &square{state, name, *after}
	}
	for _, value := range e.squares.Scan(r) {
		values = append(values, value)
	}
	return values
}

func (e *Everything) Drain(state sample.State) (sum int) {
	for key := range e.squares.Scan(vt.Range[square]{Limit: 1000, Prefix: square{state: state}, Parts: 1}) {
		sum += e.squares.Get(key)
		e.squares.Delete(key)
	}
	return sum
}

//vt:view
func (e *Everything) Facts() Facts {
	now := vt.Current()
	return Facts{now.Self, &now.Owner, vt.Caller(), now.TimeMs, now.Height > 0 && now.Chain != ""}
}

//vt:payable
func (e *Everything) Deposit() Payment {
	now := vt.Current()
	payment := Payment{now.Asset, now.Amount}
	vt.Emit(Paid{vt.Caller(), payment})
	return payment
}

//vt:view
func (e *Everything) Holds(who vt.Address, asset *vt.Asset) vt.Amount {
	if asset == nil {
		return vt.Balance(who, vt.TokenAsset())
	}
	return vt.Balance(who, *asset)
}

func (e *Everything) Pay(to vt.Address, amount vt.Amount) error {
	return vt.Transfer(to, amount, vt.TokenAsset()) // fails: pay
}

func (e *Everything) Relay(to vt.Address, amount vt.Amount, asset vt.Asset) (Payment, error) {
	return vt.CallWith[Payment](vt.CallOptions{To: to, Amount: amount, Asset: asset}, "deposit")
}

func (e *Everything) Misbehave(how string) error {
	var few [2]int
	e.tickSum.Set(99)
	switch how {
	case "named":
		return errors.Join(errRefused.With("no")) // fails: named
	case "panic":
		few[len(how)] = 1 // fails: panic
	case "loop":
		for {
		}
	}
	return nil
}

func (e *Everything) Attempt(to vt.Address, how string) string {
	_, err := vt.CallWith[vt.Nothing](vt.CallOptions{To: to, Gas: 5_000_000}, "misbehave", how)
	var named *vt.Error
	switch {
	case errors.Is(err, errRefused):
		return "Refused"
	case errors.As(err, &named):
		return named.Name()
	}
	return "fine"
}

//vt:view
func (e *Everything) Narrow(to vt.Address, sample sample.Sample) (Part, error) {
	return vt.CallFor[Part](to, "echo", sample)
}

//vt:view
func (e *Everything) Misread(to vt.Address) (int64, error) {
	return vt.CallFor[int64](to, "facts") // fails: misread
}

//vt:view
//vt:reentrant
func (e *Everything) Ticks() int64 { return e.tickSum.Get() }

//vt:view
func (e *Everything) TicksOf(to vt.Address) (int64, error) { return vt.CallFor[int64](to, "ticks") }

//vt:internal
func (e *Everything) Tick(n int64) {
	e.tickSum.Set(e.Ticks() + n)
	vt.Emit(Ticked{})
}

func (e *Everything) Later(n int64, cancel bool) error {
	timer, err := vt.Schedule(vt.Current().TimeMs+5000, 5_000_000, "tick", n)
	if err != nil || !cancel {
		return err
	}
	return vt.Cancel(timer)
}

func (e *Everything) Migrate(n int64) { e.tickSum.Set(n) }

//vt:view
func (e *Everything) National(data []byte) []byte { return vt.SM3(data) }

//vt:view
func (e *Everything) Digest(data []byte, keccak bool) []byte {
	if keccak {
		return vt.Keccak256(data)
	}
	return vt.SHA256(data)
}

//vt:view
func (e *Everything) IsSigned(key, message, signature []byte) bool {
	_, ok := vt.Verify("schnorr", key, message, signature)
	return ok
}

//vt:view
func (e *Everything) NativeAssets() []vt.Asset { return []vt.Asset{vt.TokenAsset(), vt.GasAsset()} }

//vt:view
func (e *Everything) RolesOf(who vt.Address) []string { return vt.Roles(who) }

func (e *Everything) Say(amount vt.Amount) error {
	same, err := vt.ParseAmount(amount.String())
	vt.Log(same.String() + " units")
	return err
}

//vt:view
func (e *Everything) Parses(text *string) (bool, error) {
	own := vt.Caller().String()
	if text == nil {
		text = &own
	}
	address, err := vt.ParseAddress(*text)
	return address == vt.Caller(), err
}

//vt:view
func (e *Everything) Calculate(a vt.Amount, sign string, b vt.Amount) vt.Amount {
	switch sign {
	case "+":
		return a.Add(b) // fails: sum
	case "-":
		return a.Sub(b)
	case "*":
		return a.Mul(b)
	case "/":
		return a.Div(b)
	}
	return a.Mod(b)
}

//vt:view
func (e *Everything) ToAmount(n int64) vt.Amount { return vt.AmountOf(n) }

//vt:view
func (e *Everything) SameDecimal(value vt.Decimal) vt.Decimal { return value }

// Churn allocates enough to run the garbage collector.
//
//vt:view
func (e *Everything) Churn(count int32) int64 {
	var recent [8][]int64
	for i := range count {
		recent[i%8] = make([]int64, 512)
		recent[i%8][0] = int64(i)
	}
	return recent[(count-1)%8][0]
}
