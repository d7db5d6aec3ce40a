// SPDX-License-Identifier: Apache-2.0

package client

import (
	"crypto/aes"
	"crypto/cipher"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"os"
	"regexp"
	"runtime"
	"strings"

	"golang.org/x/crypto/scrypt"
)

// The manual page vtchain-key(5) describes the format.
const (
	keyFileHeading = "; VTChain key: whoever can open it can spend. Keep a copy elsewhere."
	keyFileMax     = 4096
	encrypted      = "scrypt-aes-256-gcm"
)

var (
	schemeNames    = map[Scheme]string{Schnorr: "schnorr", Ed25519: "ed25519"}
	keyFilePattern = regexp.MustCompile(`^(?P<clear>;.*\n\[key\]\nversion = 1\n` +
		`scheme = (?P<scheme>schnorr|ed25519)\n` +
		`public_key = (?P<public_key>[0-9a-f]{64})\naddress = (?P<address>\w+)\n` +
		`protection = (?:plain\n|` + encrypted + `\n` +
		`salt = (?P<salt>[0-9a-f]{32})\nnonce = (?P<nonce>[0-9a-f]{24})\n))` +
		`secret = (?P<secret>[0-9a-f]{64})(?:\ntag = (?P<tag>[0-9a-f]{32}))?$`)
)

// keyCipher cannot fail, because all parameters and sizes are fixed.
func keyCipher(password string, salt []byte) cipher.AEAD {
	key := Must(scrypt.Key([]byte(password), salt, 32768, 8, 1, 32))
	return Must(cipher.NewGCM(Must(aes.NewCipher(key))))
}

// ParseKey opens the text of a key file. An unencrypted one needs no password.
func ParseKey(text, password string) (*Key, error) {
	text = strings.ReplaceAll(strings.TrimPrefix(text, "\ufeff"), "\r\n", "\n")
	match := keyFilePattern.FindStringSubmatch(strings.TrimSpace(text))
	get := func(name string) string { return match[keyFilePattern.SubexpIndex(name)] }
	bytesOf := func(name string) []byte { return Must(hex.DecodeString(get(name))) }
	if match == nil || (get("salt") == "") != (get("tag") == "") {
		return nil, badInput("this is not a key file of the schemes schnorr and ed25519")
	}
	secret := bytesOf("secret")
	if get("salt") != "" {
		if password == "" {
			return nil, badInput("the key is encrypted; give its password")
		}
		var err error
		secret, err = keyCipher(password, bytesOf("salt")).Open(
			nil, bytesOf("nonce"), append(secret, bytesOf("tag")...), []byte(get("clear")))
		if err != nil {
			return nil, badInput("the password is wrong, or the key file is damaged")
		}
	}
	scheme := Schnorr
	if get("scheme") == schemeNames[Ed25519] {
		scheme = Ed25519
	}
	key, err := NewKey(scheme, [32]byte(secret))
	if err != nil {
		return nil, err
	}
	if hex.EncodeToString(key.public) != get("public_key") || key.Address().String() != get("address") {
		return nil, badInput("the key file is damaged: its secret does not match its address")
	}
	return key, nil
}

// LoadKey opens a file of `vtchain key new` or [Key.Save]. Like vtchain, it refuses one
// that other users may read.
func LoadKey(path, password string) (*Key, error) {
	file, err := os.Open(path)
	if err != nil {
		return nil, &InputError{Err: err}
	}
	defer file.Close()
	text, err := io.ReadAll(io.LimitReader(file, keyFileMax))
	if err != nil {
		return nil, &InputError{Err: err}
	}
	info, err := file.Stat()
	if err != nil {
		return nil, &InputError{Err: err}
	}
	if runtime.GOOS != "windows" && info.Mode().Perm()&0o077 != 0 {
		return nil, badInput("%s: other users may read it; run `chmod 600` on it", path)
	}
	key, err := ParseKey(string(text), password)
	if err != nil {
		return nil, badInput("%s: %w", path, err)
	}
	return key, nil
}

func (k *Key) fileHead() string {
	return fmt.Sprintf("%s\n[key]\nversion = 1\nscheme = %s\npublic_key = %x\naddress = %v\n",
		keyFileHeading, schemeNames[k.scheme], k.public, k.Address())
}

// Export returns the text of an encrypted key file.
func (k *Key) Export(password string) (string, error) {
	if password == "" {
		return "", badInput("the password is empty; give one, or save the key unencrypted")
	}
	salt, nonce := randomBytes(16), randomBytes(12)
	head := fmt.Sprintf("%sprotection = %s\nsalt = %x\nnonce = %x\n", k.fileHead(), encrypted, salt, nonce)
	sealed := keyCipher(password, salt).Seal(nil, nonce, k.secret()[:], []byte(head))
	return fmt.Sprintf("%ssecret = %x\ntag = %x\n", head, sealed[:32], sealed[32:]), nil
}

// ExportUnencrypted returns the text of a key file without a password.
func (k *Key) ExportUnencrypted() string {
	return fmt.Sprintf("%sprotection = plain\nsecret = %x\n", k.fileHead(), k.secret()[:])
}

// Save writes an encrypted key file. It never overwrites a file.
func (k *Key) Save(path, password string) error {
	text, err := k.Export(password)
	if err != nil {
		return err
	}
	return createPrivate(path, text)
}

// SaveUnencrypted writes a key file without a password. It never overwrites a file.
func (k *Key) SaveUnencrypted(path string) error {
	return createPrivate(path, k.ExportUnencrypted())
}

func createPrivate(path, text string) error { return createFile(path, []byte(text), 0o600) }

func createFile(path string, content []byte, mode os.FileMode) error {
	file, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_EXCL, mode)
	if err != nil {
		return &InputError{Err: err}
	}
	_, err = file.Write(content)
	if err = errors.Join(err, file.Sync(), file.Close()); err != nil {
		return errors.Join(err, os.Remove(path))
	}
	return nil
}
