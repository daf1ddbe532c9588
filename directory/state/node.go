package state

import (
	"errors"

	"motcua/crypto/digest"
	"motcua/crypto/machinekey"
	"motcua/directory"
	"motcua/directory/command"
	"motcua/directory/verdict"
)

// token is an enrolment token as the tables know it. Node is zero until it is used.
type token struct {
	Office  directory.OfficeCode `cbor:"1,keyasint"`
	Expires int64                `cbor:"2,keyasint"` // Unix seconds
	Node    digest.Digest        `cbor:"3,keyasint"` // identity that used it
	Void    bool                 `cbor:"4,keyasint,omitempty"`
	Replace bool                 `cbor:"5,keyasint,omitempty"`
	Alone   bool                 `cbor:"510,keyasint,omitempty"` // one operator has issued it
}

// Enrolled is the answer to an enrolment.
type Enrolled struct {
	Node directory.Node `cbor:"1,keyasint"`
}

func (t nodeTable) issueToken(c *command.IssueToken) error {
	_, ok, err := OfficeOf(t, c.Office)
	if err != nil {
		return err
	}
	if !ok {
		return verdict.TokenWithoutOffice.Refuse(c.Office)
	}
	if c.Expires <= t.at/1000 {
		return verdict.TokenExpiryPast.Refuse()
	}

	k := token{Office: c.Office, Expires: c.Expires, Replace: c.Replace, Alone: t.isAlone()}
	if err := t.refuseLoneReplacement(k, verdict.SecondOperator); err != nil {
		return err
	}
	return put(t, "token/"+c.Hash.String(), k)
}

func (t nodeTable) enrol(c *command.Enrol) (any, error) {
	k, ok, err := get[token](t, "token/"+c.Hash.String())
	if err != nil {
		return nil, err
	}
	id := c.Identity.ID()
	switch {
	case !ok:
		return nil, t.unknownToken(c.Hash)
	case k.Node == id:
		n, _, err := NodeOf(t, k.Office)
		return Enrolled{n}, err
	case k.Void:
		return nil, verdict.TokenVoid.Refuse()
	case !k.Node.IsZero():
		return nil, verdict.TokenUsed.Refuse()
	case k.Expires <= t.at/1000:
		return nil, verdict.TokenExpired.Refuse()
	}
	if err := t.refuseLoneReplacement(k, verdict.TokenOfOne); err != nil {
		return nil, err
	}
	if err := t.keyFree(c.Identity); err != nil {
		return nil, err
	}
	k.Node = id
	n := directory.Node{Office: k.Office, Identity: c.Identity, Addr: c.Addr, Portal: c.Portal, Enrolled: t.at / 1000}
	// the one it replaces stays, under its own key
	if err := fits(t, roomForKeys, row{revokedKey(k.Office, id), n}); err != nil {
		return nil, err
	}
	return Enrolled{n}, errors.Join(
		t.retire(k.Office, storedReason(t.level, verdict.Reenrolled)),
		t.stewards().expireAdmittedAt(k.Office),
		put(t, "token/"+c.Hash.String(), k),
		put(t, "node/"+string(k.Office), n),
		t.touch(),
	)
}

// keyFree refuses keys of which another office, a revoked node or a server has or had one: whoever signs, opens or
// connects with a key must be one and the same.
func (t nodeTable) keyFree(p machinekey.Public) error {
	members, err := t.members().memberKeys()
	if err != nil {
		return err
	}
	nodes, err := Nodes(t)
	if err != nil {
		return err
	}
	used := map[string]bool{}
	use := func(p machinekey.Public) {
		used[string(p.Sign)], used[string(p.Seal)], used[string(p.TLS)] = true, true, true
	}
	for _, m := range members {
		use(m)
	}
	for _, n := range nodes {
		use(n.Identity)
	}
	if used[string(p.Sign)] || used[string(p.Seal)] || used[string(p.TLS)] {
		return verdict.KeyEnrolled.Refuse()
	}
	return nil
}

// retire moves the node an office has, if any, to the revoked keys.
func (t nodeTable) retire(office directory.OfficeCode, reason string) error {
	n, ok, err := NodeOf(t, office)
	if err != nil || !ok {
		return err
	}
	if n.Revoked == 0 {
		n.Revoked, n.Reason = t.at/1000, reason
	}
	return errors.Join(put(t, revokedKey(office, n.Identity.ID()), n), t.revokeFormer(office, reason))
}

// activeNode returns the office's node, or the failure of one that has none in use.
func (t nodeTable) activeNode(office directory.OfficeCode) (directory.Node, error) {
	n, ok, err := NodeOf(t, office)
	switch {
	case err != nil:
		return n, err
	case !ok:
		return n, verdict.NoNode.Refuse(office)
	case n.Revoked != 0:
		return n, verdict.KeyRevoked.Refuse(office)
	}
	return n, nil
}

// checkSender refuses a command that an office sends in its own name, unless that office has a node in use.
// Announce and TakeKeys check that themselves. A command that a person asks for is checked with that person:
// see [sheet.actor].
func (t nodeTable) checkSender(c command.Command) error {
	var office directory.OfficeCode
	switch c := c.(type) {
	case *command.RegisterAccount:
		office = c.From
	case *command.Recover:
		office = c.Office
	case *command.RestrictAgain:
		office = c.From
	case *command.Undo:
		office = c.Office
	case *command.Declare:
		office = c.Office
	case *command.Report:
		office = c.From
	case *command.ReportOpen:
		office = c.Office
	case *command.ReportFigures:
		office = c.Office
	case *command.ReportSought:
		office = c.Office
	case *command.SetContact:
		office = c.Office
	case *command.ChangeDeposits:
		office = c.Office
	case *command.FileDestruction:
		office = c.From
	case *command.Point:
		office = c.Office
	case *command.Unpoint:
		office = c.Office
	case *command.GiveMandate:
		office = c.Mandate.Given.Office
	case *command.ChangeMandate:
		office = c.By.Office
	default:
		return nil
	}

	_, err := t.activeNode(office)
	return err
}

// revoke keeps the row of the node in place, marked, so that the office's name still resolves to a revoked key.
func (t nodeTable) revoke(c *command.Revoke) error {
	n, ok, err := NodeOf(t, c.Office)
	switch {
	case err != nil:
		return err
	case !ok || n.Identity.ID() != c.Key:
		return t.revokeRetired(c)
	case n.Revoked != 0:
		return nil
	}
	n.Revoked, n.Reason = t.at/1000, c.Reason
	return errors.Join(put(t, "node/"+string(c.Office), n), t.revokeFormer(c.Office, c.Reason),
		t.stewards().expireAdmittedAt(c.Office), t.touch())
}

func (t nodeTable) announce(c *command.Announce) error {
	n, err := t.activeNode(c.Office)
	if err != nil || n.Addr == c.Addr && n.Portal == c.Portal {
		return err
	}
	n.Addr, n.Portal = c.Addr, c.Portal
	return errors.Join(put(t, "node/"+string(c.Office), n), t.touch())
}

// Nodes returns the nodes in use, revoked ones marked, in the order of their offices, and after them the keys that
// were replaced.
func Nodes(r Reader) ([]directory.Node, error) {
	now, errNow := list[directory.Node](r, "node/")
	once, errOnce := list[directory.Node](r, "revoked/")
	return append(now, once...), errors.Join(errNow, errOnce)
}

// NodeOf returns the node of an office.
func NodeOf(r Reader, office directory.OfficeCode) (directory.Node, bool, error) {
	return get[directory.Node](r, "node/"+string(office))
}

// Genesis returns the genesis, false before the province is founded.
func Genesis(r Reader) (directory.Genesis, bool, error) {
	return get[directory.Genesis](r, "meta/genesis")
}

// PublicIndex is the place in the log of the last change to a public table.
func PublicIndex(r Reader) (uint64, error) {
	return getOrZero[uint64](r, "meta/public")
}
