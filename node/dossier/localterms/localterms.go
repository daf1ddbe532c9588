// Package localterms is a procedure as an office has entered it from the publishing decision, because the catalogue
// only lists it or lacks it. It is pure.
//
// The [Entry] is signed with each submission, and its version is made of its content. So code and version name one
// procedure at every office and for ever, as they do for the catalogue's. Package procedures finds it by these two,
// and package entered holds what an office uses today.
package localterms

import (
	"encoding/binary"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"unicode/utf8"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/catalogue/summary"
	"motcua/directory/catalogue/tariff"
	"motcua/directory/lazy"
)

// Entry is what an officer has entered of a procedure. It names no person. Keys are append only.
type Entry struct {
	Code      string            `cbor:"1,keyasint"` // as in [summary.Listed]
	Name      directory.Text    `cbor:"2,keyasint"`
	Field     string            `cbor:"3,keyasint"`
	Level     directory.LevelID `cbor:"4,keyasint"`
	Decision  string            `cbor:"5,keyasint"` // that has published the procedure
	Result    string            `cbor:"6,keyasint"`
	Limit     directory.Limit   `cbor:"7,keyasint"`
	Documents []Document        `cbor:"8,keyasint"`
	// Fee is in đồng. FeeByRule says that each dossier has its own amount. With neither, the procedure is free.
	Fee       uint64 `cbor:"9,keyasint,omitempty"`
	FeeByRule bool   `cbor:"10,keyasint,omitempty"`
	// NoTerms marks what [Named] makes. The key makes an older node wait for its upgrade.
	NoTerms bool `cbor:"11,keyasint,omitempty"`
}

// Document is one that the applicant hands in.
type Document struct {
	Name      string `cbor:"1,keyasint"`
	Originals uint8  `cbor:"2,keyasint,omitempty"`
	Copies    uint8  `cbor:"3,keyasint,omitempty"`
	Optional  bool   `cbor:"4,keyasint,omitempty"`
}

// The bounds of an entry.
const (
	MaxDocuments = 30
	MaxLimit     = 999 // days or hours

	maxText = 600  // bytes of what an officer types
	maxName = 6000 // bytes of a name, which the catalogue may give
	maxID   = 64
)

// Units are those of a time limit.
func Units() []directory.TimeUnit {
	return []directory.TimeUnit{directory.WorkingDay, directory.Day, directory.WorkingHour}
}

var codeForm = lazy.Regexp(`^[0-9L]\.[0-9]{6}$`)

// IsNational tells whether a code is a national one, which people and other systems may be told.
func IsNational(code string) bool {
	return codeForm().MatchString(code) && summary.Listed{Code: code}.NationalCode() != ""
}

// IsStandIn tells whether a code stands in for a national one that is not known.
func IsStandIn(code string) bool { return codeForm().MatchString(code) && !IsNational(code) }

// ValidateName checks what an entry has even without terms.
func (e *Entry) ValidateName() error {
	switch {
	case !codeForm().MatchString(e.Code):
		return fmt.Errorf("entered procedure: malformed code %.20q", e.Code)
	case !isText(e.Name.VI, maxName), e.Name.EN != "" && !isText(e.Name.EN, maxName):
		return errors.New("entered procedure: its name is missing or too long")
	case !isText(e.Field, maxID), !isText(string(e.Level), maxID):
		return errors.New("entered procedure: no field or level")
	}
	return nil
}

// Validate checks form and bounds. It refuses an entry without terms.
func (e *Entry) Validate() error {
	if err := e.ValidateName(); err != nil {
		return err
	}

	switch {
	case e.NoTerms:
		return errors.New("entered procedure: no terms")
	case !isText(e.Decision, maxText), !isText(e.Result, maxText):
		return errors.New("entered procedure: its decision or result is missing or too long")
	case e.Limit.Amount > MaxLimit, !slices.Contains(Units(), e.Limit.Unit):
		return errors.New("entered procedure: malformed time limit")
	case e.Fee > tariff.MaxAmount, e.Fee > 0 && e.FeeByRule:
		return errors.New("entered procedure: malformed fee")
	case len(e.Documents) == 0, len(e.Documents) > MaxDocuments:
		return fmt.Errorf("entered procedure: %d documents, want 1 to %d", len(e.Documents), MaxDocuments)
	}

	for i, d := range e.Documents {
		if !isText(d.Name, maxText) || max(d.Originals, d.Copies) == 0 {
			return fmt.Errorf("entered procedure: document %d has no proper name or number", i+1)
		}
	}
	return nil
}

func isText(s string, most int) bool { return s != "" && len(s) <= most && utf8.ValidString(s) }

// firstVersion is far above the catalogue's versions, which count from 1. Twice as much still fits a signed 32 bits.
const firstVersion = 1 << 30

// IsVersion tells whether a version is that of an [Entry], and not of the catalogue.
func IsVersion(version uint32) bool { return version >= firstVersion }

// Version is the same for equal entries, whichever office has made them.
func (e *Entry) Version() uint32 {
	if e.NoTerms {
		return Unentered
	}

	b, _ := cbor.Marshal(e) // plain values, which never fail
	sum := digest.Of(b)
	return max(firstVersion+binary.BigEndian.Uint32(sum[:])%firstVersion, Unentered+1)
}

// form only asks what is wanted: the prescribed form is one of the documents.
const form = `{"$schema":"https://json-schema.org/draft/2020-12/schema","type":"object",` +
	`"title":"Đơn đề nghị giải quyết thủ tục hành chính","additionalProperties":false,"properties":{` +
	`"request":{"type":"string","x-label":{"vi":"Nội dung đề nghị giải quyết","en":"What you ask for"},` +
	`"maxLength":2000,"x-widget":"textarea","x-order":1}}}`

// Procedure makes the whole procedure. The office in charge does all its steps. Signed events name its steps,
// documents and fee, so their ids and order never change.
func (e *Entry) Procedure() directory.Procedure {
	p := directory.Procedure{
		Code: e.Code, Version: e.Version(), Name: e.Name, Field: e.Field, Level: e.Level, Limit: e.Limit,
		Decision: e.Decision, Result: directory.Text{VI: e.Result}, Form: []byte(form),
		Route: []directory.Step{
			{ID: "check", Kind: directory.StepCheck, Name: directory.Text{VI: "Thẩm định hồ sơ", EN: "Appraise the dossier"}},
			{ID: "decide", Kind: directory.StepDecide, Name: directory.Text{VI: "Phê duyệt, ký kết quả", EN: "Decide"}},
			{ID: "return", Kind: directory.StepReturn, Name: directory.Text{VI: "Trả kết quả", EN: "Return the result"}},
		},
	}
	if e.NoTerms {
		return withoutTerms(p)
	}

	for i, d := range e.Documents {
		p.Requirements = append(p.Requirements, directory.Requirement{
			ID: "entered_" + strconv.Itoa(i+1), Name: directory.Text{VI: d.Name},
			Originals: d.Originals, Copies: d.Copies, Optional: d.Optional,
		})
	}

	fee := directory.Fee{Name: directory.Text{VI: "Phí, lệ phí", EN: "Fee"}, Amount: e.Fee, ByRule: e.FeeByRule}
	if e.FeeByRule {
		fee.Note = directory.Text{VI: "Theo quyết định công bố thủ tục", EN: "As the publishing decision says"}
	}
	if e.Fee > 0 || e.FeeByRule {
		p.Fees = []directory.Fee{fee}
	}
	return p
}
