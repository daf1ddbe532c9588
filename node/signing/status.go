package signing

import (
	"context"
	"errors"
	"time"

	"motcua/node/document/pades"
	"motcua/node/signing/signer"
)

// Status tells whether the office can sign, and check signatures.
type Status struct {
	SetUp   bool        `json:"set_up"`
	Problem string      `json:"problem,omitempty"` // why the program does not answer
	Keys    []KeyStatus `json:"keys"`
	Roots   int         `json:"roots"`
	Lists   int         `json:"revocation_lists"`
	// RootProblems are about files that cannot be read, and lists that are out of date.
	RootProblems []string `json:"root_problems,omitempty"`
}

// KeyStatus tells whether a key can sign.
type KeyStatus struct {
	Holder  string    `json:"holder"`
	Name    string    `json:"name"`
	Until   time.Time `json:"valid_until"`
	Trusted bool      `json:"trusted"` // by the office's own roots
	Problem string    `json:"problem,omitempty"`
	// SHA1 and Missing are as in [pades.Judgement].
	SHA1    bool         `json:"sha1_certificate,omitempty"`
	Missing pades.Issuer `json:"missing_issuer,omitzero"`
}

// Status lists the keys of the signing program, and those that are bound to accounts. It uses no key.
// Officials carry their tokens, so only the office's is looked for.
func (ks *Keys) Status(ctx context.Context) Status {
	roots, program := ks.Roots(), ks.connected()
	s := Status{SetUp: program != nil, Keys: []KeyStatus{}, Roots: len(roots.Roots), Lists: len(roots.Lists)}
	s.RootProblems = append(s.RootProblems, roots.Problems...)
	for _, list := range roots.Lists {
		if !list.NextUpdate.IsZero() && list.NextUpdate.Before(ks.Now()) {
			s.RootProblems = append(s.RootProblems,
				"the revocation list of "+list.Issuer.CommonName+" ran out on "+list.NextUpdate.Format(time.DateOnly))
		}
	}
	if program == nil {
		return s
	}
	all, err := ks.ownKeys(ctx)
	if err != nil {
		s.Problem = err.Error()
	}
	for _, k := range all {
		chain, j, err := ks.judge(k)
		status := KeyStatus{
			Holder: k.Holder, Trusted: j.Standing == pades.Trusted, SHA1: j.SHA1Certificate, Missing: j.Missing,
		}
		if chain != nil {
			status.Name, status.Until = chain[0].Subject.CommonName, chain[0].NotAfter
		}
		if err == nil && k.Holder == signer.Office {
			err = program.Ready(ctx, k.Holder)
			if errors.Is(err, signer.ErrCertificate) && ks.clockIsWrong() {
				err = nil
			}
		}
		if err != nil {
			status.Problem = err.Error()
		}
		s.Keys = append(s.Keys, status)
	}
	return s
}
