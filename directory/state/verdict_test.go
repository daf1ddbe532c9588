package state_test

import (
	"bytes"
	"maps"
	"os"
	"reflect"
	"strings"
	"testing"

	"github.com/klauspost/compress/zstd"

	"motcua/crypto/cbor"
	"motcua/directory"
	"motcua/directory/command"
	"motcua/directory/directorytest"
	"motcua/directory/state"
	"motcua/directory/verdict"
)

// recorded is an entry as release 0.1 applied it, in its tests of this package: each different refusal, and
// some changes of each kind. The file is never written again.
type recorded struct {
	Read   memory       `cbor:"1,keyasint"`
	Index  uint64       `cbor:"2,keyasint"`
	Entry  []byte       `cbor:"3,keyasint"`
	Wrote  memory       `cbor:"4,keyasint"` // empty values were deleted
	Result state.Result `cbor:"5,keyasint"`
}

func released(t *testing.T) (all []recorded) {
	b, err := os.ReadFile("testdata/applied-f54de65.cbor.zst")
	if err != nil {
		t.Fatal(err)
	}
	z, _ := zstd.NewReader(nil)
	defer z.Close()
	if b, err = z.DecodeAll(b, nil); err == nil {
		err = cbor.Unmarshal(b, &all)
	}
	if err != nil || len(all) < 100 {
		t.Fatalf("%d entries: %v", len(all), err)
	}
	return all
}

func (c recorded) apply(t *testing.T, rows memory) state.Result {
	t.Helper()
	r, err := state.Apply(rows, c.Index, c.Entry)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

func raised(rows memory) memory {
	rows["meta/level"], _ = cbor.Marshal(command.LevelCodes)
	return rows
}

func TestBesideTheReleaseTheSameRowsAreWritten(t *testing.T) {
	for i, c := range released(t) {
		want := maps.Clone(c.Read)
		maps.Copy(want, c.Wrote)
		maps.DeleteFunc(want, func(_ string, v []byte) bool { return len(v) == 0 })
		if r := c.apply(t, c.Read); !maps.EqualFunc(c.Read, want, bytes.Equal) {
			t.Errorf("entry %d writes other rows: %v; the release: %v", i, r.Err(), c.Result.Err())
		}
		if r := c.apply(t, raised(want)); !reflect.DeepEqual(r, c.Result) {
			t.Errorf("entry %d, asked again after the upgrade: %v, want %v", i, r.Err(), c.Result.Err())
		}
	}
}

func TestNoSentenceIsStored(t *testing.T) {
	for i, c := range released(t) {
		if _, cmd, _ := command.Decode(c.Entry); command.Check(cmd) != nil {
			continue // it is not proposed
		}
		rows := raised(maps.Clone(c.Read))
		r := c.apply(t, rows)
		if directory.CodeOf(r.Err()) != directory.CodeOf(c.Result.Err()) || !reflect.DeepEqual(r, c.apply(t, rows)) {
			t.Errorf("entry %d: %v, or another answer the second time; the release: %v", i, r.Err(), c.Result.Err())
		}
		given, _ := cbor.Marshal([]any{c.Read, c.Entry})
		for key, b := range rows {
			var row any
			if cbor.UnmarshalKept(b, &row) != nil && !strings.HasPrefix(key, state.BulkPrefix) {
				t.Fatalf("row %s cannot be read", key)
			}
			for _, s := range textsOf(row) {
				if strings.Contains(s, " ") && !bytes.Contains(given, []byte(s)) {
					t.Errorf("entry %d: row %s holds %q, which neither the entry nor the tables gave", i, key, s)
				}
			}
		}
	}
}

func textsOf(v any) (out []string) {
	switch v := v.(type) {
	case string:
		return []string{v}
	case []any:
		for _, x := range v {
			out = append(out, textsOf(x)...)
		}
	case map[any]any:
		for _, x := range v {
			out = append(out, textsOf(x)...)
		}
	}
	return out
}

func TestPeopleReadSentencesWhereCodesAreStored(t *testing.T) {
	s := enrolled(t)
	s.fine(&command.SetLevel{Level: command.LevelCodes})
	r := s.apply(decision(soon, moved("H32.55", province)))
	if r.Failure == nil || r.Failure.Error() != "change offices: there is no office H32.55" {
		t.Errorf("refused with %v", r.Failure)
	}
	s.enrol(commune, 120)
	nodes, err := state.Nodes(s)
	if err != nil || verdict.Reason(nodes[2].Reason).Words() != "replaced by a new enrolment" {
		t.Errorf("the reason is %q: %v", nodes[2].Reason, err)
	}
}

func TestMalformedParticularsAreNotProposed(t *testing.T) {
	bad, blank, long := new("?"), new(" "), new(strings.Repeat("x", command.MaxAccount))
	for i, p := range []command.Profile{
		{Login: bad}, {Name: blank}, {Identity: bad}, {Phone: bad}, {Email: bad}, {Address: long},
	} {
		if _, err := command.Body(&command.EditAccount{ID: "a", Profile: p}); directory.CodeOf(err) != directory.Invalid {
			t.Errorf("particular %d: %v", i, err)
		}
	}
}

func TestAProvinceFoundedByThisVersionStoresCodes(t *testing.T) {
	s, g := &tables{t: t, memory: memory{}, at: start}, directorytest.Genesis(3)
	g.Level = command.Level
	s.fine(&command.Found{Genesis: g})
	s.fails(directory.NotFound, decision(soon, cancelled(commune)))
	if rows, _ := cbor.Marshal(s.memory); !bytes.Contains(rows, []byte(verdict.NoOffice)) {
		t.Error("the code of the refusal is in no row")
	}
}
