package dossier

import (
	"errors"
	"slices"
	"strings"

	"motcua/crypto/cbor"
	"motcua/node/dossier/action"
)

// The original of a result without a digital signature is a sheet of paper. Such a result is unsigned until somebody
// confirms that the sheet is signed and stamped, hands it over, or reports it to the office that asked.

// A result meets no requirement. Where its original is on paper, the Requirement of its file says what the file is.
const (
	PaperPrint = "paper:print" // what was printed to be signed
	PaperScan  = "paper:scan"  // a picture of the signed sheet
	// PaperCopy is a scan that the office has signed digitally. It has the force of the sheet (Decree 30/2020,
	// articles 25 and 26), which stays where it was signed.
	PaperCopy = "paper:copy"
)

// OnPaper tells that the file of a result cannot take the place of its original.
func (a Attachment) OnPaper() bool { return a.Requirement == PaperPrint || a.Requirement == PaperScan }

// IsCopy tells that the file of a result is a [PaperCopy].
func (a Attachment) IsCopy() bool { return a.Requirement == PaperCopy }

// OfSheet tells that the original of a result's file is a sheet of paper.
func (a Attachment) OfSheet() bool { return a.OnPaper() || a.IsCopy() }

// AwaitsSignature tells that a result holds, and that its sheet is still to be signed.
func (is Issue) AwaitsSignature() bool { return is.Unsigned && is.Amended.IsZero() && !is.Undone }

// AwaitsSignature tells whether any result of a chain does.
func AwaitsSignature(s State) bool { return slices.ContainsFunc(s.Issues, Issue.AwaitsSignature) }

// Withheld tells that the applicant is not to come: a result is unsigned, or was recalled so and has left none.
func Withheld(s State) bool {
	neverSigned := slices.ContainsFunc(s.Issues, func(is Issue) bool { return is.Unsigned && !is.Undone })
	holds := slices.ContainsFunc(s.Issues, func(is Issue) bool { return is.Amended.IsZero() })
	decidedBelow := slices.ContainsFunc(s.Children, func(c Child) bool { return c.Outcome != 0 })
	return AwaitsSignature(s) || neverSigned && !holds && !decidedBelow
}

// handSigned confirms a signed sheet. Its File is the result's from here on: the print, or a scan.
//
// It is signed and sent as an entry in a register, whose Step is signedMark and the result's reference. No route has
// such a step. So an older node keeps the event without acting on it, and no report waits for its upgrade.
type handSigned struct {
	Registered
	// Copy makes the scan a [PaperCopy]. Release 0.7 would wait for the sheet, so this key makes it wait for its upgrade.
	Copy bool `cbor:"8,keyasint,omitempty"`
}

const signedMark = "signed:"

// wireKind is the kind that the bytes of an event have. An older node refuses a keeper's entry for good, so there it
// must wait.
func (e Event) wireKind() action.Kind {
	if e.Kind == action.HandSigned && e.KeptFor == "" {
		return action.Registered
	}
	return e.Kind
}

// meantKind reverses wireKind.
func (e Event) meantKind() action.Kind {
	if e.Kind != action.Registered || e.KeptFor != "" {
		return e.Kind
	}

	var b handSigned
	if cbor.Unmarshal(e.Body, &b) == nil && strings.HasPrefix(b.Step, signedMark) {
		return action.HandSigned
	}
	return e.Kind
}

func (b handSigned) Validate() error {
	if !b.File.OnPaper() {
		return errors.New("neither a print nor a scan")
	}
	return b.Registered.Validate()
}

func (b handSigned) facts() Facts { return Facts{Note: b.File.Name} }

func (b handSigned) files() []Attachment {
	if b.File.Requirement == PaperScan {
		return []Attachment{b.file()}
	}
	return nil
}

func (b handSigned) file() Attachment {
	if b.Copy {
		b.File.Requirement = PaperCopy
	}
	return b.File
}

// paperOf finds a result on paper that holds, and its file among those of the result.
func paperOf(s State, ref string) (issue, file int, found bool) {
	for i, is := range s.Issues {
		if is.Ref == ref && is.takes(action.Recalled) {
			file = slices.IndexFunc(is.Files, Attachment.OfSheet)
			return i, file, file >= 0
		}
	}
	return 0, 0, false
}

// ConfirmSigned records that the sheet of a result is signed and stamped. The scan may be nil, or a [PaperCopy].
// It may also follow the confirmation, but not a child's report: the asker would take it for a correction.
func ConfirmSigned(s State, a Act, ref string, scan *Attachment) (Event, error) {
	if r := permit(action.HandSigned, s, Plan{}, a); r != nil {
		return Event{}, r
	}

	i, f, found := paperOf(s, ref)
	reported := s.IsChild && s.Ended()
	addsScan := scan != nil && !reported && s.Length <= maxUndoLength
	if !found || !s.Issues[i].Unsigned && !addsScan {
		return Event{}, said(RuleNoResult,
			"Kết quả này không còn chờ ký tay. Mở hồ sơ để xem.",
			"This result does not wait for a signature. Open the dossier.")
	}

	b := handSigned{Registered: Registered{
		Step: signedMark + ref, Register: "Bản giấy đã ký tay, đóng dấu", Number: ref,
		Day: dayOf(a.At), File: s.Issues[i].Files[f],
	}}
	if scan != nil {
		b.File = *scan
		b.Copy = scan.IsCopy()
		b.File.Requirement = PaperScan
	}
	return a.event(s, action.HandSigned, b)
}

func foldHandSigned(s State, e Signed, b handSigned) (State, error) {
	i, f, found := paperOf(s, strings.TrimPrefix(b.Step, signedMark))
	if !found {
		return s, chainError("no such result stands on paper")
	}

	s.Results = slices.Concat(s.Results, b.files())
	s.Issues = slices.Clone(s.Issues)
	is := &s.Issues[i]
	is.markSigned(e.Event.At)
	if is.Files[f].Requirement == PaperPrint {
		is.print = is.Files[f].Blob
	}
	is.Files = slices.Clone(is.Files)
	is.Files[f] = b.file()
	return s, nil
}

// markSigned keeps the first moment: a scan may follow the confirmation.
func (is *Issue) markSigned(at int64) {
	if is.Unsigned {
		is.Unsigned = false
		is.SignedAt = at
	}
}

// everyStep stands for all steps in handedOut.
const everyStep = ""

// handedOut takes the results of a step for signed, because their sheets have left the office.
func handedOut(s State, step string, at int64) State {
	s.Issues = slices.Clone(s.Issues)
	for i, is := range s.Issues {
		if is.AwaitsSignature() && (step == everyStep || is.Step == step) {
			s.Issues[i].markSigned(at)
		}
	}
	return s
}
