package ledger

import (
	"errors"
	"slices"
	"strings"

	"motcua/crypto/digest"
	"motcua/node/dossier"
	"motcua/node/store"
)

// FollowCorrections gives the rows of a dossier the person that its stored chain names: the row of the root or its
// copy, and those of this office's parts. Where the rows stand stays as it is. Parts in work get news of a correction
// that is not among the first known ones.
func FollowCorrections(t *store.Tx, chain digest.Digest, known int) error {
	_, s, err := ReadChain(t, chain)
	if err != nil || len(s.Corrections) == 0 {
		return err
	}
	root, err := t.Rows().Get(chain)
	if err != nil {
		return UnlessNotFound(err)
	}
	var parts []store.Row
	if root.Code != "" {
		parts, err = RequestsUnder(t, root)
	}
	for _, r := range parts {
		err = errors.Join(err, t.Rows().Put(withPerson(r, s.Submission)))
		if r.Bucket != "" && len(s.Corrections) > known {
			err = errors.Join(err, Announce(t, r.Chain, NewsRectified))
		}
	}
	return errors.Join(err, t.Rows().Put(withPerson(root, s.Submission)))
}

// withPerson replaces all that a row says of its persons.
func withPerson(r store.Row, s dossier.Submission) store.Row {
	oldName := words(r.Applicant)
	others := slices.DeleteFunc(slices.Clone(r.Terms), func(term string) bool {
		signed := func(sign string) bool { return strings.HasPrefix(term, sign) }
		return slices.Contains(oldName, term) ||
			slices.ContainsFunc([]string{subjectSign, filerSign, phoneSign, hintSign}, signed)
	})
	if r.Kind != store.RowChild {
		others = append(others, personTerms(s)...)
	}
	r.Applicant = s.Applicant.Name
	r.Account = string(s.Applicant.Account)
	r.Terms = searchTerms(s.Applicant.Name, others...)
	r.Born, r.Place = toldApart(s.Applicant)
	putAbout(&r, s)
	return r
}
