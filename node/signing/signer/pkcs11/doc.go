// Package pkcs11 signs with a hardware token, through the token's PKCS #11 driver. Only motcua-signer imports it.
//
// Each signature loads the driver, logs in, signs and unloads it. So a PIN is checked every time, and a token may be
// plugged in at any moment. Built without cgo, the package refuses every call and says why.
package pkcs11

// Key is a private key on a token. It is a [motcua/node/signing/signer.Device].
type Key struct {
	Module string // the path of the driver
	Token  string // the token's label or serial number
	Label  string // the key's; "" where the token has only one, or holds the certificate too
}
