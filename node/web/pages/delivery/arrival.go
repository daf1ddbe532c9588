package delivery

import (
	"cmp"
	"errors"
	"net/http"
	"net/url"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/document/signedqr"
	"motcua/node/dossier"
	"motcua/node/dossier/letter"
	"motcua/node/result/delivery"
	"motcua/node/result/delivery/mailroom"
	"motcua/node/store/ledger"
	"motcua/node/store/party"
	"motcua/node/web/pages/printing"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// mailPages follow results that travel on paper.
type mailPages struct {
	mailroom mailroom.Service
	shelf    *delivery.Shelf
	made     *site.Downloads
	importer *site.Importer
	previews site.Previews[carrierReport]
}

const (
	arrivalPath = returnPath + "/arrivals"
	pickPrefix  = "pick-"
	// maxLines bounds the lines of one form.
	maxLines = 100
)

func (h *mailPages) require(a directory.Account) error {
	if !slices.Contains(h.mailroom.Roles(a), directory.DeskOfficer) {
		return directory.Errorf("mailroom", directory.Denied, "only a desk officer follows results on paper")
	}
	return nil
}

// attention counts what waits for the desk.
func (h *mailPages) attention(c *site.Request, a directory.Account) (out []ui.Count, _ error) {
	for _, l := range []struct {
		list        ledger.PaperList
		label, path string
	}{
		{ledger.PaperAwaited, "arrival.title", arrivalPath},
		{ledger.ToPost, "post.to_post", postPath},
		{ledger.CameBack, "post.came_back", postPath + "#back"},
		{ledger.LostInPost, "act.lost", postPath + "#lost"},
	} {
		rows, err := h.mailroom.Rows(a, l.list)
		if err != nil {
			return nil, err
		}
		out = append(out, c.Counted(l.path, l.label, len(rows)))
	}

	sent, errShelf := h.awaitedOnShelf(a)
	out[0].N += len(sent)
	if h.require(a) != nil {
		return out, errShelf
	}

	leaving, err := h.mailroom.ToSend(a)
	count := c.Counted(arrivalPath+"#send", "arrival.to_send", len(leaving))
	return append(out, count), errors.Join(errShelf, err)
}

func (h *mailPages) awaitedOnShelf(a directory.Account) ([]delivery.Item, error) {
	sent, err := h.shelf.Waiting(a)
	return slices.DeleteFunc(sent, func(i delivery.Item) bool { return !i.AwaitsPaper() }), err
}

// awaited is an original that is on its way here, of this office's dossier or of another's.
type awaited struct {
	MailLine
	chain   digest.Digest
	onShelf bool
}

func (h *mailPages) awaited(c *site.Request, a directory.Account) (all []awaited, _ error) {
	own, err := h.mailroom.List(a, ledger.PaperAwaited)
	if err != nil {
		return nil, err
	}
	from := func(office string) string {
		return c.Lang.T("arrival.from", c.Lookup.OfficeName(c, directory.OfficeCode(office)))
	}
	for _, i := range own {
		line := ownLine(c, &i, from(dossier.PaperHolder(&i.State)))
		all = append(all, awaited{MailLine: line, chain: i.Row.Chain})
	}

	sent, err := h.awaitedOnShelf(a)
	for _, i := range sent {
		id := i.Chain.String()
		code := ui.Link{URL: c.Base() + shelfPath + "/" + id, Label: i.Offer.Code}
		line := MailLine{ID: id, Name: i.Offer.Applicant, About: from(i.Root), Code: code}
		all = append(all, awaited{MailLine: line, chain: i.Chain, onShelf: true})
	}
	return all, err
}

func ownLine(c *site.Request, i *mailroom.Item, about string) MailLine {
	code := ui.Link{URL: ReturnURL(c, i.Row.Chain), Label: i.Row.Code}
	return MailLine{ID: i.Row.Chain.String(), Name: party.OfRow(i.Row).String(), About: about, Code: code}
}

// arrivals shows the originals that are on their way here. A post confirms one by its code, those that are ticked, or
// all that the page has shown.
func (h *mailPages) arrivals(c *site.Request, a directory.Account) error {
	if err := h.require(a); err != nil {
		return err
	}

	var faults []ui.Problem
	if c.R.Method == http.MethodPost {
		v, err := c.Post()
		if err != nil {
			return err
		}
		if faults, err = h.confirm(c, a, v); err != nil {
			return err
		}
		if len(faults) == 0 {
			return c.RedirectDone(arrivalPath, "confirm_arrival")
		}
	}

	all, err := h.awaited(c, a)
	if err != nil {
		return err
	}
	var lines []MailLine
	for _, w := range all[:min(len(all), maxLines)] {
		lines = append(lines, w.MailLine)
	}

	page := arrivalsPage(c.Lang, c.Base(), lines, faults)
	leaving, err := h.toSend(c, a)
	if err != nil {
		return err
	}
	if len(leaving) > 0 {
		page.Sections = append(page.Sections, MailSection{
			ID: "send", Title: c.Lang.T("arrival.to_send"), Text: c.Lang.T("arrival.to_send_how"), Lines: leaving,
		})
	}
	return c.Show(page)
}

// toSend are the originals that must leave this office, each with the desk that awaits it.
func (h *mailPages) toSend(c *site.Request, a directory.Account) (out []MailLine, _ error) {
	rows, err := h.mailroom.ToSend(a)
	for _, r := range rows {
		_, root, err := h.mailroom.Ledger.ChainHere(cmp.Or(r.Parent, r.Chain))
		if err != nil {
			return nil, err
		}
		to := c.Lookup.OfficeName(c, directory.OfficeCode(dossier.ReturnDesk(&root)))
		out = append(out, MailLine{
			Name: party.OfRow(r).String(), About: c.Lang.T("arrival.to", to),
			Code: ui.Link{URL: c.DeskURL(r.Chain), Label: root.Code},
			Slip: printing.DeskPrint(c, r.Chain, letter.Control, 0),
		})
	}
	return out, err
}

func arrivalsPage(l i18n.Lang, base string, lines []MailLine, faults []ui.Problem) Mailroom {
	for i := range lines {
		lines[i].Ticks = true
	}

	scan := ui.Field{Name: "code", Label: l.T("arrival.scan_label"), Auto: "off", Focus: true, Width: "m"}
	return Mailroom{
		Form:    site.NewForm(faults...),
		Heading: l.T("arrival.title"), Text: l.T("arrival.text"), Back: base + returnPath,
		Sections: []MailSection{{
			ID: "scan", Title: l.T("arrival.scan"), Action: base + arrivalPath, Fields: []ui.Field{scan.With(faults)},
			Buttons: []MailButton{{Label: l.T("act.confirm_arrival_do")}},
		}, {
			ID: "list", Title: l.T("arrival.list"), Empty: l.T("arrival.none"), Action: base + arrivalPath, Lines: lines,
			Buttons: []MailButton{{Label: l.T("arrival.ticked")}, {Label: l.T("arrival.all"), Value: "all"}},
		}},
	}
}

// isPicked tells whether a form means a line: it is ticked, or was shown when all were asked for.
func isPicked(v url.Values, id string, all bool) bool {
	return v.Has(pickPrefix+id) || all && slices.Contains(v["shown"], id)
}

func (h *mailPages) confirm(c *site.Request, a directory.Account, v url.Values) (faults []ui.Problem, _ error) {
	all, err := h.awaited(c, a)
	if err != nil {
		return nil, err
	}

	code, _ := dossier.NormalCode(signedqr.CodeIn(site.Typed(v, "code")))
	chosen := slices.DeleteFunc(all, func(w awaited) bool {
		return w.Code.Label != code && !isPicked(v, w.ID, v.Get("do") == "all")
	})
	switch {
	case len(chosen) > 0:
	case v.Has("code"):
		return ui.FaultAt(c.Lang, "code", "arrival.unknown"), nil
	case !anyPicked(v):
		return ui.FaultAt(c.Lang, "", "arrival.tick_some"), nil
	}

	for _, w := range chosen {
		if w.onShelf {
			err = h.shelf.ConfirmArrival(c.R.Context(), a, w.chain)
		} else {
			err = h.mailroom.ConfirmArrival(c.R.Context(), a, w.chain, c.Token(a, v))
		}
		if faults, err = noteRefusal(c, faults, w.Code.Label, err); err != nil {
			return nil, err
		}
	}
	return faults, nil
}

func anyPicked(v url.Values) bool {
	return slices.ContainsFunc(v["shown"], func(id string) bool { return isPicked(v, id, v.Get("do") == "all") })
}

// noteRefusal adds the rule that has refused one dossier of a list to the faults, so that the others go on.
func noteRefusal(c *site.Request, faults []ui.Problem, code string, err error) ([]ui.Problem, error) {
	if why, refused := errors.AsType[*dossier.Rule](err); refused {
		return append(faults, ui.Problem{Text: code + ": " + c.In(why.Message)}), nil
	}
	return faults, err
}
