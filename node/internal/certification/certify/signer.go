package certify

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"motcua/directory"
	"motcua/node/internal/base/formality"
	"motcua/node/internal/base/sorting"
	"motcua/node/internal/certification/certbook"
	"motcua/node/store"
)

// maySign tells whether somebody may certify by a procedure today: as a signatory who decides it, or as one whom the
// head has named for its book.
func (b *Books) maySign(a directory.Account, s Settings, book certbook.Book, p directory.Procedure) bool {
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
func (b *Books) maySignIn(a directory.Account, s Settings, book certbook.Book) bool {
	return slices.ContainsFunc(certbook.Kinds(), func(k certbook.Kind) bool {
		p, ok := b.Procedure(k)
		return ok && k.Book() == book && b.maySign(a, s, book, p)
	})
}

// MaySign tells whether somebody may sign in one of the books.
func (b *Books) MaySign(a directory.Account) bool {
	return slices.ContainsFunc(certbook.Books(), func(book certbook.Book) bool { return b.MaySignIn(a, book) })
}

// MaySignIn tells whether somebody may sign in a book.
func (b *Books) MaySignIn(a directory.Account, book certbook.Book) bool {
	_, err := b.signerOf(a, book)
	return err == nil
}

func (b *Books) signerOf(a directory.Account, book certbook.Book) (certbook.Official, error) {
	s, err := b.Settings()
	if err != nil || !b.maySignIn(a, s, book) {
		return certbook.Official{}, cmp.Or(err, ErrDenied)
	}
	return b.official(a), nil
}

func (b *Books) official(a directory.Account) certbook.Official {
	return certbook.Official{Account: a.ID, Name: a.Name, Title: b.TitleOf(a.ID)}
}

// TitleOf returns a signer's title in one line, as an entry keeps it.
func (b *Books) TitleOf(id directory.AccountID) string {
	return formality.OneLine(b.Issuer.Keys.TitleOf(id))
}

// signers lists who may certify all of some kinds today. The clerk is among them only where nobody else may, or where
// the head has authorised that clerk by name.
func (b *Books) signers(clerk directory.AccountID, kinds ...certbook.Kind) ([]directory.Account, error) {
	s, errSettings := b.Settings()
	may, err := b.Colleagues()
	for _, k := range kinds {
		p, _ := b.Procedure(k)
		may = slices.DeleteFunc(may, func(a directory.Account) bool { return !b.maySign(a, s, k.Book(), p) })
	}
	unnamed := func(k certbook.Kind) bool { return !slices.Contains(s.Signer(clerk).Books, k.Book()) }
	if len(may) > 1 && slices.ContainsFunc(kinds, unnamed) {
		may = slices.DeleteFunc(may, func(a directory.Account) bool { return a.ID == clerk })
	}
	return may, errors.Join(errSettings, err)
}

// Signers lists whom a clerk may name as the signer of all of some kinds. It leaves out who is on leave,
// unless all are.
func (b *Books) Signers(clerk directory.AccountID, kinds ...certbook.Kind) (out []certbook.Official, err error) {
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
func (b *Books) signerFor(e certbook.Entry) (certbook.Official, error) {
	may, err := b.signers(e.Clerk.Account, e.Kind)
	i := slices.IndexFunc(may, func(a directory.Account) bool { return a.ID == e.Signer.Account })
	switch {
	case err != nil:
		return certbook.Official{}, err
	case i < 0:
		return certbook.Official{}, refusal(RuleSigner, "certify.no_signer")
	case takesPart(may[i], e):
		return certbook.Official{}, refusal(RuleSigner, "certify.own_matter", may[i].Name)
	}
	return b.official(may[i]), nil
}

func takesPart(a directory.Account, e certbook.Entry) bool {
	return e.Kind != certbook.Copy && a.Identity != "" &&
		slices.ContainsFunc(e.Everybody(), func(p certbook.Person) bool { return p.Identity == a.Identity })
}

// pileKey begins with the signer's account, which is "" for an entry that names none.
func pileKey(e certbook.Entry) string { return string(e.Signer.Account) + "/" + keyOf(e.Ref) }

// Pile lists at most [MaxListed] entries that wait for a signer, the oldest first. Those that name no signer are in
// the pile of everybody who may sign them.
func (b *Books) Pile(signer directory.Account) (out []certbook.Entry, err error) {
	var unnamed []certbook.Entry
	err = b.Store.View(func(t *store.Tx) error {
		var errOwn error
		out, errOwn = listed(t, piles, string(signer.ID)+"/", MaxListed)
		unnamed, err = listed(t, piles, "/", MaxListed)
		return errors.Join(errOwn, err)
	})
	for _, book := range certbook.Books() {
		inBook := func(e certbook.Entry) bool { return e.Ref.Book == book }
		if slices.ContainsFunc(unnamed, inBook) && !b.MaySignIn(signer, book) {
			unnamed = slices.DeleteFunc(unnamed, inBook)
		}
	}
	out = append(out, unnamed...)
	sorting.SortStableFunc(out, byTime)
	return out[:min(len(out), MaxListed)], err
}

// Confirm records that a signer has signed these papers. It passes over those that do not wait for that signer, and
// returns how many it has confirmed.
func (b *Books) Confirm(ctx context.Context, actor directory.Account, refs []certbook.Ref) (n int, err error) {
	as := map[certbook.Book]certbook.Official{}
	for _, book := range certbook.Books() {
		as[book], _ = b.signerOf(actor, book) // zero for a book that is not the actor's
	}
	if len(refs) > MaxListed {
		return 0, refusal(RuleEntry, "certify.too_many", MaxListed)
	}

	for some := range slices.Chunk(refs, confirmAtOnce) {
		confirmed, err := b.confirmSome(ctx, actor, as, some)
		if err != nil {
			return n, err
		}
		n += confirmed
	}
	return n, nil
}

// confirmAtOnce bounds the papers of one commit: each has its dossier counted again. A repeat finishes what a failure
// has left.
const confirmAtOnce = 20

// confirmSome is Confirm in one commit. As is the actor's signature for each book.
func (b *Books) confirmSome(
	ctx context.Context, actor directory.Account, as map[certbook.Book]certbook.Official, refs []certbook.Ref,
) (n int, err error) {
	err = b.update(ctx, func(t *store.Tx) error {
		n = 0
		for _, r := range refs {
			e, err := find(t, r)
			if err != nil {
				return err
			}
			own := e.Signer.Account == actor.ID // who was named may confirm after the role has ended
			if e.Electronic {                   // only its signature confirms it
				continue
			}
			if !Waits(e) || !own && (e.Signer.Account != "" || as[r.Book].Account == "" || takesPart(actor, e)) {
				continue
			}
			e.Signer, e.SignedAt, n = cmp.Or(e.Signer, as[r.Book]), b.Now().UnixMilli(), n+1
			if err := b.replaceAndCount(t, e); err != nil {
				return err
			}
		}
		return nil
	})
	return n, err
}

// Waits tells whether an entry is in a signer's pile.
func Waits(e certbook.Entry) bool { return e.SignedAt == 0 && e.Void() == nil && !e.Typed }

// Reassign names another signer for an entry that still waits. Its formula must then be printed again.
func (b *Books) Reassign(ctx context.Context, actor directory.Account, r certbook.Ref, to directory.AccountID) error {
	e, err := b.Entry(ctx, actor, r)
	if err != nil {
		return err
	}
	e.Signer.Account = to
	signer, err := b.signerFor(e)
	if err = cmp.Or(err, b.checkECopy(e)); err != nil {
		return err
	}
	return b.change(ctx, r, func(t *store.Tx, e *certbook.Entry) error {
		if !Waits(*e) || e.From != "" {
			return refusal(RuleSigner, "certify.signed")
		}
		e.Signer = signer
		return nil
	})
}
