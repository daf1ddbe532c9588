package counter

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/casework/counter"
	"motcua/node/casework/dualcontrol"
	"motcua/node/casework/mandate"
	"motcua/node/casework/reuse"
	"motcua/node/dossier"
	"motcua/node/dossier/label"
	"motcua/node/store/env"
	mandatepages "motcua/node/web/pages/mandate"
	reusepages "motcua/node/web/pages/reuse"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// counterWhom is what the counter asks of the rest of the province. It receives without any of it.
type counterWhom struct {
	between func(ctx context.Context, subject, filer dossier.Applicant) (mandate.List, bool)
	finder  *reuse.Finder
	matter  func(*site.Request, directory.Mandate) string
	pages   *reusepages.WhomPages
}

// fromElsewhere is what the province has said of a visit.
type fromElsewhere struct {
	mandates []directory.Mandate // of the filer, for any matter
	mandate  directory.Mandate   // by which it is handed in
	offer    reuse.Offer
	partial  bool
	waiting  *dualcontrol.Request // the asking, until somebody has confirmed it
}

func (e fromElsewhere) proposes(r directory.Requirement) bool {
	return slices.ContainsFunc(e.offer, func(it reuse.Item) bool { return it.Proposed && it.For.ID == r.ID })
}

// findMandates shows the mandates that the filer holds of the person concerned.
func findMandates(f *visitForm, filer Attendee) {
	if filer.Identity == "" || f.subject.Identity == "" {
		return
	}
	l, unproved := f.province.between(f.Call.R.Context(), f.subject.Applicant, filer.Applicant)
	var codes strings.Builder
	for _, m := range l.All {
		words := f.Lang.T("mandate.at_counter", m.Code, f.province.matter(f.Call, m), f.Lang.Day(m.Valid.To))
		f.Note(ui.Tag{Label: words, Tone: i18n.Good})
		codes.WriteString(m.Code)
	}
	for _, words := range mandatepages.StaleWords(f.Call, l) {
		f.Note(ui.Tag{Label: words, Tone: i18n.Wait})
	}
	if unproved && codes.String() == "" {
		f.Tell(i18n.Wait, "mandate.counter_unproved")
	}
	if f.elsewhere.mandates = l.All; f.changed("mandates", codes.String()) && codes.String() != "" {
		f.Values.Set("right", "authorised")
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
	if i < 0 || !f.province.pages.Book().ForOthers(f.procedure) {
		f.Fault(true, "right-number", "mandate.other_matter")
		return
	}
	*right, f.visit.Applicant.Account, f.elsewhere.mandate = env.AuthorityOf(all[i]), all[i].Giver.Account, all[i]
}

// nameRelationPapers says which papers show that the filer may hand in. A mandate needs none.
func nameRelationPapers(f *visitForm) {
	if f.elsewhere.mandate.Code != "" {
		return
	}
	book, in := f.province.pages.Book(), f.visit.Intake
	for _, r := range book.RelationsMeant(f.procedure, in.Authority, in.Organisation) {
		var names []string
		for _, paper := range book.Filer(r, f.procedure, false).Papers {
			name := f.Call.In(paper.Name)
			if paper.Optional {
				name += " (" + i18n.Lower(cmp.Or(f.Call.In(paper.Note), f.Lang.T("optional"))) + ")"
			}
			names = append(names, name)
		}
		if len(names) > 0 {
			words := f.Lang.T("counter.relation_papers", f.Call.In(r.As), strings.Join(names, "; "))
			f.Note(ui.Tag{Label: words, Tone: i18n.Quiet})
		}
	}
}

// mayConsent tells whether who stands at the counter can agree that other offices are asked.
func mayConsent(f *visitForm) bool {
	in := f.visit.Intake
	return in.CardSeen && f.subject.Identity != "" &&
		(f.whom == "self" || f.elsewhere.mandate.Papers || in.Authority.Kind == dossier.Representing)
}

// findElsewhere asks other offices for papers, once the person has agreed and that is confirmed.
func findElsewhere(f *visitForm) {
	if f.subject.fresh || !mayConsent(f) {
		f.Forget("elsewhere")
	}
	agreed := f.Values.Get("elsewhere")
	if agreed != "" && !confirmElsewhere(f) {
		agreed = ""
	}

	anew := f.changed("elsewhere", agreed) || f.another
	if anew || agreed == "" {
		f.Forget(reuse.PaperItem)
	}
	if agreed == "" {
		return
	}
	h, claim := f.province, reuse.ClaimAtDesk(f.actor, f.subject.Applicant)
	found := h.pages.Recent.Get(fmt.Sprint(f.Values.Get("once"), claim), f.Call.Now(),
		func() reuse.Found { return h.finder.Find(f.Call.R.Context(), claim) })
	need := reuse.Need{Subject: f.subject.Applicant, Papers: f.procedure.Requirements}
	f.elsewhere.offer, f.elsewhere.partial = found.Offer(h.pages.Book(), need, f.Call.Now()), found.Partial
	for _, it := range f.elsewhere.offer {
		if anew && it.Proposed {
			f.Values.Set(it.ID, "true")
			f.Values.Del("has-" + it.For.ID)
		}
	}
	_, gone := reusepages.PickedOf(f.elsewhere.offer, f.Values)
	f.Fault(gone, "elsewhere", "reuse.counter_failed")
}

// askElsewhere offers the papers of other offices for a requirement, and tells whether one is taken.
func askElsewhere(f *visitForm, r directory.Requirement) (taken bool) {
	for _, it := range f.elsewhere.offer {
		if it.For.ID == r.ID {
			tick := f.province.pages.ItemField(f.Call, it)
			tick.Label, tick.Value = f.Lang.T("reuse.counter_held", tick.Label), f.Values.Get(it.ID)
			f.Part().Papers, taken = append(f.Part().Papers, ui.PaperRow{Paper: tick}), taken || tick.Value != ""
		}
	}
	return taken
}

// askConsent asks whether other offices may be asked.
func askConsent(f *visitForm) {
	if !mayConsent(f) || len(f.procedure.Requirements) == 0 || !hasNeighbours(f) {
		return
	}
	switch agreed := f.Tick("elsewhere", "reuse.counter_consent"); {
	case f.elsewhere.waiting != nil:
		askConfirmation(f, *f.elsewhere.waiting)
	case f.elsewhere.partial:
		f.Tell(i18n.Wait, "reuse.partial")
	case agreed && len(f.elsewhere.offer) == 0:
		f.Tell(i18n.Quiet, "reuse.counter_none")
	}
}

// hasNeighbours tells whether any other office has a node that could be asked.
func hasNeighbours(f *visitForm) bool {
	return slices.ContainsFunc(f.offices.Offices(f.Call.Date()), func(o directory.Office) bool {
		return o.Code != f.Call.Here && f.Call.Lookup.Enrolled(f.Call, o.Code)
	})
}

// takeElsewhere fetches the ticked papers of other offices into the visit.
func takeElsewhere(f *visitForm) error {
	picked, _ := reusepages.PickedOf(f.elsewhere.offer, f.Values)
	taken := f.province.finder.Take(f.Call.R.Context(), reuse.ClaimAtDesk(f.actor, f.subject.Applicant), picked)
	if len(taken.Failed) > 0 {
		const key = "reuse.counter_failed"
		return label.Refusal(counter.RulePapers, key)
	}
	f.visit.Papers, f.visit.Reused = append(f.visit.Papers, taken.Papers...), taken.Reused
	return nil
}
