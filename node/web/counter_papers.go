package web

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/page"
	"motcua/node/papers"
	"motcua/node/text"
)

const (
	maxCount     = 99 // of one paper, or of sets
	maxOthers    = 10 // papers that the procedure does not list
	maxHeldShown = 12
)

// formPaper is the requirement that stands for the form itself. It is optional only because it can be typed.
const formPaper = "request"

// countNames end the names of a paper's three fields, and the keys of their words.
var countNames = [3]string{"originals", "certified", "plain"}

// askPapers asks what was handed in. Nothing is ticked in advance. The list proposes what the procedure requires, with
// the numbers that it names, or what the office has already; one key or button confirms that.
func (f *visitForm) askPapers() {
	held, err := f.holdings.Offer(f.call.r.Context(), f.actor, f.subject.Identity, f.procedure)
	f.err = cmp.Or(f.err, err)
	findElsewhere(f)
	if len(f.procedure.Requirements) > 0 {
		f.begin(f.l.T("counter.papers"))
	}
	nameRelationPapers(f)
	for _, r := range f.procedure.Requirements {
		var has papers.Held
		if i := slices.IndexFunc(held, func(h papers.Held) bool { return h.Fits == r.ID }); i >= 0 {
			has = held[i]
			held = slices.Delete(held, i, i+1)
		}
		f.askRequired(r, has)
	}
	askConsent(f)
	list := len(f.parts) - 1
	f.begin(f.l.T("counter.other_papers"))
	if len(held) > 0 {
		f.part().Title = f.l.T("counter.other_held", len(held))
	}
	f.askBroughtPapers("")
	f.askOthers()
	for _, h := range held[:min(len(held), maxHeldShown)] {
		if f.askHeld(h, "") {
			f.visit.Intake.Papers = append(f.visit.Intake.Papers, dossier.Handed{Title: h.Title, Held: true})
		}
	}
	f.foldIfEmpty()
	offerConfirmation(f, &f.parts[list])
}

// proposePaper notes a tick that confirming the list sets. Only a list that was shown before can be confirmed.
func proposePaper(f *visitForm, tick string) {
	if f.values.Has("confirm") && !f.another && !f.subject.fresh {
		f.values.Set(tick, "true")
	}
	if f.values.Get(tick) == "" {
		f.proposed = append(f.proposed, tick)
	}
}

// offerConfirmation adds the button that confirms the list. While no paper at all is confirmed, Enter first says so,
// and the next Enter stores the dossier without papers.
func offerConfirmation(f *visitForm, list *page.Part) {
	f.grew = f.grew || f.values.Has("confirm")
	if len(f.proposed) == 0 {
		return
	}
	list.Confirm = strings.Join(f.proposed, " ")
	if f.unconfirmed = len(f.visit.Intake.Papers) == 0; !f.unconfirmed || f.another || f.subject.fresh || !f.accepts() {
		return
	}
	if f.values.Get("waived") != "" { // the officer has said that this case needs none
		return
	}
	if f.warned = f.values.Get("was-unconfirmed") != "" || !f.values.Has("look"); f.warned {
		f.changed("unconfirmed", "1")
	}
}

// askRequired asks for one paper of the procedure. Held is zero where the office has none that fits.
func (f *visitForm) askRequired(r directory.Requirement, held papers.Held) {
	name, usual := "has-"+r.ID, [3]uint8{r.Originals, 0, r.Copies}
	if f.another {
		f.rest = cmp.Or(f.rest, name)
		for i, n := range usual {
			f.values.Set(name+"-"+countNames[i], strconv.Itoa(int(n)))
		}
	}
	switch {
	case f.values.Get(name) != "" || f.values.Get("held-"+held.ID) != "":
	case held.ID != "" && !held.Maybe:
		proposePaper(f, "held-"+held.ID)
	case f.draft.has(r.ID) || f.elsewhere.proposes(r):
	case !r.Optional || r.ID == formPaper && f.visit.Intake.Channel != dossier.Assisted:
		proposePaper(f, name)
	}
	tick := f.field(name, f.call.in(r.Name), page.CheckField)
	if r.Optional {
		tick.Hint = " " + cmp.Or(f.call.in(r.Note), f.l.T("optional"))
	}
	h, counts := f.askCounts(tick)
	if tick.Value == "" {
		f.fault(counts != usual && !h.Shown, name, "counter.not_ticked", tick.Label)
		h = dossier.Handed{}
	}
	h.Requirement, h.Held = r.ID, held.ID != "" && f.askHeld(held, r.ID)
	h.Held = f.askBroughtPapers(r.ID) || h.Held
	h.Held = askElsewhere(f, r) || h.Held
	if tick.Value != "" || h.Held {
		f.visit.Intake.Papers = append(f.visit.Intake.Papers, h)
	} else if !r.Optional {
		f.missing = append(f.missing, r)
	}
}

// askOthers asks for papers that the procedure does not list. Two empty lines follow the last.
func (f *visitForm) askOthers() {
	for i, lines := 0, 2; i < maxOthers; i++ {
		name := "extra-" + strconv.Itoa(i)
		if i >= lines && !f.values.Has(name) {
			return
		}
		h, _ := f.askCounts(f.field(name, f.l.T("counter.other_title"), page.TextField))
		if h.Title = typed(f.values, name); h.Title != "" {
			f.visit.Intake.Papers, lines = append(f.visit.Intake.Papers, h), i+3
		}
		f.fault(h.Title == "" && !h.Shown, name, "fault.want_title")
		f.changed(name, h.Title)
	}
}

// askHeld offers a paper that the office has, and tells whether it is taken.
func (f *visitForm) askHeld(h papers.Held, requirement string) bool {
	tick := f.field("held-"+h.ID, f.l.T("counter.held", text.Address(h.Title, h.Number)), page.CheckField)
	tick.Hint = " " + h.Code + ", " + f.l.Date(h.At)
	f.part().Papers = append(f.part().Papers, page.PaperRow{
		Paper: tick, Held: f.call.base() + "/desk/view/" + h.Chain.String() + "?file=" + h.File.Blob.String(),
	})
	if tick.Value != "" {
		f.picks = append(f.picks, papers.Pick{ID: h.ID, Requirement: requirement})
	}
	return tick.Value != ""
}

func (f *visitForm) reuseHeld() (err error) {
	f.visit.Papers, err = f.holdings.Reuse(f.call.r.Context(), f.actor, f.subject.Identity, f.picks)
	f.visit.Papers = append(f.visit.Papers, f.draft.taken...)
	if err != nil {
		return err
	}
	return takeElsewhere(f)
}
