// SPDX-License-Identifier: Apache-2.0

// Package variables changes and reads variables that last from loading.
package variables

import (
	"math/big"
	"slices"
	"strings"

	"contract/settings"
	"vtchain/vt"
)

type Config struct {
	Fee   int
	rates map[string]*Config
}

func (c *Config) raise() { c.Fee++ }

var (
	current  = &Config{1, map[string]*Config{"de": {Fee: 19}}}
	fallback Config
	total    = big.NewInt(1)
	recent   = []int{2, 1}
	counts   = map[string]int{"a": 1}
	anything = any(&Config{})
	escaper  = strings.NewReplacer("<", "&lt;")
	next     = counter()
	raise    = new(Config).raise // fails: method
	isLocked bool

	// Watching must not change the order in which these are initialized.
	names []string
	_     = register("a")
	known = len(names)

	//vt:scratch
	cache = map[int]int{}
)

func init() { fallback.Fee = 2 }

func register(name string) bool {
	names = append(names, name)
	return true
}

func counter() func() int {
	n := 0
	return func() int {
		n++ // fails: closure
		return n
	}
}

func config() *Config {
	return current // fails: getter
}

//vt:contract
type Variables struct{}

func (v *Variables) Run(change string) {
	switch change {
	case "getter":
		config().Fee = 5
	case "alias":
		alias := current // fails: alias
		alias.rates["de"].Fee++
	case "address":
		fallback.raise() // fails: address
	case "range":
		for _, rate := range current.rates { // fails: range
			rate.Fee++
		}
	case "lookup":
		if rate, ok := current.rates["de"]; ok { // fails: lookup
			rate.Fee++
		}
	case "number":
		sum := total // fails: number
		sum.Add(sum, sum)
	case "sort":
		slices.Sort(recent) // fails: sort
	case "entry":
		counts["a"]++ // fails: entry
	case "insert":
		counts["b"] = 1 // fails: insert
	case "interface":
		anything.(*Config).Fee++ // fails: interface
	case "closure":
		next()
	case "method":
		raise()
	case "package":
		settings.Visit()
	case "import":
		settings.Limit = 1 // fails: import
	case "guard":
		isLocked = true // fails: guard
		_ = vt.Call(vt.Current().Self, "read")
		isLocked = false
	}
}

// Read changes only scratch and local variables, and one that it restores.
//
//vt:reentrant
func (v *Variables) Read() []int {
	cache[1], settings.Buffer = 3, []byte{4}
	isLocked = true
	defer func() { isLocked = false }()
	own := counter()
	own()
	return []int{config().rates["de"].Fee, fallback.Fee, total.Sign(), slices.Max(recent),
		len(escaper.Replace("<")), own(), known, cache[1], len(settings.Buffer)}
}
