package certification

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/sorting"
	"motcua/node/dossier"
	"motcua/node/dossier/certentry"
	"motcua/node/store"
	"motcua/node/store/custody"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
)

// A copy belongs to the person of its dossier. It is detached once this office does not answer for that dossier: it
// was destroyed, or is with another office after a merger. Packages reuse and attachment find such a copy in the book.

// A correction leaves the entry as it is. So a corrected person is noted when the dossier is destroyed.
const (
	owners  = store.Book[certentry.Person]("certify/owners") // by chain and entry
	byOwner = store.Book[certentry.Ref]("certify/owned")     // by identity number and entry
)

func ownerOf(t *store.Tx, e certentry.Entry) (dossier.Applicant, error) {
	applicant, err := ledger.ApplicantOf(t.Inherited(""), e.Chain)
	if err != nil || applicant.Name != "" {
		return applicant, err
	}
	who, noted, err := owners.Get(t, ecopyKey(e))
	if !noted && len(e.Persons) > 0 {
		who = e.Persons[0]
	}
	return dossier.Applicant{Name: who.Name, Identity: who.Identity}, err
}

// Detach notes whose the copies of a dossier are. Call it in the transaction that destroys the dossier.
func (b *Books) Detach(t *store.Tx, chain digest.Digest, who dossier.Applicant) error {
	entries, err := EntriesOf(t, chain)
	owner := certentry.Person{Name: who.Name, Identity: who.Identity}
	for _, e := range entries {
		if e.Electronic && who.Name != "" && slices.Index(e.Persons, owner) != 0 {
			err = errors.Join(err, owners.Put(t.Inherited(string(e.From)), ecopyKey(e), owner))
		}
	}
	return err
}

// chainsNaming lists the dossiers whose copies may be a person's.
func chainsNaming(t *store.Tx, identity string) (out []digest.Digest, _ error) {
	if identity == "" {
		return nil, nil
	}
	named, errNamed := listed(t, byPerson, identity+"/", lifecycle.MaxFound)
	owned, err := listed(t, byOwner, identity+"/", lifecycle.MaxFound)
	for _, e := range append(named, owned...) {
		if e.Electronic && !slices.Contains(out, e.Chain) {
			out = append(out, e.Chain)
		}
	}
	return out, errors.Join(errNamed, err)
}

// CopiesOf lists the dossiers of which this office keeps a person's copies, detached or not, the latest first. Their
// rows are made from the books.
func (b *Books) CopiesOf(t *store.Tx, identity string) (out []store.Row, err error) {
	err = eachOffice(t, func(t *store.Tx) error {
		if !b.isKeeper(b.writer(t)) {
			return nil
		}
		chains, err := chainsNaming(t, identity)
		for _, chain := range chains {
			var e certentry.Entry
			errCopies := ecopiesIn(t, chain, func(x certentry.Entry, _ ECopy) { e = x })
			who, errOwner := ownerOf(t, e)
			err = errors.Join(err, errCopies, errOwner)
			if who.Identity == identity {
				p := ProcedureOf(b.Env, t, b.wordings, e)
				out = append(out, store.Row{
					Chain: chain, Code: e.Code, Applicant: who.Name, Accepted: e.At,
					Procedure: p.Code, ProcVersion: p.Version,
				})
			}
		}
		return err
	})
	sorting.SortStableFunc(out, func(x, y store.Row) int { return cmp.Compare(y.Accepted, x.Accepted) })
	return out, err
}

// Owners lists the identity numbers of the owners of n copies, from a place on. The next place is "" at the end.
func (b *Books) Owners(t *store.Tx, from string, n int) (identities []string, next string, err error) {
	office, start, _ := strings.Cut(from, "/")
	reached := false
	err = eachOffice(t, func(t *store.Tx) error {
		if reached {
			start = ""
		}
		reached = reached || t.InheritedFrom() == office
		if !reached || next != "" {
			return nil
		}
		return ecopies.Each(t, "", start, func(name string, c ECopy) (bool, error) {
			if len(identities) == n {
				next = t.InheritedFrom() + "/" + name
				return false, nil
			}
			e, err := find(t, c.Ref)
			if errors.Is(err, ErrNoEntry) {
				return true, nil
			}
			who, errOwner := ownerOf(t, e)
			identities = append(identities, who.Identity)
			return true, errors.Join(err, errOwner)
		})
	})
	return identities, next, err
}

// Arrivals is the function of that name. When it changes, so may the [Books.Owners].
func (b *Books) Arrivals(t *store.Tx) (string, error) { return Arrivals(t) }

// ChainOf finds the dossier of a code in the books of copies that this office keeps. It fails with [ErrNoEntry].
func (b *Books) ChainOf(t *store.Tx, typed string) (chain digest.Digest, _ error) {
	code, _ := dossier.NormalCode(typed)
	parsed, err := dossier.ParseCode(code)
	if err != nil {
		return chain, ErrNoEntry
	}
	err = eachOffice(t, func(t *store.Tx) error {
		if !b.isKeeper(b.writer(t)) {
			return nil
		}
		accepted := parsed.Day.Time().Year()
		for year := accepted; year <= accepted+1 && chain.IsZero(); year++ {
			found, err := searchWords(t, certentry.Series{Year: year, Book: certentry.Copies}, Query{Words: code})
			if err != nil {
				return err
			}
			if i := slices.IndexFunc(found, func(e certentry.Entry) bool { return e.Code == code }); i >= 0 {
				chain = found[i].Chain
			}
		}
		return nil
	})
	if err == nil && chain.IsZero() {
		err = ErrNoEntry
	}
	return chain, err
}

var errDestroyed error = directory.Errorf(ledger.DestroyedDossierOp, directory.NotFound,
	"the certified copy was destroyed with its dossier")

// whyMissing fails if a dossier has an entry that holds, and whose copy is not here.
func (b *Books) whyMissing(t *store.Tx, chain digest.Digest) error {
	entries, err := EntriesOf(t, chain)
	for _, e := range entries {
		_, kept, errCopy := ecopies.Get(t.Inherited(string(e.From)), ecopyKey(e))
		whole, err := custody.IsWhole(b.Env, t, cmp.Or(e.From, b.Code))
		switch err = errors.Join(errCopy, err); {
		case err != nil:
			return err
		case kept || !e.Electronic || e.Void() != nil:
		case whole:
			return errDestroyed
		default:
			return errArriving
		}
	}
	return err
}

// deleteECopy ends a copy with its entry. The sweep takes its file.
func (b *Books) deleteECopy(t *store.Tx, e certentry.Entry) error {
	if !e.Electronic {
		return nil
	}
	who, errOwner := ownerOf(t, e)
	_, err := rewrite(t, e, func(c *ECopy) error {
		*c = ECopy{}
		return nil
	})
	err = errors.Join(errOwner, err, ecopies.Delete(t, ecopyKey(e)), owners.Delete(t, ecopyKey(e)))
	if err != nil || b.Pointers == nil {
		return err
	}
	return b.Pointers.Release(t.Inherited(""), who.Identity)
}
