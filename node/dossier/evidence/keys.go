package evidence

import (
	"errors"
	"fmt"
	"slices"
	"time"

	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/directory"
	"motcua/directory/edition"
	"motcua/replication"
)

// keys says whose keys are whose, by an edition that the directory has signed.
type keys struct {
	edition *edition.Edition
	nodes   map[digest.Digest]directory.Node   // by signing key
	servers map[digest.Digest]directory.Member // all that the directory ever had, as far as the successions go back
	parsed  map[digest.Digest]*signed.PublicKey
}

// The refusals of keys.
var (
	errNotItsKey = errors.New("the directory has no such key of this office")
	errRevoked   = errors.New("the key was revoked before")
)

// openKeys verifies an edition, from the province's charter on.
func openKeys(c directory.Charter, b []byte) (k keys, err error) {
	s, err := edition.Receive(b, edition.Held{}, func() ([]byte, error) { return nil, edition.ErrBase })
	if err != nil {
		return k, err
	}
	k = keys{
		nodes: map[digest.Digest]directory.Node{}, servers: map[digest.Digest]directory.Member{},
		parsed: map[digest.Digest]*signed.PublicKey{},
	}
	trust := edition.TrustIn(c)
	k.admit(trust.Members)
	for i := range s.Chain {
		if trust, err = trust.Follow(s.Chain[i : i+1]); err != nil {
			return k, err
		}
		k.admit(trust.Members)
	}
	e, err := s.Verify(edition.TrustIn(c))
	if err != nil {
		return k, err
	}
	for _, n := range e.Nodes {
		k.nodes[digest.Of(n.Identity.Sign)] = n
	}
	k.edition = e
	return k, nil
}

func (k keys) admit(members []directory.Member) {
	for _, m := range members {
		k.servers[digest.Of(m.Identity.Sign)] = m
	}
}

// of implements dossier.KeyOf. A date before the office had the key is no fault: a new machine may have a slow clock.
// See checker.doubt.
func (k keys) of(office string, at int64, signer digest.Digest) (*signed.PublicKey, error) {
	n, ok := k.nodes[signer]
	if !ok || string(n.Office) != office {
		return nil, fmt.Errorf("key %s: %w", signer.Short(), errNotItsKey)
	}
	p, when := replication.Peer{}, time.UnixMilli(at)
	if n.Revoked != 0 {
		p.Revoked = time.Unix(n.Revoked, 0)
	}
	if n.Retired != 0 {
		p.Retired = time.Unix(n.Retired, 0)
	}
	if !p.Trusted(when) {
		return nil, fmt.Errorf("key %s: %w", signer.Short(), errRevoked)
	}
	return k.parse(signer, n.Identity.Sign)
}

func (k keys) office(code directory.OfficeCode) (o directory.Office, ok bool) {
	i := slices.IndexFunc(k.edition.Offices, func(o directory.Office) bool { return o.Code == code })
	if i < 0 {
		return o, false
	}
	return k.edition.Offices[i], true
}

// server returns the key of a server of the directory.
func (k keys) server(signer digest.Digest) (*signed.PublicKey, bool) {
	m, ok := k.servers[signer]
	if !ok {
		return nil, false
	}
	key, err := k.parse(signer, m.Identity.Sign)
	return key, err == nil
}

func (k keys) parse(id digest.Digest, b []byte) (*signed.PublicKey, error) {
	if known := k.parsed[id]; known != nil {
		return known, nil
	}
	key, err := signed.ParsePublicKey(b)
	if err == nil {
		k.parsed[id] = key
	}
	return key, err
}

// revoked is when a key was revoked, zero if it was not.
func (k keys) revoked(signer digest.Digest) time.Time {
	if n := k.nodes[signer]; n.Revoked != 0 {
		return time.Unix(n.Revoked, 0).UTC()
	}
	return time.Time{}
}

// since is when the office had a key.
func (k keys) since(signer digest.Digest) time.Time {
	n := k.nodes[signer]
	return time.Unix(max(n.Enrolled, n.Rotated), 0).UTC()
}

// codeOf is the fault that an error of a signature or key is.
func codeOf(err error) Code {
	switch {
	case errors.Is(err, errNotItsKey):
		return BadKey
	case errors.Is(err, errRevoked):
		return BadRevoked
	}
	return BadEvent
}
