package signedqr

import (
	"bytes"
	"errors"
	"strings"
	"testing"
	"time"

	"motcua/crypto/golden"
	"motcua/crypto/machinekey"
	"motcua/crypto/signed"
	"motcua/directory"
	"motcua/directory/directorytest"
	"motcua/directory/edition"
	"motcua/node/base/i18n"
	"motcua/node/document/layout"
)

var given = time.Date(2026, 11, 25, 9, 0, 0, 0, directory.Zone)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func fixture() (*signed.Key, *edition.Edition, layout.Sheet) {
	key := must(signed.NewKey(bytes.Repeat([]byte{7}, signed.SeedSize)))
	node := directory.Node{Office: "H32.1", Identity: machinekey.Public{Sign: key.Public().Bytes()}}
	s := layout.Sheet{Title: "Giấy tiếp nhận", Blocks: []layout.Block{{Label: "Địa chỉ", Text: "12 Trần Phú"}}}
	return key, &edition.Edition{Number: 3, Nodes: []directory.Node{node}}, must(Put(key, s, Claim{
		Kind: "receipt", Code: "H32.1-261125-0001", Name: "Đặng * Thị  Ánh", At: given, Due: given.AddDate(0, 0, 9),
		Amount: 8000, Ref: "AB",
	}))
}

func TestAStampIsReadAsScannersGiveIt(t *testing.T) {
	_, e, s := fixture()
	golden.Check(t, "stamp", []byte(s.QR))
	for _, typed := range []string{s.QR, strings.ToLower(s.QR), "]Q1" + s.QR + "\r\n", "\ufeffQR-Code:" + s.QR} {
		r, err := KeysOf(e).Examine([]byte(typed))
		if err != nil || r.Verdict != Genuine || r.Claim.Name != "DANG THI ANH" || !r.Claim.At.Equal(given) {
			t.Errorf("%q: %+v %v", typed, r, err)
		}
	}
	for typed, want := range map[string]error{
		"": ErrNone, "H32.1-261125-0001": ErrNone, s.QR[:200]: ErrDamaged, "MOTCUA2*X": ErrNewer,
		strings.Replace(s.QR, "DANG", "ĐANG", 1): ErrDamaged, "\x89PNG\r\n\x1a\n": ErrUnreadable,
	} {
		if _, err := KeysOf(e).Examine([]byte(typed)); !errors.Is(err, want) || Why(i18n.VI, err) == "" {
			t.Errorf("%q: %v, want %v", typed, err, want)
		}
	}
}

func TestNoCharacterOfAStampCanChange(t *testing.T) {
	_, e, s := fixture()
	for i := range s.QR {
		b := []byte(s.QR)
		b[i]++
		if r, _ := KeysOf(e).Examine(b); r.Claim != nil || r.Verdict == Genuine {
			t.Errorf("%s passes", b)
		}
	}
}

func TestNoByteOfAFileCanChange(t *testing.T) {
	key, e, s := fixture()
	keys, file := KeysOf(e), must(Seal(key, s, layout.A4))
	if r := must(keys.Examine(file)); r.Verdict != Genuine || r.File != Unchanged || r.Fields != s.Text() {
		t.Fatalf("%+v", r)
	}
	for i := range file {
		if i%97 != 0 && i < len(file)-250 {
			continue
		}
		b := bytes.Clone(file)
		b[i] ^= 1
		if r, _ := keys.Examine(b); r.Verdict == Genuine {
			t.Errorf("byte %d of %d can change", i, len(file))
		}
	}
	s.Blocks[0].Text = "14 Trần Phú"
	stranger := must(signed.NewKey(bytes.Repeat([]byte{8}, signed.SeedSize)))
	e.Nodes = append(e.Nodes,
		directory.Node{Office: "H32.2", Identity: machinekey.Public{Sign: stranger.Public().Bytes()}})
	for want, b := range map[Verdict][]byte{
		Altered: must(Seal(stranger, s, layout.A4)), Resaved: must(layout.PDF(s, layout.A4)),
	} {
		if r := must(KeysOf(e).Examine(b)); r.Verdict != want || r.Fields != "" {
			t.Errorf("a true code on other words: %+v, want %s", r, want)
		}
	}
}

func TestKeysComeOnlyFromASignedEdition(t *testing.T) {
	_, e, s := fixture()
	g := directorytest.Genesis(3)
	bare := directorytest.Edition(t, g, *e)
	for _, b := range [][]byte{bare, must(KeyFile{Charter: g.Charter(), Edition: bare}.Encode())} {
		if r := must(must(ReadKeys(b)).Examine([]byte(s.QR))); r.Verdict != Genuine {
			t.Errorf("%+v", r)
		}
		if _, err := ReadKeys(b[:len(b)/2]); !errors.Is(err, ErrKeys) {
			t.Errorf("half a file: %v", err)
		}
	}
	other := KeyFile{Charter: directorytest.Genesis(5).Charter(), Edition: bare}
	if _, err := other.Open(); !errors.Is(err, ErrKeys) {
		t.Errorf("an edition under another charter: %v", err)
	}
}

func FuzzExamine(f *testing.F) {
	key, e, s := fixture()
	keys, want := KeysOf(e), must(Parse(s.QR)).Claim
	f.Add([]byte(s.QR))
	f.Add(must(Seal(key, s, layout.Roll)))
	f.Add(must(Reprint(key, s, layout.Roll, must(Permit(key, s, "H32.1")))))
	f.Fuzz(func(t *testing.T, b []byte) {
		if r, _ := keys.Examine(b); r.Claim != nil && *r.Claim != want {
			t.Errorf("nobody signed %+v", r.Claim)
		}
	})
}

func TestOnlyThePermittedOfficeReprints(t *testing.T) {
	key, e, s := fixture()
	keyOf := func(office directory.OfficeCode, seed byte) *signed.Key {
		k := must(signed.NewKey(bytes.Repeat([]byte{seed}, signed.SeedSize)))
		e.Nodes = append(e.Nodes, directory.Node{Office: office, Identity: machinekey.Public{Sign: k.Public().Bytes()}})
		return k
	}
	printer, stranger := keyOf("H32.2", 8), keyOf("H32.3", 9)
	permit := must(Permit(key, s, "H32.2"))
	otherSheet := must(Put(key, s, Claim{Kind: "receipt", At: given}))
	reprint := must(Reprint(printer, s, layout.A4, permit))

	for name, c := range map[string]struct {
		file []byte
		want Verdict
	}{
		"permitted":             {reprint, Genuine},
		"changed afterwards":    {bytes.Replace(reprint, []byte("%PDF-1"), []byte("%PDF-2"), 1), Altered},
		"by another office":     {must(Reprint(stranger, s, layout.A4, permit)), Altered},
		"by its own permit":     {must(Reprint(stranger, s, layout.A4, must(Permit(stranger, s, "H32.3")))), Altered},
		"with another's permit": {must(Reprint(printer, otherSheet, layout.A4, permit)), Altered},
	} {
		if got := must(KeysOf(e).Examine(c.file)).Verdict; got != c.want {
			t.Errorf("%s: verdict = %s, want %s", name, got, c.want)
		}
	}
}
