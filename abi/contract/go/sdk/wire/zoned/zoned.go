// SPDX-License-Identifier: Apache-2.0

// Package zoned stores times with the names of their zones. It is apart from
// package wire, so that only contracts that store times contain it.
package zoned

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"vtchain/wire"
)

// Codec uses the format of RFC 9557: 2027-01-15T09:00:00+01:00[Europe/Berlin].
var Codec = wire.Codec[time.Time]{Read: read, Write: write}

// fixedTag follows the name of a time.FixedZone, which the database may have too.
// Its value is the offset in seconds.
const fixedTag = "[_offset="

var (
	// zones has the zones that this call has looked up; an unknown one is nil.
	zones = map[string]*time.Location{}
	// substitutes are fixed zones that stand for those of the database.
	substitutes []*time.Location
)

func isFixed(t time.Time) bool {
	start, end := t.ZoneBounds()
	name, _ := t.Zone()
	return start.IsZero() && end.IsZero() && name == t.Location().String() && !slices.Contains(substitutes, t.Location())
}

func write(t time.Time) {
	_, offset := t.Zone()
	shown := t
	// The format would cut off the seconds of an offset, and so move the time.
	if offset%60 != 0 {
		shown = t.UTC()
	}
	text, err := shown.MarshalText()
	wire.CheckText(err)
	if zone := t.Location(); zone.String() != "" && zone != time.UTC && zone != time.Local || offset%60 != 0 {
		if text = append(text, "["+zone.String()+"]"...); isFixed(t) {
			text = append(text, fixedTag+strconv.Itoa(offset)+"]"...)
		}
	}
	wire.WriteString(string(text))
}

func read() (t time.Time) {
	text, name, isNamed := strings.Cut(wire.ReadString(), "[")
	if wire.CheckText(t.UnmarshalText([]byte(text))); !isNamed {
		return t
	}
	name, seconds, hasTag := strings.Cut(strings.TrimSuffix(name, "]"), "]"+fixedTag)
	if hasTag {
		offset, err := strconv.Atoi(seconds)
		wire.CheckText(err)
		return t.In(time.FixedZone(name, offset))
	}
	_, offset := t.Zone()
	zone, isKnown := zones[name]
	if !isKnown {
		zone, _ = time.LoadLocation(name)
		zones[name] = zone
	}
	if zone != nil {
		if _, own := t.In(zone).Zone(); own == offset || own%60 != 0 {
			return t.In(zone)
		}
	}
	// The contract has no database, or the rules have changed since.
	zone = time.FixedZone(name, offset)
	substitutes = append(substitutes, zone)
	return t.In(zone)
}
