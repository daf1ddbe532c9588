package state

import (
	"errors"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/command"
	"motcua/directory/verdict"
)

// A node takes new keys seldom, and every key it has had stays in the editions for ever.
const (
	maxRotations = 5
	rotationSpan = 30 * 24 * 3600 // seconds
)

// takeKeys puts the keys that a node names in the place of those it has, which are kept as retired: it has asked for
// it with both. Done again it changes nothing.
func (t nodeTable) takeKeys(c *command.TakeKeys) (any, error) {
	n, err := t.activeNode(c.Office)
	if err != nil {
		return nil, err
	}
	r, err := c.Rotation.Read()
	if err != nil {
		return nil, verdict.UnreadableRotation.Because(err)
	}
	if n.Identity.ID() == r.To.ID() {
		return Enrolled{n}, nil
	}
	if err := t.checkRotation(c, r, n); err != nil {
		return nil, err
	}
	old := n
	old.Retired = t.at / 1000
	n.Identity, n.Rotated = r.To, t.at/1000
	if err := fits(t, roomForKeys, row{revokedKey(c.Office, old.Identity.ID()), old},
		row{"node/" + string(c.Office), n}); err != nil {
		return nil, err
	}
	return Enrolled{n}, errors.Join(
		put(t, revokedKey(c.Office, old.Identity.ID()), old),
		put(t, "node/"+string(c.Office), n),
		t.touch(),
	)
}

func revokedKey(office directory.OfficeCode, id digest.Digest) string {
	return "revoked/" + string(office) + "/" + id.String()
}

func (t nodeTable) checkRotation(c *command.TakeKeys, r directory.Rotation, n directory.Node) error {
	g, err := t.genesis()
	if err != nil {
		return err
	}
	if r.Genesis != g.Digest() {
		return verdict.ForeignRotation.Refuse()
	}
	if r.From != n.Identity.ID() {
		return verdict.OtherKeyInUse.Refuse(n.Identity.ID().Short(), r.From.Short())
	}
	if _, err := c.Rotation.Verify(n.Identity); err != nil {
		return verdict.UnsignedRotation.Because(err)
	}
	former, err := list[directory.Node](t, "revoked/"+string(c.Office)+"/")
	if err != nil {
		return err
	}
	recent := 0
	for _, f := range former {
		if f.Retired > t.at/1000-rotationSpan {
			recent++
		}
	}
	if recent >= maxRotations {
		return verdict.TooManyRotations.Refuse(c.Office, recent)
	}
	return t.keyFree(r.To)
}

// revokeFormer ends the trust in the keys that a machine had before, too: who has the machine has them.
func (t nodeTable) revokeFormer(office directory.OfficeCode, reason string) error {
	former, err := list[directory.Node](t, "revoked/"+string(office)+"/")
	for _, f := range former {
		if f.Revoked == 0 {
			f.Revoked, f.Reason = t.at/1000, reason
			err = errors.Join(err, put(t, revokedKey(office, f.Identity.ID()), f))
		}
	}
	return err
}

// revokeRetired ends the trust in one key that a node had before, and in no other.
func (t nodeTable) revokeRetired(c *command.Revoke) error {
	key := revokedKey(c.Office, c.Key)
	n, ok, err := get[directory.Node](t, key)
	switch {
	case err != nil:
		return err
	case !ok:
		return verdict.NoKey.Refuse(c.Office)
	case n.Revoked != 0:
		return nil
	}
	n.Revoked, n.Reason = t.at/1000, c.Reason
	return errors.Join(put(t, key, n), t.stewards().expireAdmittedAt(c.Office), t.touch())
}

func (t nodeTable) voidToken(c *command.VoidToken) error {
	key := "token/" + c.Hash.String()
	k, ok, err := get[token](t, key)
	switch {
	case err != nil:
		return err
	case !ok:
		return verdict.NoToken.Refuse()
	case !k.Node.IsZero():
		return verdict.VoidUsedToken.Refuse(k.Office)
	}
	k.Void = true
	return put(t, key, k)
}

// Token is an enrolment token as province IT sees it. Its secret is not known here.
type Token struct {
	Hash    digest.Digest
	Office  directory.OfficeCode
	Expires int64         // Unix seconds
	Node    digest.Digest // identity that used it, zero if none
	Void    bool
	Replace bool // it may take the place of a machine that runs
}

// Tokens returns every token ever issued, in no order.
func Tokens(r Reader) ([]Token, error) {
	var out []Token
	const prefix = "token/"
	err := r.Scan(prefix, func(key string, b []byte) error {
		k, err := decodeRow[token](key, b)
		if err != nil {
			return err
		}
		hash, err := digest.Parse(key[len(prefix):])
		out = append(out, Token{hash, k.Office, k.Expires, k.Node, k.Void, k.Replace})
		return err
	})
	return out, err
}

// TokenOf returns the token of a hash, zero if there is none.
func TokenOf(r Reader, hash digest.Digest) (Token, error) {
	k, _, err := get[token](r, "token/"+hash.String())
	return Token{hash, k.Office, k.Expires, k.Node, k.Void, k.Replace}, err
}

func (t nodeTable) changeKeys(c command.Command) (any, error) {
	switch c := c.(type) {
	case *command.TakeKeys:
		return t.takeKeys(c)
	case *command.RevokeAgain:
		return nil, t.revokeAgain(c)
	case *command.VoidToken:
		return nil, t.voidToken(c)
	}
	return nil, without(c)
}
