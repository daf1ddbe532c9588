package api

import (
	"cmp"
	"errors"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/input"
	"motcua/directory/normalize"
	"motcua/node/account"
	"motcua/node/account/apikey"
	"motcua/node/base/i18n"
	"motcua/node/document/letterhead"
	"motcua/node/dossier/certentry"
	"motcua/node/dossier/land"
	"motcua/node/result/certification"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/numbering"
)

func (s *service) addCertification() {
	add(s, operation{
		ID: "getBook", Route: "GET /books/{series}", Summary: "Where a book of certification stands in a year",
		Doc: "It has the counts of each month. What was struck out keeps its number, and does not count.",
	}, s.getBook)
	add(s, operation{
		ID: "listBook", Route: "GET /books/{series}/entries", Summary: "Read a book of certification, from its first number",
		Doc: "An entry changes when it is signed or struck out, and keeps its place.",
	}, s.listBook)
	add(s, operation{
		ID: "searchCertifications", Route: "GET /certifications", Summary: "Search the books by number, person or document",
		Doc: "It finds the latest 200. A search by personal number covers all years, " +
			"and applicants see it in their access log.",
	}, s.searchCertifications)
	add(s, operation{
		ID: "getCertification", Route: "GET /certifications/{id}", Summary: "Read an entry of a book of certification",
		Doc: "The applicant sees this access. Personal data that the key does not see is left out.",
	}, s.getCertification)
	s.addCertifying()
}

// formerOffice chooses among the books that an office keeps. Left empty, it is no part of a request's fingerprint.
type formerOffice struct {
	Office string `query:"office" json:",omitempty" max:"40" doc:"A closed office whose books are kept here."`
}

type seriesPath struct {
	Series string `path:"series" max:"40" doc:"The year and copies, signatures, translations or transactions: 2026-copies."`
	formerOffice
}

type certificationPath struct {
	ID string `path:"id" max:"60" doc:"Year, book and number: 2026-copies-125."`
	formerOffice
}

type bookStanding struct {
	Year    int              `json:"year"`
	Book    string           `json:"book"`
	Volume  uint32           `json:"volume"`
	State   string           `json:"state" doc:"open or closed; unopened or lost while the desk must name the last number."`
	Next    uint32           `json:"next,omitempty" doc:"The next number of an open book."`
	Closed  time.Time        `json:"closed,omitzero"`
	Total   bookCount        `json:"total"`
	Months  []bookCount      `json:"months" doc:"Twelve, January first."`
	Missing []passedNumbers  `json:"missing" doc:"Runs of numbers that the book has passed over."`
	Signers []signerOfRecord `json:"signers" doc:"Whom this key may name today as the signer of an entry."`
}

// bookCount converts from certentry.Tally.
type bookCount struct {
	Entries   uint32 `json:"entries" doc:"That hold. Copies and fees are theirs."`
	Struck    uint32 `json:"struck"`
	Copies    uint64 `json:"copies"`
	Fees      uint64 `json:"fees" doc:"Đồng."`
	First     uint32 `json:"first" doc:"The lowest number, 0 for none."`
	Last      uint32 `json:"last"`
	Uncounted uint32 `json:"uncounted" doc:"Entries that hold, and do not say how many copies were made."`
}

type passedNumbers struct {
	First uint32 `json:"first"`
	Last  uint32 `json:"last"`
	Cause string `json:"cause" doc:"paper, lost or unknown."`
}

type signerOfRecord struct {
	ID    directory.AccountID `json:"id"`
	Name  string              `json:"name,omitempty" doc:"For a key that sees names."`
	Title string              `json:"title,omitempty"`
}

type certificationLine struct {
	ID      string        `json:"id" doc:"Year, book and number: 2026-copies-125."`
	Number  uint32        `json:"number"`
	Cited   string        `json:"cited" doc:"As the formula has it: 125 quyển số 01/2026-SCT/BS."`
	Kind    string        `json:"kind" doc:"Such as copy, signature, translation, transaction, will."`
	At      time.Time     `json:"at"`
	Dossier digest.Digest `json:"dossier"`
	Code    string        `json:"code" doc:"Of the dossier."`
	Office  string        `json:"office,omitempty" doc:"The closed office whose book has it. Send it with the id."`

	Paper   string `json:"paper,omitempty" doc:"Its title, for a key that sees all personal data."`
	Names   string `json:"names,omitempty" doc:"Of those who asked, for a key that sees names."`
	Pages   uint32 `json:"pages,omitempty"`
	Copies  uint32 `json:"copies,omitempty"`
	Fee     uint64 `json:"fee" doc:"Its share of the dossier's bill, in đồng."`
	Receipt string `json:"receipt,omitempty"`

	Signer   signerOfRecord `json:"signer,omitzero"`
	Signed   time.Time      `json:"signed,omitzero" doc:"When the signer confirmed it."`
	Struck   time.Time      `json:"struck,omitzero" doc:"When it was struck out."`
	Replaces string         `json:"replaces,omitempty" doc:"The id of a struck entry."`
	Typed    bool           `json:"typed" doc:"The number is from a paper book."`
	Doubled  bool           `json:"doubled" doc:"The number was also given in work that the office has lost."`

	Recalled time.Time `json:"recalled,omitzero" doc:"When it was recalled, after its year was closed."`
	Remarks  []string  `json:"remarks,omitempty" doc:"Corrections, amendments, recall. For a key that sees all data."`
}

type certificationDetail struct {
	certificationLine
	Persons     []party      `json:"persons"`
	Place       string       `json:"place,omitempty" doc:"Where it was done, if outside the office."`
	Translation *translation `json:"translation,omitempty"`
	Deed        *deed        `json:"deed,omitempty"`
	Clerk       string       `json:"clerk,omitempty"`
	Why         string       `json:"struck_reason,omitempty"`

	Warnings []entryWarning `json:"warnings,omitempty" doc:"What speaks against signing it, while it is unsigned."`
}

type entryWarning struct {
	Code  string   `json:"code" doc:"Such as stop_notice, second_sale, land_outside, entry_corrected."`
	Facts []string `json:"facts,omitempty" doc:"Names, numbers and dates, for a key that sees all personal data."`
}

type organisation struct {
	Name     string `json:"name" min:"1" max:"300"`
	Code     string `json:"code,omitempty" max:"300" doc:"Its enterprise or tax code."`
	Capacity string `json:"capacity,omitempty" max:"300" doc:"The representative's post, or letter of authority."`
}

type party struct {
	Name     string `json:"name,omitempty" max:"300"`
	Identity string `json:"identity,omitempty" doc:"Personal number or passport. Whoever signs needs one."`
	Way      string `json:"way,omitempty" doc:"signed, fingerprint, both or unable. Whoever signs needs one."`
	Side     string `json:"side,omitempty" doc:"A or B, in a transaction."`

	For organisation `json:"represents,omitzero" doc:"The party to a transaction for which this person signs."`
}

type translation struct {
	From       string `json:"from,omitempty" doc:"The language, in Vietnamese: Anh."`
	To         string `json:"to,omitempty"`
	Translator party  `json:"translator,omitzero" doc:"One of the office's list, with name and identity."`
}

type deed struct {
	Sheets      uint32         `json:"sheets" max:"9999" doc:"Of one original."`
	Plots       []plot         `json:"plots,omitempty" max:"20"`
	Property    string         `json:"property,omitempty" doc:"In words, beside the plots."`
	Deceased    string         `json:"deceased,omitempty"`
	Amends      string         `json:"amends,omitempty" doc:"Number and day of the transaction that it changes."`
	Witnesses   []party        `json:"witnesses,omitempty" max:"4"`
	Interpreter party          `json:"interpreter,omitzero"`
	PostedFrom  directory.Date `json:"posted_from,omitempty" format:"date"`
	PostedTo    directory.Date `json:"posted_to,omitempty" format:"date"`
	Warned      uint32         `json:"warned,omitempty" doc:"How many warnings on the plots the officer has seen."`
}

// plot converts to and from land.Plot.
type plot struct {
	Serial  string `json:"serial,omitempty" doc:"Of the land certificate: CS 123456."`
	Book    string `json:"book,omitempty" doc:"Its number in the book of issue."`
	Commune string `json:"commune,omitempty"`
	Sheet   string `json:"sheet,omitempty" doc:"Of the cadastral map."`
	Parcel  string `json:"parcel,omitempty"`
	Address string `json:"address,omitempty"`
	Area    string `json:"area,omitempty" doc:"Square metres, as written."`
}

// books returns the books of certification for a key of their field of work.
func (s *service) books(c *call, in formerOffice) (*certification.Books, error) {
	books := s.office.Certification
	if books.MayRead(s.actor(c)) {
		return books.Of(directory.OfficeCode(in.Office))
	}
	if p, ok := books.Procedure(certentry.Copy); ok {
		return nil, &account.NotMine{Field: p.Field, Op: "books of certification"}
	}
	return nil, certification.ErrDenied
}

func (s *service) findSeries(c *call, in seriesPath) (*certification.Books, certentry.Series, error) {
	books, err := s.books(c, in.formerOffice)
	series, ok := certentry.ParseSeries(strings.ToLower(in.Series))
	if err == nil && !ok {
		err = faultAt("series", "is no year with one of %v, such as 2026-copies", certentry.Books())
	}
	return books, series, err
}

func (s *service) findEntry(c *call, in certificationPath) (*certification.Books, certentry.Ref, error) {
	books, err := s.books(c, in.formerOffice)
	ref, ok := certentry.ParseRef(strings.ToLower(in.ID))
	if err == nil && !ok {
		err = faultAt("id", "is no year, book and number, such as 2026-copies-125")
	}
	return books, ref, err
}

func (s *service) getBook(c *call, in seriesPath) (bookStanding, error) {
	books, series, err := s.findSeries(c, in)
	if err != nil {
		return bookStanding{}, err
	}
	kinds := certentry.Kinds()
	usual := kinds[slices.IndexFunc(kinds, func(k certentry.Kind) bool { return k.Book() == series.Book })]
	now, errStanding := books.Standing(series)
	months, errMonths := books.Months(series)
	runs, errRuns := books.PassedOver(series)
	signers, err := books.Signers(s.actor(c).ID, usual)
	out := bookStanding{
		Year: series.Year, Book: string(series.Book), Volume: now.Volume, State: string(now.Doubt),
		Total: bookCount(months.Sum()), Months: each(months[:], func(t certentry.Tally) bookCount { return bookCount(t) }),
		Missing: each(runs, func(r numbering.Run) passedNumbers { return passedNumbers{r.First, r.Last, string(r.Cause)} }),
		Signers: each(signers, c.signerOf),
	}
	if books.From() != "" {
		out.State = "closed"
		out.Signers = []signerOfRecord{}
	}
	if now.Closing != nil {
		out.State, out.Closed = "closed", momentOf(now.Closing.At)
	} else if out.State == "" {
		out.State, out.Next = "open", now.Next
	}
	return out, errors.Join(errStanding, errMonths, errRuns, err)
}

// momentOf takes Unix milliseconds, 0 for never.
func momentOf(ms int64) time.Time { return local(env.Millis(ms)) }

func (c *call) signerOf(o certentry.Official) signerOfRecord {
	return signerOfRecord{o.Account, c.name(o.Name), letterhead.Post(o.Title)}
}

type bookQuery struct {
	seriesPath
	paging
}

type certificationPage struct {
	Items []certificationLine `json:"items"`
	Next  string              `json:"next_cursor,omitempty" doc:"Left out on the last page."`
	More  bool                `json:"more,omitempty" doc:"A search has found more than it returns: narrow it."`
}

// listBook pages by number: the cursor is the first number of a page.
func (s *service) listBook(c *call, q bookQuery) (certificationPage, error) {
	books, series, err := s.findSeries(c, q.seriesPath)
	if err != nil {
		return certificationPage{}, err
	}
	from, err := strconv.ParseUint(cmp.Or(q.Cursor, "1"), 10, 32)
	if err != nil {
		return certificationPage{}, errCursor
	}
	var out certificationPage
	var entries []certentry.Entry
	err = books.Each(s.actor(c), series, uint32(from), func(e certentry.Entry) (bool, error) {
		if len(entries) == cmp.Or(q.Limit, 50) {
			out.Next = strconv.Itoa(int(e.Ref.Number))
			return false, nil
		}
		entries = append(entries, e)
		return true, nil
	})
	out.Items = s.certificationLines(c, entries)
	return out, cmp.Or(err, s.recordList(c, each(entries, entryChain)))
}

func entryChain(e certentry.Entry) digest.Digest { return e.Chain }

type certificationQuery struct {
	Search string `query:"q" max:"200" doc:"Required: a number, a personal number, or words of names and title."`
	Year   int    `query:"year" min:"2000" max:"9999" doc:"By default this year."`
	Book   string `query:"book" enum:"copies,signatures,translations,transactions" doc:"By default all."`
	paging
	formerOffice
}

var bookNumber = regexp.MustCompile(`^\d{1,6}$`)

// query refuses a search by data that the key does not see. A key that sees only names finds no title.
func (q certificationQuery) query(c *call, today directory.Date) (certification.Query, error) {
	out := certification.Query{
		Words: input.Line(q.Search), Year: cmp.Or(q.Year, today.Time().Year()), Book: certentry.Book(q.Book),
		NamesOnly: !c.key.Sees(apikey.PersonalAll),
	}
	switch identity := directory.NormalIdentity(out.Words); {
	case len(normalize.Words(out.Words)) == 0:
		return out, faultAt("q", "is needed; %s/books/{series}/entries lists a whole book", Base)
	case bookNumber.MatchString(out.Words):
		return out, nil
	case !strings.ContainsFunc(out.Words, unicode.IsNumber):
		return out, c.require(apikey.PersonalName)
	case directory.ValidIdentity(identity) && !strings.ContainsFunc(out.Words, unicode.IsLetter),
		directory.ValidIdentity(identity) && !strings.Contains(out.Words, " "):
		out.Words = identity
	}
	return out, c.require(apikey.PersonalAll)
}

// searchCertifications pages by the id of a page's last entry.
func (s *service) searchCertifications(c *call, q certificationQuery) (certificationPage, error) {
	books, errKey := s.books(c, q.formerOffice)
	query, err := q.query(c, s.office.Today())
	if err = cmp.Or(errKey, err); err != nil {
		return certificationPage{}, err
	}
	o, reader := s.office, s.reader(c)
	s.logSearch(c, q.Search)
	found, more, err := books.Search(reader, query)
	shown, next, errPage := pageOf(found, q.paging, func(e certentry.Entry) string { return e.Ref.String() })
	if err = cmp.Or(err, errPage); err != nil {
		return certificationPage{}, err
	}
	out := certificationPage{Items: s.certificationLines(c, shown), Next: next, More: more}

	var listed []digest.Digest
	for _, e := range shown {
		named := e.Corrected().Everybody()
		if slices.ContainsFunc(named, func(p certentry.Person) bool { return p.Identity == query.Words }) {
			err = cmp.Or(err, o.Looks.Record(c.ctx, e.Chain, reader, o.Looks.AtDesk(ledger.LookWork)))
		} else {
			listed = append(listed, e.Chain)
		}
	}
	return out, cmp.Or(err, s.recordList(c, listed))
}

func (s *service) certificationLines(c *call, entries []certentry.Entry) []certificationLine {
	return each(entries, func(e certentry.Entry) certificationLine {
		e = s.office.Certification.Numbered(e)
		out := certificationLine{
			ID: e.Ref.String(), Number: e.Ref.Number, Cited: s.office.Certification.Wording(e.Day()).Number(e),
			Kind: string(e.Kind), At: momentOf(e.At), Dossier: e.Chain, Code: e.Code, Paper: c.private(e.Paper),
			Names: c.name(e.Names()), Pages: e.Pages, Copies: e.Copies, Fee: e.Fee, Receipt: e.Receipt,
			Signer: c.signerOf(e.Signer), Signed: momentOf(e.SignedAt), Typed: e.Typed, Doubled: e.Doubled != 0,
			Office: string(e.From),
		}
		if e.Struck != nil {
			out.Struck = momentOf(e.Struck.At)
		} else if recall := e.Void(); recall != nil {
			out.Recalled = momentOf(recall.At)
		}
		if c.key.Sees(apikey.PersonalAll) {
			out.Remarks = certification.RemarksOf(i18n.VI, e)
		}
		if e.Replaces.Number > 0 {
			out.Replaces = e.Replaces.String()
		}
		return out
	})
}

// certificationsOf are the numbers of a dossier that the key may see.
func (s *service) certificationsOf(c *call, chain digest.Digest) ([]certificationLine, error) {
	held, err := s.office.Certification.CaseOf(chain)
	return s.certificationLines(c, held.Entries), err
}

func (s *service) getCertification(c *call, in certificationPath) (certificationDetail, error) {
	books, ref, err := s.findEntry(c, in)
	if err != nil {
		return certificationDetail{}, err
	}
	e, err := books.Entry(c.ctx, s.reader(c), ref)
	if err != nil {
		return certificationDetail{}, err
	}
	out := certificationDetail{
		certificationLine: s.certificationLines(c, []certentry.Entry{e})[0], Persons: each(e.Persons, c.partyOf),
		Place: c.private(e.Place), Clerk: c.name(e.Clerk.Name), Why: c.private(cmp.Or(e.Struck, &certentry.Strike{}).Why),
	}
	if t := e.Translation; t != nil {
		out.Translation = &translation{c.private(t.From), c.private(t.To), c.partyOf(t.Translator)}
	}
	if e.Deed != nil {
		out.Deed = c.deedOf(e.Kind, *e.Deed)
	}
	if !certification.Waits(e) {
		return out, nil
	}
	for _, w := range books.WarningsOf(c.ctx, s.actor(c), e) {
		if !c.key.Sees(apikey.PersonalAll) {
			w.Facts = nil
		}
		out.Warnings = append(out.Warnings, entryWarning{string(w.Kind), w.Facts})
	}
	return out, nil
}

func (c *call) partyOf(p certentry.Person) party {
	represents := organisation{c.name(p.For.Name), c.private(p.For.Code), c.private(p.For.Capacity)}
	return party{c.name(p.Name), c.private(p.Identity), c.private(string(p.Way)), string(p.Side), represents}
}

func (c *call) deedOf(kind certentry.Kind, d certentry.Deed) *deed {
	if kind == certentry.Will { // what it leaves is secret
		d.Property, d.Plots = "", nil
	}
	out := &deed{
		Sheets: d.Sheets, Property: c.private(d.Property), Deceased: c.private(d.Deceased), Amends: c.private(d.Amends),
		Witnesses: each(d.Witnesses, c.partyOf), Interpreter: c.partyOf(d.Interpreter), PostedFrom: d.Posting.From,
		PostedTo: d.Posting.To, Warned: d.Warned,
	}
	if c.key.Sees(apikey.PersonalAll) {
		out.Plots = each(d.Plots, func(p land.Plot) plot { return plot(p) })
	}
	return out
}
