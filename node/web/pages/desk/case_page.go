package desk

import (
	"cmp"
	"path"
	"slices"

	"motcua/node/base/i18n"
	"motcua/node/web/ui"
)

// Tab is a tab of a dossier's page, or a section of one. A later feature adds a section to [DeskDossier.Tabs], in
// [Slots.Dossier]. The addresses "#ID" and "?tab=ID" open it.
type Tab struct {
	ID, Label string
	In        string // the ID of the tab that has this section; "" is [FormTab]
	Count     int    // what it adds to the number on [TalkTab]
	Alarm     bool   // something in it waits for the reader
	Template  string // names the template that shows it
	Data      any    // that template's dot; of a tab, its sections
	Open      bool   // set by the page
}

// The IDs of the three tabs.
const (
	FormTab    = "form"
	TalkTab    = "talk"
	HistoryTab = "history"
)

// The IDs of the page's own sections.
const (
	PapersTab  = "papers"
	ResultsTab = "results"
	FeeTab     = "fee"
	LiaisonTab = "others"
	NotesTab   = "notes"
	PersonTab  = "person"
)

// Acceptance is the form that accepts a submission.
type Acceptance struct {
	Once, Action string
	Revisions    int     // how often its applicant has corrected it
	Due          *ui.Due // the due date if it is accepted now

	// Of a listed procedure: the page on which its terms are entered, and those that it would be accepted under.
	Enter   string
	Terms   []ui.Row
	Version uint32

	Fee *AcceptedFee // nil for none
}

// LacksTerms tells that the terms must be entered before the acceptance.
func (a *Acceptance) LacksTerms() bool { return a.Enter != "" && a.Terms == nil }

// Script is the address of the page's script.
func (DeskDossier) Script() string { return ui.ScriptNamed("case").Path }

// AllTabs are the tabs that have something to show. The section that is asked for comes first in its tab.
func (p DeskDossier) AllTabs(l i18n.Lang, _ string, _ ui.Page) (out []Tab) {
	all := p.sections(l)
	for _, id := range []string{FormTab, TalkTab, HistoryTab} {
		tab := Tab{ID: id, Label: l.T("case.tab." + id), Open: id == p.Open}
		var sections []Tab
		for _, s := range all {
			if cmp.Or(s.In, FormTab) != id {
				continue
			}

			at := len(sections)
			if s.ID != "" && s.ID == p.Open {
				at, tab.Open = 0, true
			}
			sections = slices.Insert(sections, at, s)
			tab.Count += s.Count
			tab.Alarm = tab.Alarm || s.Alarm
		}

		if sections != nil {
			tab.Data = sections
			out = append(out, tab)
		}
	}

	out[max(0, slices.IndexFunc(out, func(t Tab) bool { return t.Open }))].Open = true
	return out
}

// sections are those that have something to show. One without a label has its own headings.
func (p DeskDossier) sections(l i18n.Lang) (out []Tab) {
	add := func(shown bool, s Tab) {
		if shown {
			out = append(out, s)
		}
	}
	facts, handed, intake := p.splitGroups(l)
	documents := p.documents(handed)
	liaison := len(p.Liaison.Parts) + len(p.Liaison.Exchanges)

	add(len(p.Results) > 0, Tab{ID: ResultsTab, Label: l.T("case.tab.results"), Template: "files", Data: p.Results})
	add(true, Tab{Template: "case-facts", Data: facts})
	add(documents != nil, Tab{ID: PapersTab, Label: l.T("case.tab.papers"), Template: "case-papers", Data: documents})
	add(p.Bill != nil, Tab{
		ID: FeeTab, Label: l.T("fee.title"), Template: "case-fee", Data: p.Bill,
		Alarm: slices.ContainsFunc(p.feeActs(), isMain),
	})
	add(true, Tab{Template: "case-facts", Data: p.Delivery})
	add(true, Tab{In: HistoryTab, Template: "case-history", Data: p})
	add(true, Tab{In: HistoryTab, Template: "case-facts", Data: intake})
	add(len(p.Others) > 0, Tab{
		ID: PersonTab, In: HistoryTab, Label: l.T("case.others_title"), Template: "case-others", Data: p.Others,
	})
	add(liaison > 0, Tab{
		ID: LiaisonTab, In: TalkTab, Label: l.T("liaison.title"), Template: "case-liaison", Data: p.Liaison, Count: liaison,
	})
	out = append(out, p.Tabs...)
	add(p.Team.At != "", Tab{
		ID: NotesTab, In: TalkTab, Label: l.T("work.notes"), Template: "case-journal", Data: p.Team, Count: p.countNotes(),
	})
	return out
}

// splitGroups parts what was filed from the documents that a counter has received, and from how it received them.
func (p DeskDossier) splitGroups(l i18n.Lang) (facts []ui.Group, handed []ui.Row, intake []ui.Group) {
	var people []ui.Group // they follow the first group, which is the matter
	for _, g := range p.Groups {
		switch g.Title {
		case l.T("check.applicant"), l.T("counter.subject"), l.T("counter.filer"):
			people = append(people, g)
		case l.T("counter.papers"):
			handed = slices.Clone(g.Rows)
		case l.T("counter.title"):
			intake = append(intake, g)
		default:
			facts = append(facts, g)
		}
	}
	return slices.Insert(facts, min(1, len(facts)), people...), handed, intake
}

// document is a line of a dossier's documents.
type document struct {
	ui.Slot
	Handed string // what a counter has received of it
}

// documents are those that the office has, and the required ones that it lacks.
func (p DeskDossier) documents(handed []ui.Row) (out []document) {
	for _, s := range p.Slots {
		d := document{Slot: s}
		if i := slices.IndexFunc(handed, func(r ui.Row) bool { return r.Label == s.Name }); i >= 0 {
			d.Handed = handed[i].Value
			handed = slices.Delete(handed, i, i+1)
		}

		exists := len(s.Files) > 0 || s.OnPaper || s.Typed || d.Handed != ""
		if exists || !s.Optional {
			out = append(out, d)
		}
	}

	for _, r := range handed {
		out = append(out, document{ui.Slot{Name: r.Label, Optional: true}, r.Value})
	}
	return out
}

func (p DeskDossier) countNotes() (n int) {
	for _, line := range p.Team.Journal {
		if line.Note != "" {
			n++
		}
	}
	return n
}

// HasNotes tells whether anything stands above the tabs.
func (p DeskDossier) HasNotes() bool {
	lines := len(p.Forgotten) + len(p.Warnings) + len(p.News) + len(p.Raised) + len(p.Told.Failed) +
		len(p.Liaison.Notices) + len(p.Pending)
	return lines > 0 || p.WhyLate+p.Reason+p.EndedAt+p.Unaccepted != "" || p.Forked || p.Ask != nil || p.Wish != nil ||
		p.Accept != nil || p.Team.Latest != nil
}

func isMain(a ui.Act) bool { return a.Main && a.URL != "" }

func (p DeskDossier) feeActs() []ui.Act {
	if p.Bill == nil {
		return nil
	}
	return p.Bill.Acts
}

// MainAct is the next thing to do for the reader, nil for nothing. A fee is that only where no other act is.
func (p DeskDossier) MainAct() *ui.Act {
	all := slices.Concat(p.Acts, p.feeActs())
	if i := slices.IndexFunc(all, isMain); i >= 0 && p.Accept == nil {
		return &all[i]
	}
	return nil
}

// actMenu is all that can be done besides the main button, and what cannot.
type actMenu struct {
	Groups [][]ui.Act // a line stands between them
	Barred []ui.Act   // with their reasons
	Idle   bool       // the dossier itself asks for nothing
}

// Menu sorts the acts: the usual ones, those of the fee, of the details and of the team, and the rare ones. While an
// act is open there is no main button, and the menu has that act too.
func (p DeskDossier) Menu(l i18n.Lang, open ui.Page) actMenu {
	main := p.MainAct()
	possible := func(acts ...ui.Act) []ui.Act {
		return slices.DeleteFunc(slices.Clone(acts), func(a ui.Act) bool {
			return a.URL == "" || open == nil && main != nil && a.URL == main.URL
		})
	}
	var team []ui.Act
	if p.Team.MayAssign {
		team = append(team, ui.Act{Label: l.T("work.do_assign"), URL: p.Team.At + "/assign"})
	}
	team = append(team, possible(ui.Act{Label: l.T("urge.do"), URL: p.Team.Urge})...)
	if p.Team.At != "" {
		team = append(team, ui.Act{Label: l.T("work.note_add"), URL: p.Team.At + "/note"})
	}
	details := possible(ui.Act{Label: l.T("act.rectify"), URL: p.Rectify}, ui.Act{Label: l.T("act.scan"), URL: p.Scan})
	usual, rare := p.ActsThatAre(false), p.ActsThatAre(true)
	groups := [][]ui.Act{possible(usual...), possible(p.feeActs()...), append(details, team...), possible(rare...)}
	return actMenu{
		Groups: slices.DeleteFunc(groups, func(g []ui.Act) bool { return len(g) == 0 }),
		Barred: slices.DeleteFunc(slices.Concat(usual, rare), func(a ui.Act) bool { return a.URL != "" }),
		Idle:   len(usual) == 0 && main == nil && p.Accept == nil && !p.waits(),
	}
}

// waits tells whether the page says that something is outstanding, such as a signature or a refund.
func (p DeskDossier) waits() bool {
	return p.Bar.Tag.Tone == i18n.Wait || p.Bill != nil && p.Bill.State.Tone == i18n.Wait
}

// shortcutActs are asked for while reading the application, so they stand below the steps as well as in the menu.
var shortcutActs = []string{"ask", "send_back", "refuse", "consult"}

// Shortcuts are those of shortcutActs that are possible, and the note.
func (p DeskDossier) Shortcuts(l i18n.Lang) (out []ui.Act) {
	for _, a := range p.Acts {
		if !a.Main && slices.Contains(shortcutActs, path.Base(a.URL)) {
			out = append(out, a)
		}
	}
	if p.Team.InProgress {
		out = append(out, ui.Act{Label: l.T("case.note"), URL: p.Team.At + "/note"})
	}
	return out
}
