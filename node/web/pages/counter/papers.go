package counter

import (
	"cmp"
	"slices"
	"strings"

	"motcua/directory/lazy"
	"motcua/node/base/i18n"
	"motcua/node/casework/attachment"
	"motcua/node/dossier"
	"motcua/node/dossier/terms"
	"motcua/node/store/party"
	"motcua/node/web/present"
	"motcua/node/web/ui"
)

const (
	MaxCount     = 99 // of one paper, or of sets
	maxOthers    = 30 // papers that the procedure does not list
	maxHeldShown = 12
)

// askPapers asks what was handed in. Only a scanned card is ticked in advance. The list proposes what the case
// requires, with the numbers that it names, or what the office has already. The main button confirms that.
func (f *visitForm) askPapers() {
	held, err := f.holdings.Offer(f.Call.R.Context(), f.actor, f.subject.Identity, f.procedure)
	f.Err = cmp.Or(f.Err, err)
	findElsewhere(f)
	f.Begin("")
	f.tickScanned()
	f.untickLacking()
	nameRelationPapers(f)
	files := f.Call.FormFiles(f.procedure.Code)
	for _, r := range f.procedure.Requirements {
		doc, ofCase := f.terms.Document(r.ID)
		brought := f.Values.Get("has-"+r.ID) != "" || f.draft.has(r.ID) || f.elsewhere.proposes(r)
		if !ofCase && !brought {
			continue
		}
		doc.Requirement = r
		f.listed = append(f.listed, r)

		var has attachment.Held
		if i := slices.IndexFunc(held, func(h attachment.Held) bool { return h.Fits == r.ID }); i >= 0 {
			has = held[i]
			held = slices.Delete(held, i, i+1)
		}
		f.askRequired(doc, has, files[r.ID])
	}
	conditional := f.listPapers()
	f.Begin("")
	askConsent(f)

	f.Begin(f.Lang.T("counter.other_papers"))
	if len(held) > 0 {
		f.Part().Title = f.Lang.T("counter.other_held", len(held))
	}
	f.askBroughtPapers("")
	f.AskOthers(maxOthers, nil, func(name string, h dossier.Handed) {
		f.visit.Intake.Papers = append(f.visit.Intake.Papers, h)
		f.changed(name, h.Title)
	})
	for _, h := range held[:min(len(held), maxHeldShown)] {
		if f.askHeld(h, "") {
			f.visit.Intake.Papers = append(f.visit.Intake.Papers, dossier.Handed{Title: h.Title, Held: true})
		}
	}
	f.FoldIfEmpty()
	f.Part().Papers = append(conditional, f.Part().Papers...)
	f.Add(f.caseFields(false)...)
	f.awaitConfirmation()
}

const (
	// confirmAndStore is the value of the main button.
	confirmAndStore = "store"
	// lacksPrefix, before the name of a document's tick, names the tick that takes it off the list.
	lacksPrefix = "lacks-"
)

// untickLacking forgets the ticks and numbers of the documents that the officer has taken off the list.
func (f *visitForm) untickLacking() {
	for name := range f.Values {
		if tick, ok := strings.CutPrefix(name, lacksPrefix); ok && f.Values.Get(name) != "" {
			f.Values.Del(tick)
			f.Forget(tick + "-")
		}
	}
}

// proposePaper notes a tick that confirming the list sets. Only a list that was shown before can be confirmed.
func (f *visitForm) proposePaper(doc terms.Document, tick string) {
	shownBefore := !f.another && !f.subject.fresh && !slices.Contains(f.unseen, doc.ID)
	switch {
	case f.Values.Get(lacksPrefix+tick) != "":
		f.Values.Set(lacksPrefix+tick, "true")
		f.incomplete = f.incomplete || doc.Due
	case f.Values.Has("confirm") && shownBefore:
		f.Values.Set(tick, "true")
	default:
		f.proposed = append(f.proposed, tick)
	}
}

// listPapers turns the rows that the main button confirms into text. It takes out those of other cases, and returns
// them.
func (f *visitForm) listPapers() (conditional []ui.PaperRow) {
	var listed []ui.PaperRow
	for _, row := range f.Part().Papers {
		lacks := f.Field(lacksPrefix+row.Paper.Name, f.Lang.T("counter.lacks"), ui.CheckField)
		concerns := row.Paper.Value+lacks.Value != "" || slices.Contains(f.proposed, row.Paper.Name)
		if concerns && f.confirms() {
			row.Lacks = &lacks
		}

		if concerns || !row.Paper.Optional {
			listed = append(listed, row)
		} else {
			conditional = append(conditional, row)
		}
	}

	f.Part().Papers = listed
	return conditional
}

// confirms tells whether the main button confirms the list. A change of procedure has ticked what was handed in.
func (f *visitForm) confirms() bool { return f.accepts() && f.wrong == nil }

// awaitConfirmation keeps Enter from storing a list that nobody has confirmed.
func (f *visitForm) awaitConfirmation() {
	if len(f.proposed) == 0 || !f.confirms() {
		return
	}

	f.unconfirmed = true
	f.rest = cmp.Or(f.rest, f.proposed[0])
	f.Grew = true
	if f.another || f.subject.fresh || f.scanned || f.Values.Get("waived") != "" {
		return
	}
	if f.warned = f.Values.Get("was-unconfirmed") != "" || !f.Values.Has("look"); f.warned {
		f.changed("unconfirmed", "1")
	}
}

// askRequired asks for one paper of the procedure. Held is zero where the office has none that fits.
func (f *visitForm) askRequired(doc terms.Document, held attachment.Held, formFile ui.Link) {
	r := doc.Requirement
	name, usual := "has-"+r.ID, [3]uint8{r.Originals, 0, r.Copies}
	if doc.Use == terms.Shown {
		usual = [3]uint8{}
	}

	listedBefore := f.Values.Has(name) || f.Values.Has(name+"-"+present.CountNames[0])
	if !listedBefore {
		SetCounts(f.Values, name, usual[:]...)
	}

	switch {
	case f.Values.Get(name) != "" || f.Values.Get("held-"+held.ID) != "":
	case held.ID != "" && !held.Maybe:
		f.proposePaper(doc, "held-"+held.ID)
	case f.draft.has(r.ID) || f.elsewhere.proposes(r):
	case doc.Due, doc.Use == terms.TheForm && f.visit.Intake.Channel != dossier.Assisted:
		f.proposePaper(doc, name)
	}
	tick := f.Field(name, f.Call.In(r.Name), ui.CheckField)
	if tick.Optional = r.Optional; r.Optional {
		tick.Hint = " " + cmp.Or(f.Call.In(r.Note), f.Lang.T("optional"))
	}
	h, counts := f.AskCounts(tick)
	rows := f.Part().Papers
	rows[len(rows)-1].FormFile = formFile
	f.askSerial(&rows[len(rows)-1], doc)
	if tick.Value == "" {
		f.Fault(counts != usual && !h.Shown, name, "counter.not_ticked", tick.Label)
		h = dossier.Handed{}
	}
	h.Requirement, h.Held = r.ID, held.ID != "" && f.askHeld(held, r.ID)
	h.Held = f.askBroughtPapers(r.ID) || h.Held
	h.Held = askElsewhere(f, r) || h.Held
	if tick.Value != "" || h.Held {
		f.visit.Intake.Papers = append(f.visit.Intake.Papers, h)
	} else if doc.Due {
		f.missing = append(f.missing, r)
	}
}

// numbered matches the names of certificates, licences and cards.
var numbered = lazy.Regexp(`(?i)^(bản (gốc|chính) )?(giấy (chứng nhận|phép|đăng ký)|chứng chỉ|thẻ)( |$)`)

// askSerial asks for the serial number of a document that the office keeps, unless the form asks for it. Where a copy
// is usual, the field waits behind the row's link, except for a land certificate.
func (f *visitForm) askSerial(row *ui.PaperRow, doc terms.Document) {
	name := doc.Name.VI
	inForm := f.serialInForm && strings.HasPrefix(name, party.LandCertificate)
	if inForm || row.Shown || !numbered().MatchString(name) || dossier.AtOnce(f.procedure) {
		return
	}

	field := f.Field(row.Paper.Name+"-serial", f.Lang.T("counter.serial"), ui.TextField)
	field.Optional = doc.Originals == 0 && !strings.Contains(name, "sổ đỏ")
	row.Serial = &field
	if f.another && doc.Due && !field.Optional {
		f.rest = cmp.Or(f.rest, field.Name)
	}
	if row.Paper.Value != "" && field.Value != "" {
		f.serials += "; " + name + party.SerialWords + field.Value
	}
}

// askHeld offers a paper that the office has, and tells whether it is taken.
func (f *visitForm) askHeld(h attachment.Held, requirement string) bool {
	tick := f.Field("held-"+h.ID, f.Lang.T("counter.held", i18n.Address(h.Title, h.Number)), ui.CheckField)
	tick.Hint = " " + h.Code + ", " + f.Lang.Date(h.At)
	row := ui.PaperRow{Paper: tick}
	if h.CopyOf == "" {
		row.Held = f.Call.Base() + "/desk/view/" + h.Chain.String() + "?file=" + h.File.Blob.String()
	}
	f.Part().Papers = append(f.Part().Papers, row)
	if tick.Value != "" {
		f.picks = append(f.picks, attachment.Pick{ID: h.ID, Requirement: requirement})
	}
	return tick.Value != ""
}

func (f *visitForm) reuseHeld() (err error) {
	f.visit.Papers, err = f.holdings.Reuse(f.Call.R.Context(), f.actor, f.subject.Identity, f.picks)
	f.visit.Papers = append(f.visit.Papers, f.draft.taken...)
	if err != nil {
		return err
	}
	return takeElsewhere(f)
}
