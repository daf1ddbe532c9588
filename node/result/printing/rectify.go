package printing

import (
	"cmp"
	"slices"
	"strconv"
	"time"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/casework/correction"
	"motcua/node/document/layout"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/letter"
	"motcua/node/store/ledger"
)

// correctedLetter drafts an earlier letter once more, as a correction left the dossier. It is kept under a name of its
// own, so the earlier letter prints as it did.
func correctedLetter(p *Printer, t ledger.Tree, all []letter.Letter, l letter.Letter) (draft, error) {
	before := slices.IndexFunc(all, func(o letter.Letter) bool { return o.Event == l.Event })
	first, ok := letter.Corrects(all[:before])
	then, err := dossier.Replay(t.Chain[:l.Length])
	if err != nil || !ok {
		return draft{}, noSuchSheet()
	}
	due := dueAfterReply(t.Chain[l.Length:], l.At)
	then.Due = cmp.Or(due, then.Due)
	d, err := letterAsOf(p, t, first, then)
	if err != nil {
		return d, err
	}
	vi := i18n.VI
	by := cmp.Or(dossier.FactsOf(t.Chain[l.Length-1].Event).By, l.Officer)
	d.name = then.Chain.String() + "/" + string(l.Kind) + "/" + l.Event.String()
	if due != 0 { // release 0.7 may have kept this slip with the date before
		d.name += "/replied"
	}
	d.values["year"], d.values["explanation"] = strconv.Itoa(first.At.In(directory.Zone).Year()), ""
	d.office, d.at = l.Office, l.At
	d.edition = vi.T("rectify.edition", l.N)
	d.more = []layout.Block{{
		Label: vi.T("rectify.slip_label"),
		Text:  vi.T("rectify.slip_text", vi.Date(first.At), vi.Time(l.At), by, l.Reason),
	}}
	if dossier.OwnFrom(then.Corrections) < uint64(first.Length) { // else the old values are another person's
		d.more[0].Table = changeTable(p.procedure(then), then.Corrections, first.Length)
	}
	return d, nil
}

// changeTable lists what was corrected since a chain had some length. A letter shows no answers, so those are counted.
func changeTable(p directory.Procedure, all []dossier.Correction, length int) *layout.Table {
	vi, answers := i18n.VI, 0
	t := &layout.Table{Columns: []layout.Column{
		{Head: vi.T("rectify.what")}, {Head: vi.T("rectify.was")}, {Head: vi.T("rectify.now")},
	}}
	all = slices.DeleteFunc(slices.Clone(all), func(c dossier.Correction) bool { return c.Seq < uint64(length) })
	for _, c := range correction.Net(vi, p, all) {
		if c.OfAnswer() {
			answers++
		} else {
			t.Rows = append(t.Rows, []string{c.Label, c.Was, c.Now})
		}
	}
	if answers > 0 {
		t.Rows = append(t.Rows, []string{vi.T("counter.form"), "", vi.T("rectify.slip_answers", answers)})
	}
	if len(t.Rows) == 0 {
		return nil
	}
	return t
}

// correctedName ends the name of a sheet that speaks of the dossier as it is now, so that a correction makes another.
func correctedName(s dossier.State) string {
	if len(s.Corrections) == 0 {
		return ""
	}
	return "/corrected/" + strconv.Itoa(len(s.Corrections))
}

// dueAfterReply is the due date that a reply has given at the moment of a correction, 0 for none. The correction that
// lists what was brought is recorded first.
func dueAfterReply(later []dossier.Signed, at time.Time) int64 {
	for _, e := range later {
		if e.Event.At > at.Add(time.Second).UnixMilli() { // each event of a commit is a little later
			break
		}
		if e.Event.Kind == action.Supplemented {
			return dossier.FactsOf(e.Event).Due
		}
	}
	return 0
}
