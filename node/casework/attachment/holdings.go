package attachment

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/normalize"
	"motcua/node/base/sorting"
	"motcua/node/dossier"
	"motcua/node/dossier/documentkind"
	"motcua/node/dossier/overview"
	"motcua/node/payment/unpaid"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
)

// Holdings finds what the office already has of a person, so that nobody is asked for it again.
type Holdings struct {
	*env.Env
	Ledger *ledger.Ledger
	Looks  *ledger.Looks
	Kinds  *Kinds
	Mender interface {
		AreWhole(context.Context, []dossier.Attachment) error
	}
	Rights interface {
		SeesRow(directory.Account, store.Row) bool
	}
	Copies interface { // nil where none are certified
		CertifiedIn(chain digest.Digest) (Certified, error)
	}
}

// Held is a paper or result in an accepted dossier of a person.
type Held struct {
	dossier.Particulars
	ID     string // names it in a form
	Chain  digest.Digest
	Code   string    // of its dossier
	At     time.Time // when the office got or made it
	File   overview.File
	Result bool
	Fits   string // id of the requirement that asks for a paper of this kind, "" for none
	Maybe  bool   // it is of that kind, but may be about another person or thing
	// CopyOf is the title of the original, where it is a certified copy. Staff see one only in a dossier that took it.
	CopyOf string

	Sealed dossier.Attachment // has the key: never show or send it
	pages  int
}

// Pick is a held paper that is to answer a requirement; "" for none.
type Pick struct{ ID, Requirement string }

// maxDossiers bounds how many of a person's dossiers are looked through, the last changed first.
const maxDossiers = 30

// ErrNotHeld is returned for a pick that is not on offer.
var ErrNotHeld = directory.Errorf("reuse paper", directory.Conflict,
	"the office does not hold this document of this person, or it has expired; reload the page")

// Offer lists the valid papers and results of a person in the dossiers that the actor may see, and the person's
// certified copies. Those that fit a requirement of the procedure come first, then the newest.
func (h *Holdings) Offer(
	ctx context.Context, actor directory.Account, identity string, p directory.Procedure,
) (out []Held, err error) {
	trees, copies, err := h.dossiersOf(actor, identity)
	if err != nil {
		return nil, err
	}
	all := copies.Held
	var likely, others []Held
	for _, d := range trees {
		all = append(all, HeldIn(d)...)
	}
	sorting.SortStableFunc(all, func(a, b Held) int { return a.At.Compare(b.At) })
	seen := VoidResults(trees) // also where a later dossier has one among its papers
	for _, plain := range copies.Void {
		seen[plain] = true
	}
	for _, v := range all { // the first of the same bytes has the particulars
		here, err := h.Blobs.Has(ctx, v.File.Blob)
		if err != nil {
			return nil, err
		}
		if !here || seen[v.Sealed.Plain] {
			continue
		}
		seen[v.Sealed.Plain] = true
		if v.OwnerID == identity {
			v.Fits, v.Maybe = h.fit(v, p)
		}
		switch {
		case v.Until != "" && v.Until < h.Today():
		case v.Maybe:
			likely = append(likely, v)
		case v.Fits != "":
			out = append(out, v)
		default:
			others = append(others, v)
		}
	}
	out = slices.Concat(others, likely, out)
	slices.Reverse(out)
	return out, nil
}

func (h *Holdings) dossiersOf(
	actor directory.Account, identity string,
) (out []ledger.Tree, copies Certified, err error) {
	if err := h.RequireStaff("held papers", actor); err != nil || identity == "" {
		return nil, copies, err
	}
	rows, err := lifecycle.View(h.Store, func(t *store.Tx) ([]store.Row, error) {
		return ledger.AcceptedOf(t, identity, maxDossiers)
	})
	if err == nil {
		copies, err = h.copiesOf(identity, rows)
	}
	for _, r := range rows {
		if !h.Rights.SeesRow(actor, r) {
			continue
		}
		if d, err := h.Ledger.ReadTree("held papers", r.Chain); err == nil {
			out = append(out, d)
		} else { // the counter goes on without it
			h.Log.Warn("papers of a dossier not offered", "chain", r.Chain.Short(), "err", err)
		}
	}
	return out, copies, err
}

// VoidResults are the digests of the results that were corrected or recalled.
func VoidResults(trees []ledger.Tree) map[digest.Digest]bool {
	out := map[digest.Digest]bool{}
	for _, d := range trees {
		valid := d.ValidResults()
		for _, a := range d.Results() {
			if !slices.ContainsFunc(valid, func(v dossier.Attachment) bool { return v.Plain == a.Plain }) {
				out[a.Plain] = true
			}
		}
	}
	return out
}

// HeldIn lists the papers of a dossier, and its results once it is approved in the end and its fee is settled.
func HeldIn(d ledger.Tree) (out []Held) {
	s, p := d.Root, d.Plan.Procedure
	held := func(a dossier.Attachment, title string, at int64) Held {
		who, f := s.Submission.Applicant, overview.Files([]dossier.Attachment{a})[0]
		if filer := s.Submission.Filer; filer != nil && a.Requirement == documentkind.FilersCard {
			who = filer.Person
		}
		f.Name = env.FileName(f.Name, f.MediaType)
		title = Title(cmp.Or(title, f.Name))
		return Held{
			Title: title, Owner: who.Name, OwnerID: who.Identity,
			ID: a.Blob.String(), Chain: s.Chain, Code: s.Code, At: env.Millis(at), File: f, Sealed: a,
		}
	}
	scans := s.ValidScans()
	for _, a := range s.Papers() {
		v := held(a, Requirement(p, a.Requirement).Name.VI, s.Begun)
		for _, later := range s.Supplements {
			if slices.ContainsFunc(later.Attachments, func(x dossier.Attachment) bool { return x.Blob == a.Blob }) {
				v.At = env.Millis(later.At)
			}
		}
		if i := slices.IndexFunc(scans, func(x dossier.Scan) bool { return x.File.Blob == a.Blob }); i >= 0 {
			v.Particulars, v.At, v.pages = scans[i].Paper, env.Millis(scans[i].At), scans[i].Pages
		}
		out = append(out, v)
	}
	if s.Outcome != dossier.Approved || !d.Summary().Phase.HasResult() || unpaid.Of(s, d.Plan).Holds() {
		return out
	}
	for _, a := range d.ReusableResults() {
		v := held(a, p.Result.VI, s.DecidedAt)
		v.Result, v.Date = true, directory.DateOf(v.At)
		out = append(out, v)
	}
	return out
}

// Requirement finds a requirement of a procedure, and returns the zero one if there is none.
func Requirement(p directory.Procedure, id string) directory.Requirement {
	if i := slices.IndexFunc(p.Requirements, func(r directory.Requirement) bool { return r.ID == id }); i >= 0 {
		return p.Requirements[i]
	}
	return directory.Requirement{}
}

// Title cuts the catalogue's name of a paper to the length that its particulars may have.
func Title(name string) string { return shorten(name, dossier.MaxName) }

// shorten cuts a text to so many bytes, between words where it has several.
func shorten(s string, limit int) string {
	if len(s) <= limit {
		return s
	}
	s = strings.ToValidUTF8(s[:limit-len("…")], "")
	if i := strings.LastIndexByte(s, ' '); i > 0 {
		s = s[:i]
	}
	return s + "…"
}

// writtenAnew are how the folded names of papers begin that hold for one dossier alone.
var writtenAnew = []string{"don ", "to khai ", "ban khai ", "mau ", "giay de nghi ", "van ban de nghi "}

// fitting is the first requirement whose name holds the title of a paper.
func fitting(title string, p directory.Procedure) string {
	title = normalize.Fold(title)
	for _, r := range p.Requirements {
		name := normalize.Fold(r.Name.VI) + " "
		anew := slices.ContainsFunc(writtenAnew, func(s string) bool { return strings.HasPrefix(name, s) })
		if !anew && strings.Contains(title, " ") && strings.Contains(" "+name, " "+title+" ") {
			return r.ID
		}
	}
	return ""
}

// fit is the requirement that a held paper answers best: by its very title, or else by its kind.
func (h *Holdings) fit(v Held, p directory.Procedure) (id string, maybe bool) {
	title, book := cmp.Or(v.CopyOf, v.Title), h.Kinds.Book()
	if id = fitting(title, p); id != "" {
		if v.CopyOf == "" || !book.Name(Requirement(p, id).Name.VI).TooOld(v.At, h.Now()) {
			return id, false
		}
		id = ""
	}
	held, best := book.Name(title), documentkind.None
	for _, r := range p.Requirements {
		want := book.Name(r.Name.VI)
		if fit := want.Fit(held, true); fit > best && !want.TooOld(v.At, h.Now()) {
			id, best = r.ID, fit
		}
	}
	return id, best == documentkind.Maybe
}

// Reuse returns held papers as attachments of another dossier of the same person. They share their sealed files.
func (h *Holdings) Reuse(
	ctx context.Context, actor directory.Account, identity string, picks []Pick,
) (out []dossier.Attachment, err error) {
	taken, err := h.take(ctx, actor, identity, picks)
	for _, v := range taken {
		out = append(out, v.Sealed)
	}
	return out, err
}

// take checks that the picks are on offer and whole, and records a look at the dossiers that they come from.
func (h *Holdings) take(
	ctx context.Context, actor directory.Account, identity string, picks []Pick,
) (out []Held, err error) {
	if len(picks) == 0 {
		return nil, nil
	}
	offer, err := h.Offer(ctx, actor, identity, directory.Procedure{})
	if err != nil {
		return nil, err
	}
	for _, p := range picks {
		i := slices.IndexFunc(offer, func(v Held) bool { return v.ID == p.ID })
		if i < 0 {
			return nil, ErrNotHeld
		}
		v := offer[i]
		v.Sealed.Requirement = p.Requirement
		if err := h.Mender.AreWhole(ctx, []dossier.Attachment{v.Sealed}); err != nil {
			return nil, err
		}
		if err := h.Looks.Record(ctx, v.Chain, actor, h.Looks.AtDesk(ledger.LookFile)); err != nil {
			return nil, err
		}
		out = append(out, v)
	}
	return out, nil
}
