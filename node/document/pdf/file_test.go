package pdf

import (
	"bytes"
	"errors"
	"os"
	"reflect"
	"strconv"
	"strings"
	"testing"
)

// loose has no cross-references, and a stream whose length is wrong.
const loose = `%PDF-1.4
1 0 obj <</Pages 2 0 R>> endobj
2 0 obj <</Kids [3 0 R] /Rotate 90>> endobj
3 0 obj <</Contents 4 0 R /Resources <</Font <</F <</FirstChar 65 /Widths [600]>> >> >> >> endobj
4 0 obj <</Length 4 0 R>> stream
2 0 0 2 0 0 cm BT /F 10 Tf 5 7 Td [(A) -400 (B)] TJ ET
endstream endobj
trailer <</Root 1 0 R>>`

func TestObjectsAreReadAndWritten(t *testing.T) {
	in := []byte("<</A#20B [1 2 0 R -.5 (a(b)\\051\\n\\\n) <4 1 5> true null] % note\n/C/D>>")
	want := Dict{"A B": Array{int64(1), Ref{2, 0}, -0.5, String("a(b))\n"), String("AP"), true, nil}, "C": Name("D")}
	for _, b := range [][]byte{in, appendObject(nil, want)} {
		if got, err := NewScanner(b).Next(); err != nil || !reflect.DeepEqual(got, want) {
			t.Errorf("%q: %#v, %v", b, got, err)
		}
	}
}

func TestADamagedFileIsReadButNotUpdated(t *testing.T) {
	f, err := Open([]byte(loose))
	if err != nil {
		t.Fatal(err)
	}
	pages, _ := f.Pages()
	letters, _ := f.Letters(pages[0])
	want := []Letter{{"A", 10, 14, 12, 20}, {"B", 30, 14, 10, 20}}
	if _, err := f.Update(); err == nil || f.Int(pages[0].Dict["Rotate"]) != 90 || !reflect.DeepEqual(letters, want) {
		t.Error(pages, letters, err)
	}
}

func TestWhatCannotBeReadSaysWhy(t *testing.T) {
	for _, c := range []struct {
		old, changed string
		want         error
	}{
		{"%PDF", "%FDP", ErrMalformed},
		{"/Root", "/Encrypt 9 0 R /Root", ErrEncrypted},
		{"[3 0 R]", "[2 0 R]", ErrMalformed},
		{"[600]", strings.Repeat("[", 1e6), ErrMalformed},
	} {
		f, err := Open([]byte(strings.Replace(loose, c.old, c.changed, 1)))
		if err == nil {
			_, err = f.Pages()
		}
		if !errors.Is(err, c.want) {
			t.Errorf("%.20s: %v", c.changed, err)
		}
	}
	if _, err := new(File).Decode(Deflate(Dict{}, make([]byte, maxStream+1))); !errors.Is(err, ErrTooLarge) {
		t.Errorf("a stream that inflates too far: %v", err)
	}
}

func TestPredictedRows(t *testing.T) {
	d := Dict{"DecodeParms": Dict{"Predictor": int64(12), "Columns": int64(2)}}
	got, err := new(File).Decode(Deflate(d, []byte{1, 1, 1, 2, 1, 1, 3, 1, 1, 4, 1, 1}))
	if err != nil || !bytes.Equal(got, []byte{1, 2, 2, 3, 2, 3, 3, 4}) {
		t.Error(got, err)
	}
}

func FuzzOpen(f *testing.F) {
	streams, err := os.ReadFile("../pades/testdata/blank.pdf")
	if err != nil {
		f.Fatal(err)
	}
	f.Add(streams)
	f.Add([]byte(loose))
	f.Add([]byte(loose + "\nxref\n1 2\n9 0 n\n41 0 n\ntrailer<</Root 1 0 R>>\nstartxref " + strconv.Itoa(len(loose))))
	f.Fuzz(func(t *testing.T, b []byte) {
		file, err := Open(b)
		if err != nil {
			return
		}
		pages, _ := file.Pages()
		for _, p := range pages {
			file.Letters(p)
		}
		if u, err := file.Update(); err == nil && !bytes.HasPrefix(u.Bytes(), b) {
			t.Error("an update changes earlier bytes")
		}
	})
}
