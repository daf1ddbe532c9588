package evidence

import (
	"cmp"
	"errors"
	"strings"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/dossier/label"
	"motcua/node/dossier/status"
)

// Told is a report in words, as the command and the page show it.
type Told struct {
	Verdict i18n.StateWords
	Faults  []string
	Doubts  []string
	Amended []string // results that were corrected or recalled
	Dates   []string // acts that the office's own clock did not date; the verdict does not depend on them
	Rows    []Row
	Parts   []Part
	Files   []string
	Notes   []string
}

// Row is a line of what the file is.
type Row struct{ Label, Value string }

// Part is a chain: what one office did, or several after one another.
type Part struct {
	Title string // "" for the first
	Acts  []Act
}

// Act is an event in words.
type Act struct {
	Good bool
	At   string
	What string
	Who  string
	Seen string // "" where no server of the directory had seen it
}

// Tell puts the report into words.
func (r Report) Tell(l i18n.Lang) Told {
	t := Told{
		Verdict: i18n.StateWords{Label: l.T("evidence.bad"), Means: l.T("evidence.bad_means"), Tone: i18n.Bad},
		Rows:    r.rows(l),
	}
	switch {
	case r.Good && r.Known && len(r.Doubts) > 0:
		t.Verdict = i18n.StateWords{Label: l.T("evidence.doubtful"), Means: l.T("evidence.doubtful_means"), Tone: i18n.Wait}
	case r.Good && r.Known:
		t.Verdict = i18n.StateWords{Label: l.T("evidence.good"), Means: l.T("evidence.good_means"), Tone: i18n.Good}
	case r.Good:
		t.Verdict = i18n.StateWords{Label: l.T("evidence.alone"), Means: l.T("evidence.alone_means"), Tone: i18n.Wait}
	}
	for _, f := range r.Faults {
		t.Faults = append(t.Faults, r.fault(l, f))
	}
	for _, d := range r.Doubts {
		t.Doubts = append(t.Doubts, r.doubted(l, d))
	}
	for _, e := range r.Events {
		if e.Chain >= len(t.Parts) {
			t.Parts = append(t.Parts, Part{})
			if e.Chain > 0 {
				t.Parts[len(t.Parts)-1].Title = l.T("evidence.part", in(l, e.Office.Name))
			}
		}
		p := &t.Parts[len(t.Parts)-1]
		p.Acts = append(p.Acts, e.tell(l))
	}
	for _, f := range r.Files {
		kind := l.T("evidence.paper")
		if f.Result {
			kind = l.T("evidence.result")
		} else if f.Message {
			kind = l.T("evidence.message_file")
		}
		t.Files = append(t.Files, i18n.Address(f.Name, kind, l.Size(f.Size)))
	}
	for _, n := range r.Notes {
		switch {
		case n.Code == NoteBorrowed:
			t.Dates = append(t.Dates, r.borrowed(l, n))
		case n.Code != NoteUnknown || !r.Good: // else the verdict says it
			t.Notes = append(t.Notes, r.noted(l, n))
		}
	}
	r.tellResults(l, &t)
	return t
}

func (r Report) rows(l i18n.Lang) (out []Row) {
	code := r.Code
	if code == "" {
		code = r.Submission
	}
	add := func(label, value string) {
		if value != "" {
			out = append(out, Row{l.T(label), value})
		}
	}
	add("evidence.dossier", strings.TrimSuffix(code+" · "+in(l, r.Procedure), " · "))
	if r.Code != "" {
		add("evidence.submission", r.Submission)
	}
	add("evidence.applicant", r.Applicant)
	if !r.Filed.IsZero() {
		how := "evidence.filed"
		if r.Received {
			how = "evidence.filed_with"
		}
		add("label.submitted", l.T(how, l.Time(r.Filed), in(l, r.Portal.Name)))
	}
	if r.Status != "" {
		add("evidence.status", r.statusWords(l))
	}
	if r.Maker.Code != "" {
		add("evidence.maker", l.T("evidence.made", in(l, r.Maker.Name), l.Time(r.Made)))
	}
	add("evidence.province", in(l, r.Province))
	add("evidence.fingerprint", r.Fingerprint.String())
	return out
}

func in(l i18n.Lang, t directory.Text) string { return t.In(string(l)) }

func (e Event) tell(l i18n.Lang) Act {
	a := Act{Good: e.Good, At: l.Time(e.At), What: label.Act(l, e.Kind)}
	switch {
	case e.Outcome != 0:
		a.What += ": " + label.Outcome(l, e.Outcome)
	case e.To != nil:
		a.What += ": " + in(l, e.To.Name)
	case e.Entry != "":
		a.What += ": " + e.Entry
	case e.Step.VI != "":
		a.What += ": " + in(l, e.Step)
	}
	who := []string{e.By}
	if e.By != "" {
		who = append(who, l.Role(directory.Role(e.Role)))
	}
	if e.For != "" {
		who = append(who, l.T("evidence.for", e.For))
	}
	a.Who = i18n.Address(append(who, in(l, e.Office.Name))...)
	if !e.Seen.IsZero() {
		a.Seen = l.T("evidence.seen", l.Time(e.Seen))
	}
	return a
}

// event names the event of a finding, the whole dossier if there is none.
func (r Report) event(l i18n.Lang, f Finding) (what, office string) {
	switch {
	case f.Event == submission:
		return l.T("evidence.event", l.T("evidence.handed_in"), l.Time(r.Filed)), in(l, r.Portal.Name)
	case f.Event == making:
		return l.T("evidence.event", l.T("evidence.making"), l.Time(r.Made)), in(l, r.Maker.Name)
	case f.Event < 0 || f.Event >= len(r.Events):
		return l.T("evidence.whole"), in(l, r.Maker.Name)
	}
	e := r.Events[f.Event]
	return l.T("evidence.event", label.Act(l, e.Kind), l.Time(e.At)), in(l, e.Office.Name)
}

func (r Report) fault(l i18n.Lang, f Finding) string {
	what, office := r.event(l, f)
	key := "evidence.bad." + string(f.Code)
	switch f.Code {
	case BadProvince, BadEdition, BadStatement, BadChain:
		return l.T(key)
	case BadEvent, BadOrder, BadRule, BadLog:
		return l.T(key, what)
	case BadKey, BadRevoked:
		return l.T(key, what, office)
	case BadGap, BadEnd:
		return l.N(key, int(f.Count), what)
	}
	return l.T("evidence.bad.other")
}

func (r Report) doubted(l i18n.Lang, d Finding) string {
	what, office := r.event(l, d)
	key := "evidence.doubt." + string(d.Code)
	if d.Code == DoubtPlace {
		return l.T(key, what, office)
	}
	return l.T(key, what, office, l.Time(d.At))
}

func (r Report) borrowed(l i18n.Lang, n Finding) string {
	what, office := r.event(l, n)
	if n.Count > 1 {
		what = l.N("evidence.and_later", int(n.Count-1), what)
	}
	if n.Detail == "" {
		return l.T("evidence.borrowed.province", what, office)
	}
	return l.T("evidence.borrowed.officer", what, office, n.Detail)
}

func (r Report) noted(l i18n.Lang, n Finding) string {
	what, office := r.event(l, n)
	key := "evidence.note." + string(n.Code)
	switch n.Code {
	case NoteUnknown:
		return l.T(key)
	case NoteLater, NoteKeys, NoteEarlier:
		return l.T(key, l.Time(n.At))
	case NoteUnseen:
		return l.N(key, int(n.Count))
	case NoteClock:
		return l.T(key, what, office)
	case NotePart:
		return l.T(key, in(l, n.Office.Name), l.Date(n.At))
	}
	return l.T("evidence.note.other")
}

// TellFile says whether a file of a name, with these bytes, is a paper or result of the dossier. Good is false where
// it is not, or where the evidence is not good itself.
func (r Report) TellFile(l i18n.Lang, name string, d digest.Digest) (words string, good bool) {
	words, good = r.tellFile(l, Plain(name), d)
	if good && len(r.Doubts) > 0 {
		words += " " + l.T("evidence.is_doubtful")
	}
	return words, good
}

func (r Report) tellFile(l i18n.Lang, name string, d digest.Digest) (words string, good bool) {
	f, ok := r.FileOf(d)
	code := r.Code
	if code == "" {
		code = r.Submission
	}
	switch {
	case !ok:
		return l.T("evidence.is_other", name), false
	case !r.Good:
		return l.T("evidence.is_unproven", name), false
	case !f.Amended.IsZero():
		return "“" + name + "”: " + f.Words(l), false
	case f.OnPaper:
		return "“" + name + "”: " + l.T("by_hand.ask_paper"), false
	case f.Message:
		return l.T("evidence.is_message_file", name, code), true
	case f.Result:
		e := r.Events[f.Event]
		return l.T("evidence.is_result", name, code, strings.TrimPrefix(e.By+", ", ", ")+in(l, e.Office.Name),
			l.Date(e.At)), true
	}
	return l.T("evidence.is_paper", name, code), true
}

// TellMissing says that a file which the dossier names is not in the whole dossier that somebody was given.
func TellMissing(l i18n.Lang, f File) string { return l.T("evidence.is_missing", f.Name) }

// Why puts an error of [Read], [Evidence.Check] or directory.ParseFingerprint into words.
func Why(l i18n.Lang, err error) string {
	switch {
	case errors.Is(err, cbor.ErrNewer):
		return l.T("evidence.newer")
	case errors.Is(err, ErrEdition):
		return l.T("evidence.other")
	case errors.Is(err, ErrNoEdition):
		return l.T("evidence.no_keys")
	case errors.Is(err, ErrForeign):
		return l.T("evidence.none")
	case errors.Is(err, ErrShort):
		return l.T("evidence.short")
	case directory.CodeOf(err) == directory.Invalid:
		return l.T("evidence.no_code")
	}
	return l.T("evidence.damaged")
}

// statusWords also serve a report that was read from JSON, or made by an earlier release.
func (r Report) statusWords(l i18n.Lang) string {
	summary := status.Summary{
		Phase: cmp.Or(r.Phase, status.Phase(r.Status)),
		Next:  status.Ref{Code: r.ChangedTo, Note: r.GoesOn},
	}
	if next := label.Continuation(l, summary); next != "" {
		return label.Summary(l, summary).Label + ". " + next
	}
	return label.Summary(l, summary).Label
}
