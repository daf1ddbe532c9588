package cloudevent

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"testing"

	"motcua/crypto/cbor"
	"motcua/crypto/machinekey"
	"motcua/crypto/signed"
	"motcua/directory"
	"motcua/directory/directorytest"
	"motcua/directory/edition"
)

const office = "H32.22327"

// signedEvents returns seven events under one signature.
func signedEvents(t testing.TB) ([]Event, Verifier) {
	key, err := signed.NewKey(bytes.Repeat([]byte{7}, signed.SeedSize))
	events := make([]Event, 7)
	for i := range events {
		events[i] = Event{ID: fmt.Sprint(i), Source: SourcePrefix + office, Data: &Facts{Note: "Đủ <giấy> tờ"}}
	}
	if err := errors.Join(err, Sign(key, events)); err != nil {
		t.Fatal(err)
	}
	return events, Verifier{office, []*signed.PublicKey{key.Public()}}
}

func line(e any) []byte {
	text, _ := json.Marshal(e)
	return append(text, '\n')
}

func TestAChangedEventIsRefused(t *testing.T) {
	for name, change := range map[string]func(*Event){
		"data":   func(e *Event) { e.Data.Amount = 1 },
		"both":   func(e *Event) { e.ID, e.Body = "9", bytes.Replace(e.Body, []byte(`"2"`), []byte(`"9"`), 1) },
		"P-256":  func(e *Event) { e.Signature[5]++ },
		"ML-DSA": func(e *Event) { e.Signature[500]++ },
		"path":   func(e *Event) { e.Path = e.Path[1:] },
		"none":   func(e *Event) { e.Proof = Proof{} },
	} {
		events, v := signedEvents(t)
		brokered := map[string]any{"traceparent": "x"}
		json.Unmarshal(line(events[2]), &brokered)
		if _, err := v.Verify(line(brokered)); err != nil {
			t.Fatalf("encoded anew: %v", err)
		}
		change(&events[2])
		if _, err := v.Verify(line(events[2])); !errors.Is(err, ErrForged) {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func TestOnlyTheOfficesKeyInTheProvinceIsBelieved(t *testing.T) {
	events, own := signedEvents(t)
	g := directorytest.Genesis(3)
	charter, _ := cbor.Marshal(g.Charter())
	for _, c := range []struct {
		node     directory.Node
		province directory.Fingerprint
		want     error
	}{
		{directory.Node{Office: office}, g.Charter().Fingerprint(), nil},
		{directory.Node{Office: office}, directory.Fingerprint{}, ErrProvince},
		{directory.Node{Office: "H32.568"}, g.Charter().Fingerprint(), ErrSigner},
		{directory.Node{Office: office, Revoked: 1}, g.Charter().Fingerprint(), ErrSigner},
	} {
		c.node.Identity = machinekey.Public{Sign: own.Keys[0].Bytes()}
		e := directorytest.Edition(t, g, edition.Edition{Number: 1, Nodes: []directory.Node{c.node}})
		v, err := Signers{Charter: charter, Edition: e}.Open(c.province, office)
		if err == nil {
			_, err = v.Verify(line(events[0]))
		}
		if !errors.Is(err, c.want) {
			t.Errorf("%v, want %v", err, c.want)
		}
	}
}

func FuzzVerify(f *testing.F) {
	events, v := signedEvents(f)
	f.Add(line(events[3]))
	f.Fuzz(func(t *testing.T, raw []byte) {
		if e, err := v.Verify(raw); err == nil && !bytes.Equal(e.Body, events[3].Body) {
			t.Errorf("believed: %s", raw)
		}
	})
}
