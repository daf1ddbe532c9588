package evidence

import (
	"slices"
	"strings"
	"testing"
	"time"

	"motcua/crypto/digest"
	"motcua/directory/directorytest"
	"motcua/node/base/i18n"
	"motcua/node/dossier"
)

// seenOn lets the directory see the whole log at a time.
func (w *world) seenOn(at time.Time) *Evidence {
	e := w.evidence()
	head := directorytest.See(w.t, 2, directorytest.Genesis(3), xa, w.head(len(w.log)), at.UnixMilli())
	e.Entries, e.Seen = nil, []Seen{{Head: head, Entries: w.entries(len(w.log), 0, len(w.log))}}
	return e
}

// returnedOn gives the last event another time.
func (w *world) returnedOn(at time.Time) *world {
	w.root, w.log, w.at = w.root[:len(w.root)-1], w.log[:len(w.log)-1], at.Add(-time.Hour)
	s, err := dossier.Replay(w.root)
	w.must(err)
	e, err := dossier.Return(s, w.plan, w.act(xa), dossier.AtDesk, "")
	w.sign(&w.root, e, err)
	return w
}

// alone is evidence of the submission, which the district has signed, and which it gives for itself.
func (w *world) alone() *Evidence {
	sub, _ := dossier.SubmissionOf(w.root[0])
	e := w.evidence()
	e.Chains, e.Entries, e.Seen, e.Submission = nil, nil, nil, &sub
	w.must(e.Sign(identityOf(huyen).Sign, Statement{
		Office: huyen, At: began.Add(time.Minute).UnixMilli(), Submission: sub.ID(),
	}))
	return e
}

// TestWhatIsSignedCanBeDoubtful: a stolen key signs as well as any, and an office can write any date. Who was cut off
// is not called a forger.
func TestWhatIsSignedCanBeDoubtful(t *testing.T) {
	later := func(d time.Duration) int64 { return began.Add(d).Unix() }
	for _, c := range []struct {
		name string
		file func(*world) *Evidence
		want []Finding // code and what it is about
		note Code
	}{
		{"nothing is wrong", func(w *world) *Evidence { return w.seenOn(w.at.Add(time.Hour)) }, nil, NoteLater},
		{"the machine was off over the weekend",
			func(w *world) *Evidence { return w.seenOn(w.at.Add(62 * time.Hour)) }, nil, NoteLater},
		{"the clock was ahead for the last acts", func(w *world) *Evidence { return w.seenOn(w.at.Add(-90 * time.Minute)) },
			[]Finding{{Code: DoubtAhead, Event: 3}, {Code: DoubtAhead, Event: 4}}, NoteLater},
		{"clocks differ by minutes",
			func(w *world) *Evidence { return w.seenOn(w.at.Add(-9 * time.Minute)) }, nil, NoteLater},
		{"the return is dated before the act that it follows", func(w *world) *Evidence {
			return w.returnedOn(w.at.Add(-5 * time.Hour)).seenOn(w.at.Add(6 * time.Hour))
		}, []Finding{{Code: DoubtBack, Event: 4}}, NoteLater},
		{"that act is known to be dated ahead", func(w *world) *Evidence {
			return w.returnedOn(w.at.Add(-90 * time.Minute)).seenOn(w.at)
		}, []Finding{{Code: DoubtAhead, Event: 3}}, NoteLater},
		{"a submission by itself has no witness", (*world).alone, nil, NoteUnseen},
		// and of the part of the district its end, which came by itself
		{"all is seen half a year later", func(w *world) *Evidence { return w.seenOn(w.at.AddDate(0, 6, 0)) },
			[]Finding{{Code: DoubtDate, Event: 0}, {Code: DoubtDate, Event: 1}, {Code: DoubtDate, Event: 2},
				{Code: DoubtDate, Event: 3}, {Code: DoubtDate, Event: 4}, {Code: DoubtDate, Event: 7}}, NoteLater},
		{"the district's key was revoked later, and nobody had seen its part", func(w *world) *Evidence {
			w.nodes[1].Revoked = later(24 * time.Hour)
			return w.evidence()
		}, []Finding{{Code: DoubtKey, Event: 5}, {Code: DoubtKey, Event: 6}, {Code: DoubtKey, Event: 7}}, NoteUnseen},
		{"it had been seen before", func(w *world) *Evidence {
			w.nodes[1].Revoked = later(24 * time.Hour)
			return w.seenOn(began.Add(23 * time.Hour))
		}, nil, NoteLater},
		{"a submission and its file by a key that was revoked later", func(w *world) *Evidence {
			w.nodes[1].Revoked = later(time.Hour)
			return w.alone()
		}, []Finding{{Code: DoubtKey, Event: submission}, {Code: DoubtKey, Event: making}}, NoteUnseen},
		{"the portal's key was revoked before anybody saw the submission", func(w *world) *Evidence {
			w.nodes[1].Revoked = later(24 * time.Hour)
			e := w.evidence()
			e.Seen = nil
			return e
		}, []Finding{{Code: DoubtKey, Event: 5}, {Code: DoubtKey, Event: 6}, {Code: DoubtKey, Event: 7},
			{Code: DoubtKey, Event: submission}}, NoteUnseen},
		{"the ward decides what is the district's", func(w *world) *Evidence { return w.decidedHere() },
			[]Finding{{Code: DoubtPlace, Event: 2}}, NoteLater},
		{"dated before the office had its key", func(w *world) *Evidence {
			w.nodes[1].Enrolled = later(10 * 24 * time.Hour)
			return w.alone()
		}, []Finding{{Code: DoubtEarly, Event: submission}, {Code: DoubtEarly, Event: making}}, NoteUnseen},
		{"a new machine with a slow clock was seen soon", func(w *world) *Evidence {
			w.nodes[0].Enrolled = later(10 * 24 * time.Hour)
			return w.seenOn(began.AddDate(0, 0, 11))
		}, []Finding{{Code: DoubtDate, Event: 7}, {Code: DoubtEarly, Event: making}}, NoteClock},
	} {
		w := newWorld(t).live()
		r, err := w.again(c.file(w)).Check(known())
		w.must(err)
		var got []Finding
		for _, d := range r.Doubts {
			got = append(got, Finding{Code: d.Code, Event: d.Event})
		}
		if !r.Good || !slices.Equal(got, c.want) || !slices.ContainsFunc(r.Notes, func(n Finding) bool {
			return n.Code == c.note
		}) {
			t.Errorf("%s: good %t, doubts %+v, want %+v; notes %+v", c.name, r.Good, got, c.want, r.Notes)
		}
		tone := i18n.Good
		if len(c.want) > 0 {
			tone = i18n.Wait
		}
		for _, l := range i18n.Langs() {
			told := r.Tell(l)
			file, _ := r.TellFile(l, "a.pdf", digest.Of([]byte("%PDF tờ khai")))
			words := strings.Join(append(told.Doubts, told.Notes...), " ") + told.Verdict.Means + file
			if told.Verdict.Tone != tone || len(told.Doubts) != len(c.want) || strings.Contains(words, "⟦") ||
				strings.Contains(words, "%!") ||
				strings.Contains(file, l.T("evidence.is_doubtful")) != (len(c.want) > 0) {
				t.Errorf("%s is told in %s as %q: %s", c.name, l, told.Verdict.Label, words)
			}
		}
	}
}
