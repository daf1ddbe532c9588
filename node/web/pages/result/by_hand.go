package result

import (
	"errors"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/cache"
	"motcua/node/base/i18n"
	"motcua/node/base/sorting"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/form"
	"motcua/node/result/approval"
	"motcua/node/result/certification"
	"motcua/node/result/handsign"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/party"
	"motcua/node/store/peer"
	"motcua/node/web/pages/desk"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// ByHandPath is the one pile of all that waits for a pen: decisions, refusals, ministries' papers, letters,
// memorandums and certifications.
const ByHandPath = "/desk/by-hand"

// HandPile lists what waits for a pen and the seal.
type HandPile struct {
	ui.Form
	Papers     []HandPiled
	All        ui.HandSigning
	Copies     bool           // some papers want their scans
	ToCopy     ui.HandSigning // those of them that are printed together
	Rest       string         // the address that prints all but the files which the problems name
	Unattended string         // says what waits for signers on leave
	Shown      ui.Warnings    // only the IDs, each behind its line's reference
	PIN        *ui.Field      // nil unless an electronic copy can be signed
}

// HandPiled is a line of a [HandPile].
type HandPiled struct {
	Ref, URL, Number       string
	Persons, Paper, Signer string
	Time, Warning          string
	Print, Scan            string // addresses; "" for none
	Barred                 string // why it cannot be ticked
	Warnings               ui.Warnings
	Copy                   *PiledCopy // nil unless the reader signs it digitally

	Ticked    bool
	NeedsTick bool // the button for all leaves it out
	Unprinted bool
	WantsCopy bool // its scan is the next step
}

// PiledCopy is the scan of an electronic copy, as its signer sees it.
type PiledCopy struct {
	ID    string // which the form sends back
	Pages []ui.Link
	Count int
}

func (HandPile) PageFile() string             { return "by_hand" }
func (HandPile) PageTitle(l i18n.Lang) string { return l.T("by_hand.pile") }

// Certifications are the entries in the books of certification that wait in the pile. Their feature is mounted later.
type Certifications interface {
	// AddLines adds those of one dossier, or all for zero.
	AddLines(c *site.Request, a directory.Account, only digest.Digest, to *HandPile) error
	// Confirm passes over other references. It fails with [desk.ErrAnswered] once it has led to another page.
	Confirm(c *site.Request, a directory.Account, refs []string, form url.Values) (int, []ui.Problem, error)
}

// Pen prints what is to be signed by hand, and confirms it.
type Pen struct {
	Certifications Certifications

	sheets  handsign.Service
	books   *certification.Books
	printed cache.LRU[string, bool] // by reference; a restart only makes the pile offer the print first again
}

// maxPrinted bounds the sheets that are remembered as printed.
const maxPrinted = 10 * approval.MaxBatch

func mountByHand(h *site.Host, atDesk *desk.Feature) *Pen {
	p := &Pen{
		sheets: handsign.Service{Drafts: h.Office.Proposals.Drafts}, books: h.Office.Certification,
		printed: cache.NewLRU[string, bool](maxPrinted),
	}
	h.Desk("GET POST "+ByHandPath, p.Serve)
	h.Desk("GET "+ByHandPath+"/print", p.print)
	h.Desk("GET POST "+ByHandPath+"/{chain}/{ref}", p.scan)
	h.Menu.Add(site.Entry{
		Group: site.MenuWork, Rank: 51, Label: "by_hand.pile", Path: ByHandPath, Icon: "pen",
		About: "about.by_hand", Count: h.Menu.Attend(15, p.counts),
	})

	atDesk.Slots.Dossier.Add(p.addButtons)
	atDesk.Slots.Dossier.Add(p.addWhatIsLeft)
	atDesk.Slots.Act.Add(warnOfOriginals)
	atDesk.Slots.Act.Add(func(c *site.Request, s desk.ActSlot) error {
		handsOut := slices.Contains([]action.Kind{action.Reported, action.Returned, action.PartReturned}, s.Act.Entry.Kind)
		if handsOut && s.Act.Dossier.AwaitsSignature() {
			s.Page.Text = c.Lang.T("by_hand.sign_first") + " " + s.Page.Text
		}
		return nil
	})
	return p
}

// counts turns red once a paper has waited overnight.
func (h *Pen) counts(c *site.Request, a directory.Account) ([]ui.Count, error) {
	rows, errRows := h.sheets.Waiting(a)
	papers, errPapers := h.sheets.Papers(a, digest.Digest{})
	entries, err := h.books.Pile(a)

	today := c.Date().Time().UnixMilli()
	old := slices.ContainsFunc(rows, func(r store.Row) bool { return r.Updated < today }) ||
		len(entries) > 0 && entries[0].At < today
	n := len(rows) + len(papers) + len(entries)
	return []ui.Count{
		{Label: c.Lang.T("by_hand.pile"), URL: c.Base() + ByHandPath, N: n, Alarm: old},
	}, errors.Join(errRows, errPapers, err)
}

func scanURL(c *site.Request, chain digest.Digest, ref string) string {
	return c.Base() + ByHandPath + "/" + chain.String() + "/" + ref
}

// addButtons makes signing the next action of a dossier, and offers to scan what is on paper.
func (h *Pen) addButtons(c *site.Request, s desk.DossierSlot[desk.DeskDossier]) error {
	v := s.Dossier
	reported := v.IsChild && v.Status.Ended()
	unsigned := false
	for _, f := range v.Given {
		if !f.OfSheet() || !f.Amended.IsZero() || !h.sheets.May(s.Actor, v.Procedure) {
			continue
		}
		unsigned = unsigned || f.Unsigned
		if !reported {
			label := i18n.Address(c.Lang.T("by_hand.scan"), f.Name)
			s.Page.Acts = append(s.Page.Acts, ui.Act{Label: label, URL: scanURL(c, v.Chain, f.Ref), Rare: true})
		}
	}
	if unsigned {
		LeadToPile(c, s, "by_hand.do")
	}
	return nil
}

// LeadToPile makes its lines of the pile the next action of a dossier. Label is the key of the button's text.
func LeadToPile(c *site.Request, s desk.DossierSlot[desk.DeskDossier], label string) {
	at := c.Base() + ByHandPath + "?dossier=" + s.Dossier.Chain.String()
	s.Page.Acts = desk.Leading(s.Page.Acts, ui.Act{Label: c.Lang.T(label), URL: at, Main: true})
}

// toSignByHand offers the sheets of a batch that was just approved or issued.
func (h *signingPages) toSignByHand(c *site.Request, a directory.Account, done []approval.Done) ui.HandSigning {
	sheets, err := handsign.Service{Drafts: h.queue.Drafts}.Pile(a, func(s handsign.Sheet) bool {
		return slices.ContainsFunc(done, func(d approval.Done) bool { return d.Chain == s.Row.Chain })
	})
	if err != nil { // the page must still say what the batch has done
		c.Log.Error("unsigned results not read", "err", err)
	}

	out := ui.HandSigning{Once: site.NewOnce()}
	if slices.ContainsFunc(sheets, handsign.Sheet.WantsCopy) && h.queue.Issuer.SignsCopies(c.R.Context()) {
		out.ToPile = true
		return out
	}
	for _, s := range sheets {
		out.Add(s.Ref, s.Printable())
	}
	return out
}

// Serve shows the pile, or confirms what a post names.
func (h *Pen) Serve(c *site.Request, a directory.Account) error {
	if c.R.Method == http.MethodPost {
		return h.confirm(c, a)
	}
	return h.Show(c, a, nil)
}

// Show shows the pile with the faults of a post.
func (h *Pen) Show(c *site.Request, a directory.Account, faults []ui.Problem) error {
	return h.show(c, a, HandPile{Problems: faults}, nil)
}

func (h *Pen) show(c *site.Request, a directory.Account, out HandPile, ticked []string) error {
	only, _ := digest.Parse(c.Param("dossier")) // zero for all
	sheets, err := h.sheets.Pile(a, func(s handsign.Sheet) bool { return only.IsZero() || only == s.Row.Chain })
	if err != nil {
		return err
	}

	signsCopies := slices.ContainsFunc(sheets, handsign.Sheet.WantsCopy) && h.sheets.Issuer.SignsCopies(c.R.Context())
	for _, s := range sheets {
		line := h.lineOf(c, a, s)
		line.WantsCopy = signsCopies && s.WantsCopy()
		out.Papers = append(out.Papers, line)
	}
	if err := h.addPapers(c, a, only, &out); err != nil {
		return err
	}
	if err := h.Certifications.AddLines(c, a, only, &out); err != nil {
		return err
	}

	out.All.Once = site.NewOnce()
	for i, line := range out.Papers {
		out.Papers[i].Ticked = slices.Contains(ticked, line.Ref)
		switch {
		case line.WantsCopy:
			out.Copies = true
			if line.Unprinted {
				out.ToCopy.Add(line.Ref, true)
			}
		case line.Barred == "" && !line.NeedsTick:
			out.All.Add(line.Ref, line.Unprinted)
		}
	}
	return c.Show(out)
}

func (h *Pen) lineOf(c *site.Request, a directory.Account, s handsign.Sheet) HandPiled {
	chain := s.Row.Chain
	line := HandPiled{
		Ref: s.Ref, URL: c.DeskURL(chain), Number: ledger.LineCode(s.Row),
		Persons: party.OfRow(s.Row).String(), Paper: s.Title(), Signer: s.Decided.Actor.Name,
		Time: c.Lang.Moment(env.Millis(s.Decided.At), c.Now()), Scan: scanURL(c, chain, s.Ref),
		Warnings: desk.Warnings(c, h.sheets.Ledger, a, chain),
	}
	if s.Entry != "" {
		p, _ := h.sheets.Ledger.Catalogue.Procedure(s.Row.Procedure, s.Row.ProcVersion)
		line.Paper = i18n.Address(c.Short(p), s.Entry)
		line.Signer = c.Lang.T("step.recorded_by", line.Signer)
	}
	if s.Printable() {
		line.Print = c.Base() + ByHandPath + "/print?shown=" + s.Ref
		_, printed := h.printed.Get(s.Ref)
		line.Unprinted = !printed
	}
	return line
}

// named are the sheets of the pile with some references.
func (h *Pen) named(a directory.Account, refs []string) ([]handsign.Sheet, error) {
	return h.sheets.Pile(a, func(s handsign.Sheet) bool { return slices.Contains(refs, s.Ref) })
}

func shownRefs(shown string) []string { return strings.Fields(strings.ReplaceAll(shown, ",", " ")) }

func (h *Pen) print(c *site.Request, a directory.Account) error {
	sheets, err := h.named(a, shownRefs(c.Param("shown")))
	if err != nil {
		return err
	}
	if len(sheets) == 0 {
		return site.ErrNotFound
	}

	bound, apart, err := h.sheets.Print(c.R.Context(), a, sheets)
	if err != nil {
		return h.showFault(c, a, err)
	}

	for _, s := range sheets {
		if len(apart) == 0 || len(sheets) == 1 {
			h.printed.Add(s.Ref, true)
		}
	}
	switch {
	case len(apart) == 0, bound != nil && c.HasParam("rest"):
		return site.SendPDF(c, "ky-tay-"+string(c.Date())+".pdf", bound)
	case bound == nil && len(apart) == 1:
		return h.download(c, apart[0])
	}

	var page HandPile
	for _, f := range apart {
		page.Problems = append(page.Problems, ui.FaultAt(c.Lang, "", "by_hand.apart", f.Name)...)
	}
	if bound != nil {
		page.Rest = c.R.URL.RequestURI() + "&rest"
	}
	return h.show(c, a, page, nil)
}

func (h *Pen) download(c *site.Request, f dossier.Attachment) error {
	body, err := h.sheets.Templates.Files.OpenWhole(c.R.Context(), f)
	if err != nil {
		return err
	}
	defer body.Close()

	name := env.FileName(f.Name, f.MediaType)
	return site.SendFile(c, f.Blob, peer.File{Name: name, MediaType: f.MediaType, Size: f.Size}, body)
}

func (h *Pen) showFault(c *site.Request, a directory.Account, err error) error {
	faults, err := proposalFault(c, err)
	if err != nil {
		return err
	}
	return h.Show(c, a, faults)
}

// confirm records the ticked papers, or all that were shown. A result that has replaced one of them stays unsigned.
func (h *Pen) confirm(c *site.Request, a directory.Account) error {
	in, err := c.Post()
	if err != nil {
		return err
	}
	refs := in["entry"]
	isPrinted := func(ref string) bool { _, printed := h.printed.Get(ref); return printed }
	if in.Has("all") && slices.ContainsFunc(shownRefs(in.Get("left")), isPrinted) { // the button meant other papers
		return h.showFault(c, a, form.Wrong("", "by_hand.printed_since"))
	}
	if in.Has("all") {
		refs = slices.Concat(refs, shownRefs(in.Get("shown")))
		refs = slices.Compact(sorting.Sorted(refs))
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

	letters, err := h.sheets.ConfirmPapers(c.R.Context(), a, refs)
	if err != nil {
		return err
	}

	certified, faults, err := h.Certifications.Confirm(c, a, refs, in)
	switch {
	case errors.Is(err, desk.ErrAnswered):
		return nil
	case err != nil:
		return h.showFault(c, a, err)
	case len(faults) > 0:
		return h.show(c, a, HandPile{Problems: faults}, in["entry"])
	}

	if chain, err := digest.Parse(in.Get("return")); err == nil {
		return c.Redirect("/desk/return?dossier=" + chain.String())
	}

	signed := len(sheets) + letters + certified
	if signed < len(refs) {
		return c.RedirectDone(ByHandPath, "hand_signed_rest")
	}
	return c.RedirectDone(ByHandPath, "hand_signed")
}

// scan asks for the picture of a signed sheet. Storing it confirms the sheet.
func (h *Pen) scan(c *site.Request, a directory.Account) error {
	chain, err := c.PathDigest("chain")
	if err != nil {
		return err
	}
	s, _, err := h.sheets.Load(a, chain, c.R.PathValue("ref"))
	if directory.CodeOf(err) == directory.NotFound && c.R.Method == http.MethodGet { // as after Back
		return c.Redirect(ByHandPath)
	}
	if err != nil {
		return err
	}

	how, done := "by_hand.scan_how", "hand_scanned"
	if !s.IsItself && h.sheets.Issuer.SignsCopies(c.R.Context()) {
		how, done = "by_hand.copy_how", "hand_copied"
	}

	var faults []ui.Problem
	if c.R.Method == http.MethodPost {
		faults, err = proposalFault(c, h.storeScan(c, a, s))
		if err != nil {
			return err
		}
		if len(faults) == 0 {
			return c.RedirectDone(ByHandPath, done)
		}
	}

	file := ui.Field{Name: "file", Label: i18n.Address(s.Title(), party.OfRow(s.Row).String()), Kind: ui.FileField}
	return c.AskForm(ui.Ask{
		Heading: c.Lang.T("by_hand.scan"), Text: c.Lang.T(how), Button: c.Lang.T("by_hand.scan_do"),
		Back: c.Base() + ByHandPath, Fields: []ui.Field{file},
	}, faults)
}

func (h *Pen) storeScan(c *site.Request, a directory.Account, s handsign.Sheet) error {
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
