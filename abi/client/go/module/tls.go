// SPDX-License-Identifier: Apache-2.0

package client

import (
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"os"
)

// LoadTLS reads PEM files for [Config.TLS]. Without a caFile, the system's roots are
// trusted. Without a certificateFile, the client presents no certificate.
//
// Unlike [tls.LoadX509KeyPair], it accepts the certificates of a VTChain CA, whose
// extensions have object identifiers that are too large for [x509.ParseCertificate].
func LoadTLS(caFile, certificateFile, keyFile string) (*tls.Config, error) {
	config := new(tls.Config)
	if caFile != "" {
		text, err := os.ReadFile(caFile)
		if err != nil {
			return nil, &InputError{Err: err}
		}
		if config.RootCAs = x509.NewCertPool(); !config.RootCAs.AppendCertsFromPEM(text) {
			return nil, badInput("%s has no PEM certificate that Go can read", caFile)
		}
	}
	if certificateFile != "" {
		pair, err := loadKeyPair(certificateFile, keyFile)
		if err != nil {
			return nil, badInput("%s and %s: %w", certificateFile, keyFile, err)
		}
		// With config.Certificates, the handshake would parse the certificate.
		config.GetClientCertificate = func(*tls.CertificateRequestInfo) (*tls.Certificate, error) {
			return &pair, nil
		}
	}
	return config, nil
}

func loadKeyPair(certificateFile, keyFile string) (pair tls.Certificate, err error) {
	chain, chainErr := os.ReadFile(certificateFile)
	key, keyErr := os.ReadFile(keyFile)
	if err := errors.Join(chainErr, keyErr); err != nil {
		return pair, err
	}
	pair.Certificate = pemBlocks(chain, "CERTIFICATE")
	keys := pemBlocks(key, "PRIVATE KEY")
	if len(pair.Certificate) > 0 && len(keys) > 0 {
		if _, err := x509.ParseCertificate(pair.Certificate[0]); err != nil {
			pair.PrivateKey, err = x509.ParsePKCS8PrivateKey(keys[0])
			return pair, err
		}
	}
	return tls.X509KeyPair(chain, key)
}

func pemBlocks(text []byte, label string) (blocks [][]byte) {
	for block, rest := pem.Decode(text); block != nil; block, rest = pem.Decode(rest) {
		if block.Type == label {
			blocks = append(blocks, block.Bytes)
		}
	}
	return blocks
}
