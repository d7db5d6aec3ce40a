// SPDX-License-Identifier: Apache-2.0

// Package library uses tags, times and the types and packages of libraries.
package library

import (
	"strings"
	"text/template"
	"time"

	"money"
	"vtchain/vt"
)

type Card struct {
	Number string `json:"cardNumber,omitempty"`
	Margin int32  `json:"-"`
	Holder string `json:"card-holder" vt:"name"`
}

type Wallet struct{ Cards []Card }

type Issued struct {
	Card   Card   `json:"issued"`
	Reason string `json:"-"`
}

type Loan struct {
	Due  time.Time
	Debt money.Decimal
}

//vt:contract
type Library struct {
	cards vt.Map[string, Card]
	loans vt.Map[money.ID, *Loan]
}

func (l *Library) Issue(card Card) {
	card.Margin = 7
	l.cards.Set(card.Number, card)
	vt.Emit(Issued{card, "new"})
}

//vt:view
func (l *Library) Wallet(number string) Wallet { return Wallet{[]Card{l.cards.Get(number)}} }

//vt:internal
func (l *Library) MigrateCardsV2(number string, old Card) Card {
	old.Margin++
	return old
}

func (l *Library) Lend(id money.ID, loan Loan, zone string) error {
	location, err := time.LoadLocation(zone)
	if err != nil {
		location = time.FixedZone(strings.TrimPrefix(zone, "fixed-"), 3600)
	}
	loan.Due = loan.Due.In(location)
	return l.loans.TrySet(id, &loan)
}

func (l *Library) Extend(id money.ID, months int) *Loan {
	loan := l.loans.Get(id)
	loan.Due, loan.Debt = loan.Due.AddDate(0, months, 0), loan.Debt.Half()
	return loan
}

//vt:view
func (l *Library) Greet(name string) (string, error) {
	var text strings.Builder
	err := template.Must(template.New("").Parse("Dear {{.}}")).Execute(&text, name)
	return text.String(), err
}
