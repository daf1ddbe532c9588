package officetest

import (
	"bytes"
	"io"
	"os"
	"path/filepath"
	"slices"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/node/account/apikey"
	"motcua/node/casework/counter"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/message"
)

// WithFields adds the embedded procedures, and puts the test procedure into the field social_protection.
func (p *Province) WithFields() *Province {
	own, _ := p.Tables().Procedure("1.001776", 1)
	own.Field = "social_protection"
	p.Procedures = append([]directory.Procedure{own}, khanhhoa.Procedures()...)
	return p
}

// ReadingKey makes the key of a program that only reads.
func (n *Node) ReadingKey(sees apikey.Personal, fields ...string) (id, secret string) {
	p := n.Province
	key, secret, err := n.Keys.Make(p.T.Context(), p.Admin(n.Code), apikey.Terms{
		Name: "Phần mềm", Purpose: "Lập sổ", Fields: fields, Personal: sees, Until: n.Today().AddDays(30),
	})
	Must(p.T, err)
	return key.ID, secret
}

// BirthAnswers are those of ReceivesBirth.
const BirthAnswers = `{"child_born":"2026-11-02","child_name":"Trần Bảo An","child_sex":"female"}`

// ReceivesBirth receives a birth at the counter from somebody without an account. It needs WithFields.
func (n *Node) ReceivesBirth() dossier.State {
	p := n.Province
	p.T.Helper()
	s, err := n.Reception.Receive(p.T.Context(), p.Officer(n.Code), counter.Visit{
		Procedure: "1.001193", InCharge: Commune, Answers: []byte(BirthAnswers),
		Applicant: dossier.Applicant{Name: "Trần Thị Sáu", Identity: "056150000123", Phone: "0905123456"},
	}, "")
	Must(p.T, err)
	return s
}

// BackUp returns what puts the store back to how it is at this moment.
func (n *Node) BackUp() (restore func()) {
	dump := n.dump()
	return func() { n.fill(dump) }
}

func (n *Node) dump() []byte {
	var out bytes.Buffer
	_, _, err := n.Store.Dump(n.Province.T.Context(), &out, 0)
	Must(n.Province.T, err)
	return out.Bytes()
}

func (n *Node) fill(b []byte) {
	t := n.Province.T
	dump := bytes.NewReader(b)
	n.Close()
	dir := filepath.Join(n.Dir, "store")
	Must(t, os.RemoveAll(dir), store.Fill(t.Context(), dir, store.Options{}, func() (io.Reader, error) {
		if dump.Len() == 0 {
			return nil, io.EOF
		}
		return dump, nil
	}))
	n.Open(n.Code)
}

// LosesEvent takes the first event of a chain off the disk, and returns what brings it back.
func (n *Node) LosesEvent(chain digest.Digest) (mend func()) {
	t := n.Province.T
	entries, _, err := n.Store.Care().Entries(store.Subject(chain.String()))
	Must(t, err)
	whole := entries[slices.IndexFunc(entries, func(e store.Entry) bool { return e.Label() == dossier.EventLabel })]
	n.fillWithout(n.dump(), whole.Key)
	return func() { MustOf(n.Store.Care().Replace(t.Context(), store.Entry{Key: whole.Key}, whole)) }
}

// LosesKey takes the first stored key that matches off the disk, and opens the node again.
func (n *Node) LosesKey(matches func(key string) bool) {
	t := n.Province.T
	t.Helper()
	dump := n.dump()
	var lost string
	Must(t, store.ReadDump(bytes.NewReader(dump), func(e store.Entry) error {
		if lost == "" && e.Value != nil && matches(e.Key) {
			lost = e.Key
		}
		return nil
	}))
	if lost == "" {
		t.Fatal("no key matches")
	}
	n.fillWithout(dump, lost)
}

// CannotReadSent makes the state of the last parcel of a kind about something unreadable, and opens the node again.
func (n *Node) CannotReadSent(k message.Kind, about digest.Digest) {
	t := n.Province.T
	t.Helper()
	var out store.Outgoing
	Must(t, n.Store.View(func(tx *store.Tx) (err error) { out, _, err = ledger.LastSent(tx, k, about); return err }))
	dump, value := n.dump(), MustOf(cbor.Marshal(out))
	at := bytes.Index(dump, value)
	if at < 1 {
		t.Fatalf("no %s was sent about %s", k, about.Short())
	}
	dump[at-1] = 0xff // the format of the value
	n.fill(dump)
}

// Recalls has the district recall the result of its part, and tell the commune.
func (p *Province) Recalls(part digest.Digest) {
	p.T.Helper()
	n := p.Offices[District]
	result := MustOf(n.Ledger.Load("test", part)).State.Results[0]
	Must(p.T, n.Results.Recall(p.T.Context(), p.Officer(District), part, result.Blob, "Cấp nhầm", ""))
	for p.Carry() > 0 {
	}
}

// fillWithout fills the store from a dump in which one key is spoilt.
func (n *Node) fillWithout(dump []byte, key string) {
	n.fill(bytes.Replace(dump, []byte(key), []byte("\xfe"+key[1:]), 1))
}
