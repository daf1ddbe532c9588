package site

import (
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/session"
)

// Guess checks a proof that goes with a dossier's code. A wrong one, which check reports as Denied, slows down the
// address that has tried it, and nobody else. The error's code is Exhausted while that address must wait.
func Guess(c *Request, l *session.Limiter, code string, check func() error) error {
	if normal, ok := dossier.NormalCode(code); ok {
		code = normal
	}
	if l.Ask(c.Address()) > 0 || l.TryReset(code, c.Address()) > 0 {
		return directory.Errorf("guess", directory.Exhausted, "too many wrong tries from this address")
	}

	err := check()
	if directory.CodeOf(err) != directory.Denied {
		l.VoidReset(code, c.Address())
	}
	return err
}
