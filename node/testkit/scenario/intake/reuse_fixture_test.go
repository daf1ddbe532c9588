package intake_test

import (
	"bytes"
	"cmp"
	"crypto/rand"
	"fmt"
	"slices"
	"testing"

	"motcua/directory"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/node/casework/counter"
	"motcua/node/casework/query"
	"motcua/node/casework/reuse"
	"motcua/node/dossier"
	"motcua/node/store/blob"
	"motcua/node/store/env"
	"motcua/node/testkit/officetest"
)

// province has the built-in procedures with their papers and results. Each has one step, one question and no fee.
type province struct{ *officetest.Province }

func newProvince(t *testing.T) province {
	p := province{officetest.NewProvince(t)}
	plain, _ := p.Tables().Current("1.001776", "")
	for _, x := range khanhhoa.Procedures() {
		x.Version, x.Office, x.Fees, x.Form, x.Limit = 1, "", nil, plain.Form, plain.Limit
		x.Route = []directory.Step{{ID: "sign", Kind: directory.StepDecide}, {ID: "hand", Kind: directory.StepReturn}}
		if x.Level != "commune" {
			x.Level = "district"
		}
		p.Procedures = append(p.Procedures, x)
	}
	return p
}

func person(n int, proved bool) env.Citizen {
	c := officetest.Applicant
	c.ID, c.Identity = directory.AccountID(fmt.Sprint("id-", n)), fmt.Sprintf("056180%06d", n)
	if !proved {
		c.Proofs = directory.Proofs{}
	}
	return c
}

func pdf(content string) []byte { return append(slices.Clone(officetest.PDF), "%"+content...) }

func upload(content string) blob.Upload {
	return blob.Upload{Name: "giấy.pdf", Body: bytes.NewReader(pdf(content))}
}

func (p province) scanned(n *officetest.Node, requirement, content string) dossier.Attachment {
	a, err := n.Blobs.PutPaper(p.T.Context(), upload(content).Body, dossier.MaxFile)
	officetest.Must(p.T, err)
	a.Name, a.Requirement = "giấy.pdf", requirement
	return a
}

// receive has a counter accept a dossier, which lies in no account.
func (p province) receive(n *officetest.Node, c env.Citizen, procedure string, has reuse.Taken) string {
	s, err := n.Reception.Receive(p.T.Context(), p.Officer(n.Code), counter.Visit{
		Procedure: procedure, Applicant: dossier.Applicant{Name: c.Name, Identity: c.Identity},
		Answers: []byte(`{"reason":"tuổi cao"}`), Papers: has.Papers, Reused: has.Reused,
	}, rand.Text())
	officetest.Must(p.T, err)
	return s.Code
}

// approve decides a dossier with a result, and does what its office does in the background.
func (p province) approve(n *officetest.Node, code, result string) {
	ctx := p.T.Context()
	officetest.Must(p.T,
		n.Acts.Decide(ctx, p.Officer(n.Code), n.ChainOf(code), dossier.Approved, "", new(upload(result)), rand.Text()))
	if !p.Cut[n.Code] {
		officetest.Must(p.T, n.ReportTracks(ctx), n.Whom.Pointers.Tell(ctx))
	}
}

// begin begins a draft, and returns it with what is offered for it.
func (p province) begin(n *officetest.Node, c env.Citizen, procedure string) (query.Draft, reuse.Offer) {
	ctx := p.As(c)
	id, errStart := n.Drafts.Start(ctx, c, procedure, n.Code)
	d, err := n.Drafts.View(ctx, c, id)
	officetest.Must(p.T, cmp.Or(errStart, err))
	return d, n.Whom.Offer(c, d, n.Whom.Finder.Find(ctx, reuse.ClaimOf(c)))
}
