package catalogue

import (
	"cmp"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/lazy"
	"motcua/directory/normalize"
)

// readPlace finds who is in charge: the agency where it is recognised, else that of the published version or of the
// listed entry, else the level.
func (e *Entry) readPlace(s source, m *Map) {
	levels, unknown := e.readLevels(s, m)
	agencies := m.divided(agenciesOf(s))
	if len(agencies) == 0 && s.is("vertical") {
		agencies = []string{"Cơ quan ngành dọc"}
	}

	e.Wording["office"] = strings.Join(slices.Concat(agencies, s.texts("level")), "; ")
	e.checkProvince(s, agencies, m)

	var found []place
	described := false
	for _, a := range agencies {
		p, ok := m.agency(a)
		if ok && !slices.ContainsFunc(found, p.is) {
			found = append(found, p)
		}
		described = described || m.isDescription(a)
	}

	old, listed := m.placeSoFar(e.Code)
	central := centralAgency().MatchString(normalize.Fold(strings.Join(agencies, " ")))
	ofOldTier := func(l directory.LevelID) bool { return m.sameTier(l, old.level) }
	switch {
	case len(found) > 0:
		e.choosePlace(found, old, m.placeOf(m.usualOffice[e.Field]))
		elsewhere := func(l directory.LevelID) bool { return !m.sameTier(l, e.Level) }
		isCommittee := func(p place) bool { return p.office == m.top.Code } // it decides what a department receives
		if len(slices.DeleteFunc(found, isCommittee)) > 1 {
			e.find(SeveralAgencies, "office", strings.Join(agencies, "; "))
		} else if slices.ContainsFunc(levels, elsewhere) {
			e.find(otherLevel, "level", excerpt(s.text("level")))
		}
	case listed, !central && slices.ContainsFunc(levels, ofOldTier):
		e.Level, e.Office = old.level, old.office
		e.find(officeGuessed, "office", cmp.Or(string(old.office), string(old.level)))
		return
	case len(levels) > 0 && (len(agencies) == 0 || described):
		e.Level, e.Office = levels[0], m.head(levels[0])
		if len(levels) > 1 {
			e.find(SeveralLevels, "level", s.text("level"))
		}
	case len(levels) > 0:
		e.Level = levels[0]
		e.refuse(UnknownAgency, "office", agencies[0])
	case len(unknown) > 0:
		e.keep("level", unknown[0])
		e.find(UnknownLevel, "level", strings.Join(unknown, ", "))
	}

	if e.Office != "" && e.Office == m.top.Code {
		e.guessDepartment(s, m, old.office, described || len(agencies) == 0)
	}
}

// placeSoFar returns who is in charge of a code today, and whether it is the department of a listed entry.
func (m *Map) placeSoFar(code string) (_ place, listed bool) {
	if office := m.listedOffices()[code]; office != "" {
		return m.placeOf(office), true
	}
	p := m.inForce[code]
	return place{office: p.Office, level: p.Level}, false
}

// choosePlace takes one of the places that a record names: that of the published version, that of most procedures of
// its field, or the first. The Portal's lists have no fixed order.
func (e *Entry) choosePlace(found []place, published, usual place) {
	i := slices.IndexFunc(found, published.is)
	if i < 0 && found[0].office != "" {
		i = slices.IndexFunc(found, usual.is)
	}
	p := found[max(0, i)]
	e.Level, e.Office = p.level, p.office

	if p.unit != "" {
		e.find(UnitOfOffice, "office", excerpt(p.unit), string(e.Office))
	}
}

// sameTier tells whether a record's level covers one of ours. To the Portal, departments are the province's level.
func (m *Map) sameTier(theirs, ours directory.LevelID) bool {
	return theirs == ours || theirs == m.top.Level && ours == "department"
}

var (
	// describedAgency matches, folded, how a ministry speaks of a body that each province appoints.
	describedAgency = lazy.Regexp(`^(?:co quan (?:duoc|do|chuyen mon|chuyen nganh|(?:co )?chuc nang|co tham quyen|` +
		`quan ly|phan cap|dang ky kinh doanh)|chi cuc|phong (?:dang ky kinh doanh|chuyen mon|kinh te|van hoa))\b`)
	// centralAgency matches the bodies that answer to a ministry wherever they sit.
	centralAgency = lazy.Regexp(`\b(?:thue|hai quan|cong an|quan su|du tru|thi hanh an|xuat nhap canh|can cuoc|` +
		`nganh doc|hang hai|dang kiem|vung|(?:thuoc|duoc|cua) bo)\b`)
	// namedProvince matches the end of a name such as "Sở Xây dựng - tỉnh Quảng Ninh".
	namedProvince = lazy.Regexp(`(?:[tT]ỉnh |[tT]hành phố |TP\.? ?)(\p{Lu}.*)`)
)

// isDescription tells whether a text describes one of the province's bodies, and leaves open which it is.
func (m *Map) isDescription(agency string) bool {
	w := normalize.Fold(agency)
	_, mapped := m.agencies[w]
	return !mapped && describedAgency().MatchString(w) && !centralAgency().MatchString(w)
}

// guessDepartment replaces the province's committee by the office that is in charge so far. If the record leaves
// the body open, the department with most procedures of its field or the namesake of its ministry will do too.
func (e *Entry) guessDepartment(s source, m *Map, office directory.OfficeCode, open bool) {
	if open {
		namesake, _ := m.agency(strings.Replace(Clean(s.text("ministry")), "Bộ ", "Sở ", 1))
		office = cmp.Or(office, m.usualOffice[e.Field], namesake.office, m.byInitials(e.Decision), e.Office)
	}

	office = cmp.Or(office, e.Office) // a record that names the committee says who decides, and seldom who receives
	e.Level, e.Office = m.placeOf(office).level, office
	e.find(officeGuessed, "office", string(office))
}

// byInitials finds the department with the initials of the ministry that made a decision: Sở Xây dựng for 9/QĐ-BXD.
// Of several it takes the one with the shortest name.
func (m *Map) byInitials(decision string) (office directory.OfficeCode) {
	_, ministry, _ := strings.Cut(normalize.Fold(decision), " qd b")
	for _, n := range m.short {
		var initials strings.Builder
		for word := range strings.FieldsSeq(strings.ReplaceAll(n.words, " va ", " ")) {
			initials.WriteString(word[:1])
		}
		if initials.String() == "s"+ministry {
			office = n.code
		}
	}
	return office
}

// checkProvince tells which other province has published a procedure. It marks one of which the record leaves that
// open, or whose agency is named after another province.
func (e *Entry) checkProvince(s source, agencies []string, m *Map) {
	if s.is("local") && s.text("author") == "" {
		e.find(otherProvince, "office", excerpt(cmp.Or(e.Decision, e.Code)))
		return
	}
	if s.is("local") && s.text("author") != string(m.top.Code) {
		e.find(publishedElsewhere, "office", s.text("ministry"))
		return
	}

	for _, a := range agencies {
		named := namedProvince().FindStringSubmatch(a)
		if named != nil && !hasWords(normalize.Fold(m.top.Place.VI), normalize.Fold(named[1])) {
			e.find(otherProvince, "office", excerpt(a))
			return
		}
	}
}

// readLevels returns the levels that are known, nearest to the citizen first, and the words for others.
func (e *Entry) readLevels(s source, m *Map) (known []directory.LevelID, unknown []string) {
	for _, w := range s.texts("level") {
		for _, part := range splitLines(strings.ReplaceAll(w, ",", ";")) {
			id, ok := m.Level(part)
			switch {
			case !ok:
				unknown = append(unknown, part)
			case !slices.Contains(known, id):
				known = append(known, id)
			}
		}
	}
	rank := map[directory.LevelID]int{}
	for _, l := range m.tables.Levels {
		rank[l.ID] = int(l.Rank)
	}
	slices.SortStableFunc(known, func(a, b directory.LevelID) int { return rank[a] - rank[b] })
	return known, unknown
}

// agenciesOf are the names of agencies, who executes first.
func agenciesOf(s source) (out []string) {
	a, ok := s.fields["agency"].(map[string]any)
	if !ok {
		a = map[string]any{"executing": s.fields["agency"]}
	}
	for _, k := range []string{"executing", "competent", "listed"} {
		for _, text := range plains(a[k]) {
			for _, name := range splitLines(text) {
				if name = none(Clean(name)); name != "" {
					out = append(out, name)
				}
			}
		}
	}
	return distinctTexts(out)
}
