package recovery_test

import (
	"testing"

	"motcua/node/dossier"
	"motcua/node/testkit/officetest"
	"motcua/replication"
)

// losesAndRegains puts an office back, and has it recover what another office keeps.
func losesAndRegains(n *officetest.Node, disk string, other *officetest.Node) {
	p := n.Province
	restore(n, disk)
	n.Regainer.SetRemaining(map[replication.Name]int64{replication.Name(other.Code): 0})
	asksAround(n)
	p.Carry()
	for _, j := range n.Jobs() {
		if j.Name == "parcels/repack" {
			must(p.T, j.Do(p.T.Context()))
		}
	}
	p.Carry()
}

func TestAReportOutlivesALossAtEachOffice(t *testing.T) {
	p := officetest.NewProvince(t)
	root, district := p.Offices[xa], p.Offices[huyen]
	_, _, h, asked := p.UnderWay()
	p.Carry()
	rootDisk, districtDisk := backup(root), backup(district)
	p.Decided(asked.ID)
	p.Carry()
	losesAndRegains(district, districtDisk, root)
	losesAndRegains(root, rootDisk, district)
	must(t, root.Acts.Return(t.Context(), p.Officer(xa), h.State.Chain, dossier.AtDesk, "r"))
}

func TestARequestOutlivesALossAtEachOffice(t *testing.T) {
	p := officetest.NewProvince(t)
	root, district := p.Offices[xa], p.Offices[huyen]
	rootDisk, districtDisk := backup(root), backup(district)
	_, _, _, asked := p.UnderWay()
	p.Carry()
	losesAndRegains(root, rootDisk, district)
	losesAndRegains(district, districtDisk, root)
	must(t, district.Acts.Receive(t.Context(), p.Officer(huyen), asked.ID, "r"))
}

func TestASubmissionOutlivesALossAtEachOffice(t *testing.T) {
	p := officetest.NewProvince(t)
	portal, root := p.Offices[bien], p.Offices[xa]
	portalDisk, rootDisk := backup(portal), backup(root)
	alias := p.Submit(bien, p.Citizen("anh"))
	p.Carry()
	losesAndRegains(portal, portalDisk, root)
	losesAndRegains(root, rootDisk, portal)
	_, err := root.Acts.Accept(t.Context(), p.Officer(xa), alias, "a")
	must(t, err)
}
