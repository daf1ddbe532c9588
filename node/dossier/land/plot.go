// Package land names plots of land as deeds and certificates do, and compares their numbers. It is pure.
package land

import (
	"regexp"
	"strings"
	"unicode/utf8"

	"motcua/directory/input"
	"motcua/directory/lazy"
	"motcua/directory/normalize"
	"motcua/node/dossier/form"
)

// Plot is a piece of land as a paper names it. It needs a Serial, or a Commune with a Book or a Parcel.
type Plot struct {
	Serial  string `cbor:"1,keyasint,omitempty" json:"serial,omitempty"`  // of the land certificate: "CS 123456"
	Book    string `cbor:"2,keyasint,omitempty" json:"book,omitempty"`    // its number in the book of issue: "CH01234"
	Commune string `cbor:"3,keyasint,omitempty" json:"commune,omitempty"` // a present or former name
	Sheet   string `cbor:"4,keyasint,omitempty" json:"sheet,omitempty"`   // of the cadastral map
	Parcel  string `cbor:"5,keyasint,omitempty" json:"parcel,omitempty"`
	Address string `cbor:"6,keyasint,omitempty" json:"address,omitempty"`
	Area    string `cbor:"7,keyasint,omitempty" json:"area,omitempty"` // square metres, as written: "1.250,5"
}

// The bounds of plots. Those of texts are in characters.
const (
	MaxPlots   = 20 // of one transaction, stop notice or lookup
	maxNumber  = 40
	maxCommune = 120
	maxAddress = 300
)

// What people write around a number.
var (
	serialLabel = lazy.Regexp(`(?i)^((s[ốo] )?(ph[áa]t h[àa]nh|s[êe]-?ri)|số)[ :.]*`)
	bookLabel   = lazy.Regexp(`(?i)^(s[ốo] v[àa]o s[ổo]( c[ấa]p GCN)?|số)[ :.]*`)
	sheetLabel  = lazy.Regexp(`(?i)^(t[ờo]( b[ảa]n [đd][ồo])?|TB[ĐD])?[ :.]*(s[ốo])?[ :.]*`)
	parcelLabel = lazy.Regexp(`(?i)^(th[ửu]a( [đd][ấa]t)?)?[ :.]*(s[ốo])?[ :.]*`)
	areaUnit    = lazy.Regexp(`(?i) *(m2|m²|mét vuông)$`)
	remark      = lazy.Regexp(`\([^)]*\)`)
)

// The forms of numbers. All but that of an area are matched against the result of [NumberKey].
var (
	serialForm = lazy.Regexp(`^([a-z]{1,3} )?[0-9]{1,15}$`)
	numberForm = lazy.Regexp(`^[a-z0-9 ]*[0-9][a-z0-9 ]*$`)
	several    = lazy.Regexp(`(?i)[0-9][a-z]? *([,;+&]| v[àa] | ) *[0-9]`)
	areaForm   = lazy.Regexp(`^[0-9]+([., ][0-9]+)*$`)
	numberPart = lazy.Regexp(`[0-9]+|[^0-9 ]+`)
)

// Clean returns the plot without pasted characters, and without the words that [Plot.String] adds itself.
func (p Plot) Clean() Plot {
	without := func(label *regexp.Regexp, s string) string {
		for s = input.Plain(s); label.FindString(s) != ""; {
			s = label.ReplaceAllString(s, "")
		}
		return s
	}
	return Plot{
		Serial: strings.ToUpper(without(serialLabel(), p.Serial)), Book: strings.ToUpper(without(bookLabel(), p.Book)),
		Commune: input.Line(p.Commune), Sheet: without(sheetLabel(), p.Sheet), Parcel: without(parcelLabel(), p.Parcel),
		Address: input.Line(p.Address), Area: without(areaUnit(), p.Area),
	}
}

// IsZero tells whether nothing is filled in.
func (p Plot) IsZero() bool { return p == Plot{} }

// Validate checks the cleaned plot. The error is [form.Problems], whose fields have the names of the JSON members.
func (p Plot) Validate() error {
	p = p.Clean()
	var all form.Problems
	check := func(field, value string, most int, right bool, key string) {
		if utf8.RuneCountInString(value) > most {
			all = append(all, form.Wrong(field, "plots.fault.long", most)...)
		} else if !right {
			all = append(all, form.Wrong(field, key)...)
		}
	}
	isNumber := func(s string) bool { return s == "" || numberForm().MatchString(NumberKey(s)) }
	isSingle := func(s string) bool { return isNumber(s) && !several().MatchString(remark().ReplaceAllString(s, "")) }
	local := p.Book != "" || p.Parcel != ""
	if p.Serial == "" && !local {
		all = form.Wrong("serial", "plots.fault.none")
	}
	check("serial", p.Serial, maxNumber, p.Serial == "" || serialForm().MatchString(SerialKey(p.Serial)),
		"plots.fault.serial")
	check("book", p.Book, maxNumber, isNumber(p.Book), "plots.fault.book")
	check("parcel", p.Parcel, maxNumber, isSingle(p.Parcel), "plots.fault.parcel")
	check("sheet", p.Sheet, maxNumber, isSingle(p.Sheet), "plots.fault.sheet")
	check("commune", p.Commune, maxCommune, !local || normalize.Fold(p.Commune) != "", "plots.fault.commune")
	check("address", p.Address, maxAddress, true, "")
	check("area", p.Area, maxNumber, p.Area == "" || areaForm().MatchString(p.Area), "plots.fault.area")
	if len(all) > 0 {
		return all
	}
	return nil
}

// ValidateAll checks the plots of a transaction, a stop notice or a lookup.
func ValidateAll(all []Plot) error {
	if len(all) > MaxPlots {
		return form.Wrong("serial", "plots.fault.many", MaxPlots)
	}
	for _, p := range all {
		if err := p.Validate(); err != nil {
			return err
		}
	}
	return nil
}

// String names the plot in Vietnamese, as a formula prints it inside a sentence.
func (p Plot) String() string {
	p = p.Clean()
	if strings.Contains(normalize.Line(p.Address)+",", ", "+normalize.Line(p.Commune)+",") {
		// The address names it already.
		p.Commune = ""
	}
	ground := join(", ", worded("thửa đất số ", p.Parcel, ""), worded("tờ bản đồ số ", p.Sheet, ""),
		worded("diện tích ", p.Area, " m²"), worded("tại ", join(", ", p.Address, p.Commune), ""))
	paper := join(", ", worded("số ", p.Serial, ""), worded("số vào sổ ", p.Book, ""))
	if p.Parcel == "" {
		ground = strings.TrimSpace("thửa đất " + ground)
		return ground + worded(" theo Giấy chứng nhận ", paper, "")
	}
	return ground + worded(", theo Giấy chứng nhận ", paper, "")
}

// Brief names the plot in a list: by its numbers, or else by its street.
func (p Plot) Brief() string {
	p = p.Clean()
	if p.Parcel == "" {
		return worded("thửa đất tại ", p.Address, "")
	}
	return "thửa " + p.Parcel + worded(", tờ bản đồ ", p.Sheet, "")
}

func worded(before, value, after string) string {
	if value == "" {
		return ""
	}
	return before + value + after
}

func join(between string, parts ...string) (out string) {
	for _, part := range parts {
		if out != "" && part != "" {
			out += between
		}
		out += part
	}
	return out
}

// NumberKey is a number's runs of letters and of digits, folded and without leading zeros: "ch 1234" for "CH-01234".
// What stands in brackets is left out.
func NumberKey(s string) string {
	parts := numberPart().FindAllString(normalize.Fold(remark().ReplaceAllString(s, " ")), -1)
	for i, part := range parts {
		parts[i] = strings.TrimLeft(part[:len(part)-1], "0") + part[len(part)-1:]
	}
	return strings.Join(parts, " ")
}

// SerialKey is [NumberKey] for a serial, in which blanks and dots mean nothing.
func SerialKey(s string) string {
	return NumberKey(strings.Join(normalize.Words(remark().ReplaceAllString(s, "")), ""))
}

// WithoutRemarks leaves out what stands in brackets.
func WithoutRemarks(s string) string { return remark().ReplaceAllString(s, " ") }
