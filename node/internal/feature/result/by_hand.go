package result

import (
	"net/http"
	"slices"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/act"
	"motcua/node/dossier"
	"motcua/node/form"
	"motcua/node/internal/casework/handsign"
	"motcua/node/internal/feature/desk"
	"motcua/node/internal/site"
	"motcua/node/internal/ui"
	"motcua/node/ledger"
	"motcua/node/peer"
	"motcua/node/premises"
	"motcua/node/proposal"
	"motcua/node/store"
	"motcua/node/text"
)

const byHandPath = "/desk/by-hand"

// HandPile lists the results that wait for a pen and the seal.
type HandPile struct {
	ui.Form
	Papers []HandPiled
	All    ui.HandSigning
	Rest   string // the address that prints all but the files which the problems name
}

// HandPiled is a line of a [HandPile], with the fields of the widget "pile-line".
type HandPiled struct {
	Ref, URL, Number, Book string
	Persons, Paper, Clerk  string
	Time, Warning, Scan    string
	Warnings               ui.Warnings
	Signable, Ticked       bool
}

func (HandPile) PageFile() string             { return "by_hand" }
func (HandPile) PageTitle(l text.Lang) string { return l.T("by_hand.pile") }

// handPages print the unsigned results, and confirm their sheets.
type handPages struct {
	sheets handsign.Service
}

func mountByHand(h *site.Host, atDesk *desk.Feature) {
	p := &handPages{handsign.Service{Drafts: h.Office.Proposals.Drafts}}
	h.Desk("GET "+byHandPath, func(c *site.Request, a directory.Account) error { return p.show(c, a, nil) })
	h.Desk("POST "+byHandPath, p.confirm)
	h.Desk("GET "+byHandPath+"/print", p.print)
	h.Desk("GET "+byHandPath+"/{chain}/{ref}", p.scan)
	h.Desk("POST "+byHandPath+"/{chain}/{ref}", p.scan)
	h.Menu.Add(site.Entry{
		Group: site.MenuWork, Rank: 51, Label: "by_hand.pile", Path: byHandPath, Icon: "pen",
		About: "about.by_hand", For: p.hasPile, Count: h.Menu.Attend(15, p.counts),
	})

	atDesk.Slots.Dossier.Add(p.addButtons)
	atDesk.Slots.Act.Add(func(c *site.Request, s desk.ActSlot) error {
		handsOut := slices.Contains([]act.Kind{act.Reported, act.Returned, act.PartReturned}, s.Act.Entry.Kind)
		if handsOut && s.Act.Dossier.AwaitsSignature() {
			s.Page.Text = c.Lang.T("by_hand.sign_first") + " " + s.Page.Text
		}
		return nil
	})
}

func (h *handPages) hasPile(a directory.Account) bool {
	rows, err := h.sheets.Waiting(a)
	return err != nil || len(rows) > 0 // the page tells the error
}

// counts turns red once a sheet has waited overnight.
func (h *handPages) counts(c *site.Request, a directory.Account) ([]ui.Count, error) {
	rows, err := h.sheets.Waiting(a)
	if len(rows) == 0 {
		return nil, err
	}

	old := slices.ContainsFunc(rows, func(r store.Row) bool {
		return directory.DateOf(premises.Millis(r.Updated)) < c.Date()
	})
	return []ui.Count{{Label: c.Lang.T("by_hand.pile"), URL: c.Base() + byHandPath, N: len(rows), Alarm: old}}, nil
}

func scanURL(c *site.Request, chain digest.Digest, ref string) string {
	return c.Base() + byHandPath + "/" + chain.String() + "/" + ref
}

// addButtons makes signing the next action of a dossier, and offers to scan what is on paper.
func (h *handPages) addButtons(c *site.Request, s desk.DossierSlot[desk.DeskDossier]) error {
	v := s.Dossier
	reported := v.IsChild && v.Status.Ended()
	unsigned := false
	for _, f := range v.Given {
		if !f.OnPaper() || !f.Amended.IsZero() || !h.sheets.May(s.Actor, v.Procedure) {
			continue
		}
		unsigned = unsigned || f.Unsigned
		if !reported {
			label := text.Address(c.Lang.T("by_hand.scan"), f.Name)
			s.Page.Acts = append(s.Page.Acts, ui.Act{Label: label, URL: scanURL(c, v.Chain, f.Ref), Rare: true})
		}
	}
	if !unsigned {
		return nil
	}

	for i := range s.Page.Acts {
		s.Page.Acts[i].Main = false
	}
	at := c.Base() + byHandPath + "?dossier=" + v.Chain.String()
	s.Page.Acts = slices.Insert(s.Page.Acts, 0, ui.Act{Label: c.Lang.T("by_hand.do"), URL: at, Main: true})
	return nil
}

func handSigning(sheets []handsign.Sheet) ui.HandSigning {
	out := ui.HandSigning{Once: site.NewOnce()}
	for _, s := range sheets {
		out.Refs = append(out.Refs, s.Ref)
	}
	return out
}

// toSignByHand offers the sheets of a batch that was just approved or issued.
func (h *signingPages) toSignByHand(c *site.Request, a directory.Account, done []proposal.Done) ui.HandSigning {
	sheets, err := handsign.Service{Drafts: h.queue.Drafts}.Pile(a, func(s handsign.Sheet) bool {
		return slices.ContainsFunc(done, func(d proposal.Done) bool { return d.Chain == s.Row.Chain })
	})
	if err != nil { // the page must still say what the batch has done
		c.Log.Error("unsigned results not read", "err", err)
	}
	return handSigning(sheets)
}

func (h *handPages) show(c *site.Request, a directory.Account, faults []ui.Problem) error {
	page, err := h.pile(c, a)
	if err != nil {
		return err
	}

	page.Problems = faults
	return c.Show(page)
}

func (h *handPages) pile(c *site.Request, a directory.Account) (HandPile, error) {
	only := c.R.URL.Query().Get("dossier")
	sheets, err := h.sheets.Pile(a, func(s handsign.Sheet) bool { return only == "" || only == s.Row.Chain.String() })
	if err != nil {
		return HandPile{}, err
	}

	out := HandPile{All: handSigning(sheets)}
	for _, s := range sheets {
		chain := s.Row.Chain
		out.Papers = append(out.Papers, HandPiled{
			Ref: s.Ref, URL: c.Base() + "/desk/dossiers/" + chain.String(), Number: ledger.LineCode(s.Row),
			Persons: s.Row.Applicant, Paper: s.Title(), Clerk: s.Decided.Actor.Name, Signable: true,
			Time: c.Lang.Moment(premises.Millis(s.Decided.At), c.Now()), Scan: scanURL(c, chain, s.Ref),
			Warnings: desk.Warnings(c, h.sheets.Ledger, a, chain),
		})
	}
	return out, nil
}

// named are the sheets of the pile with some references.
func (h *handPages) named(a directory.Account, refs []string) ([]handsign.Sheet, error) {
	return h.sheets.Pile(a, func(s handsign.Sheet) bool { return slices.Contains(refs, s.Ref) })
}

func shownRefs(shown string) []string { return strings.Fields(strings.ReplaceAll(shown, ",", " ")) }

func (h *handPages) print(c *site.Request, a directory.Account) error {
	sheets, err := h.named(a, shownRefs(c.R.URL.Query().Get("shown")))
	if err != nil {
		return err
	}
	if len(sheets) == 0 {
		return site.ErrNotFound
	}

	bound, apart, err := h.sheets.Print(c.R.Context(), a, sheets)
	switch {
	case err != nil:
		return h.showFault(c, a, err)
	case len(apart) == 0, bound != nil && c.R.URL.Query().Has("rest"):
		return site.SendPDF(c, "ky-tay-"+string(c.Date())+".pdf", bound)
	case bound == nil && len(apart) == 1:
		return h.download(c, apart[0])
	}

	page, err := h.pile(c, a)
	if err != nil {
		return err
	}
	for _, f := range apart {
		page.Problems = append(page.Problems, ui.Problem{Text: c.Lang.T("by_hand.apart", f.Name)})
	}
	if bound != nil {
		page.Rest = c.R.URL.RequestURI() + "&rest"
	}
	return c.Show(page)
}

func (h *handPages) download(c *site.Request, f dossier.Attachment) error {
	body, err := h.sheets.Templates.Files.OpenWhole(c.R.Context(), f)
	if err != nil {
		return err
	}
	defer body.Close()

	name := premises.FileName(f.Name, f.MediaType)
	return site.SendFile(c, f.Blob, peer.File{Name: name, MediaType: f.MediaType, Size: f.Size}, body)
}

func (h *handPages) showFault(c *site.Request, a directory.Account, err error) error {
	faults, err := proposalFault(c, err)
	if err != nil {
		return err
	}
	return h.show(c, a, faults)
}

// confirm records the ticked sheets, or all that were shown. A result that has replaced one of them stays unsigned.
func (h *handPages) confirm(c *site.Request, a directory.Account) error {
	in, err := c.Post()
	if err != nil {
		return err
	}
	refs := in["entry"]
	if in.Has("all") {
		refs = shownRefs(in.Get("shown"))
	}
	if len(refs) == 0 {
		return h.showFault(c, a, form.Wrong("", "by_hand.need_tick"))
	}

	sheets, err := h.named(a, refs)
	if err != nil {
		return err
	}
	for _, s := range sheets {
		if err := h.sheets.Confirm(c.R.Context(), a, s.Row.Chain, s.Ref, nil, c.Token(a, in)); err != nil {
			return h.showFault(c, a, err)
		}
	}

	if chain, err := digest.Parse(in.Get("return")); err == nil {
		return c.Redirect("/desk/return?dossier=" + chain.String())
	}
	if len(sheets) < len(refs) {
		return c.RedirectDone(byHandPath, "hand_signed_rest")
	}
	return c.RedirectDone(byHandPath, "hand_signed")
}

// scan asks for the picture of a signed sheet. Storing it confirms the sheet.
func (h *handPages) scan(c *site.Request, a directory.Account) error {
	chain, err := digest.Parse(c.R.PathValue("chain"))
	if err != nil {
		return site.ErrNotFound
	}
	s, _, err := h.sheets.Load(a, chain, c.R.PathValue("ref"))
	if err != nil {
		return err
	}

	var faults []ui.Problem
	if c.R.Method == http.MethodPost {
		faults, err = proposalFault(c, h.storeScan(c, a, s))
		if err != nil {
			return err
		}
		if len(faults) == 0 {
			return c.RedirectDone(byHandPath, "hand_scanned")
		}
	}

	file := ui.Field{Name: "file", Label: text.Address(s.Title(), s.Row.Applicant), Kind: ui.FileField}
	return c.Show(ui.Ask{
		Form: ui.Form{Once: site.NewOnce(), Problems: faults}, Heading: c.Lang.T("by_hand.scan"),
		Text: c.Lang.T("by_hand.scan_how"), Button: c.Lang.T("by_hand.scan_do"), Back: c.Base() + byHandPath,
		Action: scanURL(c, chain, s.Ref), Fields: ui.Beside([]ui.Field{file}, faults),
	})
}

func (h *handPages) storeScan(c *site.Request, a directory.Account, s handsign.Sheet) error {
	defer c.Drain()
	in, file, err := c.Upload()
	if err != nil {
		return err
	}
	if file == nil {
		return form.Wrong("file", "by_hand.need_scan")
	}
	return h.sheets.Confirm(c.R.Context(), a, s.Row.Chain, s.Ref, file, c.Token(a, in))
}
