package officetest

import (
	"bytes"
	"errors"
	"fmt"
	"math/rand/v2"
	"net/url"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/casework/query"
	"motcua/node/dossier"
	"motcua/node/office"
	"motcua/node/store/blob"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
)

// Filed hands in at Commune without a paper, and returns the submission code.
func (p *Province) Filed(c env.Citizen) string {
	p.T.Helper()
	ctx, o := p.T.Context(), p.Offices[Commune]
	id, err := o.Drafts.Start(ctx, c, "1.001776", Commune)
	Must(p.T, err)
	_, err = o.Drafts.SaveAnswers(ctx, c, id, url.Values{"reason": {"Người cao tuổi"}})
	Must(p.T, err)
	alias, err := o.Drafts.Submit(ctx, c, id, "vi")
	Must(p.T, err)
	return alias
}

// Busy lets some weeks pass in which anything happens to dossiers of Commune, whatever is allowed. It returns their
// chains.
func (p *Province) Busy(dossiers int) (chains []digest.Digest) {
	p.T.Helper()
	r := rand.New(rand.NewPCG(1, 2))
	ctx, o, c := p.T.Context(), p.Offices[Commune], p.Citizen("anh")
	for range dossiers {
		p.Now = p.Now.Add(time.Duration(r.IntN(8)) * time.Hour)
		alias := p.Filed(c)
		code, err := o.Acts.Accept(ctx, p.Officer(Commune), alias, alias)
		Must(p.T, err)
		chains = append(chains, o.ChainOf(code))
	}
	for n := range dossiers * 12 {
		p.Now = p.Now.Add(time.Duration(r.IntN(200)) * time.Minute)
		err := anything(p, r, chains[r.IntN(dossiers)], fmt.Sprint("n", n))
		if _, forbidden := errors.AsType[*dossier.Rule](err); err != nil && !forbidden &&
			directory.CodeOf(err) != directory.NotFound {
			p.T.Fatal(err)
		}
	}
	return chains
}

func anything(p *Province, r *rand.Rand, chain digest.Digest, token string) error {
	ctx, o, who := p.T.Context(), p.Offices[Commune], p.Officer(Commune)
	switch r.IntN(12) {
	case 0, 1:
		return o.Acts.FinishStep(ctx, who, chain, "", token)
	case 2, 3:
		return o.Acts.Forward(ctx, who, chain, "", token)
	case 4, 5, 6:
		return districtWorks(p, token)
	case 7, 8:
		return o.Acts.Return(ctx, who, chain, dossier.AtDesk, token)
	case 9:
		return o.Acts.Ask(ctx, who, chain,
			office.Demand{Wants: []dossier.Want{{Title: "Sổ", Reason: "thiếu"}}, Until: o.Acts.NextDay(3)}, token)
	case 10:
		return o.Acts.Complete(ctx, who, chain, url.Values{"note": {"đủ"}}, func() (*blob.Upload, error) {
			return nil, nil
		}, token)
	}
	if r.IntN(2) == 0 {
		return o.Acts.Extend(ctx, who, chain, o.Acts.NextDay(20), "bận", token)
	}
	return o.Acts.Stop(ctx, who, chain, dossier.Withdrawn, "", token)
}

// districtWorks does all that District was asked.
func districtWorks(p *Province, token string) error {
	ctx, o, who := p.T.Context(), p.Offices[District], p.Officer(District)
	p.Carry()
	page, err := o.Lists.List(ctx, who, query.Filter{Bucket: ledger.BucketArrived})
	for i, l := range page.Lines {
		t := fmt.Sprint(token, i)
		err = errors.Join(err, o.Acts.Receive(ctx, who, l.Chain, t+"r"),
			o.Acts.Decide(ctx, who, l.Chain, dossier.Approved, "", &blob.Upload{Name: "a.pdf",
				Body: bytes.NewReader(PDF)}, t+"d"), o.Acts.Report(ctx, who, l.Chain, "", t+"b"))
	}
	p.Carry()
	return err
}
