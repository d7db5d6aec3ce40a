// SPDX-License-Identifier: Apache-2.0

package client

import (
	"cmp"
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

	"vtchain/client/records"
)

// The manual page vtchain-key(5) describes the format.
const (
	keyFileHeading = "; VTChain key: whoever can open it can spend. Keep a copy elsewhere."
	keyFileMax     = 4096
	encrypted      = "scrypt-aes-256-gcm"
)

var (
	schemeNames    = map[Scheme]string{Schnorr: "schnorr", Ed25519: "ed25519", P256: "p256"}
	schemePattern  = regexp.MustCompile(`(?m)^scheme = (\w{1,32})$`)
	keyFilePattern = regexp.MustCompile(`^(?P<clear>;.*\n\[key\]\nversion = 1\n` +
		`scheme = (?P<scheme>schnorr|ed25519|p256)\n` +
		`public_key = (?P<public_key>[0-9a-f]{64,66})\naddress = (?P<address>\w+)\n` +
		`protection = (?:plain\n|` + encrypted + `\n` +
		`salt = (?P<salt>[0-9a-f]{32})\nnonce = (?P<nonce>[0-9a-f]{24})\n))` +
		`secret = (?P<secret>[0-9a-f]{64})(?:\ntag = (?P<tag>[0-9a-f]{32}))?$`)
)

// keyCipher cannot fail, because all parameters and sizes are fixed.
func keyCipher(password string, salt []byte) cipher.AEAD {
	key := Must(scrypt.Key([]byte(password), salt, 32768, 8, 1, 32))
	return Must(cipher.NewGCM(Must(aes.NewCipher(key))))
}

// schemeNamed returns 0 for a scheme that this SDK lacks.
func schemeNamed(name string) Scheme {
	for scheme, known := range schemeNames {
		if known == name {
			return scheme
		}
	}
	return 0
}

func whyUnusable(text string) error {
	scheme := schemePattern.FindStringSubmatch(text)
	switch {
	case scheme != nil && schemeNamed(scheme[1]) == 0:
		return badInput("this SDK lacks the scheme %s; sign with the command line, or give the account "+
			"a schnorr key with `vtchain account rotate`", scheme[1])
	case scheme != nil && strings.Contains(text, "\nprotection = signer"):
		return badInput("it links to a %s key in an external signer; reach that with NewCryptoSigner "+
			"or a Signer of your own", scheme[1])
	}
	return badInput("this is not a key file, or it is damaged")
}

func labelled(text []byte, label string) (Address, error) {
	line := regexp.MustCompile(label + ` (\S+)`).FindSubmatch(text)
	if line == nil {
		return Address{}, fmt.Errorf("it names no %s", label)
	}
	return records.ParseAddress(string(line[1]))
}

// recordedAccount returns the account that the command line has recorded beside a file, or else own.
func recordedAccount(path string, own Address) (Address, error) {
	note := path + ".acts-for"
	text, err := os.ReadFile(note)
	if errors.Is(err, os.ErrNotExist) {
		return own, nil
	}
	key, keyErr := labelled(text, "key")
	account, accountErr := labelled(text, "account")
	if err = cmp.Or(err, keyErr, accountErr); err != nil {
		return own, badInput("%s: %w; restore this file, or delete it to sign for the key's own account", note, err)
	}
	// An earlier key of this name may have left the file.
	if key != own {
		return own, nil
	}
	return account, nil
}

// ParseKey opens the text of a key file. An unencrypted one needs no password.
func ParseKey(text, password string) (*Key, error) {
	text = strings.ReplaceAll(strings.TrimPrefix(text, "\ufeff"), "\r\n", "\n")
	match := keyFilePattern.FindStringSubmatch(strings.TrimSpace(text))
	get := func(name string) string { return match[keyFilePattern.SubexpIndex(name)] }
	bytesOf := func(name string) []byte { return Must(hex.DecodeString(get(name))) }
	if match == nil || (get("salt") == "") != (get("tag") == "") {
		return nil, whyUnusable(text)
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
	key, err := NewKey(schemeNamed(get("scheme")), [32]byte(secret))
	if err != nil {
		return nil, err
	}
	if hex.EncodeToString(key.public) != get("public_key") || key.Address().String() != get("address") {
		return nil, badInput("the key file is damaged: its secret does not match its address")
	}
	return key, nil
}

// LoadKey opens a file of `vtchain key new` or [Key.Save]. Like vtchain, it refuses one
// that other users may read, and the key signs for the account that a file PATH.acts-for
// records for it.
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
	account, err := recordedAccount(path, key.OwnAddress())
	if err != nil {
		return nil, err
	}
	return key.ForAccount(account), nil
}

func (k *Key) fileHead() string {
	return fmt.Sprintf("%s\n[key]\nversion = 1\nscheme = %s\npublic_key = %x\naddress = %v\n",
		keyFileHeading, schemeNames[k.scheme], k.public, k.OwnAddress())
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
