package officetest

import (
	"slices"
	"sync"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/node/base/sorting"
	"motcua/replication"
	"motcua/replication/replicationtest"
)

// Tables are the public tables.
type Tables struct {
	*replicationtest.Book
	p *Province
}

// Fields implements env.Catalogue.
func (d Tables) Fields(directory.Date) []directory.Field {
	if d.p.full != nil {
		return slices.Clone(d.p.full.Fields)
	}
	return khanhhoa.Fields()
}

// Annex implements env.Catalogue.
func (d Tables) Annex(name string, on directory.Date) (directory.Annex, bool) {
	return directory.AnnexOn(d.p.Annexes, name, on)
}

// Number implements env.Directory.
func (d Tables) Number() uint64 { return 7 }

// Office implements env.Directory.
func (d Tables) Office(c directory.OfficeCode) (directory.Office, bool) {
	for _, o := range d.p.MoreOffices {
		if o.Code == c {
			return o, true
		}
	}

	var offices []directory.Office
	if d.p.full != nil {
		offices = d.p.full.Offices
	} else {
		offices = fewOffices()
	}
	for i := range offices {
		if offices[i].Code == c {
			return d.p.withMergers(offices[i]), true
		}
	}
	return directory.Office{}, false
}

// fewOffices returns the offices of a province that is not a full one. All provinces share them.
var fewOffices = sync.OnceValue(func() []directory.Office {
	name := func(s string) []directory.Named { return []directory.Named{{Text: directory.Text{VI: s}}} }
	return []directory.Office{
		{Code: "H32", Level: "province", Names: name("UBND tỉnh Khánh Hòa")},
		{Code: District, Level: "district", Parent: "H32", Names: name("UBND thành phố Nha Trang")},
		{Code: Commune, Level: "commune", Parent: District, Names: name("UBND phường Vĩnh Hòa")},
		{Code: Labour, Level: "department", Parent: "H32", Names: name("Sở Lao động - Thương binh và Xã hội")},
		{Code: Land, Level: "department", Parent: "H32", Names: name("Sở Tài nguyên và Môi trường")},
		{Code: Successor, Level: "commune", Parent: "H32", Names: name("UBND phường Bắc Nha Trang")},
		{Code: Island, Level: "commune", Parent: "H32.576", Names: name("UBND xã Song Tử Tây")},
	}
})

// withMergers returns an office with what Closed and Reopened say about it.
func (p *Province) withMergers(o directory.Office) directory.Office {
	o.Acts = slices.Clip(o.Acts) // other provinces share the table

	if heirs := p.Closed[o.Code]; len(heirs) > 0 {
		o.Valid.To, o.Successors = LastOpen, heirs
		o.Acts = append(o.Acts, directory.OfficeAct{
			Kind: directory.ActClose, On: LastOpen.AddDays(1), Decision: "NQ 1667/NQ-UBTVQH15", Others: heirs,
		})
	}
	if heirs := p.Reopened[o.Code]; len(heirs) > 0 {
		o.Acts = append(o.Acts, directory.OfficeAct{
			Kind: directory.ActReopen, On: LastOpen.AddDays(1), Others: heirs,
		})
	}
	for of, heirs := range p.Closed {
		if slices.Contains(heirs, o.Code) {
			o.Acts = append(o.Acts, directory.OfficeAct{
				Kind: directory.ActAbsorb, On: LastOpen.AddDays(1), Decision: "NQ 1667/NQ-UBTVQH15",
				Others: []directory.OfficeCode{of},
			})
		}
	}
	return o
}

// Offices lists the offices that have a node, in the order of their codes. A full province lists its whole table.
func (d Tables) Offices(directory.Date) (all []directory.Office) {
	if d.p.full != nil {
		return slices.Clone(d.p.full.Offices)
	}

	for _, code := range sorting.Keys(d.p.Offices) {
		if o, ok := d.Office(code); ok {
			all = append(all, o)
		}
	}
	return all
}

// Procedure implements env.Catalogue.
func (d Tables) Procedure(code string, version uint32) (directory.Procedure, bool) {
	if d.p.full != nil {
		for i := range d.p.full.Procedures {
			if p := &d.p.full.Procedures[i]; p.Code == code && p.Version == version {
				return *p, true
			}
		}
		return directory.Procedure{}, false
	}

	for _, p := range d.p.Procedures {
		if p.Code == code {
			return p, p.Version == version
		}
	}
	p := directory.Procedure{
		Code: "1.001776", Version: version,
		Name: directory.Text{VI: "Trợ cấp xã hội hằng tháng", EN: "Monthly social allowance"}, Field: "social",
		Level: "commune", Limit: directory.Limit{Amount: 10, Unit: directory.WorkingDay},
		Form: []byte(formJSON), Fees: d.p.Fees,
		Requirements: []directory.Requirement{{ID: "form", Name: directory.Text{VI: "Tờ khai"}, Originals: 1}},
		Route: []directory.Step{
			{ID: "check", Name: directory.Text{VI: "Kiểm tra"}, Kind: directory.StepCheck, Budget: 2},
			{
				ID: "approve", Name: directory.Text{VI: "Duyệt"}, Kind: directory.StepDecide, Level: "district",
				Budget: 8, Acknowledge: d.p.Acknowledge,
			},
			{ID: "hand", Name: directory.Text{VI: "Trả kết quả"}, Kind: directory.StepReturn},
		},
	}
	if d.p.DecidesTwice {
		p.Route = slices.Insert(p.Route, 2, directory.Step{
			ID: "compare", Name: directory.Text{VI: "Đối chiếu"}, Kind: directory.StepCheck, Budget: 1,
		},
			directory.Step{
				ID: "again", Name: directory.Text{VI: "Duyệt lại"}, Kind: directory.StepDecide,
				Level: "district", Budget: 1,
			})
	}
	return p, code == p.Code && version > 0 && version <= d.p.Version
}

// Current implements env.Catalogue.
func (d Tables) Current(code string, on directory.Date) (directory.Procedure, bool) {
	if d.p.full != nil {
		p, ok := d.p.full.Procedure(code)
		return p, ok && !d.p.full.Withdrawals[code].Covers(p, on)
	}
	return d.Procedure(code, d.p.Version)
}

// Signer implements env.Directory.
func (d Tables) Signer(key digest.Digest) (replication.Peer, bool) {
	for c := range d.p.Offices {
		if p, err := d.Resolve(replication.Name(c)); err == nil && p.Keys.Sign.ID() == key {
			return p, true
		}
	}
	return d.p.Book.Signer(key) // one that was replaced
}

// Predecessors implements env.Directory.
func (d Tables) Predecessors(office directory.OfficeCode, _ directory.Date) int {
	return d.p.LostMachines[office]
}

// Calendar implements env.Catalogue.
func (d Tables) Calendar() (directory.Calendar, bool) {
	if d.p.full != nil {
		return d.p.full.Calendar, true
	}
	return directory.Calendar{Version: 3, Sessions: []directory.Session{{From: 420, To: 690}, {From: 810, To: 1020}},
		Years: []directory.CalendarYear{{Year: 2026, Decision: "9441/TB-BNV", Final: true}}}, true
}

// Tables returns the public tables, which follow the fields of the province.
func (p *Province) Tables() Tables { return Tables{p.Book, p} }

const formJSON = `{"$schema":"https://json-schema.org/draft/2020-12/schema","type":"object","additionalProperties":false,
"properties":{"reason":{"type":"string","maxLength":200,"x-order":1,"x-label":{"vi":"Lý do","en":"Reason"}}},"required":["reason"]}`
