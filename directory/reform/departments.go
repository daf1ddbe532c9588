package reform

import (
	"encoding/json"
	"slices"

	"motcua/directory"
)

// DepartmentsAnnex names the configuration table with the [Departments].
const DepartmentsAnnex = "departments"

// Departments names the office in charge of the procedures of one level that name none themselves: those that are only
// listed, and those that a clerk has entered. The catalogue's editor keeps it, and [Map.InCharge] applies it.
type Departments struct {
	Level  directory.LevelID `json:"level"`
	Fields []Assignment      `json:"fields"`
	// Procedures are the exceptions, for a field that several departments share.
	Procedures []Assignment `json:"procedures"`
	// ModelWritten is set while a language model's assignments stand, and no editor has confirmed them.
	ModelWritten bool `json:"model_written,omitempty"`
}

// Assignment gives a field or a procedure to an office.
type Assignment struct {
	ID     string               `json:"id"` // of the field, or the procedure's code
	Office directory.OfficeCode `json:"office"`
}

// ReadDepartments reads the configuration table. One that is missing or cannot be read names no office.
func ReadDepartments(a directory.Annex) (d Departments) {
	if json.Unmarshal(a.Body, &d) != nil {
		return Departments{}
	}
	return d
}

// of returns the office that the table names for a procedure, "" for none. It may have closed since.
func (d Departments) of(p *directory.Procedure) directory.OfficeCode {
	if p.Level != d.Level {
		return ""
	}
	if i := slices.IndexFunc(d.Procedures, func(a Assignment) bool { return a.ID == p.Code }); i >= 0 {
		return d.Procedures[i].Office
	}
	if i := slices.IndexFunc(d.Fields, func(a Assignment) bool { return a.ID == p.Field }); i >= 0 {
		return d.Fields[i].Office
	}
	return ""
}
