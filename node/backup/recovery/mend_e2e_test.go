//go:build e2e

package recovery_test

import (
	"errors"
	"testing"

	"motcua/node/store/damage"
	"motcua/node/store/ledger"
	"motcua/node/testkit/officetest"
)

// TestADamagedPaperComesBack damages each paper and result at each office that needs it, one after the other: nobody
// gets a byte of it, it is noted with the dossier's code, and it comes back from another office.
func TestADamagedPaperComesBack(t *testing.T) {
	p := officetest.NewProvince(t)
	_, code, h, asked := p.UnderWay()
	p.Carry()
	p.Decided(asked.ID)
	p.Carry()
	back := 0
	for _, n := range p.Offices {
		files, _, err := n.Ledger.FilesOf(h.State.Chain)
		if err != nil {
			continue // it has nothing of the dossier
		}
		for _, f := range files {
			if held, _ := n.Blobs.Has(t.Context(), f.Blob); !held {
				continue
			}
			spoil(n, f.Blob)
			_, r, err := n.Office.Desk.Open(t.Context(), files, f.Blob)
			if _, lost := errors.AsType[*ledger.FileLost](err); !lost || r != nil {
				t.Errorf("%s, %s, damaged: %v", n.Code, f.Name, err)
			}
			n.Mender.MendAsked(t.Context())
			if _, r, err = n.Office.Desk.Open(t.Context(), files, f.Blob); err != nil {
				t.Errorf("%s, %s, mended: %v, %+v", n.Code, f.Name, err, damages(n, damage.Paper))
				continue
			}
			must(t, r.Close())
			back++
			ds := damages(n, damage.Paper)
			if d := ds[len(ds)-1]; len(ds) == 0 || d.Open() || d.Since.IsZero() {
				t.Errorf("%s, %s: noted as %+v", n.Code, f.Name, ds)
			}
		}
		for _, d := range damages(n, damage.Paper) {
			if d.Code != code {
				t.Errorf("%s: noted of %q, want %q", n.Code, d.Code, code)
			}
		}
	}
	if back < 4 {
		t.Errorf("%d files were tried", back)
	}
}
