// SPDX-License-Identifier: Apache-2.0

// Package tags has structs whose messages follow encoding/json.
package tags

import "vtchain/vt"

type Base struct {
	ID   int
	Name string `json:"name"`
	note string
}

type Contact struct{ City string }

type User struct {
	Base
	*Contact
	Name    string `json:"name"`
	pinHash string
}

// Untagged has the same form in messages and in storage.
type Untagged struct {
	Contact
	note string
}

//vt:contract
type Users struct{ user vt.Cell[User] }

func (u *Users) Register(user User) User {
	user.pinHash += "secret"
	u.user.Set(user)
	vt.Emit(user)
	return user
}

//vt:view
func (u *Users) Echo(value Untagged) Untagged { return value }
