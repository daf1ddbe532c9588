package dossier

import (
	"errors"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/node/dossier/action"
)

// Some results are issued by a ministry's register. The office enters the dossier there, and records the number and
// the file that it gets. The approval then gives that file as it is.

// Register says which decision of a route a ministry's register issues. It is zero where none does.
type Register struct{ Step, Name string }

// Registered records an entry in a ministry's register. It takes the place of an earlier one for the same step.
type Registered struct {
	Step     string         `cbor:"1,keyasint"`
	Register string         `cbor:"2,keyasint"` // its name in Vietnamese
	Number   string         `cbor:"3,keyasint"`
	Volume   string         `cbor:"4,keyasint,omitempty"`
	Day      directory.Date `cbor:"5,keyasint"`
	File     Attachment     `cbor:"6,keyasint"`
	Note     string         `cbor:"7,keyasint,omitempty"`
}

// Validate checks form and bounds.
func (b Registered) Validate() error {
	if b.Number == "" || b.Day == "" {
		return errors.New("an entry without a number or a day")
	}
	return errors.Join(validStep(b.Step), validText("register", b.Register, true), validNames(b.Number, b.Volume),
		directory.Period{From: b.Day}.Validate(), validFiles(b.files()), validText("note", b.Note, false))
}

// Reference is how officials cite the entry, in Vietnamese.
func (b Registered) Reference() string {
	out := "Số " + b.Number
	if b.Volume != "" {
		out += ", quyển số " + b.Volume
	}
	return out + ", ngày " + b.Day.Time().Format("02/01/2006")
}

func (b Registered) files() []Attachment { return []Attachment{b.File} }

func (b Registered) facts() Facts {
	return Facts{Note: strings.TrimSpace(b.Reference() + " (" + b.Register + ")\n" + b.Note)}
}

func foldRegistered(s State, _ Signed, b Registered) (State, error) {
	if s.Question != "" {
		return s, chainError("an office that is asked for its opinion enters nothing")
	}
	others := slices.DeleteFunc(slices.Clone(s.Entries), func(e Registered) bool { return e.Step == b.Step })
	s.Entries = append(others, b)
	return s, nil
}

// EntryOf is the entry for a step. It is false for none, and where the decision that gave its file was taken back.
func EntryOf(s State, step string) (Registered, bool) {
	for _, e := range s.Entries {
		if e.Step == step && !wasUndone(s, e.File) {
			return e, true
		}
	}
	return Registered{}, false
}

// wasUndone tells whether a file was given by a decision that was taken back. A scan may have taken its place there.
func wasUndone(s State, file Attachment) bool {
	isFile := func(a Attachment) bool { return a.Blob == file.Blob }
	return slices.ContainsFunc(s.Issues, func(is Issue) bool {
		return is.Undone && (slices.ContainsFunc(is.Files, isFile) || is.print == file.Blob)
	})
}

// withEntry puts the file of a step's entry before the other results of its approval.
func withEntry(s State, step string, results []Attachment) []Attachment {
	e, ok := EntryOf(s, step)
	if !ok {
		return results
	}
	others := slices.DeleteFunc(slices.Clone(results), func(a Attachment) bool { return a.Plain == e.File.Plain })
	return append(e.files(), others...)
}

// Registers tells whether a result of a chain is the register's paper. The notice of a rejection is the office's own.
func (p Plan) Registers(s State, is Issue) bool {
	if is.Step == "" || is.Step != p.Register.Step {
		return false
	}
	for _, f := range slices.Backward(s.Steps) {
		if f.Step == is.Step {
			return f.Outcome != Rejected
		}
	}
	return true
}

// given is the file that this chain has given for the register's decision, if that result holds.
func (p Plan) given(s State) (Attachment, bool) {
	for _, is := range s.Issues {
		if p.Registers(s, is) && !is.Undone && is.Amended.IsZero() {
			return is.Files[0], true
		}
	}
	return Attachment{}, false
}

// EntryAhead tells whether only checks of this office lie between a chain and the register's decision.
func (p Plan) EntryAhead(s State) bool {
	i, left := p.Next(s)
	last := p.index(p.Register.Step)
	if !left || i > last || s.IsChild && last > p.index(s.Last) {
		return false
	}
	for ; i < last; i++ {
		if p.Places[i] != s.Office || p.Procedure.Route[i].Kind != directory.StepCheck {
			return false
		}
	}
	return p.Places[last] == s.Office
}

// EntryOwed tells whether this office approved the register's decision with another file, and no entry is recorded.
func (p Plan) EntryOwed(s State) bool {
	_, given := p.given(s)
	_, entered := EntryOf(s, p.Register.Step)
	return given && !entered && !p.approvedByLetter(s, p.index(p.Register.Step))
}

// RuleNoRegister refuses an entry where this office has none to make.
const RuleNoRegister RuleCode = "no_register"

func entryDue(t *attempt) *Rule {
	_, given := t.plan.given(t.State)
	switch {
	case t.Length > maxUndoLength:
		return rule(RuleOften)
	case t.plan.EntryAhead(t.State), given && !(t.IsChild && t.Ended()):
		return nil
	}
	return said(RuleNoRegister,
		"Hồ sơ này hiện không có kết quả nào do cơ quan mình nhập vào hệ thống của bộ.",
		"This office has no result of this dossier to enter in a ministry's system at present.")
}

// The rules about what an entry says.
const (
	RuleEntryNumber RuleCode = "entry_number"
	RuleEntryDay    RuleCode = "entry_day"
)

// RecordEntry records an entry. Without a file it keeps that of the one before. Once the result is given, the entry is
// about that file, and takes no other. Its day may lie before the acceptance: a copy cites an old entry.
func RecordEntry(s State, pl Plan, a Act, in Registered) (Event, error) {
	if r := permit(action.Registered, s, pl, a); r != nil {
		return Event{}, r
	}
	in.Step, in.Register = pl.Register.Step, pl.Register.Name
	before, _ := EntryOf(s, in.Step)
	given, decided := pl.given(s)
	switch {
	case in.Number == "" || validNames(in.Number, in.Volume) != nil:
		return Event{}, said(RuleEntryNumber,
			"Nhập số mà hệ thống của bộ đã cấp. Số và quyển số không quá 200 ký tự.",
			"Enter the number that the ministry's system gave. Number and volume have at most 200 letters.")
	case in.Day == "" || in.Day > dayOf(a.At):
		return Event{}, said(RuleEntryDay,
			"Ngày đăng ký không được sau hôm nay. Nhập ngày ghi trên giấy.",
			"The day of the entry cannot lie after today. Enter the day that the document bears.")
	case decided && !in.File.Blob.IsZero():
		return Event{}, said(RuleNoResult,
			"Kết quả đã cấp. Chỉ ghi số và ngày; muốn thay tệp thì đính chính kết quả.",
			"The result was given. Record number and day alone; to replace the file, correct the result.")
	case decided:
		in.File = given
	case in.File.Blob.IsZero() && before.Number == "":
		return Event{}, said(RuleResult,
			"Chọn tệp mà hệ thống của bộ đã cấp, hoặc bản quét của giấy đã in từ đó.",
			"Choose the file that the ministry's system issued, or a scan of the document printed from it.")
	case in.File.Blob.IsZero():
		in.File = before.File
	}
	return a.event(s, action.Registered, in)
}
