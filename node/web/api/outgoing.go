package api

import (
	"cmp"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/result/outgoing"
	"motcua/node/store/numbering"
)

func (s *service) addOutgoing() {
	add(s, operation{
		ID: "listOutgoing", Route: "GET /outgoing", Summary: "Read a series of the register of outgoing documents",
		Doc: "It accounts for every number of one kind of document in one year, in order.",
	}, s.listOutgoing)
}

type outgoingQuery struct {
	Kind string `query:"kind" doc:"The abbreviation of the kind of document. By default QĐ."`
	Year int    `query:"year" min:"0" max:"9999" doc:"By default this year."`
	formerOffice
}

type outgoingSeries struct {
	Documents []outgoingDocument `json:"documents"`
	Missing   []missingNumbers   `json:"missing" doc:"Runs of numbers without a document here."`
}

type outgoingDocument struct {
	Number    string         `json:"number" doc:"With its sign: 125/QĐ-UBND."`
	Date      directory.Date `json:"date" format:"date"`
	Title     string         `json:"title"`
	Signatory string         `json:"signatory"`
	Recipient string         `json:"recipient,omitempty" doc:"Left out for a key that does not see it."`
	Dossier   digest.Digest  `json:"dossier"`
	Typed     bool           `json:"typed" doc:"An officer or a program has chosen the number."`
	Signed    bool           `json:"signed" doc:"It was signed digitally at this node."`
	Amended   *amendment     `json:"amended,omitempty"`
}

type missingNumbers struct {
	First uint32 `json:"first"`
	Last  uint32 `json:"last"`
	Cause string `json:"cause" doc:"paper, lost, elsewhere or open."`
}

func (s *service) listOutgoing(c *call, q outgoingQuery) (outgoingSeries, error) {
	register, err := s.office.Results.Outgoing.Of(directory.OfficeCode(q.Office))
	if err != nil {
		return outgoingSeries{}, err
	}
	series := numbering.SeriesOn(s.office.Today(), cmp.Or(q.Kind, outgoing.Decision))
	series.Year = cmp.Or(q.Year, series.Year)
	lines, err := register.Lines(s.actor(c), series)
	out := outgoingSeries{Documents: []outgoingDocument{}, Missing: []missingNumbers{}}
	for _, l := range lines {
		if r := l.Run; r.Cause != "" {
			out.Missing = append(out.Missing, missingNumbers{r.First, r.Last, string(r.Cause)})
			continue
		}
		d := l.Of
		out.Documents = append(out.Documents, outgoingDocument{
			Number: d.Number, Date: directory.DateOf(time.UnixMilli(l.At)), Title: d.Title, Signatory: d.Signatory,
			Recipient: c.name(d.Recipient), Dossier: d.Chain, Typed: d.Typed, Signed: d.Digital,
			Amended: amendmentOf(l.Amended),
		})
	}
	return out, cmp.Or(err, s.recordList(c, each(out.Documents, func(d outgoingDocument) digest.Digest {
		return d.Dossier
	})))
}
