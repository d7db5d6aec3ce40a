// SPDX-License-Identifier: Apache-2.0

package client

import (
	"math/big"
	"regexp"
	"strings"
)

var amountPattern = regexp.MustCompile(`^([0-9]{1,39})(?:\.([0-9]{1,39}))?$`)

// ParseAmount converts whole units, such as "12.5", to smallest units. It never rounds.
func ParseAmount(text string, decimals uint8) (*big.Int, error) {
	match := amountPattern.FindStringSubmatch(text)
	if match == nil {
		return nil, badInput(`%q is not an amount such as "12.5"`, text)
	}
	fraction := strings.TrimRight(match[2], "0")
	if len(fraction) > int(decimals) {
		return nil, badInput("%q has more than the asset's %d decimal places", text, decimals)
	}
	padding := strings.Repeat("0", int(decimals)-len(fraction))
	units, _ := new(big.Int).SetString(match[1]+fraction+padding, 10)
	return units, nil
}

// FormatAmount converts smallest units to whole units.
func FormatAmount(units *big.Int, decimals uint8) string {
	scale := new(big.Int).Exp(big.NewInt(10), big.NewInt(int64(decimals)), nil)
	text := new(big.Rat).SetFrac(units, scale).FloatString(int(decimals))
	if decimals == 0 {
		return text
	}
	return strings.TrimSuffix(strings.TrimRight(text, "0"), ".")
}
