package api

import (
	"cmp"

	"motcua/directory"
)

func (s *service) addOffices() {
	add(s, operation{ID: "listOffices", Route: "GET /offices", Summary: "List the offices of the province"},
		s.listOffices)
	add(s, operation{ID: "listFields", Route: "GET /fields", Summary: "List the fields of work"}, s.listFields)
}

type dayQuery struct {
	On directory.Date `query:"on" format:"date" doc:"As they are on this day; by default today."`
}

type officeList struct {
	Items []officeLine `json:"items"`
}

type officeLine struct {
	Code       directory.OfficeCode   `json:"code"`
	Name       directory.Text         `json:"name"`
	Level      directory.LevelID      `json:"level"`
	Parent     directory.OfficeCode   `json:"parent,omitempty"`
	Unit       string                 `json:"unit,omitempty" doc:"The official code of its administrative unit."`
	Address    directory.Text         `json:"address,omitzero"`
	Phone      string                 `json:"phone,omitempty"`
	Valid      directory.Period       `json:"valid"`
	Successors []directory.OfficeCode `json:"successors,omitempty" doc:"Of an office that closes."`
}

func (s *service) listOffices(_ *call, q dayQuery) (officeList, error) {
	on := cmp.Or(q.On, s.office.Today())
	return officeList{each(s.office.Directory.Offices(on), func(o directory.Office) officeLine {
		return officeLine{
			Code: o.Code, Name: o.NameOn(on), Level: o.Level, Parent: o.ParentOn(on), Unit: o.Unit,
			Address: o.Address, Phone: o.Phone, Valid: o.Valid, Successors: o.Successors,
		}
	})}, nil
}

type fieldList struct {
	Items []fieldLine `json:"items"`
}

type fieldLine struct {
	ID   string         `json:"id"`
	Name directory.Text `json:"name"`
}

func (s *service) listFields(_ *call, q dayQuery) (fieldList, error) {
	all := s.office.Catalogue.Fields(cmp.Or(q.On, s.office.Today()))
	return fieldList{each(all, func(f directory.Field) fieldLine { return fieldLine{f.ID, f.Name} })}, nil
}
