package khanhhoa

import (
	"cmp"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/normalize"
)

// kind is a kind of office that procedures name, a row of 2025/kinds.json.
type kind struct {
	// Code stands for the kind in the embedded files. It is that of its office in [Offices2025].
	Code directory.OfficeCode `json:"code"`
	// Names are how the name of such an office may begin, the best first.
	Names []string `json:"names"`
	// Otherwise is the kind that does its work in a province without one. Without it, every province has one.
	Otherwise directory.OfficeCode `json:"otherwise"`
}

// justice is the kind by which the codes of [Offices2025] are recognised.
const justice directory.OfficeCode = "H32.02"

// Province fits the State of 2025 to the offices of one province.
type Province struct {
	offices []directory.Office
	top     directory.Office                              // its People's Committee
	ofKind  map[directory.OfficeCode]directory.OfficeCode // by the code that stands for the kind
	lacking []string
}

// ProvinceOf finds each kind of office among a province's offices. It takes the oldest that fits, by its first name,
// so the answer stays the same after a reform. A province without offices is Khánh Hòa with the project's codes.
func ProvinceOf(offices []directory.Office) Province {
	p := Province{offices: slices.Clone(offices), top: directory.Office{Code: province}}
	slices.SortFunc(p.offices, func(a, b directory.Office) int { return cmp.Compare(a.Code, b.Code) })
	if len(offices) > 0 {
		prefix, _, _ := strings.Cut(string(offices[0].Code), ".")
		p.top, _ = p.find(directory.OfficeCode(prefix))
	}

	p.ofKind = map[directory.OfficeCode]directory.OfficeCode{province: p.top.Code}
	for _, k := range read[[]kind]("2025/kinds.json") {
		p.ofKind[k.Code] = p.officeOf(k)
		if p.ofKind[k.Code] == "" && k.Otherwise == "" {
			p.lacking = append(p.lacking, k.Names[0])
		}
	}
	return p
}

// find returns an office. Of an unknown one it returns only the code.
func (p Province) find(code directory.OfficeCode) (directory.Office, bool) {
	i := slices.IndexFunc(p.offices, func(o directory.Office) bool { return o.Code == code })
	if i < 0 {
		return directory.Office{Code: code}, false
	}
	return p.offices[i], true
}

// officeOf returns the office that does the work of a kind, "" for none.
func (p Province) officeOf(k kind) directory.OfficeCode {
	var fitting []directory.Office
	for _, name := range k.Names {
		for _, o := range p.offices {
			if o.Unit == "" && strings.HasPrefix(normalize.Fold(o.NameOn(o.Valid.From).VI), normalize.Fold(name)) {
				fitting = append(fitting, o)
			}
		}
	}
	if len(fitting) == 0 {
		return p.ofKind[k.Otherwise]
	}

	oldest := slices.MinFunc(fitting, func(a, b directory.Office) int { return cmp.Compare(a.Valid.From, b.Valid.From) })
	if other, ok := p.find(p.ofKind[k.Otherwise]); ok && max(other.Valid.From, ReformDay) < oldest.Valid.From {
		return other.Code
	}
	return oldest.Code
}

// IsKhanhHoa tells whether it is Khánh Hòa, under whichever codes.
func (p Province) IsKhanhHoa() bool { return p.top.Code == province }

// HasProjectCodes tells whether its offices have the codes of [Offices2025]. The State then fits it as it is.
func (p Province) HasProjectCodes() bool {
	return p.IsKhanhHoa() && cmp.Or(p.ofKind[justice], justice) == justice
}

// Lacking names the departments that the procedures need and the province does not have.
func (p Province) Lacking() []string {
	if p.HasProjectCodes() {
		return nil
	}
	return p.lacking
}
