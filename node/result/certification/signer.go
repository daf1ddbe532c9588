package certification

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"sync"

	"motcua/directory"
	"motcua/node/base/sorting"
	"motcua/node/document/letterhead"
	"motcua/node/dossier/certentry"
	"motcua/node/store"
)

// maySign tells whether somebody may certify by a procedure today: as a signatory who decides it, or as one whom the
// head has named for its book.
func (b *Books) maySign(a directory.Account, s Settings, book certentry.Book, p directory.Procedure) bool {
	if a.Disabled || len(b.Roles(a)) == 0 {
		return false
	}
	if slices.Contains(s.Signer(a.ID).Books, book) {
		return true
	}
	return slices.ContainsFunc(p.Route, func(step directory.Step) bool {
		work := directory.Work{Field: p.Field, Procedure: p.Code, Step: step.ID, Kind: step.Kind}
		_, may := a.May(b.Code, directory.Signatory, work, b.Today())
		return may && step.Kind == directory.StepDecide
	})
}

// maySignIn tells whether somebody may certify some kind of a book.
func (b *Books) maySignIn(a directory.Account, s Settings, book certentry.Book) bool {
	return slices.ContainsFunc(certentry.Kinds(), func(k certentry.Kind) bool {
		p, ok := b.Procedure(k)
		return ok && k.Book() == book && b.maySign(a, s, book, p)
	})
}

// MaySign tells whether somebody may sign in one of the books.
func (b *Books) MaySign(a directory.Account) bool {
	s, err := b.Settings()
	return err == nil &&
		slices.ContainsFunc(certentry.Books(), func(book certentry.Book) bool { return b.maySignIn(a, s, book) })
}

// MaySignIn tells whether somebody may sign in a book.
func (b *Books) MaySignIn(a directory.Account, book certentry.Book) bool {
	_, err := b.signerOf(a, book)
	return err == nil
}

func (b *Books) signerOf(a directory.Account, book certentry.Book) (certentry.Official, error) {
	s, err := b.Settings()
	if err != nil || !b.maySignIn(a, s, book) {
		return certentry.Official{}, cmp.Or(err, ErrDenied)
	}
	return b.official(a), nil
}

func (b *Books) official(a directory.Account) certentry.Official {
	return certentry.Official{Account: a.ID, Name: a.Name, Title: b.TitleOf(a.ID)}
}

// TitleOf returns a signer's title in one line, as an entry keeps it.
func (b *Books) TitleOf(id directory.AccountID) string {
	return letterhead.OneLine(b.Issuer.Keys.TitleOf(id))
}

// signers lists who may certify all of some kinds today. The clerk is among them only where nobody else may, or where
// the head has authorised that clerk by name.
func (b *Books) signers(clerk directory.AccountID, kinds ...certentry.Kind) ([]directory.Account, error) {
	s, errSettings := b.Settings()
	may, err := b.Colleagues()
	for _, k := range kinds {
		p, _ := b.Procedure(k)
		may = slices.DeleteFunc(may, func(a directory.Account) bool { return !b.maySign(a, s, k.Book(), p) })
	}
	unnamed := func(k certentry.Kind) bool { return !slices.Contains(s.Signer(clerk).Books, k.Book()) }
	if len(may) > 1 && slices.ContainsFunc(kinds, unnamed) {
		may = slices.DeleteFunc(may, func(a directory.Account) bool { return a.ID == clerk })
	}
	return may, errors.Join(errSettings, err)
}

// Signers lists whom a clerk may name as the signer of all of some kinds. It leaves out who is on leave,
// unless all are.
func (b *Books) Signers(clerk directory.AccountID, kinds ...certentry.Kind) (out []certentry.Official, err error) {
	may, err := b.signers(clerk, kinds...)
	away, errAway := b.deputies()
	present := slices.DeleteFunc(slices.Clone(may), func(a directory.Account) bool { return away[a.ID] != "" })
	if len(present) > 0 {
		may = present
	}
	for _, a := range may {
		out = append(out, b.official(a))
	}
	return out, errors.Join(err, errAway)
}

// LastSigner is whom a clerk has named last today, or the deputy during a leave; "" for nobody.
func (b *Books) LastSigner(clerk directory.AccountID) (id directory.AccountID, err error) {
	err = b.Store.View(func(t *store.Tx) error {
		last, _, err := lastSigners.Get(t, string(clerk))
		if last.Day == b.Today() {
			id = last.Account
		}
		return err
	})
	away, errAway := b.deputies()
	return cmp.Or(away[id], id), errors.Join(err, errAway)
}

// named is a signer that a clerk has named. Keys are append only.
type named struct {
	Account directory.AccountID `cbor:"1,keyasint"`
	Day     directory.Date      `cbor:"2,keyasint"`
}

const lastSigners = store.Book[named]("certify/named") // by clerk

// signerFor checks the signer that an entry names. Nobody certifies a matter of their own (Decree 23/2015, art. 9).
func (b *Books) signerFor(e certentry.Entry) (certentry.Official, error) {
	may, err := b.signers(e.Clerk.Account, e.Kind)
	i := slices.IndexFunc(may, func(a directory.Account) bool { return a.ID == e.Signer.Account })
	switch {
	case err != nil:
		return certentry.Official{}, err
	case i < 0:
		return certentry.Official{}, refusal(RuleSigner, "certify.no_signer")
	case takesPart(may[i], e):
		return certentry.Official{}, refusal(RuleSigner, "certify.own_matter", may[i].Name)
	}
	return b.official(may[i]), nil
}

func takesPart(a directory.Account, e certentry.Entry) bool {
	return e.Kind != certentry.Copy && a.Identity != "" &&
		slices.ContainsFunc(e.Everybody(), func(p certentry.Person) bool { return p.Identity == a.Identity })
}

// pileKey begins with the signer's account, which is "" for an entry that names none.
func pileKey(e certentry.Entry) string { return string(e.Signer.Account) + "/" + keyOf(e.Ref) }

// Pile lists at most [MaxListed] entries that wait for a signature and that somebody may confirm, the oldest first.
// A signer's own are never left out for those of others.
func (b *Books) Pile(a directory.Account) (out []certentry.Entry, err error) {
	var all []certentry.Entry
	err = b.Store.View(func(t *store.Tx) error {
		var errOwn error
		out, errOwn = listed(t, piles, string(a.ID)+"/", MaxListed)
		all, err = listed(t, piles, "", MaxListed)
		return errors.Join(errOwn, err)
	})

	for _, e := range b.Confirmable(a, all) {
		if e.Signer.Account != a.ID && len(out) < MaxListed {
			out = append(out, e)
		}
	}
	sorting.SortStableFunc(out, byTime)
	return out, err
}

// Confirmable are those of some entries that wait for a signature, and whose paper somebody may hold: as a signer, a
// desk officer or the records clerk. An entry that names no signer is only for those who may sign it.
func (b *Books) Confirmable(a directory.Account, entries []certentry.Entry) (out []certentry.Entry) {
	holdsPapers := sync.OnceValue(func() bool {
		atDesk := slices.Contains(b.Roles(a), directory.DeskOfficer) && b.MayRead(a)
		return atDesk || b.MaySign(a) || b.Outgoing.IsClerk(a)
	})

	for _, e := range entries {
		var may bool
		switch e.Signer.Account {
		case a.ID: // also after the role has ended
			may = true
		case "":
			may = b.MaySignIn(a, e.Ref.Book) && !takesPart(a, e)
		default:
			may = holdsPapers()
		}
		if may && Waits(e) && e.From == "" {
			out = append(out, e)
		}
	}
	return out
}

// toConfirm reads the entries of some numbers that are [Books.Confirmable].
func (b *Books) toConfirm(a directory.Account, refs []certentry.Ref) ([]certentry.Entry, error) {
	if len(refs) > MaxListed {
		return nil, refusal(RuleEntry, "certify.too_many", MaxListed)
	}

	entries := make([]certentry.Entry, len(refs))
	err := b.read(func(t *store.Tx) (err error) {
		for i := 0; err == nil && i < len(refs); i++ {
			entries[i], err = find(t, refs[i])
		}
		return err
	})
	if err != nil {
		return nil, err
	}
	return b.Confirmable(a, entries), nil
}

// confirmAtOnce bounds the papers of one commit: each has its dossier counted again. A repeat finishes what a failure
// has left.
const confirmAtOnce = 20

// Confirm records that these papers are signed, and who says so. It passes over those that are not
// [Books.Confirmable], and over electronic copies, which only their signature confirms. It returns how many it has
// confirmed.
func (b *Books) Confirm(ctx context.Context, actor directory.Account, refs []certentry.Ref) (n int, _ error) {
	entries, err := b.toConfirm(actor, refs)
	if err != nil {
		return 0, err
	}

	by := b.official(actor)
	for some := range slices.Chunk(entries, confirmAtOnce) {
		before := n
		err := b.update(ctx, func(t *store.Tx) error {
			n = before // a transaction may run again
			for _, seen := range some {
				e, err := find(t, seen.Ref)
				if err != nil {
					return err
				}
				if e.Electronic || !Waits(e) || e.Signer != seen.Signer {
					continue
				}

				e.Signer = cmp.Or(e.Signer, by)
				e.SignedAt = b.Now().UnixMilli()
				if e.Signer.Account != actor.ID {
					e.ConfirmedBy = actor.Name
					err = confirmers.Put(t, ecopyKey(e), e.ConfirmedBy)
				}
				if err := errors.Join(err, b.replaceAndCount(t, e)); err != nil {
					return err
				}
				n++
			}
			return nil
		})
		if err != nil {
			return before, err
		}
	}
	return n, nil
}

// Waits tells whether an entry waits for its signature.
func Waits(e certentry.Entry) bool { return e.SignedAt == 0 && e.Void() == nil && !e.Typed }

// Reassign names another signer for an entry that still waits. Its formula must then be printed again.
func (b *Books) Reassign(ctx context.Context, actor directory.Account, r certentry.Ref, to directory.AccountID) error {
	e, err := b.Entry(ctx, actor, r)
	if err != nil {
		return err
	}
	e.Signer.Account = to
	signer, err := b.signerFor(e)
	if err = cmp.Or(err, b.checkECopy(e)); err != nil {
		return err
	}
	return b.change(ctx, r, func(t *store.Tx, e *certentry.Entry) error {
		if !Waits(*e) || e.From != "" {
			return refusal(RuleSigner, "certify.signed")
		}
		e.Signer = signer
		return nil
	})
}
