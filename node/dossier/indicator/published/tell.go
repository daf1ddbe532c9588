package published

import (
	"errors"
	"fmt"
	"time"

	"motcua/crypto/cbor"
	"motcua/directory"
	"motcua/node/base/i18n"
)

// Told is a result in words, as the command and the page show it.
type Told struct {
	Verdict i18n.StateWords
	Months  []ToldMonth
	Basis   string // what was compared, and what was not
}

// ToldMonth is a [Line] in words.
type ToldMonth struct {
	Line
	Title, Says    string
	Faults, Doubts []string
	Rows           []Row
}

// Row is a fact with its name.
type Row struct{ Label, Value string }

// Name is the month for people: "tháng 12/2026" or "December 2026".
func (m Month) Name(l i18n.Lang) string {
	if l == i18n.EN {
		return fmt.Sprint(time.Month(m%100), " ", int(m/100))
	}
	return fmt.Sprintf("tháng %d/%d", m%100, m/100)
}

// Title is Name at the beginning of a line.
func (m Month) Title(l i18n.Lang) string { return i18n.Upper(m.Name(l)) }

// Tell puts a result into words. Name gives that of an office.
func (r Result) Tell(l i18n.Lang, name func(directory.OfficeCode) string) Told {
	t := Told{Verdict: r.verdictWords(l), Basis: l.T("audit.by." + string(r.Basis))}
	for _, line := range r.Lines {
		t.Months = append(t.Months, line.tell(l, name(line.Office)))
	}
	return t
}

func (r Result) verdictWords(l i18n.Lang) i18n.StateWords {
	tones := map[Verdict]i18n.Tone{Right: i18n.Good, Wrong: i18n.Bad, Doubtful: i18n.Wait, Unknown: i18n.Quiet}
	w := i18n.StateWords{
		Label: l.T("audit.is." + string(r.Verdict)), Means: l.T("audit.means." + string(r.Verdict)), Tone: tones[r.Verdict],
	}
	if r.Verdict == Right {
		w.Label += ": " + l.T("audit.state."+r.State.String())
	}
	return w
}

func (x Line) tell(l i18n.Lang, office string) ToldMonth {
	t := ToldMonth{Line: x, Title: x.Month.Title(l) + ", " + office, Says: l.T("audit.not_in_it")}
	switch {
	case x.Signed.IsZero():
		t.Says = l.T("audit.not_at_hand", l.Day(x.Month.Term().To))
	case x.State != 0:
		t.Says = l.T("audit.counted_as", l.T("audit.state."+x.State.String()))
	}
	for _, f := range x.Findings {
		if f.Sure {
			t.Faults = append(t.Faults, f.words(l))
		} else {
			t.Doubts = append(t.Doubts, f.words(l))
		}
	}
	add := func(key string, at time.Time) {
		if !at.IsZero() {
			t.Rows = append(t.Rows, Row{l.T(key), l.Time(at)})
		}
	}
	add("audit.accepted", x.Accepted)
	add("audit.due", x.Due)
	for i, key := range []string{"audit.waited", "audit.outage", "audit.reopened", "audit.route", "audit.case"} {
		if x.Moves&(1<<i) != 0 {
			t.Rows = append(t.Rows, Row{l.T("audit.moved"), l.T(key)})
		}
	}
	if x.Unsigned {
		add("audit.settled_unsigned", x.Settled)
	} else {
		add("audit.settled", x.Settled)
	}
	add("audit.signed", x.Signed)
	if x.Versions > 1 {
		t.Rows = append(t.Rows, Row{l.T("audit.versions"), l.Number(int64(x.Versions))})
	}
	return t
}

func (f Finding) words(l i18n.Lang) string {
	key := "audit.flaw." + string(f.Flaw)
	if f.Signed.IsZero() && f.Counted.IsZero() {
		return l.T(key)
	}
	when := func(t time.Time) string {
		if t.IsZero() {
			return l.T("audit.no_date")
		}
		return l.Time(t)
	}
	return l.T(key, when(f.Signed), when(f.Counted))
}

// Rows puts the figures into words.
func (f Figures) Rows(l i18n.Lang) (out []Row) {
	for _, c := range f.Columns() {
		out = append(out, Row{l.T("audit.figure." + c.Name), c.Words(l)})
	}
	return out
}

// Words is the number, or says that it is withheld.
func (c Column) Words(l i18n.Lang) string {
	if c.Withheld {
		return l.T("audit.withheld")
	}
	return l.Number(int64(c.N))
}

// Why says an error of this package to people; "" for any other.
func Why(l i18n.Lang, err error) string {
	for _, x := range []struct {
		reason error
		key    string
	}{
		{cbor.ErrNewer, "audit.newer"}, {ErrSums, "audit.sums"}, {ErrForged, "audit.forged"},
		{ErrDamaged, "audit.damaged"}, {ErrNoReceipt, "audit.no_receipt"}, {ErrNoKey, "audit.no_key"},
		{ErrNoDossier, "audit.no_dossier"},
	} {
		if errors.Is(err, x.reason) {
			return l.T(x.key)
		}
	}
	return ""
}

// Earlier says what a version said that another has replaced.
func (f Figures) Earlier(l i18n.Lang, signed time.Time) string {
	words := func(name string) string { return f.Column(name).Words(l) }
	return l.T("audit.earlier", l.Time(signed), words("received"), words("on_time"), words("late"), words("overdue"))
}
