package certification

import (
	"fmt"
	"slices"
	"strings"

	"motcua/directory/catalogue/tariff"
	"motcua/directory/input"
	"motcua/node/base/i18n"
	"motcua/node/base/sorting"
	"motcua/node/casework/counter"
	"motcua/node/dossier"
	"motcua/node/dossier/certentry"
	"motcua/node/payment"
	"motcua/node/result/certification"
	counterpages "motcua/node/web/pages/counter"
	paymentpages "motcua/node/web/pages/payment"
	"motcua/node/web/site"
)

// askFees makes one dossier for each kind of a visit, and asks how they are paid.
func (s *screen) askFees() {
	var offers []payment.Offer
	var reliefs []tariff.Relief
	for _, k := range certentry.Kinds() {
		if p, _ := s.pages.books.Procedure(k); slices.ContainsFunc(s.entries, isKind(k)) {
			offer := s.FeeOffer(p, payment.Choice{})
			offers, reliefs = append(offers, offer), append(reliefs, offer.Reliefs...)
		}
	}
	if len(offers) == 0 {
		return
	}
	for _, f := range paymentpages.ReliefFields(s.Call, uniqueReliefs(reliefs), "relief", s.Values) {
		f.Hint = ""
		s.Add(f)
	}
	means := dossier.Cash
	if s.Tick("transfer", "copies.transfer") {
		means = dossier.Transfer
	}
	var amounts []uint64
	for _, offer := range offers {
		v, amount := s.visitOf(offer)
		v.Fee.Means = means
		v.Fee.Day = s.lostOn
		s.visits, amounts, s.total = append(s.visits, v), append(amounts, amount), s.total+amount
	}
	if (paymentpages.AsksReceipt(offers[0]) || s.lostOn != "") && s.total > 0 {
		s.AskPad(offers[0], s.visits, amounts)
	}
	s.askExemption()
}

func isKind(k certentry.Kind) func(certentry.Entry) bool {
	return func(e certentry.Entry) bool { return e.Kind == k }
}

func uniqueReliefs(all []tariff.Relief) []tariff.Relief {
	sorting.SortStableFunc(all, func(a, b tariff.Relief) int { return strings.Compare(a.ID, b.ID) })
	return slices.CompactFunc(all, func(a, b tariff.Relief) bool { return a.ID == b.ID })
}

// askExemption asks for the ground on which no fee is charged.
func (s *screen) askExemption() {
	s.Begin(s.Lang.T("settle.exempt"))
	s.Line("exemption", "settle.ground")
	s.Part().Fields[0].Max = certentry.MaxLine
	s.FoldIfEmpty()
}

// exempt is the choice that charges nothing, on a ground.
func exempt(offer payment.Offer, ground string) payment.Choice {
	out := payment.Choice{Amounts: map[int]uint64{}, Reason: i18n.VI.T("till.exempt", ground)}
	for _, l := range offer.Lines {
		out.Amounts[l.Place] = 0
	}
	return out
}

// visitOf is the dossier of one procedure. Each of its papers is priced by itself, and the bill is their sum.
func (s *screen) visitOf(offer payment.Offer) (v counter.Visit, amount uint64) {
	p := offer.Procedure
	kind, _ := s.wording.KindOf(p.Code)
	v = counter.Visit{Procedure: p.Code, InCharge: s.Call.Here, Applicant: s.applicant, Done: !s.later}
	relief, full := offer.Grant(s.Values.Get("relief")).Relief.ID, map[int]uint64{}
	ground := site.Typed(s.Values, "exemption")
	var counted []string
	for i, e := range s.entries {
		if e.Kind != kind {
			continue
		}
		v.Fee = certification.CountsOf(e)
		v.Fee.Relief = relief
		own := s.FeeOffer(p, v.Fee)
		if ground == "" {
			s.entries[i].Fee, _ = counterpages.ChargedSum(v.Fee, own)
		}
		for _, l := range own.Lines {
			full[l.Place] += l.Full
		}
		v.Certifies, counted = append(v.Certifies, s.entries[i]), append(counted, countWords(i18n.VI, e))
	}
	v.Intake.Subject = subjectOf(v.Certifies)
	if ground != "" {
		v.Fee = exempt(offer, ground)
		return v, 0
	}
	if len(v.Certifies) > 1 {
		v.Fee = payment.Choice{
			Relief: relief, Amounts: full, Reason: i18n.VI.T("certify.by_paper", strings.Join(counted, "; ")),
		}
	}
	if i := slices.IndexFunc(offer.Lines, func(l tariff.Line) bool { return l.Open }); i >= 0 {
		name := "amount-" + string(kind)
		typed, ok := input.Money(s.Line(name, "copies.amount"))
		s.Need(!ok, name, "fault.money")
		v.Fee.Amounts = map[int]uint64{offer.Lines[i].Place: typed}
	}
	amount, _ = counterpages.ChargedSum(v.Fee, s.FeeOffer(p, v.Fee))
	return v, amount
}

// countWords are "2 trang × 3 bản".
func countWords(l i18n.Lang, e certentry.Entry) string {
	if e.Electronic && e.PaperCopies() == 0 {
		return l.T("ecopy.count", l.T("certify.n_pages", e.Pages))
	}
	if e.Electronic {
		return l.T("ecopy.count_with", l.T("certify.n_pages", e.Pages), e.PaperCopies())
	}
	if e.Pages == 0 {
		return l.T("certify.n_copies", e.Copies)
	}
	return fmt.Sprintf("%s × %s", l.T("certify.n_pages", e.Pages), l.T("certify.n_copies", e.Copies))
}

// subjectOf says what a dossier is about: all its titles, or the first where they are too long.
func subjectOf(entries []certentry.Entry) string {
	var titles []string
	for _, e := range entries {
		titles = append(titles, e.Paper)
	}
	if all := strings.Join(titles, "; "); len(all) <= dossier.MaxName {
		return all
	}
	return titles[0]
}
