package results_test

import (
	"testing"

	"motcua/node/signing"
	"motcua/node/testkit/mock/trustmock"
	ot "motcua/node/testkit/officetest"
)

func TestARemovedCertificateStaysRemovedAfterAnOldDisk(t *testing.T) {
	p := ot.NewProvince(t)
	n, admin, official := p.Offices[ot.Commune], p.Admin(ot.Commune), p.Officer(ot.Commune)
	_, ca := n.ConnectSigner()
	roots := t.TempDir()
	ot.Must(t, ca.WriteRoots(roots))
	n.Signing.TrustIn(roots)
	key := ca.Issue(official.Name, trustmock.RSA())
	ot.Must(t, n.Signing.Bind(t.Context(), admin, official, signing.Holder{Place: signing.OnPC}, key.Chain[0].Raw))
	rollBack := n.DiskImage()
	ot.Must(t, n.Signing.Unbind(t.Context(), admin, official.ID))
	p.Report()
	rollBack()
	for _, want := range []signing.Place{signing.OnPC, signing.AtNode} {
		if got := n.Signing.PlaceOf(official.ID); got != want {
			t.Errorf("place = %q, want %q", got, want)
		}
		p.Report()
	}
}
