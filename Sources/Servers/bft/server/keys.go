package main

import (
	"crypto/ed25519"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"math/big"
	"os"
	"time"
)

// A validator uses one key for TLS and for its votes.
type keys struct {
	me         int
	private    ed25519.PrivateKey
	validators []*x509.Certificate
}

// makeTestnet writes one folder for each validator, with its own key and the certificates of all.
func makeTestnet(folder string, count int, random io.Reader) error {
	var certificates []byte
	seeds := make([][]byte, count)
	for index := range seeds {
		seeds[index] = make([]byte, ed25519.SeedSize)
		io.ReadFull(random, seeds[index])
		key := ed25519.NewKeyFromSeed(seeds[index])
		form := &x509.Certificate{
			SerialNumber: big.NewInt(1), DNSNames: []string{fmt.Sprint("node", index)},
			NotBefore: time.Unix(0, 0), NotAfter: time.Date(2100, 1, 1, 0, 0, 0, 0, time.UTC),
		}
		form.Subject.CommonName = form.DNSNames[0]
		certificate, err := x509.CreateCertificate(random, form, form, key.Public(), key)
		if err != nil {
			return err
		}
		certificates = append(certificates, certificate...)
	}
	err := os.Mkdir(folder, 0o700)
	for index := 0; index < count && err == nil; index++ {
		home := fmt.Sprint(folder, "/node", index)
		if err = os.Mkdir(home, 0o700); err == nil {
			err = os.WriteFile(home+"/key", seeds[index], 0o600)
		}
		if err == nil {
			err = os.WriteFile(home+"/validators.der", certificates, 0o600)
		}
	}
	return err
}

func loadKeys(home string) (*keys, error) {
	seed, err := os.ReadFile(home + "/key")
	if err != nil {
		return nil, err
	}
	certificates, err := os.ReadFile(home + "/validators.der")
	if err != nil {
		return nil, err
	}
	k := &keys{private: ed25519.NewKeyFromSeed(seed)}
	if k.validators, err = x509.ParseCertificates(certificates); err != nil {
		return nil, err
	}
	for k.me = range k.validators {
		if k.public(k.me).Equal(k.private.Public()) {
			return k, nil
		}
	}
	return nil, errors.New("the key belongs to no validator")
}

func (k *keys) public(validator int) ed25519.PublicKey {
	return k.validators[validator].PublicKey.(ed25519.PublicKey)
}

// tls lets only validators connect to each other.
func (k *keys) tls() *tls.Config {
	pool := x509.NewCertPool()
	for _, certificate := range k.validators {
		pool.AddCert(certificate)
	}
	own := tls.Certificate{Certificate: [][]byte{k.validators[k.me].Raw}, PrivateKey: k.private}
	return &tls.Config{
		Certificates: []tls.Certificate{own}, RootCAs: pool,
		ClientCAs: pool, ClientAuth: tls.RequireAndVerifyClientCert,
	}
}
