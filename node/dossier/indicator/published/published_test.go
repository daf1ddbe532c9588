package published

import (
	"bytes"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/document/signedqr"
	"motcua/node/dossier"
)

const (
	office   = directory.OfficeCode("H32.22327")
	december = Month(202612)
)

var (
	signedAt = time.Date(2026, 12, 15, 7, 0, 0, 0, directory.Zone)
	key      = of(signed.NewKey(bytes.Repeat([]byte{7}, signed.SeedSize)))
)

func of[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func keyOf(string, int64, digest.Digest) (*signed.PublicKey, error) { return key.Public(), nil }

func at(month time.Month, day int) uint32 {
	return uint32(time.Date(2026, month, day, 9, 0, 0, 0, directory.Zone).Unix())
}

// draft has a dossier of 25 November for each state.
func draft(states ...Pile) Draft {
	d := Draft{Office: office, Month: december, At: signedAt}
	for i, state := range states {
		e := map[Pile]Entry{
			OnTime: {Due: at(12, 9), Settled: at(12, 8)}, Late: {Due: at(12, 9), Settled: at(12, 10)},
			InTime: {Due: at(12, 20), Settled: Never}, Overdue: {Due: at(12, 9), Settled: Never},
		}[state]
		e.Accepted, e.Online = at(11, 25), i%3 == 0
		code := dossier.NewCode(office, "2026-11-25", uint32(i+1))
		d.Dossiers = append(d.Dossiers, Dossier{code, KeyOf(digest.Digest{byte(i), byte(i >> 8), byte(i >> 16)}), e})
		d.Codes = []Run{{"2026-11-25", uint32(i + 1), Counted}}
	}
	return d
}

func usual() Draft {
	return draft(Late, OnTime, OnTime, OnTime, OnTime, OnTime, InTime, InTime, InTime, InTime, Overdue)
}

func opened(d Draft) *Book { return of(of(Read(of(of(d.Sign(key)).Encode()))).Open(keyOf)) }

func check(c Claim, b *Book) Result {
	book := func(directory.OfficeCode, Month) (*Book, error) { return b, nil }
	find := func(directory.OfficeCode) (directory.Office, bool) { return directory.Office{}, false }
	return of(c.Check(Shelf{Book: book, Office: find, First: december, Last: december}))
}

func holderOf(d Dossier) Claim { return of(FromRef(of(dossier.ParseCode(d.Code)), d.Key.String())) }

// TestTheManualsExample: the page for those who write a checker has these very bytes.
func TestTheManualsExample(t *testing.T) {
	manual := string(of(os.ReadFile("../../../../deploy/manual/reference/month-file.md")))
	d := usual()
	b, x := opened(d), d.Dossiers[0]
	secret := x.Key.secret(b.Statement, x.Code)
	_, entry := b.list.find(secret.state, Late, Late)
	for _, want := range []string{
		x.Key.String(), fmt.Sprintf("motcua entry v1 %s 2026-12 %d %s", office, b.At, x.Code), hex.EncodeToString(entry),
		hex.EncodeToString(secret.channel), fmt.Sprint(x.Accepted), fmt.Sprint(x.Due), fmt.Sprint(x.Settled),
	} {
		if !strings.Contains(manual, "`"+want+"`") {
			t.Errorf("the manual lacks %s", want)
		}
	}
	// The statement has the digest of the list, so this holds the whole format.
	if got := b.ID.String(); got != "fb7861cb2892a23ca80a16746c1354742c42e9eae1f04f37cc5d218a56281f71" {
		t.Errorf("the format has changed: the statement's id is %s", got)
	}
}

// TestNoSmallGroupIsDivided: in the figures, in the piles, or in a total. Each holder finds the entry all the same.
func TestNoSmallGroupIsDivided(t *testing.T) {
	r := rand.New(rand.NewPCG(3, 4))
	large := opened(usual()).Figures
	for range 150 {
		var states []Pile
		for range r.IntN(14) {
			states = append(states, []Pile{OnTime, Late, InTime, Overdue}[r.IntN(4)])
		}
		d, rated, sizes := draft(states...), r.IntN(8), map[Pile]int{}
		d.Stated = Stated{Rated: rated, Satisfied: rated / 2}
		carried := r.IntN(len(states) + 1)
		for i := range d.Dossiers[:carried] {
			d.Dossiers[i].Accepted, d.Codes = at(11, 2), nil
		}
		for _, s := range states {
			sizes[s.group()]++
		}
		sizes[Received] = len(states) - carried
		b := opened(d)
		total := large.Plus(b.Figures)
		for _, p := range []Pile{OnTime, Late, InTime, Overdue, Online, Counter} {
			c, hidden := b.Figures.Column(p.String()), small(sizes[p.group()]) || small(len(states))
			if c.Withheld != hidden || hidden && (len(b.list.Piles[p]) > 0 || total.Column(c.Name) != large.Column(c.Name)) {
				t.Fatalf("%v, %d carried: %s is %+v, and in the total %+v", states, carried, p, c, total.Column(c.Name))
			}
		}
		if c := b.Figures.Column("satisfied"); c.Withheld != (rated < MinGroup || small(len(states))) {
			t.Fatalf("%d ratings of %d dossiers: %+v", rated, len(states), c)
		}
		for i, x := range d.Dossiers {
			if got := check(holderOf(x), b); got.Verdict != Right || got.State != states[i] {
				t.Fatalf("%v: dossier %d is %+v", states, i, got)
			}
		}
	}
}

// TestAFileNamesNobody: no code or key is in it, a withheld month has always one size, and versions share no tag.
func TestAFileNamesNobody(t *testing.T) {
	one, four := opened(draft(Late)), opened(draft(OnTime, OnTime, InTime, Overdue))
	if len(one.file.List) != len(four.file.List) || one.Figures != four.Figures ||
		strings.ContainsAny(string(of(json.Marshal(one.Figures))), "0123456789") {
		t.Errorf("withheld months differ: %+v %+v", one.Figures, four.Figures)
	}
	d := usual()
	first := opened(d)
	d.At = d.At.Add(time.Millisecond)
	for _, x := range d.Dossiers {
		secret := x.Key.secret(first.Statement, x.Code)
		for _, part := range [][]byte{[]byte(x.Code), x.Key[:], secret.state, secret.channel} {
			if bytes.Contains(opened(d).file.List, part) {
				t.Errorf("the list has %x", part)
			}
		}
	}
}

// TestSignedLiesAreRefused: the office has signed each of these.
func TestSignedLiesAreRefused(t *testing.T) {
	entry := Late.width()
	for name, lie := range map[string]func(*Figures, *List){
		"a sum":                   func(f *Figures, _ *List) { f.Late, f.OnTime = 0, 6 },
		"no sum at all":           func(f *Figures, _ *List) { f.OnTime++ },
		"more content than rated": func(f *Figures, _ *List) { f.Stated = Stated{Rated: 5, Satisfied: 6} },
		"a negative number":       func(f *Figures, _ *List) { f.Stated = Stated{Decided: 5, TookMinutes: -1} },
		"a large group withheld": func(f *Figures, l *List) {
			l.Piles[Settled] = l.Piles[OnTime]
			delete(l.Piles, OnTime)
			*f = l.figures()
		},
		"an entry twice": func(f *Figures, l *List) { l.Piles[Late] = l.Piles[OnTime][:entry] },
		"an entry without a channel": func(f *Figures, l *List) {
			l.Piles[Late] = slices.Concat(make([]byte, entry), l.Piles[Late])
			*f = l.figures()
		},
		"more codes than dossiers": func(f *Figures, l *List) { l.Codes[0].Count++; *f = l.figures() },
		"codes of another month":   func(_ *Figures, l *List) { l.Codes[0].Day = "2026-12-15" },
		"half an entry":            func(_ *Figures, l *List) { l.Piles[Late] = append(l.Piles[Late], 0) },
	} {
		b := opened(usual())
		lie(&b.Figures, &b.list)
		if _, err := of(sign(key, b.Statement, b.list)).Open(keyOf); !errors.Is(err, ErrSums) {
			t.Errorf("%s: %v", name, err)
		}
	}
}

// TestALateEntryAmongThoseOnTime: the sums hold, and the holder sees it.
func TestALateEntryAmongThoseOnTime(t *testing.T) {
	d := usual()
	b := opened(d)
	entries := slices.Collect(slices.Chunk(slices.Concat(b.list.Piles[OnTime], b.list.Piles[Late]), Late.width()))
	slices.SortFunc(entries, bytes.Compare)
	b.list.Piles[OnTime] = bytes.Join(entries, nil)
	delete(b.list.Piles, Late)
	b.Figures = b.list.figures()
	r := check(holderOf(d.Dossiers[0]), of(of(sign(key, b.Statement, b.list)).Open(keyOf)))
	if r.Verdict != Wrong || r.State != OnTime || r.Lines[0].Findings[0].Flaw != WrongPile {
		t.Errorf("%+v", r)
	}
}

// TestOnlyTheOfficesOwnReceiptAccusesIt: another office, or a thief of its key, could have made one up.
func TestOnlyTheOfficesOwnReceiptAccusesIt(t *testing.T) {
	claim := signedqr.Claim{Kind: "receipt", Code: "H32.22327-261125-0099", Ref: Key{1}.String(), At: timeOf(at(11, 25))}
	for want, r := range map[Verdict][]signedqr.Report{
		Wrong:    {{Verdict: signedqr.Genuine, Office: office}, {Verdict: signedqr.Resaved, Office: office}},
		Doubtful: {{Verdict: signedqr.Genuine, Office: "H32.568"}, {Verdict: signedqr.LostKey, Office: office}},
	} {
		for _, r := range r {
			r.Claim = &claim
			if got := check(of(FromReceipt(r)), opened(usual())); got.Verdict != want {
				t.Errorf("%s of %s: %+v", r.Verdict, r.Office, got)
			}
		}
	}
	other, old := claim, claim
	other.Kind, old.Ref = "extend", ""
	for _, x := range []struct {
		r    signedqr.Report
		want error
	}{
		{signedqr.Report{Verdict: signedqr.Altered, Claim: &claim}, ErrNoReceipt},
		{signedqr.Report{Verdict: signedqr.Genuine, Claim: &other}, ErrNoReceipt},
		{signedqr.Report{Verdict: signedqr.Genuine, Claim: &old}, ErrNoKey},
	} {
		if _, err := FromReceipt(x.r); !errors.Is(err, x.want) {
			t.Errorf("%+v: %v", x.r, err)
		}
	}
}

// TestOldKeysDoNotAccuseAnOfficeThatHasClosedSince: evidence brings the keys of the day on which it was made.
func TestOldKeysDoNotAccuseAnOfficeThatHasClosedSince(t *testing.T) {
	handed, hidden, early := usual(), usual(), draft(Late)
	last := len(handed.Dossiers) - 1
	holder := holderOf(handed.Dossiers[last])
	handed.Dossiers = handed.Dossiers[:last]
	handed.Codes = []Run{{"2026-11-25", 10, Counted}, {"2026-11-25", 1, Elsewhere}}
	hidden.Dossiers, hidden.Codes = hidden.Dossiers[:last], handed.Codes[:1]
	early.At = signedAt.AddDate(0, 0, -1)
	before := signedAt.AddDate(0, 0, -7)
	for i, x := range []struct {
		d    Draft
		keys time.Time
		want Verdict
	}{{handed, before, Doubtful}, {early, before, Doubtful}, {handed, signedAt, Wrong}, {hidden, before, Wrong}} {
		book := func(directory.OfficeCode, Month) (*Book, error) { return opened(x.d), nil }
		open := func(directory.OfficeCode) (directory.Office, bool) { return directory.Office{}, true }
		if got := of(holder.Check(Shelf{book, open, december, december, x.keys})); got.Verdict != x.want {
			t.Errorf("case %d: %+v", i, got)
		}
	}
}

// TestOnlyAClosedOfficeMayCutAMonthShort: one that closes later had no reason to.
func TestOnlyAClosedOfficeMayCutAMonthShort(t *testing.T) {
	early := Statement{Month: december, At: signedAt.AddDate(0, 0, -1).UnixMilli()}
	whole := Statement{Month: december, At: signedAt.UnixMilli()}
	for lastDay, want := range map[directory.Date]bool{"": true, "2026-12-14": true, "2026-12-13": false} {
		var o directory.Office
		if o.Valid.To = lastDay; early.CutShort(o) != want || whole.CutShort(o) {
			t.Errorf("last day %q: early %v, whole %v", lastDay, early.CutShort(o), whole.CutShort(o))
		}
	}
}

// TestVersionsMergeInAnyOrder, and the first stays when there are too many.
func TestVersionsMergeInAnyOrder(t *testing.T) {
	var all []*Book
	for i := range MaxVersions + 3 {
		d := usual()
		d.At = d.At.Add(time.Duration(i) * time.Hour)
		all = append(all, opened(d))
	}
	up, down := all[0], all[len(all)-1]
	for i := range all {
		up, down = up.Merge(all[i]), down.Merge(all[len(all)-1-i])
	}
	b := of(up.File().Open(keyOf))
	if !bytes.Equal(of(up.File().Encode()), of(down.File().Encode())) || len(b.Versions()) != MaxVersions ||
		b.Earlier[0].ID != all[0].ID || b.ID != all[len(all)-1].ID {
		t.Errorf("%d versions, from %v to %v", len(b.Versions()), b.Earlier[0].Signed(), b.Signed())
	}
}

// TestAFileHasRoomForAllVersions: else an office could fill one so that a portal cannot read what it has merged.
func TestAFileHasRoomForAllVersions(t *testing.T) {
	f := of(usual().Sign(key))
	f.List = make([]byte, MaxSize-2*len(of(f.Encode())))
	if _, err := Read(of(f.Encode())); !errors.Is(err, ErrDamaged) {
		t.Errorf("a list that fills the file: %v", err)
	}
}

// TestAChangedFileIsRefused, wherever it is changed or cut.
func TestAChangedFileIsRefused(t *testing.T) {
	file := of(of(usual().Sign(key)).Encode())
	for i := 0; i < len(file); i += 7 {
		changed := slices.Clone(file)
		changed[i] ^= 1
		for _, b := range [][]byte{changed, file[:i]} {
			f, err := Read(b)
			if err == nil {
				_, err = f.Open(keyOf)
			}
			if err == nil || Why(i18n.EN, err) == "" && !errors.Is(err, ErrForeign) {
				t.Fatalf("byte %d: %v", i, err)
			}
		}
	}
	if _, err := Read(bytes.Replace(file, []byte("month 1"), []byte("month 2"), 1)); !errors.Is(err, cbor.ErrNewer) {
		t.Errorf("a later format: %v", err)
	}
}

// TestEverythingHasWords in both languages.
func TestEverythingHasWords(t *testing.T) {
	line := Line{Month: december, Signed: signedAt, Moves: 15}
	for _, f := range []Flaw{LeftOut, HandedOver, WrongPile, WrongChannel, CountedTwice, KeptOpen} {
		line.Findings = append(line.Findings, Finding{Flaw: f})
	}
	for _, f := range []Flaw{AcceptedLater, AcceptedSooner, DueLater, SettledSooner} {
		line.Findings = append(line.Findings, Finding{Flaw: f, Signed: signedAt})
	}
	for _, l := range i18n.Langs() {
		words := fmt.Sprint(Figures{}.Rows(l), Figures{}.Earlier(l, signedAt))
		for i, v := range []Verdict{Right, Wrong, Doubtful, Unknown} {
			line.State = []Pile{OnTime, Late, InTime, Overdue}[i]
			r := Result{Verdict: v, Basis: []Basis{ByKey, ByReceipt, ByEvidence}[i%3], State: line.State, Lines: []Line{line}}
			words += fmt.Sprint(r.Tell(l, func(directory.OfficeCode) string { return "" }))
		}
		if strings.Contains(words, "⟦") || strings.Contains(words, "%!") {
			t.Error(words)
		}
	}
}

func FuzzRead(f *testing.F) {
	f.Add(of(of(usual().Sign(key)).Encode()))
	f.Fuzz(func(t *testing.T, b []byte) {
		if file, err := Read(b); err == nil {
			file.Open(keyOf)
		}
	})
}

// FuzzSigned: an office may sign anything. What opens can be checked, told and added up.
func FuzzSigned(f *testing.F) {
	for _, d := range []Draft{usual(), draft(Late), draft()} {
		file := of(d.Sign(key))
		f.Add(file.Versions[0].Body, file.List)
	}
	holder := holderOf(usual().Dossiers[0])
	f.Fuzz(func(t *testing.T, body, list []byte) {
		var s Statement
		if cbor.Unmarshal(body, &s) == nil {
			s.List = digest.Of(list)
			body = of(cbor.Marshal(s))
		}
		r, err := signed.SignOne(key, Label, body)
		if err != nil {
			return
		}
		b, err := File{[]signed.Record{r}, list}.Open(keyOf)
		if err != nil {
			return
		}
		check(holder, b).Tell(i18n.VI, func(directory.OfficeCode) string { return "" })
		if f := b.Figures; f.Carried+f.Received != f.Settled+f.Open || !json.Valid(of(json.Marshal(f))) {
			t.Errorf("%+v", f)
		}
	})
}

func FuzzNames(f *testing.F) {
	f.Add("2026-12")
	f.Add("AEAAAAAAAAAAAAAA")
	f.Fuzz(func(t *testing.T, s string) {
		if m, ok := ParseMonth(s); ok && (m.String() != s || MonthOf(m.Term().From) != m || MonthOf(m.Term().To) != m) {
			t.Errorf("%q is month %s", s, m)
		}
		if k, ok := ParseKey(s); ok {
			if again, _ := ParseKey(k.String()); again != k {
				t.Errorf("%q is key %s", s, k)
			}
		}
	})
}

// BenchmarkOpen reads the month of a large ward, as each check at a portal does.
func BenchmarkOpen(b *testing.B) {
	file := of(of(draft(slices.Repeat([]Pile{OnTime}, 6000)...).Sign(key)).Encode())
	for b.Loop() {
		of(of(Read(file)).Open(keyOf))
	}
	b.ReportMetric(float64(len(file)), "bytes")
}
