package officetest

import (
	"bytes"
	"net/url"
	"os"
	"path/filepath"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/document/layout"
	"motcua/node/dossier"
	"motcua/node/dossier/letter"
	"motcua/node/store/blob"
	"motcua/node/store/env"
	"motcua/node/store/peer"
	"motcua/replication/storage/badgerfiles/badgertest"
)

// Marked is a dossier that has a word of its own in all that people type.
type Marked struct {
	Mark        string
	Citizen     env.Citizen
	Alias, Code string
	Chain       digest.Digest
}

// MarkedSubmission hands in at Island for Commune. The mark is in the applicant's name, an answer and a file's name.
func (p *Province) MarkedSubmission(mark, identity string) Marked {
	ctx, o := p.T.Context(), p.Offices[Island]
	m := Marked{Mark: mark, Citizen: env.Citizen{SignedInAt: Island, Account: directory.Account{
		ID: directory.AccountID("a" + identity[6:]), Kind: directory.Citizen, Name: "Lê " + mark, Identity: identity,
		Phone: "0901234567", Proofs: Verified,
	}}}
	id := MustOf(o.Drafts.Start(ctx, m.Citizen, "1.001776", Commune))
	MustOf(o.Drafts.SaveAnswers(ctx, m.Citizen, id, url.Values{"reason": {"Vì " + mark}}))
	paper := append(slices.Clone(PDF), bytes.Repeat([]byte(mark), 80_000/len(mark))...) // more than one chunk
	Must(p.T, o.Drafts.Attach(ctx, m.Citizen, id, "form", blob.Upload{Name: mark + ".pdf", Body: bytes.NewReader(paper)}))
	m.Alias = MustOf(o.Drafts.Submit(ctx, m.Citizen, id, "vi"))
	p.Carry()
	m.Chain = p.Offices[Commune].ChainOf(m.Alias)
	return m
}

// MarkedDossier is a MarkedSubmission that District has decided, and that is printed, returned and rated.
func (p *Province) MarkedDossier(mark, identity string) Marked {
	m := p.MarkedSubmission(mark, identity)
	ctx, n, officer := p.T.Context(), p.Offices[Commune], p.Officer(Commune)
	m.Code = MustOf(n.Acts.Accept(ctx, officer, m.Alias, m.Alias))
	MustOf(n.Press.Print(ctx, officer, m.Chain, letter.Which{Kind: letter.Receipt}, layout.A4))
	Must(p.T, n.Acts.FinishStep(ctx, officer, m.Chain, "Xét "+mark, m.Alias),
		n.Acts.Forward(ctx, officer, m.Chain, "Trình "+mark, m.Alias), districtWorks(p, m.Alias),
		n.Acts.Return(ctx, officer, m.Chain, dossier.AtDesk, m.Alias))
	p.Carry()
	p.Report()
	Must(p.T, n.Ratings.Rate(ctx, m.Citizen, m.Code, peer.Opinion{Grade: peer.Dissatisfied, Words: "Chậm, " + mark}))
	return m
}

// Erase does at once what the jobs of destruction do at an office whose line is not cut.
func (n *Node) Erase() {
	t, ctx := n.Province.T, n.Province.T.Context()
	t.Helper()
	if !n.Province.Cut[n.Code] {
		Must(t, n.Eraser.Exchange(ctx))
	}
	Must(t, n.Eraser.Erase(ctx))
	if !n.Province.Cut[n.Code] {
		Must(t, n.Whom.Pointers.Tell(ctx))
	}
	Must(t, n.Eraser.Rewrite(ctx))
}

// Remains is all that the node's own key gets out of the files of its database. The node is started again for it.
func (n *Node) Remains() []byte {
	n.Close()
	defer n.Open(n.Code)
	dir := filepath.Join(n.Dir, "store")
	return badgertest.Remains(n.Province.T, dir, MustOf(os.ReadFile(filepath.Join(dir, "store.key"))))
}
