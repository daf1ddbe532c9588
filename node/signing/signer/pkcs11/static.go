//go:build !cgo

package pkcs11

import (
	"context"
	"crypto/x509"
	"errors"
)

var errStatic = errors.New("this motcua-signer cannot load a token's driver: build it with CGO_ENABLED=1")

// Present fails in a static program.
func (Key) Present(context.Context) error { return errStatic }

// Sign fails in a static program.
func (Key) Sign(context.Context, *x509.Certificate, string, []byte) ([]byte, error) {
	return nil, errStatic
}
