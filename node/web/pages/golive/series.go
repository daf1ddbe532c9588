package golive

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"motcua/node/catalogue/resulttemplate"
	"motcua/node/dossier/certentry"
	"motcua/node/dossier/resultkind"
	"motcua/node/payment/receipt"
	"motcua/node/result/certification"
	"motcua/node/result/outgoing"
	"motcua/node/web/site"
)

// series is this year's numbers of a book of certification, of one kind of outgoing document, or of receipts.
type series struct {
	id, name string
	book     *certification.Standing // of certifications, else nil
	issuer   *receipt.Issuer         // of receipts, else nil
	needed   bool                    // the office will draw on it
	begun    bool                    // it is kept here, and not on paper
	next     string                  // the next number, as people write it
	known    uint32                  // the highest number that is known to be given
	safe     uint32                  // higher than known while a loss of data is not settled
}

func (s series) settled() bool { return s.begun && s.safe == s.known }

func thisYear(c *site.Request) int { return c.Date().Time().Year() }

// allSeries lists the office's books of certification, all kinds of outgoing documents, and perhaps its own receipts.
func (p *checklistPages) allSeries(c *site.Request, withReceipts bool) (all []series, _ error) {
	for _, book := range certentry.Books() {
		s, err := p.books.Standing(p.books.Current(book))
		if err != nil {
			return nil, fmt.Errorf("read the book %s: %w", book, err)
		}
		begun := s.Doubt != certification.Unopened
		if begun || p.certifiesIn(c, book) {
			all = append(all, series{
				id: s.Series.String(), name: certification.SeriesName(c.Lang, s.Series), book: &s, needed: true, begun: begun,
				next:  c.Lang.T("golive.in_volume", certentry.Digits(s.Next), s.Volume),
				known: max(s.Last, s.Seen.Number), safe: s.Safe,
			})
		}
	}

	kinds, err := p.outgoing.Standings(thisYear(c))
	if err != nil {
		return nil, fmt.Errorf("read the outgoing register: %w", err)
	}
	lastYear, err := p.outgoing.Standings(thisYear(c) - 1)
	if err != nil {
		return nil, fmt.Errorf("read last year's outgoing register: %w", err)
	}

	issued := p.issuedKinds(c)
	for _, s := range kinds {
		kept := func(old outgoing.Standing) bool { return old.Sign == s.Sign && old.Used }
		begun := s.Used || slices.ContainsFunc(lastYear, kept)
		all = append(all, series{
			id: s.Sign, name: cmp.Or(s.Name, s.Sign), needed: begun || issued[s.Sign], begun: begun,
			next: s.Next, known: s.Last, safe: s.Safe,
		})
	}
	if !withReceipts {
		return all, nil
	}

	s, err := p.reporter.Standing()
	if err != nil || !s.NumbersItself() {
		return all, err
	}
	id, digits, _ := strings.Cut(s.Next, " ")
	next, err := strconv.Atoi(digits)
	safe := uint32(next - 1)
	return append(all, series{
		id: id, name: c.Lang.T("numbers.receipt", id), issuer: &s.Setup.Issuer, needed: true, begun: true,
		next: s.Next, known: safe - s.Skipping, safe: safe,
	}), err
}

func (p *checklistPages) certifiesIn(c *site.Request, book certentry.Book) bool {
	return slices.ContainsFunc(certentry.Kinds(), func(k certentry.Kind) bool {
		procedure, ok := p.books.Procedure(k)
		return ok && k.Book() == book && p.inCharge(procedure, c.Here)
	})
}

// issuedKinds has the signs of what every office issues, and of the results of this office's procedures.
func (p *checklistPages) issuedKinds(c *site.Request) map[string]bool {
	issued := map[string]bool{
		outgoing.Decision: true, outgoing.Notice: true, outgoing.Letter: true, outgoing.Report: true,
	}
	documents := resulttemplate.On(p.outgoing.Catalogue, c.Date())
	sources := c.Routes.ResultKinds(c.Date())
	wording := p.books.Wording(c.Date())

	for _, procedure := range p.finder.At(c.Date()).Procedures {
		if !p.inCharge(procedure, c.Here) {
			continue
		}
		_, certifies := wording.KindOf(procedure.Code)
		if !certifies && sources.Of(procedure.Code).Kind != resultkind.Register {
			document, _ := documents.For(procedure.Code)
			issued[outgoing.KindOf(cmp.Or(document.Title, procedure.Result.VI))] = true
		}
	}
	return issued
}
