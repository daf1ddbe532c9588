package certification

import (
	"cmp"
	"encoding/json"
	"errors"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/casework/counter"
	"motcua/node/casework/query"
	"motcua/node/document/letterhead"
	"motcua/node/dossier"
	"motcua/node/dossier/certentry"
	"motcua/node/result/certification"
	"motcua/node/result/certification/formula"
	counterpages "motcua/node/web/pages/counter"
	"motcua/node/web/pages/payment"
	"motcua/node/web/pages/plots"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// Screen is the one page on which a visit is typed.
type Screen struct {
	ui.Growing
	Heading, Action string
	Over            string // the dossier that is certified, "" for a visit that makes one
	Parts           []ui.Part
	Warning         plots.Warning // on the plots; it stands between Parts and Later
	Later           []ui.Part
	Warnings        ui.Warnings
	Papers          []string // the usual titles
	Empty           string   // why nothing can be certified here, "" where something can
}

// Pane returns the parts of a pane that stand above the warning, and LaterIn those below it.
func (p Screen) Pane(n int) []ui.Part    { return ui.InPane(p.Parts, n) }
func (p Screen) LaterIn(n int) []ui.Part { return ui.InPane(p.Later, n) }

func (Screen) PageFile() string             { return "certify" }
func (p Screen) PageTitle(i18n.Lang) string { return p.Heading }

// screen is one post of a [Screen]. It is a form of the counter, and works as those do.
type screen struct {
	*counterpages.Form
	pages   *pages
	actor   directory.Account
	wording formula.Set
	earlier *query.Dossier         // that was accepted before; nil for a visit that makes its dossiers
	balance *certification.Balance // nil unless entries are made again

	applicant dossier.Applicant
	entries   []certentry.Entry
	warning   plots.Warning
	warningAt int                  // how many parts stand above it
	later     bool                 // the dossier is only received
	answers   []certification.GoOn // to the doubts of the books
	visits    []counter.Visit
	total     uint64 // đồng
	rest      string // the field that has the focus once nothing is missing; "" for the button

	lostOn    directory.Date // of a visit that is entered again after a loss
	honorific string         // of the applicant
	hasSides  bool           // so a party may be an organisation
	listed    ui.Warnings
	unseen    bool // one of those was not on the form that is posted
}

// begin reads a request. For a dossier that was accepted before, fill turns what is known of it into the form's
// values.
func (p *pages) begin(
	c *site.Request, a directory.Account, fill func(url.Values, []certentry.Entry),
) (s *screen, err error) {
	s = &screen{pages: p, actor: a, wording: p.books.Wording(c.Date())}
	if s.Form, err = p.open(c, a); err != nil {
		return nil, err
	}
	id := cmp.Or(s.Values.Get("dossier"), c.Param("dossier"))
	if id == "" {
		return s, nil
	}
	chain, err := digest.Parse(id)
	if err != nil {
		return nil, site.ErrNotFound
	}
	v, err := p.desk.Dossier(c.R.Context(), a, chain)
	if err != nil {
		return nil, err
	}
	known, err := p.knownOf(v, s.wording)
	if err != nil {
		return nil, err
	}
	s.earlier, s.Hidden = &v, append(s.Hidden, ui.Row{Label: "dossier", Value: id})
	if len(s.Values) == 0 {
		fill(s.Values, known)
	}
	return s, nil
}

// knownOf is what need not be typed again: entries that were struck out, or prepared, or else the applicant.
func (p *pages) knownOf(v query.Dossier, wording formula.Set) ([]certentry.Entry, error) {
	kind, certifies := wording.KindOf(v.ProcCode)
	if !certifies {
		return nil, site.ErrNotFound
	}
	c, err := p.books.CaseOf(v.Chain)
	if known := slices.Concat(c.Pending(), c.Prepared); len(known) > 0 {
		for i, e := range known {
			known[i] = e.Corrected()
		}
		return known, err
	}
	person := certentry.Person{Name: v.Applicant.Name, Identity: v.Applicant.Identity}
	return []certentry.Entry{{Kind: kind, Persons: []certentry.Person{person}}}, err
}

// kinds are those of some books that can be certified on this screen.
func (s *screen) kinds(books ...certentry.Book) []certentry.Kind {
	return slices.DeleteFunc(certentry.Kinds(), func(k certentry.Kind) bool {
		if !slices.Contains(books, k.Book()) {
			return true
		}
		if s.earlier != nil {
			return !slices.Contains(s.wording.Kinds[k].Procedures, s.earlier.ProcCode)
		}
		_, ok := s.pages.books.Procedure(k)
		return !ok
	})
}

// option is a choice of a [screen.pick].
type option struct{ value, label string }

// pick asks for one of some options in a list, the first by default.
func (s *screen) pick(name, label string, options []option) string {
	f, chosen := ui.Field{Name: name, Label: s.Lang.T(label), Kind: ui.SelectField}, options[0].value
	f.Unchosen = options[0].label
	for _, o := range options[1:] {
		f.Options = append(f.Options, ui.Option{Value: o.value, Label: o.label, Chosen: o.value == s.Values.Get(name)})
		if o.value == s.Values.Get(name) {
			chosen, f.Value = o.value, o.value
		}
	}
	s.Add(f)
	return chosen
}

func (s *screen) pickWay(name string) certentry.Way {
	var all []option
	for _, w := range certentry.Ways() {
		all = append(all, option{string(w), s.Lang.T("certify.way." + string(w))})
	}
	return certentry.Way(s.pick(name, "certify.way", all))
}

// typed tells whether something stands in one of some fields.
func (s *screen) typed(prefix string, names ...string) bool {
	return slices.ContainsFunc(names, func(name string) bool { return site.Typed(s.Values, prefix+name) != "" })
}

// count asks for a number that must be given.
func (s *screen) count(name, label string, most int64) uint32 {
	n := s.Number(name, label, most)
	s.Need(!s.typed(name, ""), name, "counter.no_count", s.Lang.T(label))
	return uint32(n)
}

// askSigner asks who signs. It proposes whom the clerk has named last today, or the only one who may.
func (s *screen) askSigner() {
	var kinds []certentry.Kind
	for _, e := range s.entries {
		kinds = append(kinds, e.Kind)
	}
	if len(kinds) == 0 {
		return
	}
	may, errMay := s.pages.books.Signers(s.actor.ID, kinds...)
	last, err := s.pages.books.LastSigner(s.actor.ID)
	s.Err = errors.Join(s.Err, errMay, err)
	if len(may) == 1 {
		last = may[0].Account
	}
	if s.Values.Get("signer") == "" {
		s.Values.Set("signer", string(last))
	}
	options := []option{{"", s.Lang.T("choose")}}
	for _, o := range may {
		options = append(options, option{string(o.Account), nameAndTitle(o)})
	}
	signer := directory.AccountID(s.pick("signer", "certify.signer", options))
	s.Fault(len(may) == 0, "signer", "certify.nobody_signs")
	s.Need(signer == "", "signer", "certify.no_signer")
	for i := range s.entries {
		s.entries[i].Signer.Account = signer
	}
}

func nameAndTitle(o certentry.Official) string {
	return strings.TrimSuffix(o.Name+", "+letterhead.Post(o.Title), ", ")
}

// askDoubts asks for the last number of each book that is needed and does not know it.
func (s *screen) askDoubts() {
	for _, book := range certentry.Books() {
		if !slices.ContainsFunc(s.entries, func(e certentry.Entry) bool { return e.Kind.Book() == book }) {
			continue
		}
		standing, err := s.pages.books.Standing(s.pages.books.Current(book))
		if s.Err = errors.Join(s.Err, err); standing.Doubt == "" {
			continue
		}
		prefix := string(book) + "-"
		s.Begin(certification.SeriesName(s.Lang, standing.Series))
		s.Note(ui.Tag{Label: doubtWords(s.Lang, standing), Tone: i18n.Wait})
		s.Add(goOnFields(s.Lang, standing, prefix, s.Values)...)
		answer, faults := readGoOn(s.Lang, standing, prefix, s.Values)
		if !s.typed(prefix, "last", "unknown") {
			s.Need(true, prefix+"last", "certify.need_last")
			continue
		}

		// Who leads the office may overrule a counter on the book's own page, but not in passing.
		if len(faults) == 0 && !answer.Unknown && standing.Disproves(answer.Last) {
			faults = ui.FaultAt(s.Lang, prefix+"last", "certify.below_seen", standing.Seen.Number)
		}
		if s.Faults = append(s.Faults, faults...); len(faults) == 0 {
			s.Note(ui.Tag{Label: s.Lang.T("certify.next_is", certentry.Digits(nextAfter(standing, answer))), Tone: i18n.Good})
		}
		s.answers = append(s.answers, answer)
	}
}

// typedAnswers are the answers to the doubts as they were posted. They stay the same when a form is sent again after
// it has ended the doubts.
func (s *screen) typedAnswers() (out []string) {
	for _, book := range certentry.Books() {
		for _, name := range []string{"-last", "-unknown", "-volume"} {
			out = append(out, s.Values.Get(string(book)+name))
		}
	}
	return out
}

// askEnd asks for what every visit ends with: signer, money, and the doubts of its books.
func (s *screen) askEnd() {
	s.showWarnings()
	s.askLost()
	if s.Begin(""); !s.later {
		s.askSigner()
	}
	if s.earlier == nil {
		s.askFees()
	} else {
		s.askDifference()
	}
	if !s.later {
		s.askDoubts()
	}
}

// finish stores the form if it is complete and was seen, and otherwise shows it again.
func (s *screen) finish(out Screen, blank bool) error {
	s.Shows(fingerprint(s.entries, s.typedAnswers()), s.total, s.later, s.Lacks())
	s.Fault(s.unseen && !s.Grew, "", "warning.arrived")
	out.Warnings = s.listed
	if s.Stores() {
		err := s.store()
		if err == nil {
			return nil
		}
		s.Refused(err, s.fieldOfRule)
	}
	out.Growing = s.Finish(s.rest)
	out.Parts, out.Warning, out.Later = s.Parts[:s.warningAt], s.warning, s.Parts[s.warningAt:]
	out.Action = s.Call.Base() + site.PathOf(s.Call)
	if s.earlier != nil {
		out.Over = s.earlier.Code + ", " + s.earlier.Applicant.Name
	}
	if out.Ready {
		out.Button, out.Sums = s.button(), s.sums()
	}
	return s.Answer(&out, &out.Growing, blank, s.pages.given)
}

func (s *screen) fieldOfRule(code dossier.RuleCode) string {
	switch {
	case code == certification.RuleSigner:
		return "signer"
	case code == dossier.RuleReceipt:
		return "number"
	case code == certification.RuleNumber && len(s.answers) > 0:
		return string(s.answers[0].Book) + "-last"
	}
	return ""
}

// fingerprint stands for all that some values hold.
func fingerprint(values ...any) string {
	b, _ := json.Marshal(values) // texts and numbers, which never fail
	return string(b)
}

func (s *screen) button() string {
	switch {
	case s.later:
		return s.Lang.T("certify.outcome.later")
	case s.earlier != nil:
		return s.Lang.T("certify.enter")
	}
	return s.Lang.T("certify.do")
}

func (s *screen) sums() []ui.Row {
	rows := ui.Rows(s.Lang, "certify.papers", strconv.Itoa(len(s.entries)))
	if s.earlier == nil {
		rows = append(rows, ui.Row{Label: s.Lang.T("counter.fee"), Value: s.Lang.Money(s.total)})
	}
	if s.balance != nil {
		rows = append(rows, payment.BalanceRows(s.Lang, *s.balance)...)
	}
	return rows
}

func (s *screen) store() error {
	ctx := s.Call.R.Context()
	for _, answer := range s.answers {
		if err := s.pages.books.GoOn(ctx, s.actor, answer); err != nil {
			return err
		}
	}
	if s.earlier == nil {
		return s.Store(s.visits, url.Values{})
	}
	if err := s.enterEarlier(); err != nil {
		return err
	}
	return s.Call.Redirect(site.PathOf(s.Call) + "?done=" + s.earlier.Chain.String())
}

// given tells the numbers of a visit, and offers one print for all of its papers.
func (p *pages) given(c *site.Request, done []query.Dossier) ([]ui.Given, error) {
	var out []ui.Given
	var chains []digest.Digest
	for _, v := range done {
		held, err := p.books.CaseOf(v.Chain)
		if err != nil {
			return nil, err
		}
		g := counterpages.GivenOf(c, v)
		if len(held.Entries) == 0 {
			g.Sheets = append(g.Sheets, postingPrints(c, v, held)...)
		}
		if entries := certentry.Holding(held.Entries); len(entries) > 0 {
			g.Heading, g.Facts, g.Sheets = numbersWords(c.Lang, entries), paidFacts(c, v), g.Sheets[1:]
			g.Sheets = slices.DeleteFunc(g.Sheets, func(x ui.Print) bool { return x.Roll == "" })
			if slices.ContainsFunc(entries, hasFormula) {
				chains = append(chains, v.Chain)
			}
			if err := p.giveECopies(c, &g, entries); err != nil {
				return nil, err
			}
		}
		out = append(out, g)
	}
	if len(chains) > 0 {
		formulas := formulasPrint(c, chains...)
		out[0].Sheets = slices.Insert(out[0].Sheets, 0, formulas)
		out[0].Links = append(out[0].Links, ui.Link{URL: formulas.Page, Label: c.Lang.T("certify.print_other")})
	}
	return out, nil
}

func paidFacts(c *site.Request, v query.Dossier) []string {
	facts := []string{v.Applicant.Name}
	if v.Bill != nil && v.Bill.Received() > 0 {
		facts = append(facts, c.Lang.T("counter.paid", c.Lang.Money(v.Bill.Received())))
	}
	if v.Bill != nil && v.Bill.Owed() > 0 {
		facts = append(facts, c.Lang.T("counter.owed", c.Lang.Money(v.Bill.Owed())))
	}
	return facts
}

// numbersWords name the entries of one dossier, which are all in one book.
func numbersWords(l i18n.Lang, entries []certentry.Entry) string {
	var numbers []string
	for _, e := range entries {
		numbers = append(numbers, certentry.Digits(e.Ref.Number))
	}
	return l.T("certify.given", l.T("certify.book."+string(entries[0].Ref.Book)), strings.Join(numbers, ", "))
}
