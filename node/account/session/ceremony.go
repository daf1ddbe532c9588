package session

import (
	"encoding/json"
	"fmt"
	"time"

	"github.com/go-webauthn/webauthn/webauthn"

	"motcua/directory"
)

func newCeremony(options any, data *webauthn.SessionData, s Site, u keyUser) (*Ceremony, error) {
	b, err := json.Marshal(options)
	if err != nil {
		return nil, fmt.Errorf("ask security key: %w", err)
	}
	return &Ceremony{Options: string(b), data: *data, site: s, user: u}, nil
}

// ceremonyLife bounds how long one stays open.
const ceremonyLife = 5 * time.Minute

// Ceremonies keeps those that have begun at a node, on a [Shelf].
type Ceremonies struct{ open *Shelf[*Ceremony] }

// NewCeremonies keeps none yet, on a clock.
func NewCeremonies(now func() time.Time) *Ceremonies {
	return &Ceremonies{NewShelf[*Ceremony](now, ceremonyLife)}
}

// Keep remembers a ceremony and returns its name, for a form.
func (s *Ceremonies) Keep(c *Ceremony) string { return s.open.Put(c) }

// Take returns a ceremony of an account and forgets it: an answer is good once. Nil: there is none, or no longer.
func (s *Ceremonies) Take(name string, account directory.AccountID) *Ceremony {
	if c, ok := s.open.Get(name); !ok || c.user.ID != account {
		return nil
	}
	c, _ := s.open.Take(name)
	return c
}
