package client

import (
	"context"
	"fmt"

	"motcua/crypto/digest"
	"motcua/directory"
)

// OpVouch has the directory check a sign-in: Claim → the text of a directory.Voucher.
const OpVouch Op = 110

// Claim names a session, and holds what its person has shown: a password, a passkey's answer or a token.
type Claim struct {
	Account directory.AccountID `cbor:"1,keyasint"`
	Nonce   [8]byte             `cbor:"2,keyasint"`
	Issued  int64               `cbor:"3,keyasint"`
	// Verifier goes with Password. It proves nothing, but spares the directory the hashing of wrong passwords.
	Password string   `cbor:"4,keyasint,omitempty"`
	Verifier string   `cbor:"5,keyasint,omitempty"`
	Passkey  *Passkey `cbor:"6,keyasint,omitempty"`
	Token    *Token   `cbor:"7,keyasint,omitempty"`
}

// FixedNonce returns the nonce of the one session that a passkey's answer or a token opens, so that a replay gains no
// second one. It is false for a password.
func (c Claim) FixedNonce() ([8]byte, bool) {
	var sum digest.Digest
	switch {
	case c.Passkey != nil:
		sum = digest.Of([]byte("session\n" + c.Passkey.Random))
	case c.Token != nil:
		sum = digest.Of([]byte("session\n" + c.Token.Secret))
	}
	return [8]byte(sum[:8]), !sum.IsZero()
}

// Passkey is a browser's answer, with the parts of the challenge that it has signed.
type Passkey struct {
	Random string `cbor:"1,keyasint"`
	Asked  int64  `cbor:"2,keyasint"` // Unix seconds
	Answer string `cbor:"3,keyasint"`
}

// Challenge returns the WebAuthn challenge. It binds the answer to one office, time and session.
func (p Passkey) Challenge(office directory.OfficeCode) []byte {
	sum := digest.Of(fmt.Appendf(nil, "motcua passkey v1\n%s\n%d\n%s", office, p.Asked, p.Random))
	return sum[:]
}

// Token is what the national identity has given an office for one sign-in.
type Token struct {
	Service string `cbor:"1,keyasint"` // picks one of the services that the province has named
	ID      string `cbor:"2,keyasint"`
	Access  string `cbor:"3,keyasint"`
	// Secret is what the ID token's nonce was derived from. It begins with the office's code and a slash.
	Secret string `cbor:"4,keyasint"`
}

// Vouch returns the voucher for a session. The error is Denied if the claim proves nothing.
func (c *Client) Vouch(ctx context.Context, claim Claim) (voucher string, err error) {
	err = c.ask(ctx, "vouch", OpVouch, claim, &voucher)
	return voucher, err
}

// OfficerOf is the Person in the voucher of an office's staff. No citizen's has it.
func OfficerOf(office directory.OfficeCode) digest.Digest {
	return digest.Of([]byte("motcua vouched officer v1\n" + office))
}

type (
	voucherKey struct{}
	tokenKey   struct{}
)

// WithVoucher returns a context whose requests show the voucher of a person's session.
func WithVoucher(ctx context.Context, voucher string) context.Context {
	return context.WithValue(ctx, voucherKey{}, voucher)
}

// VoucherIn returns what WithVoucher has put into a context, "" for nothing.
func VoucherIn(ctx context.Context) string {
	voucher, _ := ctx.Value(voucherKey{}).(string)
	return voucher
}

// WithToken returns a context whose proofs and recoveries by the national identity show its token.
func WithToken(ctx context.Context, token *Token) context.Context {
	return context.WithValue(ctx, tokenKey{}, token)
}

// addCredentials adds the context's voucher, token and knowledge to a request.
func (q *Request) addCredentials(ctx context.Context) {
	q.Voucher = VoucherIn(ctx)
	q.Token, _ = ctx.Value(tokenKey{}).(*Token)
	q.Known = KnownIn(ctx)
}
