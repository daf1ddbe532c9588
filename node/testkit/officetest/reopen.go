package officetest

import (
	"time"

	"motcua/directory"
)

// Reopen undoes the closing of an office, by a decision that was entered at a time.
func (p *Province) Reopen(code directory.OfficeCode, at time.Time) {
	f, _ := p.Tables().Office(code)
	f.Acts = append(f.Acts, directory.OfficeAct{
		Kind: directory.ActReopen, On: directory.DateOf(at), Made: at.Unix(), Others: f.Successors,
	})
	f.Valid.To = ""
	f.Successors = nil
	p.MoreOffices = append(p.MoreOffices, f)
}
