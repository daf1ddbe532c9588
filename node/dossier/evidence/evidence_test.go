package evidence

import (
	"bytes"
	"encoding/binary"
	"errors"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/crypto/golden"
	"motcua/crypto/signed"
	"motcua/crypto/testenv"
	"motcua/directory"
	"motcua/directory/directorytest"
	"motcua/node/base/i18n"
	"motcua/node/dossier"
)

func TestHonestEvidenceIsGood(t *testing.T) {
	w := newWorld(t).live()
	r, err := w.again(w.evidence()).Check(known())
	w.must(err)
	if !r.Good || !r.Known || r.Code != "H32.22327-261125-0001" || r.Applicant != "Nguyễn Thị Ánh" ||
		r.Status != dossier.StatusReturned || len(r.Events) != 8 {
		t.Fatalf("%+v", r)
	}
	for i, e := range r.Events { // the first three were seen; what came later, and the district's, not yet
		if seen := i < 3; !e.Good || seen != e.Seen.Equal(seenAt) {
			t.Errorf("event %d: %+v", i, e)
		}
	}
	if f, ok := r.FileOf(digest.Of(result)); !ok || !f.Result || r.Events[f.Event].Office.Code != huyen {
		t.Errorf("the result: %+v %t", f, ok)
	}
	r, err = w.evidence().Check(Known{})
	w.must(err)
	if !r.Good || r.Known || r.Notes[0].Code != NoteUnknown {
		t.Errorf("without a fingerprint: %+v", r)
	}
}

// forgeries are what somebody might do to evidence, with the fault that must be found. All are encoded anew, so that
// the file itself is whole.
var forgeries = []struct {
	name string
	code Code
	do   func(*world, *Evidence)
}{
	{"a word is changed", BadEvent, func(_ *world, e *Evidence) {
		r := &e.Chains[0][1]
		r.Body = bytes.Replace(r.Body, []byte("đủ giấy tờ"), []byte("đủ giấy bờ"), 1)
	}},
	{"a word is changed, and signed by a stranger", BadKey, func(w *world, e *Evidence) {
		e.Chains[0][1] = resigned(w, 1, directorytest.Identity(200).Sign)
	}},
	{"an office signs for another", BadKey, func(w *world, e *Evidence) {
		e.Chains[0][1] = resigned(w, 1, identityOf(huyen).Sign)
	}},
	{"an event in the middle is left out", BadGap, func(_ *world, e *Evidence) {
		e.Chains[0] = slices.Delete(e.Chains[0], 1, 2)
	}},
	{"an event takes the place of another", BadOrder, func(w *world, e *Evidence) {
		e.Chains[0][1] = resigned(w, 1, identityOf(xa).Sign)
	}},
	{"the end is cut off", BadEnd, func(_ *world, e *Evidence) { e.Chains[0] = e.Chains[0][:3] }},
	{"the end is cut off, and the statement fits", BadStatement, func(w *world, e *Evidence) {
		e.Chains[0] = e.Chains[0][:3]
		w.must(e.Sign(identityOf(huyen).Sign, Statement{Office: xa, At: w.at.UnixMilli()}))
	}},
	{"a part is left out", BadChain, func(_ *world, e *Evidence) { e.Chains = e.Chains[:1] }},
	{"the chains change places", BadChain, func(_ *world, e *Evidence) { slices.Reverse(e.Chains) }},
	{"a part is there twice", BadChain, func(_ *world, e *Evidence) { e.Chains = append(e.Chains, e.Chains[1]) }},
	{"an event is there twice, once by itself", BadGap, func(w *world, e *Evidence) {
		*e = *w.seenOn(w.at)
		e.Chains = append(e.Chains, e.Chains[0][3:4])
	}},
	{"the ward does the part of the district", BadChain, func(w *world, e *Evidence) {
		*e = *newWorld(w.t).live().usurped()
	}},
	{"too few servers signed the edition", BadEdition, func(w *world, e *Evidence) {
		e.Edition = w.minority()
	}},
	{"it is another province's", BadProvince, func(_ *world, e *Evidence) { e.Charter.Created++ }},
	{"the log has no such place", BadLog, func(_ *world, e *Evidence) { e.Entries[0].Place.Index++ }},
	{"the log that was seen has no such place", BadLog, func(_ *world, e *Evidence) {
		e.Seen[0].Entries[1].Event = e.Entries[0].Event
	}},
	{"the log was seen earlier", BadLog, func(w *world, e *Evidence) {
		s, err := directory.ReadSeen(e.Seen[0].Head)
		w.must(err)
		s.At -= 1000
		e.Seen[0].Head.Body, err = cbor.Marshal(s)
		w.must(err)
	}},
}

// resigned is an event of xa with another note, signed by a key.
func resigned(w *world, i int, key *signed.Key) signed.Record {
	e := w.root[i].Event
	b, err := cbor.Marshal(dossier.StepDone{Step: "check", Note: "khác"})
	w.must(err)
	e.Body = b
	s, err := dossier.Sign(key, e)
	w.must(err)
	return s.Record
}

// minority is an edition that one of three servers has signed.
func (w *world) minority() []byte {
	var s struct {
		Body         []byte          `cbor:"1,keyasint"`
		Cosignatures []signed.Record `cbor:"2,keyasint"`
	}
	w.must(cbor.Unmarshal(w.edition(8), &s))
	s.Cosignatures = s.Cosignatures[:1]
	b, err := cbor.Marshal(s)
	w.must(err)
	return b
}

func TestEveryForgeryIsNamed(t *testing.T) {
	w := newWorld(t).live()
	for _, f := range forgeries {
		e := w.again(w.evidence())
		f.do(w, e)
		r, err := w.again(e).Check(known())
		if err != nil || r.Good || r.Faults[0].Code != f.code {
			t.Errorf("%s: %v, faults %+v, want %s", f.name, err, r.Faults, f.code)
			continue
		}
		for _, l := range i18n.Langs() {
			told := r.Tell(l)
			if words := strings.Join(told.Faults, " ") + told.Verdict.Means; strings.Contains(words, "⟦") ||
				strings.Contains(words, "%!") || told.Verdict.Tone != i18n.Bad {
				t.Errorf("%s is told in %s as %q", f.name, l, words)
			}
		}
	}
}

// TestKeysHaveTheirTime: a key is good until it was revoked, also where only the reader's own edition knows.
func TestKeysHaveTheirTime(t *testing.T) {
	w := newWorld(t).live()
	old := w.evidence()
	w.nodes[1].Revoked = began.Add(90 * time.Minute).Unix()
	if r, err := w.evidence().Check(known()); err != nil || r.Good || r.Faults[0].Code != BadRevoked {
		t.Errorf("revoked before it signed: %v %+v", err, r.Faults)
	}
	k := known()
	k.Edition = w.edition(8)
	if r, err := old.Check(k); err != nil || r.Good || r.Faults[0].Code != BadRevoked || r.Edition != 8 {
		t.Errorf("revoked, as the reader's later edition says: %v %+v", err, r.Faults)
	}
	k.Edition = w.minority()
	if _, err := old.Check(k); !errors.Is(err, ErrEdition) {
		t.Errorf("by a forged edition: %v", err)
	}
}

// TestNoChangeOfAByteGoesUnnoticed: whatever is still called good tells the same story.
func TestNoChangeOfAByteGoesUnnoticed(t *testing.T) {
	w := newWorld(t).live()
	b, err := w.evidence().Encode()
	w.must(err)
	honest, err := w.evidence().Check(known())
	w.must(err)
	testenv.Property(t, func(t *rapid.T) {
		body := slices.Clone(b[headSize:])
		body[rapid.IntRange(0, len(body)-1).Draw(t, "place")] ^= byte(rapid.IntRange(1, 255).Draw(t, "change"))
		e, err := Read(wrap(body))
		if err != nil {
			return
		}
		r, err := e.Check(known())
		if err != nil || !r.Good {
			return
		}
		for i := range r.Events { // less may have been seen, never earlier
			if r.Events[i].Seen.IsZero() {
				r.Events[i].Seen = honest.Events[i].Seen
			}
			if !reflect.DeepEqual(r.Events[i], honest.Events[i]) {
				t.Fatalf("event %d: %+v, was %+v", i, r.Events[i], honest.Events[i])
			}
		}
		if len(r.Events) != len(honest.Events) || !slices.Equal(r.Files, honest.Files) || r.Code != honest.Code {
			t.Fatalf("another dossier: %+v", r)
		}
	})
}

// wrap makes a whole file of a content.
func wrap(body []byte) []byte {
	d := digest.Of(body)
	return slices.Concat([]byte(magic), binary.BigEndian.AppendUint64(nil, uint64(len(body))), d[:], body)
}

func TestAFileThatIsNotWhole(t *testing.T) {
	w := newWorld(t).live()
	b, err := w.evidence().Encode()
	w.must(err)
	newer, err := cbor.Marshal(map[int]any{1: 2, 2: "something else"})
	w.must(err)
	damaged := slices.Clone(b)
	damaged[len(b)/2]++
	for _, c := range []struct {
		name string
		b    []byte
		want error
	}{
		{"empty", nil, ErrForeign}, {"a PDF", result, ErrForeign}, {"its first line", []byte(magic), ErrShort},
		{"half", b[:len(b)/2], ErrShort},
		{"one byte less", b[:len(b)-1], ErrShort}, {"one byte more", append(slices.Clone(b), 0), ErrDamaged},
		{"damaged", damaged, ErrDamaged},
		{"of a newer format", wrap(newer), cbor.ErrNewer}, {"nothing in it", wrap([]byte{0xa0}), ErrDamaged},
	} {
		if _, err := Read(c.b); !errors.Is(err, c.want) {
			t.Errorf("%s: %v, want %v", c.name, err, c.want)
		}
	}
	e := w.evidence()
	later := w.root[1].Event
	later.Kind = 999
	s, err := dossier.Sign(identityOf(xa).Sign, later)
	w.must(err)
	e.Chains[0][1] = s.Record
	if _, err := e.Check(known()); !errors.Is(err, cbor.ErrNewer) {
		t.Errorf("an event of a later version: %v", err)
	}
}

// TestOldEvidenceStaysGood: the file was made when the format was fixed.
func TestOldEvidenceStaysGood(t *testing.T) {
	w := newWorld(t).live()
	old := golden.Read(t, "evidence") // made once: a signature differs each time
	e, err := Read(old)
	w.must(err)
	if again, err := e.Encode(); err != nil || !bytes.Equal(again, old) {
		t.Errorf("encoded anew it is another file: %v", err)
	}
	r, err := e.Check(known())
	w.must(err)
	if !r.Good || len(r.Events) != 8 || r.Events[0].Seen.IsZero() {
		t.Errorf("%+v", r)
	}
}

func FuzzRead(f *testing.F) {
	f.Add(golden.Read(f, "evidence")[headSize:])
	f.Add([]byte{0xa0})
	f.Fuzz(func(t *testing.T, body []byte) {
		e, err := Read(wrap(body))
		if err != nil {
			return
		}
		if again, err := e.Encode(); err != nil || !bytes.Equal(again, wrap(body)) {
			t.Fatal("a file was read from bytes that are not its own")
		}
		r, err := e.Check(known())
		if err == nil && r.Good && r.Code != "H32.22327-261125-0001" {
			t.Fatal("a dossier that nobody has signed is good")
		}
		r.Tell(i18n.VI)
	})
}
