package site

import (
	"motcua/directory"
	"motcua/node/account/session"
	"motcua/node/dossier"
)

// Proof is a kind of proof that goes with a dossier's code. Each has tries of its own, so that mistakes at one step
// do not delay the next.
type Proof string

// The kinds of proof.
const (
	FourDigits    Proof = "digits"
	PhoneOrSecret Proof = "secret"
	OneTimeCode   Proof = "code"
)

// ErrSlowDown says that an address must wait before its next try.
var ErrSlowDown = directory.Errorf("guess", directory.Exhausted, "too many wrong tries from this address")

// Guess checks a proof. A wrong one, which check reports as Denied, slows down the address that has tried it, and
// nobody else. It returns [ErrSlowDown] while that address must wait.
func Guess(c *Request, l *session.Limiter, kind Proof, code string, check func() error) error {
	if normal, ok := dossier.NormalCode(code); ok {
		code = normal
	}

	tried := string(kind) + " " + code
	if l.Ask(c.Address()) > 0 || l.TryReset(tried, c.Address()) > 0 {
		return ErrSlowDown
	}

	err := check()
	if directory.CodeOf(err) != directory.Denied {
		l.VoidReset(tried, c.Address())
	}
	return err
}
