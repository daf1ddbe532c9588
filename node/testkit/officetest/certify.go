package officetest

import (
	"slices"

	"motcua/directory"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/node/casework/counter"
	"motcua/node/dossier"
	"motcua/node/dossier/certentry"
	"motcua/node/payment"
	"motcua/node/result/certification"
	"motcua/node/store"
)

// Certifying gives the province today's procedures of certification. The commune has electronic receipts and four open
// books, and its officer may sign.
func (p *Province) Certifying() *Node {
	p.Procedures = slices.DeleteFunc(khanhhoa.TwoTiers.Procedures(), func(v directory.Procedure) bool {
		return v.Field != "authentication"
	})
	n, officer := p.Offices[Commune], p.Officer(Commune)
	n.SetUpReceipts()
	Must(p.T, n.Store.Update(p.T.Context(), func(t *store.Tx) error { return t.Accounts().Put(officer) }))
	for _, book := range certentry.Books() {
		Must(p.T, n.Certification.GoOn(p.T.Context(), officer, certification.GoOn{Series: n.Certification.Current(book)}))
	}
	return n
}

// CertifiesCopies serves a visit with two copies of one page, for 4,000 đồng.
func (n *Node) CertifiesCopies(title string) certentry.Entry {
	t, officer := n.Province.T, n.Province.Officer(n.Code)
	who := dossier.Applicant{Name: "Trần Thị Sáu", Identity: "056150000123"}
	s, err := n.Reception.Receive(t.Context(), officer, counter.Visit{
		Procedure: "2.000815", Applicant: who, Done: true, Fee: payment.Choice{Pages: 1, Copies: 2, Means: dossier.Cash},
		Certifies: []certentry.Entry{{
			Kind: certentry.Copy, Paper: title, Pages: 1, Copies: 2, Signer: certentry.Official{Account: officer.ID},
			Persons: []certentry.Person{{Name: who.Name, Identity: who.Identity}},
		}},
	}, "")
	Must(t, err)
	return MustOf(n.Certification.CaseOf(s.Chain)).Entries[0]
}
