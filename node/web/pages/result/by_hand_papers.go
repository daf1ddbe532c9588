package result

import (
	"cmp"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/dossier/action"
	"motcua/node/dossier/letter"
	"motcua/node/result/handsign"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/party"
	"motcua/node/web/pages/desk"
	"motcua/node/web/pages/printing"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

func paperName(l i18n.Lang, p handsign.Paper) string {
	return l.T("letter." + cmp.Or(string(p.Letter), "memo"))
}

// addPapers adds the letters and memorandums to the pile. Each has a print of its own, so each needs its tick.
func (h *Pen) addPapers(c *site.Request, a directory.Account, only digest.Digest, to *HandPile) error {
	papers, err := h.sheets.Papers(a, only)
	for _, p := range papers {
		line := HandPiled{
			Ref: p.Ref(), URL: c.DeskURL(p.Chain), Number: ledger.LineCode(p.Row), Persons: party.OfRow(p.Row).String(),
			Paper: paperName(c.Lang, p), Time: c.Lang.Moment(env.Millis(p.At), c.Now()), NeedsTick: true,
			Print: desk.FileURL(c, p.Chain)(p.Memo),
		}
		if p.Letter != "" {
			line.Print = printing.DeskPrint(c, p.Chain, p.Letter, p.N).A4
		}
		to.Papers = append(to.Papers, line)
	}
	return err
}

// addWhatIsLeft lists on a dossier's page what its end or recall has left to do, and leads to that.
func (h *Pen) addWhatIsLeft(c *site.Request, s desk.DossierSlot[desk.DeskDossier]) error {
	v, l := s.Dossier, c.Lang
	papers, err := h.sheets.Papers(s.Actor, v.Chain)

	var left []string
	for _, p := range papers {
		if p.Letter == letter.Refer { // the dossier's page says that already
			continue
		}
		left = append(left, l.T("left.sign", paperName(l, p)))
		hasEnded := p.Letter == letter.Stop || p.Letter == letter.Discontinue
		if hasEnded && v.OriginalsAt != "" {
			left = append(left, l.T("left.originals", v.OriginalsAt))
		}
		if p.Letter == letter.Recall && v.HadPaper() && v.Returned != 0 {
			left = append(left, l.T("left.take_back"))
		}
	}
	if v.Summary().Phase.Failed() && v.Bill != nil && v.Bill.Received() > 0 {
		left = append(left, l.T("left.refund", l.Money(v.Bill.Received())))
		if at := desk.ActURL(c, v, action.Refunded); at != "" {
			s.Page.Acts = append(s.Page.Acts, ui.Act{Label: l.T(action.Of(action.Refunded).Words().Label), URL: at})
		}
	}

	if left != nil {
		s.Page.News = append(s.Page.News, l.T("left.title")+" "+strings.Join(left, " "))
	}
	if papers != nil && v.Status.Ended() {
		LeadToPile(c, s, "by_hand.do")
	} else if papers != nil {
		at := c.Base() + ByHandPath + "?dossier=" + v.Chain.String()
		s.Page.Acts = append(s.Page.Acts, ui.Act{Label: l.T("by_hand.pile"), URL: at})
	}
	return err
}

// warnOfOriginals tells whoever ends a dossier that another office has its papers.
func warnOfOriginals(c *site.Request, s desk.ActSlot) error {
	ends := s.Act.Entry.Kind == action.Stopped || s.Act.Entry.Kind == action.Discontinued
	if at := s.Act.Dossier.OriginalsAt; ends && at != "" {
		s.Page.Text += " " + c.Lang.T("left.originals", at)
	}
	return nil
}
