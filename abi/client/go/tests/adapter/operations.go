// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"encoding/json"
	"os"
	"reflect"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/ThalesIgnite/crypto11"

	"vtchain/client"
	"vtchain/client/api"
	"vtchain/client/records"
)

// A request has the arguments of all operations.
type request struct {
	Op, Bytes, Text, File, Password, Scheme, Key string
	Chain, Token, CA, Certificate, Method, Wait  string
	Asset, Amount, Package, Runtime, After, Memo string
	Record, Count                                int
	Decimals                                     uint8
	Start                                        uint64
	Nodes, Amounts                               []string
	Address, To, Contract, Sponsor               client.Address
	ID, Block, Root                              client.Hash
	Raw                                          api.Hex
	Transactions                                 []client.SignedTransaction
	Fee                                          *string
	Args                                         []any
	Actions                                      []request
	Params, Proof                                json.RawMessage

	Account, Out     string
	Keys, Files      []string
	Ordered          bool
	RequestID        *string       `json:"request_id"`
	RequestExpiryMs  time.Duration `json:"request_expiry_ms"`
	PageSize         uint64        `json:"page_size"`
	FromMs           int64         `json:"from_ms"`
	ToMs             int64         `json:"to_ms"`
	AllowStale       bool          `json:"allow_stale"`
	CertificateKey   string        `json:"certificate_key"`
	ChainID          *client.Hash  `json:"chain_id"`
	GasLimit         *uint64       `json:"gas_limit"`
	ValidFor         uint32        `json:"valid_for"`
	TimeoutMs        time.Duration `json:"timeout_ms"`
	RequestTimeoutMs time.Duration `json:"request_timeout_ms"`
}

var (
	ctx        = context.Background()
	chain      *client.Client
	lastSigned atomic.Pointer[client.SignedTransaction]
	collected  = make(chan func() any)
)

var token = sync.OnceValue(func() *crypto11.Context {
	return client.Must(crypto11.Configure(&crypto11.Config{
		Path: os.Getenv("VT_PKCS11_MODULE"), TokenLabel: "sdk", Pin: os.Getenv("VT_PKCS11_PIN"),
	}))
})

func (r request) signer() client.Signer {
	if name, account, isNamed := strings.Cut(r.Key, "@"); isNamed {
		return client.SignerFor(client.Must(records.ParseAddress(account)), request{Key: name}.signer())
	}
	if label, isInToken := strings.CutPrefix(r.Key, "pkcs11:"); isInToken {
		return client.Must(client.NewCryptoSigner(client.Must(token().FindKeyPair(nil, []byte(label)))))
	}
	return client.Must(client.LoadKey(r.Key, ""))
}

func (r request) contract() *client.Contract { return client.Must(chain.Contract(ctx, r.Contract)) }

func (r request) account() *client.MultisigAccount {
	file, account, isNamed := strings.Cut(r.Account, "@")
	found := client.Must(client.LoadMultisig[*client.MultisigAccount](file))
	if isNamed {
		return found.ForAccount(client.Must(records.ParseAddress(account)))
	}
	return found
}

func (r request) args() []any { return fromNeutral(r.Args).([]any) }

func (r request) invocation() client.Invocation {
	return client.Invocation{Method: r.Method, Args: r.args(), Amount: r.Amount}
}

func (r request) options() []client.SendOption {
	options := []client.SendOption{
		client.WithSponsor(r.Sponsor),
		client.RequestExpiry(r.RequestExpiryMs * time.Millisecond),
		client.OnSigned(func(tx client.SignedTransaction) error { lastSigned.Store(&tx); return nil }),
	}
	if r.RequestID != nil {
		options = append(options, client.WithRequestID(*r.RequestID))
	}
	if r.Ordered {
		options = append(options, client.Ordered())
	}
	if r.Fee != nil {
		options = append(options, client.WithFee(*r.Fee))
	}
	if r.ValidFor != 0 {
		options = append(options, client.ValidFor(r.ValidFor))
	}
	if r.GasLimit != nil {
		options = append(options, client.WithGasLimit(*r.GasLimit))
	}
	if r.Wait == "executed" {
		options = append(options, client.UntilExecuted())
	}
	return options
}

func unmarshal[T any](data json.RawMessage) (value T) {
	check(json.Unmarshal(data, &value))
	return value
}

var operations = map[string]func(request) any{
	"record": func(r request) any {
		record := records.All()[r.Record]
		check(records.Decode(fromNeutral(r.Bytes).([]byte), record))
		return object{{"value", record}, {"bytes", client.Must(records.Encode(record))}}
	},
	"address": func(r request) any { return [21]byte(client.Must(records.ParseAddress(r.Text))) },
	"same_address": func(r request) any {
		return client.Must(records.ParseAddress(r.Text)).Same(r.Address)
	},
	"amount": func(r request) any {
		units := client.Must(client.ParseAmount(r.Text, r.Decimals))
		return []any{units, client.FormatAmount(units, r.Decimals)}
	},
	"load_key": func(r request) any { return client.Must(client.LoadKey(r.File, r.Password)).Address() },
	"new_key":  newKey,
	"decode": func(r request) any {
		tx := client.Must(client.DecodeTransaction(r.Raw))
		fields := []any{tx.ID, tx.Sender, tx.Nonce, tx.ValidUntil, tx.Fee}
		if found := tx.RequestID; found != nil {
			fields = append(fields, found.ID, found.Keyed, found.ExpiresMs)
		}
		if tx.Signer != tx.Sender {
			fields = append(fields, tx.Signer)
		}
		return fields
	},
	"sign": func(r request) any {
		decoded := client.Must(client.DecodeTransaction(r.Raw))
		return client.Must(client.SignTransaction(r.signer(), decoded.Payload, decoded.Envelope))
	},
	"sign_plainly": func(r request) any {
		tx := client.Must(client.DecodeTransaction(r.Raw))
		return client.Must(client.SignTransaction(r.signer(), tx.Payload, client.NewEnvelope(tx.ChainID, tx.GasLimit, tx.Fee)))
	},
	"connect":          connect,
	"rpc":              callByName,
	"balance":          func(r request) any { return client.Must(chain.Balance(ctx, r.Address, r.Asset)) },
	"pay":              pay,
	"statement":        statement,
	"multisig_address": func(r request) any { return r.account().Address() },
	"multisig_propose": func(r request) any {
		payment := client.Must(chain.Payment(ctx, client.Payment{To: r.To, Amount: r.Amount}))
		check(client.SaveMultisig(r.Out, client.Must(chain.Propose(ctx, r.account(), payment, r.options()...))))
		return nil
	},
	"multisig_sign": func(r request) any {
		proposal := client.Must(client.LoadMultisig[*client.Proposal](r.File))
		check(client.SaveMultisig(r.Out, client.Must(proposal.Sign(r.signer()))))
		return nil
	},
	"multisig_send": multisigSend,
	"multisig_pay":  multisigPay,
	"send": func(r request) any {
		payload := client.Must(client.DecodeTransaction(r.Raw)).Payload
		return client.Must(chain.Send(ctx, r.signer(), payload, r.options()...))
	},
	"compound":    compound,
	"last_signed": func(request) any { return lastSigned.Load() },
	"wait": func(r request) any {
		return client.Must(chain.Wait(ctx, client.SignedTransaction{ID: r.ID, Raw: r.Raw}))
	},
	"submit": func(r request) any {
		return client.Must(chain.Submit(ctx, client.SignedTransaction{ID: r.ID, Raw: r.Raw}, api.StageFinal)).ID
	},
	"submit_many": func(r request) any {
		answers := []object{}
		for _, err := range chain.SubmitMany(ctx, r.Transactions) {
			answers = append(answers, attempt(func() any { return client.Must[any](nil, err) }))
		}
		return answers
	},
	"deploy": func(r request) any {
		return client.Must(chain.Deploy(ctx, r.signer(), client.Deployment{
			Package: client.Must(os.ReadFile(r.Package)), Runtime: client.Must(os.ReadFile(r.Runtime)), Args: r.args(),
		}, r.options()...)).Address
	},
	"wait_for_migration": func(r request) any {
		return client.Must(chain.WaitForMigration(ctx, r.Contract))
	},
	"view": func(r request) any { return client.Must(r.contract().View(ctx, r.Method, r.args()...)) },
	"call": func(r request) any {
		done := client.Must(r.contract().Call(ctx, r.signer(), r.invocation(), r.options()...))
		return object{{"result", done.Result}, {"events", done.Events}}
	},
	"contract_event": func(r request) any {
		for events, err := range r.contract().Events(ctx, client.Position{From: r.Start}) {
			return client.Must(events, err).Emitted
		}
		return nil
	},
	"subscribe": func(r request) any { go gather(chain, r); return nil },
	"collect":   func(request) any { return (<-collected)() },
	"verify_transaction": func(r request) any {
		proven := client.Must(client.VerifyTransaction(unmarshal[api.TxProof](r.Proof), r.Block))
		return object{{"id", proven.ID}, {"code", proven.Receipt.Code}}
	},
	"verify_inclusion": func(r request) any {
		return client.Must(client.VerifyInclusion(unmarshal[api.TxProof](r.Proof), r.Block)).ID
	},
	"verify_account": func(r request) any {
		account := client.Must(client.VerifyEntry(records.KeyOfAccount(r.Address), unmarshal[api.Hex](r.Proof), r.Root))
		if account == nil {
			return nil
		}
		return account.Token
	},
	"verify_holder": func(r request) any {
		key := records.KeyOfAssetHolder(r.ID, r.Address)
		return client.Must(client.VerifyEntry(key, unmarshal[api.Hex](r.Proof), r.Root)).FreezeReason
	},
	"verify_request": func(r request) any {
		key := records.KeyOfRequestEntry(r.Address, r.ID)
		return client.Must(client.VerifyEntry(key, unmarshal[api.Hex](r.Proof), r.Root)).Tx
	},
}

func newKey(r request) any {
	schemes := map[string]client.Scheme{"schnorr": client.Schnorr, "ed25519": client.Ed25519}
	key := client.Must(client.GenerateKey(schemes[r.Scheme]))
	if r.Password == "" {
		check(key.SaveUnencrypted(r.File))
	} else {
		check(key.Save(r.File, r.Password))
	}
	return key.Address()
}

func connect(r request) any {
	config := client.Config{
		Nodes: r.Nodes, Chain: r.Chain, ChainID: r.ChainID, Token: r.Token, AllowStale: r.AllowStale,
		OnOutage: func(err error) { check(os.WriteFile("outage", []byte(err.Error()), 0o600)) },
		Timeout:  r.TimeoutMs * time.Millisecond, RequestTimeout: r.RequestTimeoutMs * time.Millisecond,
	}
	config.TLS = client.Must(client.LoadTLS(r.CA, r.Certificate, r.CertificateKey))
	chain = client.Must(client.New(config))
	return nil
}

// callByName goes through the generated function, so that its types are tested too.
func callByName(r request) any {
	name := ""
	for word := range strings.FieldsFuncSeq(r.Method, func(c rune) bool { return c == '.' || c == '_' }) {
		name += strings.ToUpper(word[:1]) + word[1:]
	}
	method := reflect.ValueOf(chain.RPC).MethodByName(name)
	args := []reflect.Value{reflect.ValueOf(ctx)}
	if method.Type().NumIn() > 1 {
		params := reflect.New(method.Type().In(1))
		check(json.Unmarshal(r.Params, params.Interface()))
		args = append(args, params.Elem())
	}
	results := method.Call(args)
	err, _ := results[1].Interface().(error)
	return client.Must(results[0].Interface(), err)
}

func pay(r request) any {
	signer, answers := r.signer(), make([]object, len(r.Amounts))
	var payments sync.WaitGroup
	for i, amount := range r.Amounts {
		payments.Add(1)
		go func() {
			defer payments.Done()
			answers[i] = attempt(func() any {
				payment := client.Payment{To: r.To, Amount: amount, Memo: r.Memo}
				return client.Must(chain.Transfer(ctx, signer, payment, r.options()...))
			})
		}()
	}
	payments.Wait()
	return answers
}

func statement(r request) any {
	var amounts []string
	query := client.StatementQuery{Asset: r.Asset, PageSize: r.PageSize, From: time.UnixMilli(r.FromMs)}
	if r.ToMs != 0 {
		query.To = time.UnixMilli(r.ToMs)
	}
	whole := client.Must(chain.Statement(ctx, r.Address, query, func(entry client.StatementEntry) error {
		amounts = append(amounts, entry.Amount)
		return nil
	}))
	return object{{"opening", whole.Opening}, {"closing", whole.Closing}, {"amounts", amounts}}
}

func multisigSend(r request) any {
	proposal := client.Must(client.LoadMultisig[*client.Proposal](r.Files[0]))
	var signatures []*client.Signature
	for _, file := range r.Files[1:] {
		signatures = append(signatures, client.Must(client.LoadMultisig[*client.Signature](file)))
	}
	return client.Must(chain.Wait(ctx, client.Must(proposal.Combine(signatures...))))
}

func multisigPay(r request) any {
	var members []client.Signer
	for _, file := range r.Keys {
		members = append(members, client.Must(client.LoadKey(file, "")))
	}
	signer := client.Must(r.account().Signer(members...))
	return client.Must(chain.Transfer(ctx, signer, client.Payment{To: r.To, Amount: r.Amount}))
}

func compound(r request) any {
	var actions []records.Payload
	for _, a := range r.Actions {
		if a.Method == "" {
			actions = append(actions, client.Must(chain.Payment(ctx, client.Payment{To: a.To, Amount: a.Amount})))
		} else {
			actions = append(actions, client.Must(a.contract().Action(ctx, a.invocation())))
		}
	}
	return client.Must(chain.SendAll(ctx, r.signer(), actions, r.options()...))
}

func gather(chain *client.Client, r request) {
	var events []object
	for event, err := range chain.Events(ctx, client.Subscription{
		Types:    []client.EventType{client.EventTransaction},
		Position: client.Position{From: r.Start, After: r.After},
	}) {
		if err != nil {
			collected <- func() any { panic(err) }
			return
		}
		if events = append(events, object{{"id", event.ID}, {"tx", event.Tx.ID}}); len(events) == r.Count {
			break
		}
	}
	collected <- func() any { return events }
}
