package peer

import (
	"time"

	"motcua/crypto/cbor"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/store/env"
	"motcua/replication"
)

// behalfLabel is what a Behalf is signed under.
const behalfLabel = "motcua behalf v1"

// Behalf is the statement of the node that asks: this account is signed in here and asks for this dossier of that
// office. It is good for one minute and one office, so that whoever is asked gets nothing that it could use anywhere
// else; the session itself never leaves the browser and the node it is shown to.
type Behalf struct {
	Version uint8               `cbor:"1,keyasint"` // 1
	Account directory.AccountID `cbor:"2,keyasint"`
	Code    string              `cbor:"3,keyasint"` // as in the question
	To      replication.Name    `cbor:"4,keyasint"` // who is asked
	// SignedInAt is the office whose node signed the session.
	SignedInAt directory.OfficeCode `cbor:"5,keyasint"`
	Expires    int64                `cbor:"6,keyasint"` // Unix seconds

	// Agent acts in the account under a mandate. It has no Identity.
	Agent *directory.Party `cbor:"170,keyasint,omitempty"`
}

// SignedBehalf is a Behalf with its signature by the token key of the node that asks.
type SignedBehalf struct {
	Body      []byte `cbor:"1,keyasint"`
	Signature []byte `cbor:"2,keyasint"`
}

// The times of a statement: how long it holds, and how far the clocks of two offices may differ.
const (
	behalfLife = time.Minute
	behalfSkew = 5 * time.Minute
)

// behalf states to another office who asks it for a dossier.
func (k *Asker) behalf(c env.Citizen, code, to string) (*SignedBehalf, error) {
	var agent *directory.Party
	if c.Agent != nil {
		agent = &directory.Party{Account: c.Person().ID, Name: c.Person().Name}
	}
	body, err := cbor.Marshal(Behalf{
		Version: 1, Account: c.ID, Code: code, To: replication.Name(to), SignedInAt: c.SignedInAt,
		Expires: k.Now().Add(behalfLife).Unix(), Agent: agent,
	})
	if err != nil {
		return nil, err
	}
	sig, err := k.Ring.Now().SignToken(behalfLabel, body)
	return &SignedBehalf{body, sig}, err
}

// VerifyBehalf reads the statement of the node that asks. Only offices make them: the directory's servers, which the
// link knows as well, speak for nobody.
func (k *Asker) VerifyBehalf(from replication.Name, code string, s *SignedBehalf) (b Behalf, err error) {
	denied := directory.Errorf("ask", directory.Denied,
		"the question does not say on whose behalf it is asked: sign in again")
	if s == nil {
		return b, denied
	}
	peer, err := k.Directory.Resolve(from)
	_, isOffice := k.Directory.Office(directory.OfficeCode(from))
	enrolled := err == nil && isOffice && peer.Keys != nil && peer.Revoked.IsZero()
	if !enrolled || !peer.Keys.VerifyToken(behalfLabel, s.Body, s.Signature) {
		return b, denied
	}
	if err := cbor.Unmarshal(s.Body, &b); err != nil || b.Version != 1 {
		return Behalf{}, directory.Errorf("ask", directory.Newer,
			"the question is asked on behalf of somebody in a format this node does not read; upgrade it")
	}
	now, until := k.Now(), time.Unix(b.Expires, 0)
	holds := until.After(now.Add(-behalfSkew)) && until.Before(now.Add(behalfLife+behalfSkew))
	_, known := k.Directory.Office(b.SignedInAt)
	if !holds || !known || b.To != k.Self() || !sameCode(b.Code, code) || b.Account == "" {
		return Behalf{}, denied
	}
	return b, nil
}

func sameCode(a, b string) bool {
	x, ok := dossier.NormalCode(a)
	y, also := dossier.NormalCode(b)
	return ok && also && x == y
}
