package state_test

import (
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/command"
	"motcua/directory/directorytest"
	"motcua/directory/edition"
	"motcua/directory/release"
	"motcua/directory/replica"
	"motcua/directory/state"
)

const secondsADay = 24 * 60 * 60

func (s *tables) today() directory.Date { return directory.DateOf(time.Unix(s.at, 0)) }

// nextEdition cuts an edition, and returns it signed; nil if nothing has changed.
func (s *tables) nextEdition() []byte {
	s.t.Helper()
	last, changed, err := state.Due(s)
	s.check(err)
	if !changed {
		return nil
	}

	s.fine(&command.CutEdition{Number: last.Number + 1})
	head, _, err := state.Due(s)
	s.check(err)
	for _, m := range []byte{1, 2} {
		signature, err := edition.Sign(directorytest.Identity(10*m).Sign, head.Number, head.Digest)
		s.check(err)
		s.fine(&command.CosignEdition{Number: head.Number, Member: directorytest.Member(m).Name, Record: signature})
	}

	signed, _, err := state.SignedEdition(s, head.Number)
	s.check(err)
	b, err := signed.Encode()
	s.check(err)
	return b
}

func (s *tables) check(err error) {
	s.t.Helper()
	if err != nil {
		s.t.Fatal(err)
	}
}

func (s *tables) retireAll() {
	s.t.Helper()
	for {
		due, err := state.RetiringDue(s, s.today())
		s.check(err)
		if !due {
			return
		}
		s.fine(&command.Retire{})
	}
}

func (s *tables) newReplica() *replica.Replica {
	r, err := replica.Open(s.t.TempDir(), directorytest.Genesis(3))
	s.check(err)
	return r
}

// connect lets a replica fetch retired rows from the tables.
func (s *tables) connect(r *replica.Replica) {
	r.FetchWith(func(id digest.Digest) {
		b, err := state.RetiredBytes(s, id)
		s.check(err)
		_, err = r.AddRetired(b)
		s.check(err)
	})
}

var drawnCodes = []string{"1.000001", "1.000001.H32", "1.000002"}

// drawChange draws a version, a withdrawal or a dated table, for a day that may be past or to come.
func drawChange(random *rand.Rand, today directory.Date, newest map[string]uint32) command.Command {
	code, from := drawnCodes[random.IntN(len(drawnCodes))], today.AddDays(random.IntN(120)-40)
	switch kind := random.IntN(10); {
	case kind < 2:
		body := fmt.Appendf(nil, `{"n":%d}`, random.Int())
		from = from[:len("2027-01-")] + "01" // so that some are published again
		return &command.Publish{Annexes: []directory.Annex{{Name: "cases", From: from, Body: body}}}
	case kind < 3 && newest[code] > 0:
		return &command.Withdraw{
			Withdrawals: []directory.Withdrawal{{Code: code, Version: newest[code], From: from, Decision: "QĐ"}},
			Publication: command.Part{
				ID: command.RequestID{byte(random.Int()), byte(random.Int()), byte(random.Int())}, Part: 1, Parts: 1,
				Terms: directory.Terms{Author: "An", Decision: "QĐ"},
			},
		}
	}

	newest[code]++
	p := procedure()
	p.Code, p.Version, p.Valid.From = code, newest[code], from
	if random.IntN(4) == 0 {
		p.Valid.To = from.AddDays(random.IntN(200))
	}
	return &command.Publish{Procedures: []directory.Procedure{p}}
}

// answersOf is all that a replica says of the drawn procedures and table, for any version and many days.
func answersOf(r *replica.Replica, first, last directory.Date) map[string]any {
	all := map[string]any{}
	note := func(question string, answer any, ok bool) {
		if ok {
			all[question] = answer
		}
	}

	for _, code := range drawnCodes {
		for version := range uint32(40) {
			p, ok := r.Procedure(code, version)
			note(fmt.Sprint(code, " version ", version), p, ok)
		}
		w, ok := r.Withdrawal(code)
		note(code+" withdrawal", w, ok)
	}
	for day := first; day <= last; day = day.AddDays(5) {
		for _, code := range drawnCodes {
			p, ok := r.Current(code, day)
			note(fmt.Sprint(code, " on ", day), p, ok)
			p, _, ok = r.Last(code, day)
			note(fmt.Sprint(code, " last by ", day), p, ok)
		}
		table, ok := r.Annex("cases", day)
		note(fmt.Sprint("cases on ", day), table, ok)
		note(fmt.Sprint("all on ", day), r.Procedures(day), true)
	}
	return all
}

// TestRetiringChangesNoAnswer plays the same publications in a province that retires and in one that does not. A node
// that has had every edition needs no connection for the same answers, and a late one gets them by fetching.
func TestRetiringChangesNoAnswer(t *testing.T) {
	for seed := range uint64(6) {
		random, newest := rand.New(rand.NewPCG(seed, 98)), map[string]uint32{}
		plain, retiring := founded(t), founded(t)
		want, offline, late := plain.newReplica(), retiring.newReplica(), retiring.newReplica()
		first := plain.today().AddDays(-60)

		var last []byte
		publish := func() {
			if b := retiring.nextEdition(); b != nil {
				retiring.check(offline.Install(b))
				last = b
			}
		}
		for range 36 {
			change := drawChange(random, plain.today(), newest)
			if a, b := plain.apply(change).Failure, retiring.apply(change).Failure; !reflect.DeepEqual(a, b) {
				t.Fatalf("seed %d: %s fails with %v, and without retiring with %v", seed, change.Kind(), b, a)
			}
			publish()
			retiring.retireAll()
			publish()

			plain.at += random.Int64N(90) * secondsADay
			retiring.at = plain.at
		}

		plain.check(want.Install(plain.nextEdition()))
		retiring.check(late.Install(last))
		retiring.connect(late)
		if !late.HasRetired() {
			t.Fatalf("seed %d: nothing has retired", seed)
		}
		wanted := answersOf(want, first, plain.today().AddDays(400))
		for name, r := range map[string]*replica.Replica{"offline": offline, "late": late} {
			compareAnswers(t, fmt.Sprint("seed ", seed, ", ", name), answersOf(r, first, plain.today().AddDays(400)), wanted)
		}

		before, errBefore := state.CatalogueOf(plain)
		after, errAfter := state.CatalogueOf(retiring)
		if errBefore != nil || errAfter != nil || !reflect.DeepEqual(before, after) {
			t.Errorf("seed %d: editors get another history: %v, %v", seed, errBefore, errAfter)
		}
	}
}

func compareAnswers(t *testing.T, who string, got, want map[string]any) {
	t.Helper()
	if len(got) != len(want) {
		t.Errorf("%s: answers = %d, want %d", who, len(got), len(want))
	}
	for question, answer := range want {
		if !reflect.DeepEqual(got[question], answer) {
			t.Fatalf("%s: %s = %+v, want %+v", who, question, got[question], answer)
		}
	}
}

// corrected publishes the next version of the one procedure, from today.
func (s *tables) corrected(version uint32, change func(*directory.Procedure)) directory.Procedure {
	p := procedure()
	p.Version, p.Valid.From = version, s.today()
	if change != nil {
		change(&p)
	}
	s.fine(&command.Publish{Procedures: []directory.Procedure{p}})
	s.retireAll()
	return p
}

func TestARetiredVersionStaysPublished(t *testing.T) {
	s := founded(t)
	s.corrected(2, nil)

	again := value[state.Published](t, s.fine(publication()))
	if again.Changed != 0 {
		t.Errorf("the same version again changes %d rows, want 0", again.Changed)
	}
	other := procedure()
	other.Name = text("Khác")
	s.fails(directory.Conflict, &command.Publish{Procedures: []directory.Procedure{other}})
}

func TestEditorsAreSparedOldVersionsThatNothingNames(t *testing.T) {
	s := founded(t)
	s.corrected(2, func(p *directory.Procedure) { p.Fees = []directory.Fee{{Name: text("Lệ phí cũ"), Amount: 8000}} })
	for version := uint32(3); version <= 6; version++ {
		s.at += 100 * secondsADay
		s.corrected(version, nil)
	}

	c, err := state.CatalogueSince(s, s.today().AddDays(-90))
	s.check(err)
	var got []uint32
	for _, p := range c.Procedures {
		got = append(got, p.Version)
	}
	if want := []uint32{2, 5, 6}; !slices.Equal(got, want) {
		t.Errorf("versions = %v, want %v: the last with a fee, the one replaced lately, the one in force", got, want)
	}
}

func TestAnEditOfAPastDayIsMergedIntoItsRetiredTable(t *testing.T) {
	s := founded(t)
	s.fine(&command.SetLevel{Level: command.Level})
	old := directory.Annex{Name: "cases", From: s.today().AddDays(-20), Body: []byte(`{"a":1,"b":2}`)}
	present := directory.Annex{Name: "cases", From: s.today().AddDays(-5), Body: []byte(`{"a":1,"b":3}`)}
	s.fine(&command.Publish{Annexes: []directory.Annex{old, present}})
	s.retireAll()

	edited := directory.Annex{Name: "cases", From: s.today().AddDays(-10), Body: []byte(`{"a":9,"b":1}`)}
	edit, _ := directory.EditOf([]byte(`{"a":1,"b":1}`), edited)
	s.fine(&command.Publish{Annexes: []directory.Annex{edited}, Edits: []directory.AnnexEdit{edit}})

	c, err := state.CatalogueOf(s)
	s.check(err)
	got, _ := directory.AnnexOn(c.Annexes, "cases", edited.From)
	if want := `{"a":9,"b":2}`; string(got.Body) != want {
		t.Errorf("table = %s, want %s", got.Body, want)
	}
}

// TestAFullProvinceRetiresItsWayOut begins with the tables that release 0.5 leaves after years of corrections.
func TestAFullProvinceRetiresItsWayOut(t *testing.T) {
	s := enrolled(t)
	s.fine(&command.SetLevel{Level: 9})
	version := func(n uint32) *command.Publish {
		p := procedure()
		p.Code, p.Version = fmt.Sprintf("1.%06d", n%300), n
		p.Form = []byte(`{"title":"` + strings.Repeat("x", 20_000) + `"}`)
		return &command.Publish{Procedures: []directory.Procedure{p}}
	}
	n := uint32(1)
	for s.apply(version(n)).Failure == nil {
		n++
	}
	node := s.newReplica()
	s.check(node.Install(s.nextEdition()))

	body := fmt.Appendf(nil, "%q", strings.Repeat("x", 30_000))
	offer := &command.Publish{Annexes: []directory.Annex{{Name: release.Annex, Body: body}}}
	s.fails(directory.Exhausted, offer)
	s.fine(&command.SetLevel{Level: command.LevelRetire})
	s.fine(offer) // the nodes are upgraded before anything retires
	s.retireAll()
	s.fine(version(n))
	b := s.nextEdition()
	s.check(node.Install(b))

	if len(b) > edition.MaxBody/2 {
		t.Errorf("the edition has %d bytes, want at most half of %d", len(b), edition.MaxBody)
	}
	if _, ok := node.Procedure("1.000001", 1); !ok {
		t.Error("a node without a connection has lost the first version")
	}
}
