package desk

import (
	"path"
	"slices"

	"motcua/node/internal/ui"
	"motcua/node/text"
)

// Tab is a part of a dossier's page. A later feature adds one to [DeskDossier.Tabs], in [Slots.Dossier]. The addresses
// "#ID" and "?tab=ID" open it.
type Tab struct {
	ID, Label string
	Count     int    // 0 shows none
	Alarm     bool   // something in it waits for the reader
	Template  string // names the template that shows it
	Data      any    // that template's dot
	Open      bool   // set by the page
}

// The IDs of the page's own tabs.
const (
	FormTab    = "form"
	PapersTab  = "papers"
	ResultsTab = "results"
	FeeTab     = "fee"
	LiaisonTab = "others"
	NotesTab   = "notes"
	HistoryTab = "history"
	PersonTab  = "person"
)

// Acceptance is the form that accepts a submission.
type Acceptance struct {
	Once, Action string
	Revisions    int     // how often its applicant has corrected it
	Due          *ui.Due // the due date if it is accepted now

	// Of a listed procedure: the page on which its terms are entered, and those that it would be accepted under.
	Enter   string
	Terms   *[]ui.Row // a pointer keeps this released type comparable
	Version uint32
}

// LacksTerms tells that the terms must be entered before the acceptance.
func (a *Acceptance) LacksTerms() bool { return a.Enter != "" && a.Terms == nil }

// Script is the address of the page's script.
func (DeskDossier) Script() string { return ui.ScriptNamed("case").Path }

// AllTabs are the tabs that have something to show. The papers have none where they stand beside the tabs, which
// is so when no viewer and no act takes that place.
func (p DeskDossier) AllTabs(l text.Lang, viewer string, act ui.Page) (out []Tab) {
	add := func(shown bool, id, label, template string, data any, count int) {
		if shown {
			out = append(out, Tab{ID: id, Label: l.T(label), Template: template, Data: data, Count: count})
		}
	}
	liaison := len(p.Liaison.Parts) + len(p.Liaison.Exchanges)
	add(true, FormTab, "case.tab.form", "groups", p.Groups, 0)
	add(viewer != "" || act != nil, PapersTab, "case.tab.papers", "case-papers", p, p.countPapers())
	add(len(p.Results)+len(p.Delivery) > 0, ResultsTab, "case.tab.results", "case-results", p, len(p.Results))
	if add(p.Bill != nil, FeeTab, "case.tab.fee", "case-fee", p.Bill, 0); p.Bill != nil {
		out[len(out)-1].Alarm = slices.ContainsFunc(p.Bill.Acts, isMain)
	}
	add(liaison > 0, LiaisonTab, "case.tab.others", "case-liaison", p.Liaison, liaison)
	out = append(out, p.Tabs...)
	add(p.Team.At != "", NotesTab, "case.tab.notes", "case-journal", p.Team, p.countNotes())
	add(true, HistoryTab, "case.tab.history", "case-history", p, 0)
	add(len(p.Others) > 0, PersonTab, "case.tab.person", "case-others", p.Others, len(p.Others))
	if p.Brief {
		out = p.briefTabs(out)
	}
	out[max(0, slices.IndexFunc(out, func(t Tab) bool { return t.ID == p.Open }))].Open = true
	return out
}

func (p DeskDossier) briefTabs(all []Tab) (out []Tab) {
	for _, t := range all {
		switch {
		case t.ID == ResultsTab:
			out = slices.Insert(out, 0, t)
		case slices.Contains([]string{FormTab, FeeTab, HistoryTab, p.Open}, t.ID), t.Count > 0 && t.ID != PersonTab:
			out = append(out, t)
		}
	}
	return out
}

func (p DeskDossier) countPapers() (n int) {
	for _, s := range p.Slots {
		if n += len(s.Files); len(s.Files) == 0 && s.OnPaper {
			n++
		}
	}
	return n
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
func (p DeskDossier) Menu(l text.Lang, open ui.Page) actMenu {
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
	return p.Bar.Tag.Tone == text.Wait || p.Bill != nil && p.Bill.State.Tone == text.Wait
}

// shortcutActs are asked for while reading the application, so they stand below it as well as in the menu.
var shortcutActs = []string{"ask", "send_back", "refuse", "consult"}

// Shortcuts are those of shortcutActs that are possible, and the note.
func (p DeskDossier) Shortcuts(l text.Lang) (out []ui.Act) {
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
