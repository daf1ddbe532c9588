package result

import (
	"cmp"
	"slices"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/casework/query"
	"motcua/node/dossier/action"
	"motcua/node/dossier/letter"
	"motcua/node/dossier/overview"
	"motcua/node/result/approval"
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
		if p.Unsent { // it is among the sheets
			continue
		}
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
		if p.Letter == letter.Refer || p.Unsent { // the dossier's page says that already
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
	waits := h.memoWaits(v)
	if waits {
		s.Page.News = append(s.Page.News, l.T("memo.unsent"))
		for e := range action.All() {
			if at := desk.ActURL(c, v, e.Kind); approval.PassesMemo(e.Kind) && at != "" {
				s.Page.Acts = slices.DeleteFunc(s.Page.Acts, func(a ui.Act) bool { return a.URL == at })
			}
		}
	}
	if papers != nil && (waits || v.Status.Ended()) {
		LeadToPile(c, s, "by_hand.do")
	} else if papers != nil {
		at := c.Base() + ByHandPath + "?dossier=" + v.Chain.String()
		s.Page.Acts = append(s.Page.Acts, ui.Act{Label: l.T("by_hand.pile"), URL: at})
	}
	return err
}

// memoWaits tells whether a dossier goes on only when its memo is signed by hand.
func (h *Pen) memoWaits(v query.Dossier) bool {
	if !slices.ContainsFunc(v.History, func(e overview.Event) bool { return e.Kind == action.MemoIssued }) {
		return false
	}

	held, err := h.sheets.Ledger.Load("sign by hand", v.Chain)
	if err != nil { // a request that is not received has no chain
		return false
	}
	_, waits := h.sheets.UnsentMemo(held)
	return waits
}

// warnOfOriginals tells whoever ends a dossier that another office has its papers.
func warnOfOriginals(c *site.Request, s desk.ActSlot) error {
	ends := s.Act.Entry.Kind == action.Stopped || s.Act.Entry.Kind == action.Discontinued
	if at := s.Act.Dossier.OriginalsAt; ends && at != "" {
		s.Page.Text += " " + c.Lang.T("left.originals", at)
	}
	return nil
}
