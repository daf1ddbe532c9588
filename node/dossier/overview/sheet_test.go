package overview

import (
	"bytes"
	"reflect"
	"strings"
	"testing"
	"time"

	"motcua/crypto/cbor"
	"motcua/directory"
)

func encoded(t *testing.T, v any) []byte {
	t.Helper()
	b, err := cbor.Marshal(v)
	if err != nil {
		t.Fatal(err)
	}
	return b
}

func TestWhatANodeFillsInDoesNotTravel(t *testing.T) {
	sheet := func(name directory.Text, marked bool) Overview {
		at := Ref{Code: "H32.22327", Name: name}
		return Overview{
			Office: at, Papers: []File{{Here: marked, Lost: marked}},
			Steps:   []Step{{Office: at, Step: directory.Step{Name: name}}},
			History: []Event{{Office: at, To: at, Step: name}},
		}
	}
	b := encoded(t, sheet(directory.Text{VI: "Vĩnh Lương"}, true))
	if bare := encoded(t, sheet(directory.Text{}, false)); !bytes.Equal(b, bare) {
		t.Errorf("filled in: %x\nbare: %x", b, bare)
	}
	var got Overview
	if err := cbor.Unmarshal(b, &got); err != nil || got.History[0].To != RefTo("H32.22327") {
		t.Errorf("%+v, %v", got, err)
	}
}

// A field without a tag would travel under its name, and nodes of other versions would refuse every sheet.
func TestEveryFieldSaysWhetherItTravels(t *testing.T) {
	for _, v := range []any{Overview{}, Ask{}, File{}, Step{}, Event{}, Look{}} {
		for f := range reflect.TypeOf(v).Fields() {
			if tag := f.Tag.Get("cbor"); tag != "-" && !strings.Contains(tag, ",keyasint") {
				t.Errorf(`%T.%s needs a CBOR key, or "-"`, v, f.Name)
			}
		}
	}
}

func TestAnOfficeIsReadFromATextAlone(t *testing.T) {
	for _, v := range []any{nil, 7, []byte("H32"), map[string]string{"Code": "H32"}} {
		if err := cbor.Unmarshal(encoded(t, v), new(Ref)); err == nil {
			t.Errorf("%#v was read as an office", v)
		}
	}
}

func TestTimesKeepTheirUnit(t *testing.T) {
	at := time.Unix(1_800_000_000, 0)
	if !Millis(1_800_000_000_000).Time().Equal(at) || !SecondsOf(at).Time().Equal(at) {
		t.Error("a time has changed")
	}
	if !Millis(0).Time().IsZero() || !Seconds(0).Time().IsZero() || SecondsOf(time.Time{}) != 0 {
		t.Error("no time has become a time")
	}
}
