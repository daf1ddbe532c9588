package dossier

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"motcua/directory"
	"motcua/directory/lazy"
	"motcua/directory/normalize"
)

// A public posting (niêm yết) gives others time to object, and nothing shortens it. The catalogue says it in the name
// of a step, so it holds for every published version, and nodes of every release read the edition. It is a rule of
// deciding alone: Apply takes a posting that an office has finished early.

// These match a clause of a step's name, without accents and punctuation.
var (
	posts = lazy.Regexp(`\bniem yet\b(?:.*?\b(\d{1,3}) ` + numberWords + `ngay\b( lam viec)?)?`)
	// mentions are what follows a posting, and the listing of prices and shares.
	mentions = lazy.Regexp(`\b(ket thuc|sau|sau khi|het han|het thoi (gian|han)|bien ban|da) niem yet` +
		`|ket qua niem yet|niem yet (gia|chung khoan|co phieu)\b`)
)

// numberWords pass over a number that is spelt out as well: "15 (mười lăm) ngày".
const numberWords = `(?:(?:mot|hai|ba|bon|nam|lam|sau|bay|tam|chin|muoi) )*`

// Posting is how long a step must last because it posts something publicly; false for other steps. It is the days that
// its name gives. Without them, a step whose name begins with the posting lasts the whole days of its budget, and any
// other one day.
func Posting(s directory.Step) (directory.Limit, bool) {
	for i, clause := range strings.FieldsFunc(s.Name.VI, func(r rune) bool { return r == ',' || r == ';' }) {
		clause = normalize.Fold(clause)
		m := posts().FindStringSubmatch(clause)
		if m == nil || s.Kind != directory.StepCheck || mentions().MatchString(clause) {
			continue
		}
		if m[1] == "" { // "Niêm yết, thông báo công khai 5 ngày"
			m = posts().FindStringSubmatch(normalize.Fold(s.Name.VI))
		}
		switch days, err := strconv.ParseUint(m[1], 10, 16); {
		case err == nil && m[2] != "":
			return directory.Limit{Amount: uint16(days), Unit: directory.WorkingDay}, days > 0
		case err == nil:
			return directory.Limit{Amount: uint16(days), Unit: directory.Day}, days > 0
		case i == 0 && strings.HasPrefix(clause, "niem yet") && s.Budget >= 4:
			return directory.Limit{Amount: s.Budget / 4, Unit: directory.WorkingDay}, true
		}
		return directory.Limit{Amount: 1, Unit: directory.Day}, true
	}
	return directory.Limit{}, false
}

// Posted is the first and the last day of the posting at hand; false at any other step. It begins when the chain
// comes to the step; that day does not count (Civil Code 2015, art. 147). Of a, it needs the working days.
func Posted(s State, pl Plan, a Act) (directory.Period, bool) {
	i, left := pl.Next(s)
	if !left || pl.Places[i] != s.Office {
		return directory.Period{}, false
	}
	limit, ok := Posting(pl.Procedure.Route[i])
	first := dayOf(AtStepSince(s))
	last := first
	for left := limit.Amount; left > 0; {
		if last = last.AddDays(1); limit.Unit == directory.Day || a.working(last) {
			left--
		}
	}
	return directory.Period{From: first, To: last}, ok
}

// PostingAhead tells whether the step at hand, or a later one, is a posting.
func PostingAhead(s State, pl Plan) bool {
	i, left := pl.Next(s)
	return left && slices.ContainsFunc(pl.Procedure.Route[i:], func(step directory.Step) bool {
		_, posts := Posting(step)
		return posts
	})
}

// stillPosted forbids finishing the step at hand before the last day of its posting has passed.
func stillPosted(s State, pl Plan, a Act) *Rule {
	days, ok := Posted(s, pl, a)
	if !ok || dayOf(a.At) > days.To {
		return nil
	}
	day := days.To.Time().Format("02/01/2006")
	return said(RulePosted,
		fmt.Sprintf("Đang niêm yết công khai đến hết ngày %s. Chỉ hoàn thành bước này sau ngày đó.", day),
		fmt.Sprintf("The public posting lasts until the end of %s. Finish this step after that day.", day))
}

func (a Act) working(d directory.Date) bool {
	if a.Working == nil {
		return !d.Weekend()
	}
	return a.Working(d)
}

func posted(t *attempt) bool {
	_, ok := Posted(t.State, t.plan, t.by)
	return ok
}

// Remarked records what somebody has said against a posting. Its step ends only with a note on how that was settled.
type Remarked struct {
	Step string `cbor:"1,keyasint"`
	Text string `cbor:"2,keyasint"`
}

// Validate checks form and bounds.
func (b Remarked) Validate() error {
	return errors.Join(validStep(b.Step), validText("remark", b.Text, true))
}

func (b Remarked) facts() Facts { return Facts{Note: b.Text} }

func (b Remarked) fromText(s State, pl Plan, text string) (eventBody, *Rule) {
	i, _ := pl.Next(s)
	return Remarked{pl.Procedure.Route[i].ID, text},
		cmp.Or(unless(text != "", RuleQuestion), unless(len(s.Remarks) < MaxAsked, RuleMany))
}

func foldRemarked(s State, _ Signed, b Remarked) (State, error) {
	s.Remarks = append(slices.Clip(s.Remarks), b)
	return s, nil
}

// RemarksOn are the remarks on the posting of a step.
func RemarksOn(s State, step string) (out []string) {
	for _, r := range s.Remarks {
		if r.Step == step {
			out = append(out, r.Text)
		}
	}
	return out
}
