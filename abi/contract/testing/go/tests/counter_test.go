// SPDX-License-Identifier: Apache-2.0

// Run it with: go test -count=1 ./tests

package tests

import (
	"errors"
	"testing"
)

func TestAnyoneCanAddANumber(t *testing.T) {
	chain := NewChain(t)
	counter, err := chain.Deploy()
	if err != nil {
		t.Fatal(err)
	}

	// encoding/json decodes numbers as float64.
	if count, err := chain.With("as", "bob").Call(counter, "add", 3); count != 3.0 {
		t.Errorf("add returned %v, %v", count, err)
	}
	var failure *ChainError
	if _, err := chain.Call(counter, "add", "many"); !errors.As(err, &failure) || failure.Name != "TypeError" {
		t.Errorf("adding a word gave %v", err)
	}
	if err := chain.Wait("1h"); err != nil {
		t.Fatal(err)
	}
	if count, err := chain.Query(counter, "get"); count != 3.0 {
		t.Errorf("get returned %v, %v", count, err)
	}
}
