// Package periodic issues periodic reports: it lays one out, numbers and signs it, and keeps the signed file.
//
// A report gets the next number of the outgoing register's series of reports, in the commit that stores it. Where the
// office has a records clerk, number, day and seal are the clerk's: the head signs alone, and nothing is entered.
// A signed report never changes, even if the figures of its period do.
package periodic

import (
	"cmp"
	"context"
	"errors"
	"strings"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/base/sorting"
	"motcua/node/catalogue/resulttemplate"
	"motcua/node/document/docx"
	"motcua/node/document/layout"
	"motcua/node/document/letterhead"
	"motcua/node/oversight/statistics"
	"motcua/node/result"
	"motcua/node/result/outgoing"
	"motcua/node/store"
	"motcua/node/store/custody"
)

// Reports are those of one office. They are safe for concurrent use.
type Reports struct {
	Register *outgoing.Register
	Issuer   *result.Issuer
	Figures  *statistics.Counter
}

// Signed is a report that was signed. Keys are append only.
type Signed struct {
	ID        string `cbor:"1,keyasint"`
	Title     string `cbor:"2,keyasint"`           // with its subject
	Number    string `cbor:"3,keyasint,omitempty"` // "" where it is left to a records clerk
	Signatory string `cbor:"4,keyasint"`
	At        int64  `cbor:"5,keyasint"` // Unix milliseconds
}

const (
	signed = store.Book[Signed]("reports/signed") // by ID
	files  = store.Book[[]byte]("reports/files")  // by ID
	op     = "report"
)

func (rs *Reports) require(actor directory.Account) error {
	if !rs.Register.IsHead(actor) {
		return directory.Errorf(op, directory.Denied, "only a signatory of office %s may", rs.Register.Code)
	}
	return nil
}

// Draft gives a report the office's letterhead, and blanks for its day and for a number that it lacks.
func (rs *Reports) Draft(r resulttemplate.Report) (resulttemplate.Report, error) {
	head := rs.Register.Head()
	r.Above, r.Issuer = letterhead.Letterhead(head.Name, head.Above)
	r.Place, r.Day = i18n.Upper(head.Place), result.BlankDay()
	s, err := rs.Register.Settings()
	if r.Number == "" {
		r.Number = result.BlankNumber(outgoing.Sign(outgoing.KindOf(r.Title), s.Office))
	}
	return r, err
}

// Word is a report as a Word document.
func Word(r resulttemplate.Report) ([]byte, error) { return docx.Pack(r.XML()) }

// PDF is a report as Word would print it. It fails with a [motcua/node/document/layout.MissingLetter] for such a
// character.
func PDF(r resulttemplate.Report) ([]byte, error) {
	b, err := Word(r)
	if err != nil {
		return nil, err
	}
	f, err := docx.Open(b)
	if err != nil {
		return nil, err
	}
	d, err := f.Layout()
	if err != nil {
		return nil, err
	}
	return layout.FitSigned(d, r.Role).PDF()
}

// HasClerk tells whether a records clerk gives number, day and seal.
func (rs *Reports) HasClerk() (bool, error) {
	s, err := rs.Register.Settings()
	return len(s.Clerks) > 0, err
}

// Sign signs a report as the actor, and keeps it. A number that the report has is checked and entered. A repeat with
// the same token signs nothing, and gets the same answer. It fails like [result.Issuer.SignReport] and
// [outgoing.Register.Number].
func (rs *Reports) Sign(
	ctx context.Context, actor directory.Account, r resulttemplate.Report, stated Totals, pin, token string,
) (out Signed, err error) {
	if err := rs.require(actor); err != nil {
		return out, err
	}
	unlock, err := rs.Register.Lock(ctx)
	if err != nil {
		return out, err
	}
	defer unlock()
	id := digest.Of([]byte(token)).String()
	if out, err = rs.find(id); directory.CodeOf(err) != directory.NotFound {
		return out, err
	}
	r.Signatory = actor.Name
	out = Signed{ID: id, Title: r.Title + " " + i18n.Lower(r.Subject), Signatory: actor.Name}
	r, number, err := rs.numbered(ctx, r, out)
	if err != nil {
		return out, err
	}
	paper := result.Report{Subject: out.Title, Unsealed: number == nil}
	if paper.PDF, err = PDF(r); err != nil {
		return out, err
	}
	file, err := rs.Issuer.SignReport(ctx, actor, paper, pin)
	if err != nil {
		return out, err
	}
	if out.At = rs.Register.Now().UnixMilli(); number != nil {
		out.Number = number.Text()
	}
	// A crash before this commit leaves the record of the keys' uses, no number, and no file that anybody has seen.
	return out, rs.Register.Store.Update(ctx, func(t *store.Tx) (err error) {
		if number != nil {
			err = number.Write(t)
		}
		return errors.Join(err, signed.Put(t, id, out), files.Put(t, id, file), totals.Put(t, id, stated))
	})
}

// numbered is a report as it is signed, with the number that it takes; nil where that is a records clerk's to give.
func (rs *Reports) numbered(
	ctx context.Context, r resulttemplate.Report, s Signed,
) (resulttemplate.Report, *outgoing.Number, error) {
	typed := r.Number
	r, err := rs.Draft(r)
	clerk, errClerk := rs.HasClerk()
	if err = errors.Join(err, errClerk); err != nil || clerk {
		return r, nil, err
	}
	n, err := rs.Register.Number(ctx, outgoing.Document{
		Number: typed, Typed: typed != "", Title: s.Title, Signatory: s.Signatory, Ref: s.ID, Digital: true,
		Recipient: strings.Join(r.Recipients, "; "),
	})
	r.Number, r.Day = n.Text(), dayOf(n.At)
	return r, &n, err
}

func dayOf(at time.Time) string {
	at = at.In(directory.Zone)
	month := at.Format("1")
	if at.Month() <= time.February { // Decree 30/2020, annex I
		month = at.Format("01")
	}
	return i18n.VI.T("periodic.day", at.Format("02"), month, at.Year())
}

func (rs *Reports) find(id string) (out Signed, err error) {
	var found bool
	err = rs.Register.Store.View(func(t *store.Tx) error {
		id, office := custody.Split(id)
		out, found, err = signed.Get(t.Inherited(office), id)
		return err
	})
	if err == nil && !found {
		err = directory.Errorf(op, directory.NotFound, "there is no such report")
	}
	return out, err
}

// List returns the signed reports to a head, the latest first. An inherited one names its office.
func (rs *Reports) List(actor directory.Account) (out []Signed, err error) {
	if err := rs.require(actor); err != nil {
		return nil, err
	}
	err = custody.EachBooks(rs.Register.Store, func(t *store.Tx) error {
		return signed.Each(t, "", "", func(_ string, s Signed) (bool, error) {
			if office := t.InheritedFrom(); office != "" {
				s.ID = custody.Qualify(s.ID, office)
				s.Title += " (" + rs.Register.Ref(office, rs.Register.Today()).Name.VI + ")"
			}
			out = append(out, s)
			return true, nil
		})
	})
	sorting.SortStableFunc(out, func(a, b Signed) int { return cmp.Compare(b.At, a.At) })
	return out, err
}

// File returns a signed report to a head.
func (rs *Reports) File(actor directory.Account, id string) (out Signed, file []byte, err error) {
	if err = rs.require(actor); err == nil {
		out, err = rs.find(id)
	}
	if err != nil {
		return out, nil, err
	}
	err = rs.Register.Store.View(func(t *store.Tx) error {
		id, office := custody.Split(id)
		file, _, err = files.Get(t.Inherited(office), id)
		return err
	})
	return out, file, err
}
