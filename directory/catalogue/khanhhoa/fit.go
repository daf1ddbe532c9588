package khanhhoa

import (
	"bytes"
	"cmp"
	"encoding/json"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/reform"
)

// local is 2025/local.json: what does not hold in every province.
type local struct {
	// Procedures exist only in some provinces, which are named by the codes of their units.
	Procedures map[string][]string `json:"procedures"`
	// Phrases are Khánh Hòa's, each with what another province reads. {vi} and {en} stand for that one's name.
	Phrases [][2]string `json:"phrases"`
}

// The island with longer time limits, as the table of cases names it.
const islandOfCases = `"communes":["22736"],"offices":["H32.22736"]`

// localisation returns what rewords texts and JSON for the province, and the procedures that it does not have.
func (p Province) localisation() (_ *strings.Replacer, absent []string) {
	pairs := []string{islandOfCases, p.islands()}
	if p.IsKhanhHoa() {
		return strings.NewReplacer(pairs...), nil
	}

	l := read[local]("2025/local.json")
	place := p.top.PlaceOn(p.top.Valid.From)
	named := strings.NewReplacer("{vi}", cmp.Or(place.VI, "tỉnh"), "{en}", cmp.Or(place.In("en"), "the province"))
	for _, phrase := range l.Phrases {
		pairs = append(pairs, phrase[0], named.Replace(phrase[1]))
	}

	for code, units := range l.Procedures {
		if !slices.Contains(units, p.top.Unit) {
			absent = append(absent, code)
		}
	}
	return strings.NewReplacer(pairs...), absent
}

// islands takes the place of [islandOfCases]. All special zones are islands.
func (p Province) islands() string {
	members := map[string][]string{"communes": {}, "offices": {}}
	for _, o := range p.offices {
		if strings.HasPrefix(o.Place.VI, "đặc khu ") {
			members["communes"] = append(members["communes"], o.Unit)
			members["offices"] = append(members["offices"], string(o.Code))
		}
	}
	return strings.Trim(string(annex("", members).Body), "{}")
}

// Procedures returns embedded procedures as the province has them: each kind of office is its own office, and what is
// Khánh Hòa's alone stays there. It does not change its argument.
func (p Province) Procedures(embedded []directory.Procedure) (out []directory.Procedure) {
	if p.HasProjectCodes() {
		return embedded
	}

	words, absent := p.localisation()
	reword := func(t directory.Text) directory.Text {
		return directory.Text{VI: words.Replace(t.VI), EN: words.Replace(t.EN)}
	}
	for _, v := range embedded {
		if slices.Contains(absent, v.Code) {
			continue
		}

		v.Office = p.ofKind[v.Office]
		v.Route = slices.Clone(v.Route)
		for i, s := range v.Route {
			v.Route[i].Office = p.ofKind[s.Office]
		}

		v.Fees = slices.Clone(v.Fees)
		for i, f := range v.Fees {
			v.Fees[i].Note = reword(f.Note)
		}
		v.Conditions = reword(v.Conditions)
		v.Form = json.RawMessage(words.Replace(string(v.Form)))
		out = append(out, v)
	}
	return out
}

// Annexes is [Province.Procedures] for the embedded configuration tables. It adds those that depend on the offices.
// No procedure is sent to another system: that is for the province to decide.
func (p Province) Annexes(embedded []directory.Annex) (out []directory.Annex) {
	if p.HasProjectCodes() {
		return embedded
	}

	words, absent := p.localisation()
	for _, a := range embedded {
		if a.Name == nationalAnnex {
			a = annex(a.Name, map[string]any{"bridge": p.ofKind[centre], "elsewhere": []system{}})
		}
		if a.Name == reform.DepartmentsAnnex {
			a = p.departments(a)
		}
		a.Body = json.RawMessage(words.Replace(string(compact(a.Body))))
		for _, code := range absent {
			a.Body = withoutLines(a.Body, code)
		}
		if !p.IsKhanhHoa() {
			a.Body = listElsewhere(a, absent)
		}
		out = append(out, a)
	}

	if !p.IsKhanhHoa() {
		out = append(out, annex("lists", map[string]any{"home": p.top.Unit, "changes": []string{}}))
	}
	if branches := read[json.RawMessage]("2025/annexes/branches.json"); p.hasAllOf(branches) {
		out = append(out, annex(directory.BranchesAnnex, branches))
	}
	return out
}

// departments gives each line of that table to the province's own office of the kind.
func (p Province) departments(embedded directory.Annex) directory.Annex {
	table := reform.ReadDepartments(embedded)
	for i, line := range table.Offices {
		table.Offices[i].Office = p.ofKind[line.Office]
	}
	return annex(embedded.Name, table)
}

// hasAllOf tells whether the province has each office of Khánh Hòa that a table names.
func (p Province) hasAllOf(table []byte) bool {
	for text := range strings.SplitSeq(string(table), `"`) {
		if _, has := p.find(directory.OfficeCode(text)); !has && strings.HasPrefix(text, string(province)) {
			return false
		}
	}
	return true
}

// withoutLines removes the lines that name a procedure from the lists of a table.
func withoutLines(body json.RawMessage, code string) json.RawMessage {
	namesIt := func(text json.RawMessage) bool { return bytes.Contains(text, []byte(`"`+code+`"`)) }
	var members map[string]json.RawMessage
	if !namesIt(body) || json.Unmarshal(body, &members) != nil {
		return body
	}

	for name, member := range members {
		var lines []json.RawMessage
		if json.Unmarshal(member, &lines) == nil {
			members[name] = annex(name, slices.DeleteFunc(lines, namesIt)).Body
		}
	}
	return annex("", members).Body
}
