package web

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/node/counter"
	"motcua/node/dossier"
	"motcua/node/mandate"
	"motcua/node/page"
	"motcua/node/premises"
	"motcua/node/reuse"
	"motcua/node/text"
)

// counterWhom is what the counter asks of the rest of the province. It receives without any of it.
type counterWhom struct {
	between func(ctx context.Context, subject, filer dossier.Applicant) (mandate.List, bool)
	finder  *reuse.Finder
	matter  func(*call, directory.Mandate) string
	pages   *whomPages
}

// fromElsewhere is what the province has said of a visit.
type fromElsewhere struct {
	mandates []directory.Mandate // of the filer, for any matter
	mandate  directory.Mandate   // by which it is handed in
	offer    reuse.Offer
	partial  bool
}

func (e fromElsewhere) proposes(r directory.Requirement) bool {
	return slices.ContainsFunc(e.offer, func(it reuse.Item) bool { return it.Proposed && it.For.ID == r.ID })
}

// findMandates shows the mandates that the filer holds of the person concerned.
func findMandates(f *visitForm, filer attendee) {
	if filer.Identity == "" || f.subject.Identity == "" {
		return
	}
	l, unproved := f.province.between(f.call.r.Context(), f.subject.Applicant, filer.Applicant)
	var codes string
	for _, m := range l.All {
		words := f.l.T("mandate.at_counter", m.Code, f.province.matter(f.call, m), f.l.Day(m.Valid.To))
		f.note(page.Tag{Label: words, Tone: text.Good})
		codes += m.Code
	}
	for _, words := range staleWords(f.call, l) {
		f.note(page.Tag{Label: words, Tone: text.Wait})
	}
	if unproved && codes == "" {
		f.note(tag(f.l, "mandate.counter_unproved", text.Wait))
	}
	if f.elsewhere.mandates = l.All; f.changed("mandates", codes) && codes != "" {
		f.values.Set("right", "authorised")
	}
}

// useMandate takes a mandate in the place of an authorisation on paper, if one covers the procedure.
func useMandate(f *visitForm) {
	right, all := &f.visit.Intake.Authority, f.elsewhere.mandates
	named := directory.ValidMandateCode(strings.ToUpper(right.Number))
	if right.Kind != dossier.Authorised || !named && (right.Number != "" || right.Date != "" || len(all) == 0) {
		return
	}
	i := slices.IndexFunc(all, func(m directory.Mandate) bool { return m.Covers(f.procedure) })
	if i < 0 || !f.province.pages.book().ForOthers(f.procedure) {
		f.fault(true, "right-number", "mandate.other_matter")
		return
	}
	*right, f.visit.Applicant.Account, f.elsewhere.mandate = premises.AuthorityOf(all[i]), all[i].Giver.Account, all[i]
}

// nameRelationPapers says which papers show that the filer may hand in. A mandate needs none.
func nameRelationPapers(f *visitForm) {
	if f.elsewhere.mandate.Code != "" {
		return
	}
	book, in := f.province.pages.book(), f.visit.Intake
	for _, r := range book.RelationsMeant(f.procedure, in.Authority, in.Organisation) {
		var names []string
		for _, paper := range book.Filer(r, f.procedure, false).Papers {
			name := f.call.in(paper.Name)
			if paper.Optional {
				name += " (" + text.Lower(cmp.Or(f.call.in(paper.Note), f.l.T("optional"))) + ")"
			}
			names = append(names, name)
		}
		if len(names) > 0 {
			words := f.l.T("counter.relation_papers", f.call.in(r.As), strings.Join(names, "; "))
			f.note(page.Tag{Label: words, Tone: text.Quiet})
		}
	}
}

// mayConsent tells whether who stands at the counter can agree that other offices are asked.
func mayConsent(f *visitForm) bool {
	in := f.visit.Intake
	return in.CardSeen && f.subject.Identity != "" &&
		(f.whom == "self" || f.elsewhere.mandate.Papers || in.Authority.Kind == dossier.Representing)
}

// findElsewhere asks other offices for papers, once the person has agreed.
func findElsewhere(f *visitForm) {
	if f.subject.fresh || !mayConsent(f) {
		f.forget("elsewhere")
	}
	agreed := f.values.Get("elsewhere")
	anew := f.changed("elsewhere", agreed) || f.another
	if anew || agreed == "" {
		f.forget(reuse.PaperItem)
	}
	if agreed == "" {
		return
	}
	h, claim := f.province, reuse.ClaimAtDesk(f.actor, f.subject.Applicant)
	found := h.pages.recent.get(fmt.Sprint(f.values.Get("once"), claim), f.call.now(),
		func() reuse.Found { return h.finder.Find(f.call.r.Context(), claim) })
	need := reuse.Need{Subject: f.subject.Applicant, Papers: f.procedure.Requirements}
	f.elsewhere.offer, f.elsewhere.partial = found.Offer(h.pages.book(), need, f.call.now()), found.Partial
	for _, it := range f.elsewhere.offer {
		if anew && it.Proposed {
			f.values.Set(it.ID, "true")
			f.values.Del("has-" + it.For.ID)
		}
	}
	_, gone := pickedOf(f.elsewhere.offer, f.values)
	f.fault(gone, "elsewhere", "reuse.counter_failed")
}

// askElsewhere offers the papers of other offices for a requirement, and tells whether one is taken.
func askElsewhere(f *visitForm, r directory.Requirement) (taken bool) {
	for _, it := range f.elsewhere.offer {
		if it.For.ID == r.ID {
			tick := f.province.pages.itemField(f.call, it)
			tick.Label, tick.Value = f.l.T("reuse.counter_held", tick.Label), f.values.Get(it.ID)
			f.part().Papers, taken = append(f.part().Papers, page.PaperRow{Paper: tick}), taken || tick.Value != ""
		}
	}
	return taken
}

// askConsent asks whether other offices may be asked.
func askConsent(f *visitForm) {
	if !mayConsent(f) || len(f.procedure.Requirements) == 0 {
		return
	}
	switch agreed := f.tick("elsewhere", "reuse.counter_consent"); {
	case f.elsewhere.partial:
		f.note(tag(f.l, "reuse.partial", text.Wait))
	case agreed && len(f.elsewhere.offer) == 0:
		f.note(tag(f.l, "reuse.counter_none", text.Quiet))
	}
}

// takeElsewhere fetches the ticked papers of other offices into the visit.
func takeElsewhere(f *visitForm) error {
	picked, _ := pickedOf(f.elsewhere.offer, f.values)
	taken := f.province.finder.Take(f.call.r.Context(), reuse.ClaimAtDesk(f.actor, f.subject.Applicant), picked)
	if len(taken.Failed) > 0 {
		const key = "reuse.counter_failed"
		return &dossier.Rule{Code: counter.RulePapers, Message: directory.Text{VI: text.VI.T(key), EN: text.EN.T(key)}}
	}
	f.visit.Papers, f.visit.Reused = append(f.visit.Papers, taken.Papers...), taken.Reused
	return nil
}
