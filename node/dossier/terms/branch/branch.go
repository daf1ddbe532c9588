// Package branch finds the branch of a department that serves the commune of a plot. It reads the configuration table
// [directory.BranchesAnnex], and is pure.
//
// A branch does the steps at its own level. In the listed procedures it also does those of the offices above it,
// except the province's. A dossier records the outcome with its case, so that nodes with different editions agree.
package branch

import (
	"encoding/json"
	"fmt"
	"slices"

	"motcua/directory"
)

// Book is the body of the table.
type Book struct {
	Procedures []string `json:"procedures"`
	// Kept are the steps that stay with the department, as "PROCEDURE/STEP".
	Kept     []string `json:"kept"`
	Branches []Branch `json:"branches"`
}

// Branch is an office, with the offices of the communes that it serves.
type Branch struct {
	Office   directory.OfficeCode   `json:"code"`
	Communes []directory.OfficeCode `json:"communes"`
}

// Builtin has no branches. It proposes the procedures that register land and mortgages.
func Builtin() []byte {
	return []byte(`{"kept": [], "branches": [], "procedures": [
"1.011441", "1.011442", "1.011443", "1.011444", "1.011445", "1.012766", "1.012781", "1.012782", "1.012783", "1.012784",
"1.012785", "1.012786", "1.012787", "1.012789", "1.012790", "1.012793", "1.012817", "1.012996", "1.013831", "1.013833",
"1.013949", "1.013980", "1.013993", "1.013995"]}`)
}

// Read reads the body of the table. It passes over members that a later version may add.
func Read(body []byte) (b Book, _ error) {
	if err := json.Unmarshal(body, &b); err != nil {
		return Book{}, fmt.Errorf("configuration table %s: %w", directory.BranchesAnnex, err)
	}
	return b, nil
}

// Map is a book with the offices of one day. The zero Map has no branches.
type Map struct {
	Book
	On   directory.Date
	Find func(directory.OfficeCode) (directory.Office, bool)
}

// For returns the branches that do some step of a procedure.
func (m Map) For(p directory.Procedure) (all []Branch) {
	for _, b := range m.Branches {
		if slices.ContainsFunc(p.Route, func(s directory.Step) bool { return m.Does(b, p, s) }) {
			all = append(all, b)
		}
	}
	return all
}

// Does tells whether a branch does a step for the plots that it serves.
func (m Map) Does(b Branch, p directory.Procedure, s directory.Step) bool {
	if !s.Elsewhere() {
		s.Level, s.Office = p.Level, p.Office
	}

	switch {
	case s.Kind == directory.StepReturn:
		return false
	case s.Office == "":
		return m.hasOwnLevel(b, s.Level)
	}
	listed := slices.Contains(m.Procedures, p.Code) && !slices.Contains(m.Kept, p.Code+"/"+s.ID)
	return listed && m.IsBelow(b.Office, s.Office)
}

// hasOwnLevel tells whether a branch has a level, which its parent, its communes and those above them have not.
func (m Map) hasOwnLevel(b Branch, level directory.LevelID) bool {
	o, _ := m.Find(b.Office)
	parent, _ := m.Find(o.ParentOn(m.On))
	if o.Level != level || parent.Level == level {
		return false
	}

	return !slices.ContainsFunc(b.Communes, func(commune directory.OfficeCode) bool {
		_, taken := directory.Ancestor(m.Heir(commune), level, m.On, m.Find)
		return taken
	})
}

// IsBelow tells whether an office belongs to another one, which is not the province.
func (m Map) IsBelow(office, above directory.OfficeCode) bool {
	for range directory.MaxDepth {
		office = m.Parent(office)
		if m.Parent(office) == "" {
			break
		}
		if office == m.Heir(above) {
			return true
		}
	}
	return false
}

// Parent returns the open office above another, "" for none.
func (m Map) Parent(office directory.OfficeCode) directory.OfficeCode {
	o, _ := m.Find(office)
	return m.Heir(o.ParentOn(m.On))
}

// Heir returns an office, or its first successor once it has closed.
func (m Map) Heir(office directory.OfficeCode) directory.OfficeCode {
	if all := directory.Standing(office, m.On, m.Find); len(all) > 0 {
		return all[0]
	}
	return office
}

// Head returns the office that does a step at the level of its branches, where none of them serves the plot.
func (m Map) Head(level directory.LevelID) (directory.OfficeCode, bool) {
	for _, b := range m.Branches {
		if m.hasOwnLevel(b, level) {
			return m.Parent(b.Office), true
		}
	}
	return "", false
}

// Area is an open commune with its branch.
type Area struct {
	Commune directory.Office
	Units   []string // its code in forms, and those of the listed communes that went into it
	Branch  Branch
}

// Areas lists the communes that some branches serve. A merged commune belongs to the branch that lists it, or else to
// the first that lists a part of it. A branch that has closed without a successor serves none.
func (m Map) Areas(branches []Branch) (all []Area) {
	for _, b := range branches {
		if len(directory.Standing(b.Office, m.On, m.Find)) == 0 {
			continue
		}
		for _, listed := range b.Communes {
			all = m.addAreas(all, b, listed)
		}
	}
	return all
}

func (m Map) addAreas(all []Area, b Branch, listed directory.OfficeCode) []Area {
	for _, code := range directory.Standing(listed, m.On, m.Find) {
		i := slices.IndexFunc(all, func(a Area) bool { return a.Commune.Code == code })
		if i < 0 {
			commune, _ := m.Find(code)
			i = len(all)
			all = append(all, Area{Commune: commune, Units: []string{commune.Unit}, Branch: b})
		}

		if code == listed {
			all[i].Branch = b
		} else if former, _ := m.Find(listed); code == m.Heir(listed) {
			all[i].Units = append(all[i].Units, former.Unit)
		}
	}
	return all
}

// Among returns a [Map.Find] for a table of offices.
func Among(offices []directory.Office) func(directory.OfficeCode) (directory.Office, bool) {
	byCode := map[directory.OfficeCode]directory.Office{}
	for _, o := range offices {
		byCode[o.Code] = o
	}

	return func(code directory.OfficeCode) (directory.Office, bool) {
		o, ok := byCode[code]
		return o, ok
	}
}
