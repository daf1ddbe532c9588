package doctor

import (
	"strings"

	"motcua/node/ereceipt"
	"motcua/node/text"
	"motcua/node/till"
)

// receipts judges electronic fee receipts. An office that takes fees without them is in doubt only: it may make its
// receipts with other software. A node of release 0.1 says nothing of them.
func receipts(s *till.Standing) []Finding {
	if s == nil {
		return nil
	}
	if !s.SetUp && !s.TakesFees {
		words := "no fee within a month; from 1 January 2027 receipts must be electronic (motcua node receipts)"
		return []Finding{{Check: "receipts", Grade: Fine, Words: words}}
	}
	f := Finding{Check: "receipts", Grade: Fine, Words: "electronic; the next is " + s.Next}
	if p := s.Provider.Name; p.IsOnline() {
		f.Words = "electronic; " + p.Words(text.EN) + " gives the numbers"
	} else if !s.NumbersItself() {
		f.Words = "electronic; clerks type the provider's numbers"
	}
	if warnings := s.Warnings(text.EN); len(warnings) > 0 {
		f.Grade, f.Words = Doubt, strings.Join(warnings, " ")
		f.Do = "motcua node receipts --help, or the page Biên lai điện tử at the desk"
	}
	p := s.Provider
	stuck := p.Name.IsOnline() && !p.Connected || p.Trouble == ereceipt.BadAccount || p.Trouble == ereceipt.BadSeries
	unsigned := !s.Signer && s.Unsigned > 0 || s.WrongKey
	if unsigned || stuck || s.NumbersItself() && s.Left == 0 || s.Refused > 0 {
		f.Grade = Wrong
	}
	return []Finding{f}
}
