package backupserver

import (
	"testing"

	"motcua/crypto/machinekey"
	"motcua/crypto/signed"
	"motcua/replication"
)

// oneOffice knows a single key, as a directory does that was restored to before the office's next one.
type oneOffice struct {
	replication.Resolver
	keys *machinekey.Keys
}

func (r oneOffice) Resolve(name replication.Name) (replication.Peer, error) {
	return replication.Peer{Name: name, Keys: r.keys}, nil
}

func signedStart(t *testing.T) (signed.Record, *machinekey.Keys) {
	t.Helper()
	id, err := machinekey.Generate()
	if err != nil {
		t.Fatal(err)
	}
	keys, err := id.Public().Keys()
	if err != nil {
		t.Fatal(err)
	}
	r, err := signed.SignOne(id.Sign, StartLabel, []byte("start"))
	if err != nil {
		t.Fatal(err)
	}
	return r, keys
}

func TestAnUnknownSignerIsNoDamage(t *testing.T) {
	own, keys := signedStart(t)
	ofLaterKey, _ := signedStart(t)
	otherBody, otherSigner := own, own
	otherBody.Body = []byte("stArt")
	otherSigner.Signer[0]++

	check := checker{g: &Server{cfg: Config{Resolver: oneOffice{keys: keys}}}}
	for name, c := range map[string]struct {
		record  signed.Record
		damaged bool
	}{
		"whole":             {own, false},
		"of an unknown key": {ofLaterKey, false},
		"altered body":      {otherBody, true},
		"altered signer":    {otherSigner, true},
	} {
		if got := isDamage(check.signed(c.record, "H32.1", StartLabel)); got != c.damaged {
			t.Errorf("%s: damaged = %v, want %v", name, got, c.damaged)
		}
	}
}
