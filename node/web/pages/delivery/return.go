package delivery

import (
	"cmp"
	"net/url"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/casework/correction/replacement"
	"motcua/node/casework/filing"
	"motcua/node/casework/query"
	"motcua/node/casework/subjects"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/result/delivery"
	"motcua/node/result/delivery/mailroom"
	"motcua/node/web/pages/account"
	"motcua/node/web/pages/desk"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// returnPages are the one page on which results are handed over: the office's own, and those on its shelf.
//
// An address names only chains and the id of a search. What was scanned or typed stays in the node's memory.
type returnPages struct {
	behalf   *account.BehalfPages
	guests   *filing.Guests
	acts     *desk.ActPages
	desk     *query.Desk
	lists    *query.Lists
	shelf    *delivery.Shelf
	made     *site.Downloads
	searches *site.Repeats
	subjects subjects.Index

	mailroom     mailroom.Service
	replacements replacement.Service
}

const returnPath = "/desk/return"

// ReturnURL is the address at which the result of a dossier is handed over.
func ReturnURL(c *site.Request, chain digest.Digest) string {
	return c.Base() + returnPath + "?dossier=" + chain.String()
}

// returning is one request for the page.
type returning struct {
	*returnPages
	*site.Request
	actor  directory.Account
	search string // the id of sought, "" for none
	sought sought
	typed  url.Values // of the form that hands over, nil until it is sent
	page   Returning

	chosen   digest.Digest
	identity string // of the person whom the chosen dossier concerns
	entitled []dossier.Collector
}

// begin finds the search that an address names. One that the node has forgotten is none.
func (h *returnPages) begin(c *site.Request, a directory.Account) *returning {
	r := &returning{returnPages: h, Request: c, actor: a}
	r.page.Once = site.NewOnce()
	r.page.Search = ui.Field{Name: "q", Label: c.Lang.T("return.search"), Auto: "off"}
	id := c.Param("search")
	if raw, known := h.searches.Get(string(a.ID) + "/" + id); known {
		r.search = id
		r.sought, _ = readSought(c.Lang, raw) // only what can be read is kept
	}
	return r
}

// within adds the search to a path.
func (r *returning) within(path string, query url.Values) string {
	if r.search != "" {
		query.Set("search", r.search)
	}
	if len(query) == 0 {
		return path
	}
	return path + "?" + query.Encode()
}

// lookFor takes a scan or words. Enter in the empty field prints what was just handed over.
func (h *returnPages) lookFor(c *site.Request, a directory.Account) error {
	in, err := c.Post()
	if err != nil {
		return err
	}
	r := h.begin(c, a)
	c.LogSearch(in.Get("q"))
	s, fault := readSought(c.Lang, in.Get("q"))
	switch {
	case fault != "":
		r.page.Problems, r.page.Search.Error = []ui.Problem{{Field: "q", Text: fault}}, fault
		return r.show()
	case s.words == "":
		return r.printAgain(in.Get("done"))
	}
	r.search = site.NewOnce()
	if s.card.Identity != "" {
		s.words = in.Get("q")
	}
	h.searches.Put(string(a.ID)+"/"+r.search, s.words)
	return c.Redirect(r.within(returnPath, url.Values{}))
}

func (r *returning) printAgain(done string) error {
	if _, err := r.give(done); err != nil {
		return err
	}
	if len(r.page.Given) == 0 || len(r.page.Given[0].Sheets) == 0 {
		return r.Redirect(returnPath)
	}
	return r.Redirect(r.page.Given[0].Sheets[0].A4[len(r.Base()):])
}

// open shows the page of an address.
func (h *returnPages) open(c *site.Request, a directory.Account) error {
	r, query := h.begin(c, a), c.R.URL.Query()
	var err error
	switch {
	case query.Has("dossier"):
		if r.chosen, err = digest.Parse(query.Get("dossier")); err != nil {
			return site.ErrNotFound
		}
		err = r.chooseOwn(r.chosen)
	case query.Has("done"):
		err = r.goOn(query.Get("done"))
	case r.search != "":
		err = r.chooseFirst(ended)
	}
	if err != nil {
		return err
	}
	return r.show()
}

// goOn says what was handed over, and chooses the next result of the same person. Without one the page is ready for
// the next person.
func (r *returning) goOn(done string) error {
	identity, err := r.give(done)
	if err != nil {
		return err
	}
	if r.sought.number() == "" {
		r.search, r.sought = "", sought{words: identity}
	}
	if err := r.chooseFirst(ready); err != nil || r.page.Chosen != nil {
		return err
	}
	r.search, r.sought = "", sought{}
	return nil
}

// chooseFirst chooses the first dossier that is found, if all are one person's and it is not past a stage.
func (r *returning) chooseFirst(latest stage) error {
	if r.sought.words == "" {
		return nil
	}
	found, _, err := r.find(r.Request, r.actor, r.sought)
	switch {
	case err != nil || !ofOnePerson(r.sought, found) || found[0].stage > latest:
		return err
	case found[0].onShelf:
		return r.chooseSent(found[0].chain)
	}
	return r.chooseOwn(found[0].chain)
}

// handOver does the act that returns a result of this office, or a part of it.
func (h *returnPages) handOver(c *site.Request, a directory.Account) error {
	e, _ := action.Named(c.R.PathValue("act"))
	if e.Kind != action.Returned && e.Kind != action.PartReturned {
		return site.ErrNotFound
	}
	r, x := h.begin(c, a), h.acts.Embedded(c, a, e.Kind)
	faults, err := x.Perform()
	switch {
	case err != nil:
		return err
	case len(faults) == 0:
		return r.seeDone(x.Dossier.Chain)
	}
	r.typed, r.page.Problems, c.Around = x.Typed, faults, ui.Around{}
	if err := r.chooseOwn(x.Dossier.Chain); err != nil {
		return err
	}
	return r.show()
}

func (r *returning) seeDone(chain digest.Digest) error {
	return r.Redirect(r.within(returnPath, url.Values{"done": {chain.String()}}))
}

// show adds the list: what was found, the other dossiers of the person at hand, or all that waits.
func (r *returning) show() error {
	p, s := &r.page, r.sought
	p.Over, p.Empty = r.Lang.T("return.found"), r.Lang.T("return.not_found")
	switch {
	case p.Chosen != nil && r.identity != "" && (s.words == "" || s.code() != ""):
		s, p.Over = sought{words: r.identity}, r.Lang.T("return.of_person")
	case s.words == "":
		p.Over, p.Empty = r.Lang.T("delivery.waiting"), r.Lang.T("delivery.none")
	}
	p.Posts = r.mailroom.MayPost(r.actor)

	found, more, err := r.find(r.Request, r.actor, s)
	if err != nil {
		return err
	}
	if site.WantsWorkbook(r.Request) {
		return r.export(found, more)
	}
	if p.Narrowed = s.words != "" || p.Chosen != nil || p.Fetch != nil; more {
		p.Over = r.Lang.T("return.found_more")
	}
	if p.Chosen == nil && p.Fetch == nil && s.code() != "" {
		p.Fetch = fetchForm(r.Request, url.Values{"code": {s.code()}}, nil)
	}
	if s.words == "" && len(found) > 0 {
		p.Export = r.Link(returnPath+"?xlsx=all", "work.export")
	}
	found, p.Pages = site.Paged(r.Request, returnPath, "page", found)
	for _, e := range found {
		e.URL, e.Here = r.urlOf(e), e.chain == r.chosen
		p.Lines = append(p.Lines, e.Waiting)
	}
	r.placeFocus()
	r.OwnPath = returnPath
	return r.Show(*p)
}

func (r *returning) urlOf(e entry) string {
	if e.onShelf {
		return r.Base() + r.within(shelfPath+"/"+e.chain.String(), url.Values{})
	}
	return r.Base() + r.within(returnPath, url.Values{"dossier": {e.chain.String()}})
}

// placeFocus lets the card of who collects follow a receipt. After any other search the next scan is a search again:
// a card that is read twice, or a second Enter, must not hand anything over. Nor must a card send a form that says
// that the result goes by post or online.
func (r *returning) placeFocus() {
	p := &r.page
	named := r.sought.words == "" || r.sought.code() != ""
	switch {
	case p.Fetch != nil:
	case len(p.Problems) > 0:
		p.Search.Focus = p.Search.Error != ""
	case p.Chosen != nil && len(p.Chosen.Who) > 0 && named && p.Given == nil && !p.Chosen.goesAway():
		p.Chosen.Who[0].Focus = true
	default:
		p.Search.Focus = true
	}
}

// export sends the list as a workbook. More tells that the list was cut.
func (r *returning) export(all []entry, more bool) error {
	lines := len(all)
	if more && r.sought.words == "" {
		lines = query.MaxWhole + 1
	}
	if err := site.FitsWorkbook(r.Request, lines); err != nil {
		return err
	}
	heads := ui.Heads(r.Lang,
		"col.applicant", "return.apart", "col.procedure", "col.code",
		"return.since", "return.owed", "work.col_about")
	var rows [][]any
	for _, e := range all {
		rows = append(rows, []any{e.Name, e.Apart, e.Procedure, e.Code, e.Since, e.Owed, e.About})
	}
	if err := site.RecordList(r.Request, r.made, all, func(e entry) digest.Digest { return e.chain }); err != nil {
		return err
	}
	return r.made.SendTable(r.Request, r.Lang.T("delivery.waiting"), heads, rows)
}

// filledIn is what the form that hands over begins with: what was sent, or else the card that was scanned. A
// typed number counts too if it is another party's, because the empty field stands for the applicant.
func (r *returning) filledIn(method string) url.Values {
	if r.typed != nil {
		return r.typed
	}

	collector, number := r.sought.card.Identity, r.sought.number()
	if number != r.identity && isEntitled(r.entitled, number) {
		collector = number
	}
	return url.Values{"collector": {collector}, "method": {method}}
}

// goesAway tells whether the form has another way chosen than this desk.
func (h *Handover) goesAway() bool {
	away := func(o ui.Option) bool { return o.Chosen && o.Value != dossier.AtDesk }
	return slices.ContainsFunc(h.How, func(f ui.Field) bool {
		return f.Name == "method" && slices.ContainsFunc(f.Options, away)
	})
}

// proxyControls are the fields about somebody who collects for the applicant.
var proxyControls = []string{"collector_name", "right", "proof"}

// arrange sorts the fields of a form by what they ask: the money, who collects, and how the result goes.
func (h *Handover) arrange(fields []ui.Field, faults []ui.Problem) {
	for _, f := range ui.Beside(fields, faults) {
		switch f.Section, f.Width = "", ""; {
		case f.Name == "collector":
			h.Who, h.ByProxy = append(h.Who, f), h.ByProxy || f.Error != ""
		case slices.Contains(proxyControls, f.Name):
			h.Proxy, h.ByProxy = append(h.Proxy, f), h.ByProxy || cmp.Or(f.Value, f.Error) != ""
		case f.Name == "method" || f.Name == "item" || f.Name == "part":
			h.How = append(h.How, f)
		default:
			h.Money = append(h.Money, f)
		}
	}
}
