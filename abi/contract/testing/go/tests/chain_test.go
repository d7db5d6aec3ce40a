// SPDX-License-Identifier: Apache-2.0

// This file is a client of `vtchain contract test --serve`. The manual's page
// contract-tests.md lists the steps and their options.

package tests

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"testing"
)

// ChainError is a failed step. Name is that of the contract's error.
type ChainError struct {
	Name    string `json:"error"`
	Message string
}

func (e *ChainError) Error() string { return e.Message }

// Chain is an empty chain that ends with its test.
type Chain struct {
	requests *json.Encoder
	replies  *json.Decoder
	options  map[string]any
}

// NewChain starts a chain for the contract in the parent folder.
func NewChain(t testing.TB) *Chain {
	command := exec.Command("vtchain", "contract", "test", "..", "--serve")
	command.Stderr = os.Stderr
	in, inErr := command.StdinPipe()
	out, outErr := command.StdoutPipe()
	if err := command.Start(); err != nil || inErr != nil || outErr != nil {
		t.Fatal("vtchain cannot start:", err, inErr, outErr)
	}
	t.Cleanup(func() {
		in.Close()
		command.Wait()
	})
	return &Chain{json.NewEncoder(in), json.NewDecoder(out), map[string]any{}}
}

// With sets an option for the next step, such as "as" or "value".
func (c *Chain) With(option string, value any) *Chain {
	c.options[option] = value
	return c
}

// Step runs any step, and returns its result as encoding/json decodes it.
func (c *Chain) Step(name string, args ...any) (any, error) {
	var reply struct {
		ChainError
		Result any
	}
	request := append([]any{name, c.options}, args...)
	c.options = map[string]any{}
	if err := c.requests.Encode(request); err != nil {
		return nil, err
	}
	if err := c.replies.Decode(&reply); err != nil {
		return nil, fmt.Errorf("vtchain has ended: %w", err)
	}
	if reply.Name != "" {
		return nil, &reply.ChainError
	}
	return reply.Result, nil
}

// Deploy returns the contract's address.
func (c *Chain) Deploy(args ...any) (string, error) {
	result, err := c.Step("deploy", args...)
	address, _ := result.(string)
	return address, err
}

// Call runs a method in a transaction.
func (c *Chain) Call(contract, method string, args ...any) (any, error) {
	return c.Step("call", append([]any{contract, method}, args...)...)
}

// Query runs a method and discards its effects.
func (c *Chain) Query(contract, method string, args ...any) (any, error) {
	return c.Step("ask", append([]any{contract, method}, args...)...)
}

// Wait lets time pass, such as "30d".
func (c *Chain) Wait(time string) error {
	_, err := c.Step("wait", time)
	return err
}

// Events returns those of the last transaction.
func (c *Chain) Events() (any, error) { return c.Step("events") }
