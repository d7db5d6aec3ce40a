// SPDX-License-Identifier: Apache-2.0

package client

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"reflect"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"vtchain/client/api"
	"vtchain/client/records"
)

// These tests cover what the shared scenario cannot provoke in a real node.

func serve(t *testing.T, handler http.HandlerFunc) *Client {
	server := httptest.NewServer(handler)
	t.Cleanup(server.Close)
	return Must(New(Config{Nodes: []string{server.URL}, Timeout: time.Nanosecond}))
}

// fakeNode answers the methods that precede a submission. submit returns the members of
// its answer to "tx.submit".
func fakeNode(t *testing.T, firstHeight int, submit func() string) *Client {
	results := map[string]string{
		"chain.status": fmt.Sprintf(`{"first_height": %d, "caught_up": true}`, firstHeight),
		"account.get":  `{"next_nonce": "18446744073709551614"}`,
		"node.status":  `{"roles": ["ordinary"]}`,
		"tx.fee":       `{"units": "77"}`,
		"tx.get":       `{"where": "unknown"}`,
	}
	return serve(t, func(w http.ResponseWriter, r *http.Request) {
		var request struct{ Method string }
		if err := json.NewDecoder(r.Body).Decode(&request); err != nil {
			t.Error(err)
		}
		if request.Method == "tx.submit" {
			fmt.Fprintf(w, "{%s}", submit())
		} else {
			fmt.Fprintf(w, `{"result": %s}`, results[request.Method])
		}
	})
}

func testKey() *Key { return Must(NewKey(Ed25519, [32]byte{0xab, 0xcd})) }

func testAccount() *MultisigAccount {
	return Must(NewMultisigAccount(Ed25519, 1, testKey().PublicKey(), Must(NewKey(Ed25519, [32]byte{1})).PublicKey()))
}

func TestAProposalAndASignerMakeTheSameBytes(t *testing.T) {
	account, payload := testAccount(), &records.TxNotarize{}
	for _, envelope := range []Envelope{
		{Nonce: 4}, {Nonce: 4, Version3: true},
		{Nonce: noNonce, Version3: true, RequestID: Must(KeyedRequestID("a", time.UnixMilli(7)))},
	} {
		proposal := Must(NewProposal(account, payload, envelope))
		combined := Must(proposal.Combine(Must(proposal.Sign(testKey()))))
		direct := Must(SignTransaction(Must(account.Signer(testKey())), payload, envelope))
		shown := proposal.Transaction.Envelope
		if shown.Fee = nil; !slices.Equal(combined.Raw, direct.Raw) || !reflect.DeepEqual(shown, envelope) {
			t.Errorf("%+v gave %+v, %x and %x", envelope, shown, combined.Raw, direct.Raw)
		}
	}
}

func TestTheExpiryFollowsTheClockOfTheNode(t *testing.T) {
	for _, now := range []time.Time{time.Now().Add(-time.Hour), time.Now().Add(time.Hour)} {
		c := serve(t, func(w http.ResponseWriter, r *http.Request) {
			w.Header().Set("Date", now.UTC().Format(http.TimeFormat))
			fmt.Fprint(w, `{"result": {}}`)
		})
		proposal := Must(c.Propose(t.Context(), testAccount(), &records.TxNotarize{}, WithFee("1"), WithRequestID("a"), RequestExpiry(5*time.Minute)))
		if left := time.UnixMilli(proposal.Transaction.RequestID.ExpiresMs).Sub(now); left < 4*time.Minute || left > 30*time.Minute {
			t.Errorf("it expires %v after the node's time", left)
		}
	}
}

func TestCancellationAfterSubmissionIsAnUnknownOutcome(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	c := fakeNode(t, 1, func() string { cancel(); return "" })
	_, err := c.Send(ctx, testKey(), &records.TxNotarize{}, Ordered())
	unknown := as[OutcomeUnknownError](err)
	if unknown == nil || !errors.Is(err, context.Canceled) {
		t.Fatalf("got %#v", err)
	}
	tx := Must(DecodeTransaction(unknown.Transaction.Raw))
	if tx.Fee.Int64() != 77 || tx.Nonce != 1<<64-2 {
		t.Errorf("the envelope is %+v", tx.Envelope)
	}
}

func TestNothingIsSentAfterAFailureOrCancellationInOnSigned(t *testing.T) {
	c := fakeNode(t, 1, func() string { t.Error("it was submitted"); return "" })
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	diskFull := errors.New("disk full")
	var nonces []uint64
	for _, want := range []error{diskFull, context.Canceled} {
		_, err := c.Send(ctx, testKey(), &records.TxNotarize{}, Ordered(), OnSigned(func(tx SignedTransaction) error {
			nonces = append(nonces, Must(DecodeTransaction(tx.Raw)).Nonce)
			if want == diskFull {
				return diskFull
			}
			cancel()
			return nil
		}))
		if err != want {
			t.Errorf("got %#v, want %v", err, want)
		}
	}
	if nonces[0] != nonces[1] {
		t.Error("the unused nonce was not released")
	}
}

func TestOnlyAProvenRejectionEndsAWait(t *testing.T) {
	for _, test := range []struct {
		code        string
		firstHeight int
		isKnown     bool
	}{{"replay", 1, true}, {"expired", 1, true}, {"replay", 500, false}, {"no_funds", 1, false},
		{"replay", 0, false}, {"request_expired", 500, true}, {"request_conflict", 500, true}, {"request_forgotten", 1, false}} {
		c := fakeNode(t, test.firstHeight, func() string {
			return fmt.Sprintf(`"error": {"code": %d, "data": {"code": %q}}`, api.CodeRefused, test.code)
		})
		_, err := c.Wait(t.Context(), SignedTransaction{})
		if (as[RejectedError](err) != nil) != test.isKnown ||
			(as[OutcomeUnknownError](err) == nil) != test.isKnown || as[UnavailableError](err) != nil {
			t.Errorf("%+v: got %#v", test, err)
		}
	}
}

func TestEventsResumeAfterTheLastWholeEvent(t *testing.T) {
	var connections atomic.Int32
	c := serve(t, func(w http.ResponseWriter, r *http.Request) {
		const final = "event: final\nid: %d\ndata: {\"height\": %[1]d}\n"
		switch after := r.Header.Get("Last-Event-ID"); {
		case r.URL.Path == "/rpc":
			fmt.Fprint(w, `{"result": {"caught_up": true}}`)
		case connections.Add(1) == 1:
			fmt.Fprintf(w, "id: 4\n\n: comment\n\n"+final+"\n", 5)
			fmt.Fprintf(w, final, 99)
		case after == "5":
			fmt.Fprintf(w, final+"\nevent: evicted\ndata: {}\n\n", 6)
		case after == "6":
			fmt.Fprintf(w, final+"\n", 7)
		default:
			http.Error(w, "the token has expired", http.StatusUnauthorized)
		}
	})
	var heights []api.Number
	var last error
	for event, err := range c.Events(t.Context(), Subscription{Position: Position{From: 5}}) {
		heights, last = append(heights, event.Height), err
	}
	if !slices.Equal(heights, []api.Number{5, 6, 7, 0}) || as[AccessError](last) == nil {
		t.Errorf("got %v and %v", heights, last)
	}
}

func TestARedirectIsNotFollowed(t *testing.T) {
	c := serve(t, func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path != "/rpc" {
			t.Error("the redirect was followed")
		}
		http.Redirect(w, r, "/elsewhere", http.StatusTemporaryRedirect)
	})
	if _, err := c.RPC.ChainStatus(t.Context()); as[AccessError](err) == nil {
		t.Errorf("got %#v", err)
	}
}

func TestAPageMayBeAListOrAnObject(t *testing.T) {
	for _, text := range []string{`[{"epoch": 3}]`, `{"items": [{"epoch": 3}], "next": null}`} {
		var page api.ChainEpochsPage
		if err := json.Unmarshal([]byte(text), &page); err != nil || page.Items[0].Epoch != 3 {
			t.Errorf("%s: got %+v, %v", text, page, err)
		}
	}
}

func TestATransactionHasTheDetailsOfItsKind(t *testing.T) {
	for kind, want := range map[string]string{
		`"notarize"`: "*api.NotarizeTransaction", `999`: "*api.UnknownTransaction", `"newer"`: "*json.RawMessage",
	} {
		var tx api.Transaction
		err := json.Unmarshal([]byte(`{"nonce": 4, "kind": `+kind+`}`), &tx)
		if err != nil || fmt.Sprintf("%T", tx.Details) != want || tx.Nonce != 4 {
			t.Errorf("%s: got %+v, %v", kind, tx, err)
		}
	}
}

func errorOf[T any](_ T, err error) error { return err }

func TestBadInputIsNamed(t *testing.T) {
	c := serve(t, func(http.ResponseWriter, *http.Request) { t.Error("a node was asked") })
	cycle := []any{nil}
	cycle[0] = cycle
	call := records.TxInvokeActCall
	for says, err := range map[string]error{
		"no recipient":            errorOf(c.Transfer(t.Context(), testKey(), Payment{Amount: "1"})),
		"one or more nodes":       errorOf(New(Config{})),
		"password is empty":       errorOf(testKey().Export("")),
		"contract: it is missing": errorOf(records.Encode(&records.TxInvoke{Act: call})),
		"code: this variant":      errorOf(records.Encode(&records.TxInvoke{Act: call, Code: new(Hash)})),
		`act: "" is not one of`:   errorOf(records.Encode(&records.TxInvoke{})),
		"must be sorted":          errorOf(records.Encode(&records.TxSponsor{Contracts: []Address{{2}, {1}}})),
		"nested more than 32":     errorOf(encodeInput("f", cycle)),
		"not UTF-8":               errorOf(encodeInput("f", []any{"\xff"})),
	} {
		if as[InputError](err) == nil || !strings.Contains(err.Error(), says) {
			t.Errorf("got %v, want %q", err, says)
		}
	}
}

func TestArgumentsMayHaveOrdinaryGoTypes(t *testing.T) {
	limit := uint16(7)
	got := Must(encodeInput("f", []any{
		-1, &limit, (*int)(nil), []int64(nil), []byte{255}, map[string]Decimal{"<": "1.50"},
	}))
	if want := `["f","-1","7",null,[],"ff",{"<":"1.50"}]`; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

func TestAWrappedSignerKeepsItsAccount(t *testing.T) {
	key, account := Must(GenerateKey(P256)), Must(GenerateKey(Ed25519)).Address()
	if got := senderOf(struct{ *Key }{key.ForAccount(account)}); got != account {
		t.Errorf("it signs for %v, not for %v", got, account)
	}
	if got := Must(ParseKey(key.ForAccount(account).ExportUnencrypted(), "")).Address(); got != key.Address() {
		t.Errorf("its file has the address %v, not %v", got, key.Address())
	}
}

func TestPrintingAKeyHidesItsSecret(t *testing.T) {
	for _, format := range []string{"%v", "%+v", "%#v", "%x", "%s"} {
		text := fmt.Sprintf(format, testKey())
		for _, secret := range []string{"171 205 0 0", "0xab, 0xcd, 0x0", "abcd0000", "\xab\xcd\x00"} {
			if strings.Contains(text, secret) {
				t.Errorf("%s prints %s", format, text)
			}
		}
	}
}
