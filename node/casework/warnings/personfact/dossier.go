package personfact

import (
	"cmp"
	"slices"
	"time"

	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/status"
	"motcua/node/dossier/warning"
	"motcua/node/store/env"
)

// Office is where the facts are read.
type Office struct {
	*env.Env
	// Typed returns the fields that were typed for the result of a chain. It is called outside any transaction.
	Typed func(own, root *dossier.State) (map[string]string, error)
}

// stated lists the facts of a chain, with how far it has come.
func (o Office) stated(t table, own, root *dossier.State) ([]fact, error) {
	p, _ := o.Catalogue.Procedure(root.Procedure, root.ProcVersion)
	code := t.codeOf(root.Procedure, p.Name.VI, o.nameOf)
	if !t.reads(code) {
		return nil, nil
	}
	typed, err := o.Typed(own, root)
	if err != nil {
		return nil, err
	}

	at := cmp.Or(own.DecidedAt, root.AcceptedAt())
	day := directory.DateOf(time.UnixMilli(at))
	if entry, ok := entryOf(own); ok {
		day = entry.Day
	} else if at == 0 { // it is about to be accepted
		day = o.Today()
	}

	all := t.factsOf(code, formOf(root.Submission, typed))
	for i := range all {
		f := &all[i]
		f.standing, f.at = standingOf(own), at
		f.dossier = warning.Dossier{Procedure: p.Name, Code: root.Code, Day: day}
		if !f.isDated {
			f.since = day
		}
	}
	return all, nil
}

func (o Office) nameOf(procedure string) string {
	p, _ := o.Catalogue.Current(procedure, o.Today())
	return p.Name.VI
}

func standingOf(s *dossier.State) standing {
	hasResult := slices.ContainsFunc(s.Issues, func(is dossier.Issue) bool { return is.Amended.IsZero() && !is.Undone })
	approved := s.Outcome == dossier.Approved || s.Served
	_, hasEntry := entryOf(s)
	switch {
	case approved && hasResult:
		return granted
	case s.Outcome == dossier.Rejected, approved && len(s.Issues) > 0, status.Ending(s).WithoutResult():
		return void
	case approved: // moved in, or decided elsewhere
		return granted
	case s.Ended():
		return void
	case hasEntry:
		return entered
	}
	return open
}

// entryOf finds a valid entry in a ministry's register.
func entryOf(s *dossier.State) (dossier.Registered, bool) {
	for _, e := range s.Entries {
		is, _ := dossier.IssueOf(s.Issues, e.File.Blob)
		if !is.Undone && (is.Amended.IsZero() || is.Amended.Corrected) {
			return e, true
		}
	}
	return dossier.Registered{}, false
}
