package command

import "motcua/directory"

// KindEndSessions is the kind of EndSessions.
const KindEndSessions Kind = 50

// EndSessions ends every session of an account, at every office. Its owner asks for it.
type EndSessions struct {
	ID directory.AccountID `cbor:"1,keyasint"`
	By By                  `cbor:"2,keyasint"`
}

// Kind returns KindEndSessions.
func (*EndSessions) Kind() Kind { return KindEndSessions }

// Validate checks how the account and the asker are named.
func (c *EndSessions) Validate() error { return target(c.ID, c.By) }

// Asker returns who asks.
func (c *EndSessions) Asker() *By { return &c.By }
