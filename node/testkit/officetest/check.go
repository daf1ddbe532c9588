package officetest

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"testing"

	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/directory"
	"motcua/node/casework/query"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
)

// Many is how many rows each list has here: more than any page, and than any bound that lists ever had.
const Many = 3000

// FixedRecord is a signed record of fixed bytes.
func FixedRecord(t testing.TB, label, body string) signed.Record {
	k, err := signed.NewKey(bytes.Repeat([]byte{7}, signed.SeedSize))
	if err != nil {
		t.Fatal(err)
	}
	r, err := signed.SignOne(k, label, []byte(body))
	if err != nil {
		t.Fatal(err)
	}
	r.Signature = r.Signature[:8] // the golden file of package signed holds signatures
	return r
}

// Must ends the test at any error.
func Must(t *testing.T, errs ...error) {
	t.Helper()
	if err := errors.Join(errs...); err != nil {
		t.Fatal(err)
	}
}

// MustOf returns the value of a call, and panics at its error.
func MustOf[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// ReadAll reads a file to its end and closes it.
func ReadAll(t *testing.T, r io.ReadCloser) []byte {
	t.Helper()
	defer r.Close()
	b, err := io.ReadAll(r)
	Must(t, err)
	return b
}

// WhyNot returns the rule that forbids one of the actions of a page, nil if none does.
func WhyNot(as []dossier.Action, k action.Kind) error {
	for _, a := range as {
		if a.Kind == k && a.Why != nil {
			return a.Why
		}
	}
	return nil
}

// Forbidden tells whether an error is the rule with a code.
func Forbidden(err error, code dossier.RuleCode) bool {
	r, ok := errors.AsType[*dossier.Rule](err)
	return ok && r.Code == code
}

// SameEverywhere checks that a chain is equal wherever it is held, up to the shorter of two, and verifies, for
// outsiders too.
func (p *Province) SameEverywhere(chain digest.Digest) {
	p.T.Helper()
	p.provable(chain)
	var longest []dossier.Signed
	for _, n := range p.Offices {
		Must(p.T, n.Store.View(func(t *store.Tx) error {
			held, _, err := ledger.ReadChain(t, chain)
			if errors.Is(err, store.ErrNotFound) {
				return nil
			}
			if err != nil {
				return err
			}
			for i := range min(len(held), len(longest)) {
				if held[i].ID() != longest[i].ID() {
					return fmt.Errorf("event %d differs", i)
				}
			}
			if len(held) > len(longest) {
				longest = held
			}
			forks, err := t.Forks(chain, 1)
			if len(forks) > 0 {
				return errors.New("forked")
			}
			return err
		}))
	}
	_, err := dossier.VerifiedAmong(longest, p.Offices[Commune].KeyOf, p.Tables().Office)
	Must(p.T, err)
}

// CheckKeptResult checks what a citizen gets at an office of a dossier that has ended and that the successor keeps.
func (p *Province) CheckKeptResult(n *Node, c env.Citizen, code string) {
	p.T.Helper()
	v, err := n.Portal.MyDossier(p.As(c), c, code)
	if err != nil || !v.Fresh || v.Status != dossier.StatusReturned || v.Office.Code != Successor ||
		len(v.Results) != 1 {
		p.T.Fatalf("seen at %s: %s of %s, fresh %v, %d results, %v",
			n.Code, v.Status, v.Office.Code, v.Fresh, len(v.Results), err)
	}
	if _, r, err := n.Portal.File(p.As(c), c, code, v.Results[0].Blob); err != nil ||
		!bytes.Equal(ReadAll(p.T, r), PDF) {
		p.T.Errorf("the result at %s: %v", n.Code, err)
	}
	if tr, err := n.Portal.Track(p.T.Context(), code, "4567"); err != nil || tr.Status != dossier.StatusReturned ||
		tr.Office.Code != Successor {
		p.T.Errorf("tracked at %s: %+v %v", n.Code, tr, err)
	}
}

// CheckEmpty checks that nothing stands in any list of the offices.
func (p *Province) CheckEmpty(codes ...directory.OfficeCode) {
	p.T.Helper()
	for _, b := range ledger.Buckets() {
		for _, at := range codes {
			if page, err := p.Offices[at].Lists.List(p.T.Context(), p.Officer(at),
				query.Filter{Bucket: b}); err != nil || len(page.Lines) > 0 {
				p.T.Errorf("%s has a dossier in %q after all: %v", at, b, err)
			}
		}
	}
}
