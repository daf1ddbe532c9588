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
	Level   directory.LevelID `json:"level"`
	Offices []Assignment      `json:"offices"`
	// ModelWritten is set while a language model's assignments stand, and no editor has confirmed them.
	ModelWritten bool `json:"model_written,omitempty"`
}

// Assignment gives fields of work to an office.
type Assignment struct {
	Office directory.OfficeCode `json:"code"`
	Fields []string             `json:"fields,omitempty"`
	// Procedures are the codes of exceptions: the office has them although another has their field.
	Procedures []string `json:"procedures,omitempty"`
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

	var ofField directory.OfficeCode
	for _, a := range d.Offices {
		if slices.Contains(a.Procedures, p.Code) {
			return a.Office
		}
		if slices.Contains(a.Fields, p.Field) {
			ofField = a.Office
		}
	}
	return ofField
}
