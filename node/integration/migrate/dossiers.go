package migrate

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"motcua/directory"
	"motcua/directory/lazy"
	"motcua/node/base/sorting"
	"motcua/node/dossier"
	"motcua/node/dossier/form"
)

// Dossier is what the rows of a book say of one dossier.
type Dossier struct {
	Place                   string
	Code, Office, Procedure string
	Applicant               dossier.Applicant
	Accepted, Due, Since    time.Time // midnight stands for a day without a time
	Status                  Status
	Step, Note              string
	FeeSaid                 bool
	Paid, Owed              uint64 // đồng
	Papers                  []Paper
	History                 []dossier.EarlierAct
	Answers                 []Answer `json:",omitempty"` // the digest of a dossier without any stays as it was
}

// Paper is a paper that was handed in.
type Paper struct {
	Place, Title      string
	Originals, Copies uint8
	File              string              // path of its scan, with slashes; "" for none
	Sealed            *dossier.Attachment // that scan, once [Mover.Seal] has stored it
}

// Status is where the system before left a dossier.
type Status string

const (
	processing Status = "processing"
	supplement Status = "supplement"
	approved   Status = "approved"
	rejected   Status = "rejected"
	ended      Status = "ended"
	stopped    Status = "stopped"
	refused    Status = "refused"
)

// statusWords are what systems call the statuses, folded.
var statusWords = map[Status]string{
	processing: "dang xu ly|dang giai quyet|dang thu ly|da tiep nhan|duoc tiep nhan|moi tiep nhan|accepted|in progress",
	supplement: "cho bo sung|yeu cau bo sung|yeu cau bo sung giay to|cho bo sung ho so",
	approved:   "cho tra ket qua|da co ket qua|da xu ly xong",
	rejected:   "khong chap thuan|tu choi giai quyet",
	ended:      "da tra ket qua|da tra|returned",
	stopped:    "da rut|da rut ho so|cong dan yeu cau rut ho so|dung xu ly|da huy|withdrawn",
	refused:    "khong duoc tiep nhan|tu choi tiep nhan",
}

// knownStatuses has the status of each word, as [compact] writes it.
var knownStatuses = sync.OnceValue(func() map[string]Status {
	out := map[string]Status{}
	for s, words := range statusWords {
		for _, word := range append(strings.Split(words, "|"), string(s)) {
			out[compact(word)] = s
		}
	}
	return out
})

// readStatus returns "" for an empty cell, and with an error for a word that nobody has explained.
func (b *Book) readStatus(r row) Status {
	word := r.cells["status"]
	if s := knownStatuses()[compact(word)]; s != "" || word == "" {
		return s
	}

	s := Status(b.Meanings.Ask("status", word))
	if s == "" {
		r.fail("status", "movein.no_status", word)
	}
	return s
}

// Dossiers returns the dossiers in progress of a book, with their papers and history. It leaves out a row with an
// error. What takes a catalogue to judge is for [Mover.Check].
func Dossiers(b *Book, now time.Time) (out []*Dossier) {
	byAlias := map[string]*Dossier{}
	for _, r := range b.mainRows() {
		if b.full() {
			return nil
		}
		before := len(b.Findings)
		d := b.readDossier(r, now)
		alias, ok := dossier.EarlierAlias(d.Code)
		switch own := (Report{Findings: b.Findings[before:]}); {
		case !ok:
			r.fail("code", "movein.code", d.Code)
		case byAlias[alias] != nil:
			r.fail("code", "movein.twice", byAlias[alias].Place)
		case d.Status == ended:
			r.warn("status", "movein.ended")
		case own.Errors() == 0 && b.isOurs(r):
			out = append(out, d)
		}
		byAlias[alias] = cmp.Or(byAlias[alias], d)
	}
	b.addDetails(byAlias, now)
	for _, d := range out {
		sorting.SortStableFunc(d.History, func(a, b dossier.EarlierAct) int { return cmp.Compare(a.At, b.At) })
	}
	return out
}

// addDetails gives dossiers their papers, history and answers. A move cannot be taken back, so a dossier that is shown
// must have no hidden row. The rows of a hidden dossier are left out with it.
func (b *Book) addDetails(byAlias map[string]*Dossier, now time.Time) {
	aliasIn := func(r row) string {
		alias, _ := dossier.EarlierAlias(r.code("code"))
		return alias
	}
	leftOut, places := map[string]bool{}, map[string]string{}
	for _, r := range b.hidden[string(OfDossiers)] {
		leftOut[aliasIn(r)] = true
	}
	for _, r := range slices.Concat(b.tables["papers"], b.tables["history"], b.tables["answers"]) {
		alias, said := aliasIn(r), fmt.Sprintf("%q", r.cells)
		switch d := byAlias[alias]; {
		case d != nil && places[said] != "":
			r.warn("", "movein.repeated", places[said])
		case d != nil:
			places[said] = r.place
			d.addDetail(r, now)
		case len(byAlias) > 0 && !leftOut[alias]:
			r.fail("code", "movein.orphan", r.line("code"))
		}
	}
	for _, r := range slices.Concat(b.hidden["papers"], b.hidden["history"], b.hidden["answers"]) {
		if d := byAlias[aliasIn(r)]; d != nil && d.Status != ended && places[fmt.Sprintf("%q", r.cells)] == "" {
			spot{&b.Report, r.place}.fail("", "movein.hidden_detail", d.Code)
		}
	}
}

// addDetail adds a paper, an answer or a line of the history.
func (d *Dossier) addDetail(r row, now time.Time) {
	if r.cells["question"] != "" {
		n := int(r.number("row", form.MaxRows))
		d.Answers = append(d.Answers, Answer{r.place, r.line("question"), n, r.cells["answer"]})
		return
	}
	if r.cells["paper"] == "" {
		line := dossier.EarlierAct{At: r.past("at", now).UnixMilli(), By: r.line("by"), What: r.cells["what"]}
		d.History = append(d.History, line)
		return
	}
	if len(d.Papers) == dossier.MaxAttachments {
		r.fail("paper", "movein.many_papers", dossier.MaxAttachments)
	}
	d.Papers = append(d.Papers, Paper{
		Place: r.place, Title: r.line("paper"), File: strings.ReplaceAll(r.cells["file"], `\`, "/"),
		Originals: uint8(r.number("originals", math.MaxUint8)), Copies: uint8(r.number("copies", math.MaxUint8)),
	})
}

func (b *Book) readDossier(r row, now time.Time) *Dossier {
	d := &Dossier{Place: r.place, Code: r.code("code"), Status: cmp.Or(b.readStatus(r), processing)}
	if d.Status == ended || d.Status == stopped || d.Status == refused {
		d.Status = ended
		return d
	}
	d.Office, d.Procedure, d.Applicant = b.officeOf(r), procedureCode(r.code("procedure")), readApplicant(r)
	d.Procedure = cmp.Or(d.Procedure, r.line("title"))
	d.Accepted, d.Due, d.Since = r.past("accepted", now), r.moment("due"), r.past("since", now)
	d.Step, d.Note = r.line("step"), r.cells["note"]
	d.Paid, d.Owed = readMoney(r, "paid"), readMoney(r, "owed")
	d.FeeSaid = d.Paid > 0 || r.cells["owed"] != "" // that nothing was paid does not say that nothing is owed
	if d.Status != processing {
		r.has("since")
	}
	if d.Status == supplement || d.Status == rejected {
		r.has("note")
	}
	d.checkDates(r)
	return d
}

func readMoney(r row, column string) uint64 {
	n := r.number(column, dossier.MaxMoney)
	if n > 0 && n < 1000 { // with English settings, 15.000 becomes 15
		r.fail(column, "movein.number", r.cells[column])
	}
	return n
}

// usualYears is the time from acceptance to due date beyond which a year is likely mistyped.
const usualYears = 3

func (d *Dossier) checkDates(r row) {
	day := directory.DateOf(d.Accepted)
	for i, t := range []time.Time{d.Due, d.Since} {
		if !t.IsZero() && (directory.DateOf(t) < day || !isMidnight(t) && t.Before(d.Accepted)) {
			r.fail([]string{"due", "since"}[i], "movein.before_acceptance")
		}
	}
	if !d.Accepted.IsZero() && d.Due.After(d.Accepted.AddDate(usualYears, 0, 0)) {
		r.warn("due", "movein.long", usualYears)
	}
	c, err := dossier.ParseCode(d.Code)
	swapped := fmt.Sprintf("%04d-%02d-%02d", d.Accepted.Year(), d.Accepted.Day(), d.Accepted.Month())
	if err == nil && c.Day != day && string(c.Day) == swapped {
		r.fail("accepted", "movein.swapped", r.cells["accepted"])
	}
}

func isMidnight(t time.Time) bool { return t.Equal(directory.DateOf(t).Time()) }

var (
	asFraction = lazy.Regexp(`^\d[.,]\d+$`)
	asInteger  = lazy.Regexp(`^(\d)[.,]?(\d{3})[.,]?(\d{3})$`)
)

// procedureCode undoes what a spreadsheet does to a code that it takes for a number: 1.00157 is 1.001570.
func procedureCode(s string) string {
	if asFraction().MatchString(s) {
		n, _ := strconv.ParseFloat(strings.Replace(s, ",", ".", 1), 64)
		return fmt.Sprintf("%.6f", n)
	}
	return asInteger().ReplaceAllString(s, "$1.$2$3")
}

func readApplicant(r row) dossier.Applicant {
	a := dossier.Applicant{
		Name: r.line("name"), Address: r.line("address"), Email: directory.NormalEmail(r.line("email")),
		Identity: directory.NormalIdentity(r.digits("identity", 12)),
		Phone:    directory.NormalPhone(r.digits("phone", 10)),
	}
	if a.Identity != "" && !directory.ValidIdentity(a.Identity) { // it may be that of an old card
		r.warn("identity", "movein.identity", a.Identity)
	}
	if r.cells["phone"] != "" && !directory.ValidPhone(a.Phone) {
		r.fail("phone", "fault.phone")
	}
	if a.Email != "" && !directory.Mailable(a.Email) {
		r.fail("email", "fault.email")
	}
	if len(dossier.TrackNumbers(a, nil)) == 0 {
		r.warn("phone", "movein.untrackable")
	}
	return a
}
