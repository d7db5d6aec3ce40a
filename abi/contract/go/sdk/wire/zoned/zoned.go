// SPDX-License-Identifier: Apache-2.0

// Package zoned stores times with the names of their zones. It is apart from
// package wire, so that only contracts that store times contain it.
package zoned

import (
	"strings"
	"time"

	"vtchain/wire"
)

// Codec uses the format of RFC 9557: 2027-01-15T09:00:00+01:00[Europe/Berlin].
var Codec = wire.Codec[time.Time]{Read: read, Write: write}

// zones has the zones that this call has looked up; an unknown one is nil.
var zones = map[string]*time.Location{}

func write(t time.Time) {
	text, err := t.MarshalText()
	wire.CheckText(err)
	if name := t.Location().String(); name != "" && name != "UTC" && name != "Local" {
		text = append(text, "["+name+"]"...)
	}
	wire.WriteString(string(text))
}

func read() (t time.Time) {
	text, name, isNamed := strings.Cut(wire.ReadString(), "[")
	if wire.CheckText(t.UnmarshalText([]byte(text))); !isNamed {
		return t
	}
	name = strings.TrimSuffix(name, "]")
	zone, isKnown := zones[name]
	if !isKnown {
		zone, _ = time.LoadLocation(name)
		zones[name] = zone
	}
	_, offset := t.Zone()
	if zone != nil {
		if _, own := t.In(zone).Zone(); own == offset {
			return t.In(zone)
		}
	}
	// The name is that of a fixed zone, or the rules have changed since.
	return t.In(time.FixedZone(name, offset))
}
