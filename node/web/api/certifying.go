package api

import (
	"cmp"
	"fmt"
	"net/http"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/input"
	"motcua/node/account/apikey"
	"motcua/node/dossier/certentry"
	"motcua/node/dossier/land"
	"motcua/node/store/ledger"
	"motcua/node/web/api/schema"
)

func (s *service) addCertifying() {
	add(s, operation{
		ID: "certify", Route: "POST /dossiers/{id}/certify", Summary: "Enter a dossier's documents in a book of " +
			"certification",
		Doc: "Each document gets the next number, and waits for its signer. Charge the fee first. With the role desk, " +
			"a dossier that came in person ends with this, and must be paid. " +
			"A dossier that has entries takes more only in the place of struck ones.",
	}, s.certify)
	add(s, operation{
		ID: "strikeCertification", Route: "POST /certifications/{id}/strike", Summary: "Strike a wrong entry out",
		Doc: "It keeps its number, and the bill stays. A key strikes out its own entries until they are signed, " +
			"and any entry with a signatory's mandate.",
	}, s.strikeCertification)
}

type certifyInput struct {
	Signer directory.AccountID `json:"signer" min:"1" doc:"The id of one of the book's signers."`
	Papers []certifiedPaper    `json:"papers" min:"1" max:"20"`
}

type certifiedPaper struct {
	Title       string       `json:"title" min:"1" max:"300"`
	Pages       uint32       `json:"pages,omitempty" max:"9999" doc:"Of one copy. Copies and deeds need it."`
	Copies      uint32       `json:"copies" min:"1" max:"9999"`
	Persons     []party      `json:"persons,omitempty" max:"20" doc:"Who asks, or signs. By default the applicant."`
	Place       string       `json:"place,omitempty" max:"300" doc:"Where it was done, if outside the office."`
	Translation *translation `json:"translation,omitempty" doc:"For the book of translations."`
	Deed        *deed        `json:"deed,omitempty" doc:"For the book of transactions."`
}

type certified struct {
	state
	Certifications []certificationLine `json:"certifications" doc:"All of the dossier."`
}

func (s *service) certify(c *call, in actInput[certifyInput]) (certified, error) {
	row, err := s.find(c, in.ID)
	if err != nil {
		return certified{}, err
	}
	books := s.office.Certification
	kind, certifies := books.Wording(books.Today()).KindOf(row.Procedure)
	if !certifies {
		return certified{}, refuse(http.StatusConflict, "conflict", "procedure %s is no certification", row.Procedure)
	}
	_, root, err := s.office.Ledger.ChainHere(row.Chain)
	if ledger.UnlessNotFound(err) != nil {
		return certified{}, err
	}
	applicant := root.Submission.Applicant
	entries, err := in.Body.entries(kind, certentry.Person{Name: applicant.Name, Identity: applicant.Identity})
	if err != nil {
		return certified{}, err
	}
	held, err := s.certificationsOf(c, row.Chain)
	for _, e := range entries {
		err = cmp.Or(err, s.checkPlots(c, e.Deed, held))
	}
	if err != nil {
		return certified{}, err
	}
	if err := books.EnterFor(c.ctx, s.actor(c), row.Chain, entries, c.token); err != nil {
		return certified{}, err
	}
	now, errState := s.getState(c, dossierPath{row.Chain.String()})
	held, err = s.certificationsOf(c, row.Chain)
	return certified{now, held}, cmp.Or(errState, err)
}

// checkPlots refuses a deed until the officer has seen as many warnings as the province has on its plots. The
// dossier's own entries are none.
func (s *service) checkPlots(c *call, d *certentry.Deed, own []certificationLine) error {
	if d == nil || len(d.Plots) == 0 {
		return nil
	}
	if err := c.require(apikey.PersonalAll); err != nil {
		return err
	}
	except := each(own, func(l certificationLine) string { return l.ID })
	findings, err := s.office.Certification.Plots.Check(c.ctx, s.reader(c), d.Plots, except...)
	if err != nil || len(findings.Found) == int(d.Warned) {
		return err
	}
	var found []string
	for _, f := range findings.Found {
		what := f.Kind.In("en")
		if f.IsStop() {
			what = map[bool]string{true: "stop notice", false: "ended stop notice"}[f.Holds]
		}
		found = append(found, fmt.Sprintf("%s %s of %s at office %s", what, f.Number, f.Day, f.Office))
	}
	return refuse(http.StatusConflict, "plot_warning", "the plots have %d earlier transactions or stop notices (%s); "+
		"show them to the officer, and if the deed is to be certified, send it with warned: %[1]d",
		len(found), strings.Join(found, "; "))
}

// entryReader cleans what a program has sent, and collects its faults. The books check that an entry is complete.
type entryReader struct{ faults []schema.Fault }

func (r *entryReader) fault(wrong bool, at, detail string) {
	if wrong {
		r.faults = append(r.faults, schema.Fault{Pointer: at, Detail: detail})
	}
}

func (in certifyInput) entries(kind certentry.Kind, applicant certentry.Person) (out []certentry.Entry, err error) {
	var r entryReader
	for i, p := range in.Papers {
		at := fmt.Sprintf("/papers/%d", i)
		e := certentry.Entry{
			Kind: kind, Paper: input.Line(p.Title), Pages: p.Pages, Copies: p.Copies, Place: input.Line(p.Place),
			Persons: r.persons(at+"/persons", p.Persons), Signer: certentry.Official{Account: in.Signer},
		}
		if len(e.Persons) == 0 {
			e.Persons = []certentry.Person{applicant}
		}
		signs := kind.Book() == certentry.Signatures || kind.Book() == certentry.Transactions
		r.fault(signs && slices.ContainsFunc(e.Persons, func(p certentry.Person) bool { return p.Way == "" }),
			at+"/persons", "must say of each person in which way he or she has signed")
		r.fault((p.Translation != nil) != (kind.Book() == certentry.Translations), at+"/translation",
			"is for translations, and for all of them")
		r.fault((p.Deed != nil) != (kind.Book() == certentry.Transactions), at+"/deed",
			"is for transactions, wills and estates, and for all of them")
		if t := p.Translation; t != nil {
			e.Translation = &certentry.Language{
				From: certentry.LanguageName(input.Line(t.From)), To: certentry.LanguageName(input.Line(t.To)),
				Translator: r.person(at+"/translation/translator", t.Translator),
			}
		}
		if p.Deed != nil {
			e.Deed = r.deed(at+"/deed", *p.Deed)
		}
		out = append(out, e)
	}
	return out, invalid(r.faults...)
}

func (r *entryReader) person(at string, p party) certentry.Person {
	who, faults := person{Name: p.Name, Identity: p.Identity}.cleaned(at)
	r.faults = append(r.faults, faults...)
	r.fault(p != party{} && who.Name == "", at+"/name", "is needed")
	r.fault(p.Way != "" && !slices.Contains(certentry.Ways(), certentry.Way(p.Way)), at+"/way",
		fmt.Sprint("must be one of ", certentry.Ways()))
	r.fault(p.Side != "" && p.Side != "A" && p.Side != "B", at+"/side", "must be A or B")
	r.fault(p.For != organisation{} && p.Side == "", at+"/represents", "is for a side of a transaction")
	return certentry.Person{
		Name: who.Name, Identity: who.Identity, Way: certentry.Way(p.Way), Side: certentry.Side(p.Side),
		For: certentry.Organisation{
			Name: input.Line(p.For.Name), Code: input.Line(p.For.Code), Capacity: input.Line(p.For.Capacity),
		},
	}
}

func (r *entryReader) persons(at string, all []party) (out []certentry.Person) {
	for i, p := range all {
		r.fault(p == party{}, fmt.Sprintf("%s/%d", at, i), "is empty")
		out = append(out, r.person(fmt.Sprintf("%s/%d", at, i), p))
	}
	return out
}

func (r *entryReader) deed(at string, d deed) *certentry.Deed {
	out := &certentry.Deed{
		Sheets: d.Sheets, Property: input.Line(d.Property), Deceased: input.Line(d.Deceased), Amends: input.Line(d.Amends),
		Witnesses: r.persons(at+"/witnesses", d.Witnesses), Interpreter: r.person(at+"/interpreter", d.Interpreter),
		Posting: directory.Period{From: d.PostedFrom, To: d.PostedTo}, Warned: d.Warned,
	}
	for i, p := range d.Plots {
		clean := land.Plot(p).Clean()
		r.fault(clean.Validate() != nil, fmt.Sprintf("%s/plots/%d", at, i),
			"needs the serial of a certificate, or commune and parcel, and no overlong text")
		out.Plots = append(out.Plots, clean)
	}
	r.fault(d.Warned > 0 && len(d.Plots) == 0, at+"/warned", "is for a deed with plots")
	return out
}

type strikeCertificationInput struct {
	certificationPath
	Body struct {
		Reason string `json:"reason" min:"1" max:"300" doc:"The book shows it."`
	}
}

func (s *service) strikeCertification(c *call, in strikeCertificationInput) (certificationDetail, error) {
	books, ref, err := s.findEntry(c, in.certificationPath)
	if err != nil {
		return certificationDetail{}, err
	}
	if err := books.Strike(c.ctx, s.reader(c), ref, input.Line(in.Body.Reason)); err != nil {
		return certificationDetail{}, err
	}
	return s.getCertification(c, in.certificationPath)
}
