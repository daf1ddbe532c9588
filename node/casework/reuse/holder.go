package reuse

import (
	"cmp"
	"context"
	"errors"
	"io"
	"maps"
	"slices"
	"time"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/account"
	"motcua/node/base/sorting"
	"motcua/node/casework/attachment"
	"motcua/node/casework/customer"
	"motcua/node/dossier"
	"motcua/node/dossier/documentkind"
	"motcua/node/dossier/terms"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/peer"
	"motcua/node/store/peer/vouched"
	"motcua/replication"
)

// Holder answers for the dossiers of this office, to other offices and to its own pages alike.
type Holder struct {
	*env.Env
	Ledger *ledger.Ledger
	Looks  *ledger.Looks
	Asker  *peer.Asker
	Kinds  *attachment.Kinds
	Mender interface {
		OpenWhole(context.Context, dossier.Attachment) (io.ReadCloser, error)
	}
	Copies Copies          // nil where none are certified
	Desks  *account.Proofs // counts what desks ask of other offices; nil counts nothing

	listed remembered
}

// The bounds of one claim.
const (
	maxDossiers = 60 // of an account or a person, the last changed first
	maxAccounts = 16
)

var errNotHeld = directory.Errorf("reuse", directory.NotFound, "this is not held for this person, or has expired")

// admit checks who asks, and counts each person against the share of that office.
func (h *Holder) admit(ctx context.Context, from string, c Claim, g directory.Ground) error {
	if c.By.Account == "" || len(c.By.Account) > 64 || len(c.By.Name) > dossier.MaxName || len(c.SignedIn) > 64 ||
		len(c.Accounts) > maxAccounts || slices.Contains(c.Accounts, "") {
		return directory.Errorf("reuse", directory.Invalid, "the question does not say who asks")
	}
	if from == string(h.Code) {
		return nil
	}
	if err := peer.RequireOffice(h.Env, from); err != nil {
		return err
	}
	for _, id := range append(slices.Clone(c.Accounts), directory.AccountID(ledger.SubjectTerm(c.Identity))) {
		if !h.Asker.Admit(replication.Name(from), id) {
			return directory.Errorf("reuse", directory.Exhausted, "office %s asks for too many people; try later", from)
		}
	}
	if h.counts(c) {
		return h.Desks.CheckDeclared(ctx, from, g, c.Identity, nil)
	}
	return nil
}

// counts tells whether a claim rests on a desk's word.
func (h *Holder) counts(c Claim) bool {
	return h.Desks != nil && c.SignedIn == "" && len(c.Accounts) == 0
}

// List lists the dossiers of a claim. It counts as a look for all but the account in which a dossier lies.
func (h *Holder) List(ctx context.Context, from string, c Claim) (out []Past, _ error) {
	if err := h.admit(ctx, from, c, directory.ForList); err != nil {
		return nil, err
	}
	rows, err := h.rowsOf(c)
	seen := map[digest.Digest]bool{}
	for _, r := range rows {
		if seen[r.Chain] || !h.opens(c, r) {
			continue
		}
		seen[r.Chain] = true
		p, err := h.pastOf(c, r)
		if err == nil {
			p, err = h.withCertified(p, r.Chain)
		}
		if err != nil { // the others are offered all the same
			h.Log.Warn("papers of a dossier not offered", "chain", r.Chain.Short(), "err", err)
			continue
		}
		if string(c.By.Account) != r.Account {
			if err := h.record(ctx, from, c, r.Chain, ledger.LookOffer); err != nil {
				return nil, err
			}
		}
		out = append(out, p)
	}
	detached, errDetached := h.listDetached(ctx, from, c)
	return append(out, detached...), errors.Join(err, errDetached)
}

func (h *Holder) rowsOf(c Claim) (rows []store.Row, err error) {
	err = h.Store.View(func(t *store.Tx) (err error) {
		rows, err = ledger.AcceptedOf(t, c.Identity, maxDossiers)
		for _, id := range c.Accounts {
			of, _, errRead := t.Rows().ByAccount(string(id), "", maxDossiers)
			rows, err = append(rows, of...), errors.Join(err, errRead)
		}
		return err
	})
	return rows, err
}

// opens tells whether a claim reaches a dossier. What was refused or withdrawn before acceptance is left out.
func (h *Holder) opens(c Claim, r store.Row) bool {
	p, _ := h.Catalogue.Procedure(r.Procedure, r.ProcVersion)
	switch matter := (directory.Mandate{Field: c.Field, Procedure: c.Procedure}); {
	case !h.Ledger.AnswersFor(r) || !matter.Covers(p):
		return false
	case slices.Contains(c.Accounts, directory.AccountID(r.Account)):
		return r.Code != "" || !dossier.Status(r.Status).Ended()
	}
	return r.Code != "" && ledger.SubjectOf(r) == ledger.SubjectTerm(c.Identity) &&
		customer.SameName(r.Applicant, c.Name)
}

// read reads a dossier, or makes one of a submission that has no chain.
func (h *Holder) read(r store.Row) (ledger.Tree, error) {
	d, err := h.Ledger.ReadTree("reuse", r.Chain)
	if r.Code != "" {
		return d, err
	}
	if directory.CodeOf(err) == directory.NotFound {
		err = h.Store.View(func(t *store.Tx) (err error) {
			d.Root.Submission, err = ledger.HandedIn(t, r.Chain)
			return
		})
		d.Root.Chain, d.Root.Begun = r.Chain, d.Root.Submission.At
	}
	p, _ := h.Catalogue.Procedure(r.Procedure, r.ProcVersion)
	d.Plan.Procedure = terms.Adjust(p, d.Root.Submission.Filer, nil)
	return d, err
}

func (h *Holder) record(ctx context.Context, from string, c Claim, chain digest.Digest, purpose string) error {
	who := directory.Account{ID: c.By.Account, Name: c.By.Name, Kind: directory.Citizen}
	origin := ledger.LookOrigin{Office: from, SignedIn: string(c.SignedIn), Purpose: purpose}
	if c.SignedIn == "" {
		origin.Role = string(directory.DeskOfficer)
	}
	return h.Looks.Record(ctx, chain, who, origin)
}

func (h *Holder) past(c Claim, d ledger.Tree) Past {
	s, values := d.Root.Submission, h.values(d)
	out := Past{
		Office: h.Code, Code: cmp.Or(d.Root.Code, s.Code), Procedure: s.Procedure, ProcVersion: s.ProcVersion, At: s.At,
		Subject: s.Applicant, Answered: sorting.Keys(values),
		AboutAnother: h.Kinds.Book().AboutAnother(s.Procedure, values, s.Applicant.Name),
		Filer:        cmp.Or(s.Handing(), &dossier.Intake{}).Filer.Name,
	}
	if !slices.Contains(c.Accounts, s.Applicant.Account) {
		out.Subject = dossier.Applicant{Name: s.Applicant.Name, Identity: s.Applicant.Identity}
	} else if s.Filer != nil {
		out.Relation = s.Filer.Relation
	}
	held, void := h.held(c, d)
	out.Void = void
	for _, v := range held {
		out.add(paperOf(d, v))
	}
	return out
}

// held lists the files of a dossier that may be used again, and the digests of those that are void. A file that came
// from another dossier is offered by that one, which knows its age and whether it still holds.
func (h *Holder) held(c Claim, d ledger.Tree) (out []attachment.Held, void []digest.Digest) {
	s, recalled := d.Root.Submission, attachment.VoidResults([]ledger.Tree{d})
	withheld := slices.Contains(c.Accounts, s.Applicant.Account) && h.Routes.NeedsCard(d.Root)
	for _, v := range attachment.HeldIn(d) {
		switch a := v.Sealed; {
		case v.Result && withheld:
		case v.Until != "" && v.Until < h.Today():
			void = append(void, a.Plain)
		case slices.ContainsFunc(s.Reused, func(r dossier.Reused) bool { return r.Blob == a.Blob }):
		case a.Requirement != documentkind.FilersCard || slices.Contains(c.Accounts, s.Applicant.Account):
			out = append(out, v)
		}
	}
	return out, slices.AppendSeq(void, maps.Keys(recalled))
}

func paperOf(d ledger.Tree, v attachment.Held) Paper {
	a := v.Sealed
	p := Paper{
		Title: directory.Text{VI: v.Title}, Owner: directory.Party{Name: v.Owner, Identity: v.OwnerID},
		Requirement: a.Requirement, At: v.At.UnixMilli(), Result: v.Result,
		Files: []File{{a.Blob, a.Plain, v.File.Name}},
	}
	name := cmp.Or(attachment.Requirement(d.Plan.Procedure, a.Requirement).Name, d.Plan.Procedure.Result)
	if name.VI == v.Title {
		p.Title = name
	}
	if day, err := time.ParseInLocation(time.DateOnly, string(v.Date), directory.Zone); err == nil && !v.Result {
		p.At = day.UnixMilli()
	}
	return p
}

// add adds a file to its paper: the front and the back of a card are one.
func (p *Past) add(next Paper) {
	for i, has := range p.Papers {
		if has.Title == next.Title && has.Owner == next.Owner && has.Result == next.Result && has.At == next.At {
			p.Papers[i].Files = append(has.Files, next.Files...)
			return
		}
	}
	p.Papers = append(p.Papers, next)
}

// values are the answers of a dossier as they stand, by field. See also self.
func (h *Holder) values(d ledger.Tree) map[string]string {
	f, err := h.FormOf(d.Plan.Procedure)
	if err != nil {
		return nil
	}
	values := f.Values(d.Root.Submission.Answers)
	maps.DeleteFunc(values, func(_, v string) bool { return v == "" })
	addPeople(values, f, d.Root.Submission)
	return values
}

func (w Wish) purpose() string {
	if w.Download {
		return ledger.LookApplicant
	}
	return ledger.LookReuse
}

// use reads the dossier of a wish, and records the look.
func (h *Holder) use(ctx context.Context, from string, w Wish) (d ledger.Tree, err error) {
	if err := h.admit(ctx, from, w.Claim, directory.ForPapers); err != nil {
		return d, err
	}
	r, err := h.Ledger.RowByCode("reuse", w.Code, func(r store.Row) bool { return h.opens(w.Claim, r) })
	if err == nil {
		err = h.record(ctx, from, w.Claim, r.Chain, w.purpose())
	}
	if err != nil {
		return d, err
	}
	return h.read(r)
}

// Answers returns the answers that are wished for, and no others.
func (h *Holder) Answers(ctx context.Context, from string, w Wish) (map[string]string, error) {
	w.Download = false // answers are only ever taken into a filing
	d, err := h.use(ctx, from, w)
	if err != nil {
		return nil, err
	}
	values := h.values(d)
	maps.DeleteFunc(values, func(id, _ string) bool { return !slices.Contains(w.Fields, id) })
	return values, nil
}

// ServeFile answers peer.AskReused. Close the reader.
func (h *Holder) ServeFile(ctx context.Context, from string, q peer.Question) (peer.Answer, io.ReadCloser, error) {
	var w Wish
	if q.Behalf == nil || cbor.Unmarshal(q.Behalf.Body, &w) != nil {
		return peer.Answer{}, nil, directory.Errorf("reuse", directory.Newer, "this node cannot read the question")
	}
	if err := vouched.Demand(ctx, w.About()); err != nil {
		return peer.Answer{}, nil, err
	}
	a, r, err := h.open(ctx, from, w)
	return peer.Answer{File: &peer.File{Name: a.Name, MediaType: a.MediaType, Size: a.Size}}, r, err
}

func (h *Holder) open(ctx context.Context, from string, w Wish) (none dossier.Attachment, _ io.ReadCloser, _ error) {
	if w.PickUp != "" {
		return h.pickUp(ctx, from, w)
	}
	d, err := h.use(ctx, from, w)
	if err != nil && directory.CodeOf(err) == directory.NotFound {
		d.Root.Chain, err = h.useDetached(ctx, from, w)
	}
	if err != nil {
		return none, nil, err
	}
	copies, err := h.certifiedIn(d.Root.Chain)
	if err != nil {
		return none, nil, err
	}
	held := copies.Held
	if !w.Download {
		others, _ := h.held(w.Claim, d)
		held = append(held, others...)
	}
	i := slices.IndexFunc(held, func(v attachment.Held) bool { return v.Sealed.Blob == w.Blob })
	if i < 0 {
		return none, nil, errNotHeld
	}
	if i < len(copies.Held) && h.mayLackStrikes() {
		return none, nil, errSilent
	}
	r, err := h.Mender.OpenWhole(ctx, held[i].Sealed)
	return held[i].Sealed, r, err
}
