package api

import (
	"cmp"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/input"
	"motcua/node/account/apikey"
	"motcua/node/dossier"
	"motcua/node/dossier/overview"
)

// particulars converts to and from dossier.Particulars.
type particulars struct {
	Title    string         `json:"title" min:"1" doc:"The kind of document, in words."`
	KindCode string         `json:"kind_code,omitempty" doc:"In the national list, such as KQ.G15.000031."`
	Number   string         `json:"number,omitempty"`
	Date     directory.Date `json:"date,omitempty" format:"date" doc:"Of issue."`
	Issuer   string         `json:"issuer,omitempty"`
	Owner    string         `json:"owner,omitempty" doc:"By default the applicant."`
	OwnerID  string         `json:"owner_identity,omitempty"`
	Until    directory.Date `json:"valid_until,omitempty" format:"date"`
}

type scanFacts struct {
	ID    digest.Digest `json:"id"`
	Code  string        `json:"code" doc:"Mã kết quả số hóa."`
	Paper particulars   `json:"particulars,omitzero"`
}

func (c *call) scanOf(s *overview.Scan) *scanFacts {
	if s == nil {
		return nil
	}
	out := &scanFacts{ID: s.ID, Code: s.Code}
	if c.key.Sees(apikey.PersonalAll) {
		out.Paper = particulars(s.Particulars)
	}
	return out
}

type scanInput struct {
	paper
	Pages int         `json:"pages" min:"1" max:"200" doc:"As the program has counted them."`
	Paper particulars `json:"particulars"`
}

func (x *actCall) scan(in scanInput) error {
	p := dossier.Particulars(in.Paper)
	for _, text := range []*string{&p.Title, &p.Number, &p.Issuer, &p.Owner} {
		*text = input.Line(*text)
	}
	p.KindCode, p.OwnerID = input.Code(p.KindCode), directory.NormalIdentity(p.OwnerID)
	p.Owner = cmp.Or(p.Owner, x.row.Applicant)
	if p.OwnerID != "" && !directory.ValidIdentity(p.OwnerID) {
		return faultAt("/particulars/owner_identity", "is no personal number of 12 digits, tax code or passport")
	}
	f, err := x.service.sealPaper(x.call, "", x.procedure, in.paper)
	if err != nil {
		return err
	}
	scanned := dossier.Scanned{File: f, Paper: p, Source: dossier.FromFile, Pages: in.Pages}
	return x.acts.AddScan(x.ctx, x.actor, x.chain, scanned, x.token)
}

type strikeInput struct {
	Scan digest.Digest `json:"scan" doc:"The id of a document's scan."`
	reasonInput
}

func (x *actCall) strike(in strikeInput) error {
	struck := dossier.Struck{Scan: in.Scan, Reason: input.Text(in.Reason)}
	return x.acts.Strike(x.ctx, x.actor, x.chain, struck, x.token)
}
