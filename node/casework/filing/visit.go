package filing

import (
	"bytes"
	"cmp"
	"context"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
)

// Visit is a browser of a guest. It has all that is filed under its own id. Of what lies under other ids, it has only
// the drafts and dossiers that were opened in it by their codes.
type Visit struct {
	env.Citizen
	// ByKey says that a dossier's key has begun it. Its details are then that dossier's. They are neither shown nor
	// used for a new filing, because the slip may be void by now.
	ByKey  bool
	token  string
	opened []opening
}

// opening is one draft or dossier that lies under another id than that of the visit.
type opening struct {
	Owner directory.AccountID `cbor:"1,keyasint"`
	Code  string              `cbor:"2,keyasint,omitempty"` // the submission code of a dossier
	Draft string              `cbor:"3,keyasint,omitempty"` // or the id of a draft
}

// maxOpened bounds the openings of a visit. The oldest gives way.
const maxOpened = 40

func openingOf(p Proof, found Opened) opening {
	if found.Draft != "" {
		return opening{Owner: found.Who.Account, Draft: found.Draft}
	}
	return opening{Owner: found.Who.Account, Code: cmp.Or(found.Submission, p.Code)}
}

// Has tells whether a visit has what a proof opens.
func (v Visit) Has(p Proof, found Opened) bool {
	return v.ID == found.Who.Account || slices.Contains(v.opened, openingOf(p, found))
}

// HasDossier tells whether a visit has an owner's dossier, by its submission code.
func (v Visit) HasDossier(owner directory.AccountID, code string) bool {
	return v.ID == owner || code != "" && slices.Contains(v.opened, opening{Owner: owner, Code: code})
}

// HasDraft tells whether a visit has an owner's draft. A reply bears the code of its dossier, and goes with that.
func (v Visit) HasDraft(owner directory.AccountID, id, code string) bool {
	return v.HasDossier(owner, code) || slices.Contains(v.opened, opening{Owner: owner, Draft: id})
}

// Others are the guests of whom a visit has opened something. They have the details of the visit.
func (v Visit) Others() (out []env.Citizen) {
	for _, o := range v.opened {
		if !slices.ContainsFunc(out, func(c env.Citizen) bool { return c.ID == o.Owner }) {
			other := v.Citizen
			other.ID = o.Owner
			out = append(out, other)
		}
	}
	return out
}

// Admit gives a browser what a proof opens. The browser's visit, which may be zero, goes on if it has the same
// details. Otherwise a visit begins, and its token is returned.
func (g *Guests) Admit(ctx context.Context, v Visit, p Proof, found Opened) (token string, err error) {
	if v.Has(p, found) {
		return "", nil
	}
	who := found.Who
	if who.Account = v.ID; v.token != "" && who == env.Details(v.Account) {
		return "", g.add(ctx, v, openingOf(p, found))
	}
	who.Account = ""
	_, token, err = g.enter(ctx, who, openingOf(p, found))
	return token, err
}

// AddDraft gives a visit a draft that it has begun as owner.
func (g *Guests) AddDraft(ctx context.Context, v Visit, owner env.Citizen, id string) error {
	return g.add(ctx, v, opening{Owner: owner.ID, Draft: id})
}

// AddDossier gives a visit a dossier that it has handed in as owner. Another visit that has opened the same draft
// does not get the dossier.
func (g *Guests) AddDossier(ctx context.Context, v Visit, owner env.Citizen, code string) error {
	return g.add(ctx, v, opening{Owner: owner.ID, Code: code})
}

// add does nothing for the zero Visit.
func (g *Guests) add(ctx context.Context, v Visit, o opening) error {
	if v.token == "" || v.ID == o.Owner || slices.Contains(v.opened, o) {
		return nil
	}
	return g.Store.Update(ctx, func(t *store.Tx) error {
		kept, ok, err := visits.Get(t, visitName(v.token))
		if !ok {
			return err
		}
		kept.Opened = append(kept.Opened[max(0, len(kept.Opened)+1-maxOpened):], o)
		return visits.Put(t, visitName(v.token), kept)
	})
}

// OwnerOfDraft returns as whom a visit asks for a draft: as its owner if the visit has it, else as itself.
func (g *Guests) OwnerOfDraft(ctx context.Context, v Visit, id string) env.Citizen {
	for _, other := range v.Others() {
		if code, _, sent, err := g.Drafts.Submitted(other, id); sent || err != nil {
			return g.OwnerOfDossier(ctx, v, code)
		}
		if d, _ := g.Drafts.Load(other, id); v.HasDraft(other.ID, id, d.Code) {
			return other
		}
	}
	return v.Citizen
}

// OwnerOfDossier is OwnerOfDraft for a dossier, by either of its codes.
func (g *Guests) OwnerOfDossier(ctx context.Context, v Visit, code string) env.Citizen {
	code, _ = dossier.NormalCode(code)
	for _, other := range slices.Backward(v.Others()) { // the last slip first: those before it are void
		if v.HasDossier(other.ID, g.submissionCode(ctx, other, code)) {
			return other
		}
	}
	return v.Citizen
}

// submissionCode returns that of an owner's dossier. A code that leads to none stays as it is.
func (g *Guests) submissionCode(ctx context.Context, owner env.Citizen, code string) string {
	if _, err := dossier.ParseSubmissionCode(code); err == nil {
		return code
	}
	if row, err := g.Portal.OwnRow("open", owner, code); err == nil {
		return row.Alias
	}
	if copied, held := g.Portal.Copies.OfGuest(code); held && owner.Is(copied.Sheet.Applicant.Account) {
		return copied.Sheet.Alias
	}
	_, tr, _, _ := g.Portal.WhereIs(ctx, owner, code, store.Row{}, false)
	return cmp.Or(tr.Alias, code)
}

// PassVisit gives the drafts that a visit has here to another owner. Replies go to an account alone, as their
// dossiers do.
func (g *Guests) PassVisit(ctx context.Context, v Visit, to env.Citizen) (err error) {
	defer g.Pointers.Wake()
	for _, owner := range append(v.Others(), v.Citizen) {
		err = cmp.Or(err, g.passDrafts(ctx, v, owner, to))
	}
	return err
}

func (g *Guests) passDrafts(ctx context.Context, v Visit, owner, to env.Citizen) error {
	all, err := lifecycle.View(g.Store, func(t *store.Tx) ([]store.Draft, error) {
		return t.Drafts().Of(string(owner.ID), ledger.MaxDrafts)
	})
	if err != nil {
		return err
	}

	for _, d := range all {
		if err := g.passDraft(ctx, v, owner, d.ID, to); err != nil {
			return err
		}
	}
	return nil
}

func (g *Guests) passDraft(ctx context.Context, v Visit, owner env.Citizen, id string, to env.Citizen) error {
	return g.Store.Update(ctx, func(t *store.Tx) error {
		d, _, err := ledger.GetDraft(t, owner, id)
		if err != nil || d.Reply != nil && to.ID.IsGuest() || !v.HasDraft(owner.ID, id, d.Code) {
			return err
		}

		d.Answers = withDetails(d.Answers, owner.Account, to.Account)
		return ledger.PutDraft(t, to, id, d, g.Now())
	})
}

// withDetails corrects the answers that repeat a guest's name, number or telephone.
func withDetails(answers []byte, was, now directory.Account) []byte {
	quoted := func(s string) []byte { return []byte(`"` + s + `"`) }
	for _, pair := range [][2]string{{was.Name, now.Name}, {was.Identity, now.Identity}, {was.Phone, now.Phone}} {
		if pair[0] != "" && pair[1] != "" && !strings.ContainsAny(pair[0]+pair[1], `"\`) {
			answers = bytes.ReplaceAll(answers, quoted(pair[0]), quoted(pair[1]))
		}
	}
	return answers
}
