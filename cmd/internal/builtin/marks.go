package builtin

import (
	"encoding/json"
	"slices"

	"motcua/directory"
	"motcua/directory/catalogue"
)

// marks gives the State's marks to the versions that have the State's text. The marks of all others stay.
func (u *updater) marks(carried directory.Annex, procedures []directory.Procedure) {
	old, published := directory.AnnexOn(u.have.Annexes, carried.Name, u.from)
	ours, theirs := marksOf(carried), marksOf(old)
	var base catalogue.OpenMarks
	if published {
		base = nearestMarks(theirs)
	}

	wasTaken := u.taken.has(carried)
	next := catalogue.OpenMarks{Marks: slices.Clone(theirs.Marks)}
	for _, p := range procedures {
		version, fresh := u.versionOf(p)
		if version == 0 || !fresh && wasTaken {
			continue
		}
		check := ours.Of(p)
		if before := u.base(p.Code); before.Version > 0 {
			check = carryMarks(lastMarks(base, p.Code), check, lastMarks(theirs, p.Code), before, p)
		}
		next = withMarks(next, p.Code, version, check, u.from > u.have.On)
	}
	if body, _ := json.Marshal(next); len(next.Marks)+len(theirs.Marks) > 0 && !sameJSON(body, old.Body) {
		u.Annexes = append(u.Annexes, directory.Annex{Name: carried.Name, From: old.From, Body: body})
	}
}

// versionOf is the number of the newest version after the update, 0 if that has not the State's text. It is fresh if
// the update brings it.
func (u *updater) versionOf(p directory.Procedure) (version uint32, fresh bool) {
	if i := slices.IndexFunc(u.Procedures, func(v directory.Procedure) bool { return v.Code == p.Code }); i >= 0 {
		return u.Procedures[i].Version, true
	}
	if all := u.versions[p.Code]; sameText(all[len(all)-1], p) {
		return all[len(all)-1].Version, false
	}
	return 0, false
}

// carryMarks merges the marks of one procedure. A mark that the editor has added stays. One that the editor has ended
// stays ended, unless the State has changed the part that the editor confirmed.
func carryMarks(base, ours, theirs []catalogue.Mark, before, next directory.Procedure) (out []catalogue.Mark) {
	for _, m := range ours {
		if ended := slices.Contains(base, m) && !slices.Contains(theirs, m); !ended || !samePart(m, before, next) {
			out = append(out, m)
		}
	}
	for _, m := range theirs {
		if !slices.Contains(base, m) && !slices.Contains(out, m) {
			out = append(out, m)
		}
	}
	return out
}

// samePart tells whether two versions agree in what a mark is about.
func samePart(m catalogue.Mark, a, b directory.Procedure) bool {
	switch m {
	case catalogue.MarkLimit:
		return a.Limit == b.Limit
	case catalogue.MarkFee:
		return slices.Equal(a.Fees, b.Fees)
	case catalogue.MarkOffice:
		return a.Level == b.Level && a.Office == b.Office
	case catalogue.MarkRequirements:
		return slices.Equal(a.Requirements, b.Requirements)
	case catalogue.MarkRoute:
		return slices.Equal(a.Route, b.Route)
	case catalogue.MarkForm:
		return sameJSON(a.Form, b.Form)
	case catalogue.MarkSubjects:
		return slices.Equal(a.Subjects, b.Subjects)
	}
	return a.Name == b.Name && a.Result == b.Result && a.Conditions == b.Conditions &&
		slices.Equal(a.LegalBasis, b.LegalBasis)
}

func marksOf(a directory.Annex) catalogue.OpenMarks {
	a.From = ""
	return catalogue.Tables{Annexes: []directory.Annex{a}}.OpenMarks()
}

// lastMarks are the marks of the last version of a procedure that has any.
func lastMarks(all catalogue.OpenMarks, code string) (check []catalogue.Mark) {
	var version uint32
	for _, m := range all.Marks {
		if m.Procedure == code && m.Version >= version {
			version, check = m.Version, m.Check
		}
	}
	return check
}

// nearestMarks are the marks of the earlier program that agree with the province's for the most procedures.
func nearestMarks(theirs catalogue.OpenMarks) (best catalogue.OpenMarks) {
	most := -1
	for _, e := range earlier() {
		all, n := catalogue.Tables{Annexes: e.Annexes}.OpenMarks(), 0
		for _, m := range all.Marks {
			if slices.Equal(m.Check, lastMarks(theirs, m.Procedure)) {
				n++
			}
		}
		if n > most {
			best, most = all, n
		}
	}
	return best
}

// withMarks sets the marks of a version. Those of older versions go, unless these still hold for some days.
func withMarks(
	all catalogue.OpenMarks, code string, version uint32, check []catalogue.Mark, keepOlder bool,
) catalogue.OpenMarks {
	all.Marks = slices.DeleteFunc(all.Marks, func(m catalogue.VersionMarks) bool {
		return m.Procedure == code && (m.Version == version || !keepOlder)
	})
	if len(check) > 0 {
		all.Marks = append(all.Marks, catalogue.VersionMarks{Procedure: code, Version: version, Check: check})
	}
	return all
}
