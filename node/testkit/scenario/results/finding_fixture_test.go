package results_test

import (
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/directory"
	"motcua/node/dossier/certentry"
	"motcua/node/integration/dataset"
	"motcua/node/oversight/statistics"
	"motcua/node/oversight/statistics/periodic"
	"motcua/node/payment"
	"motcua/node/records/destruction"
	"motcua/node/records/destruction/erasure"
	"motcua/node/result/certification"
	"motcua/node/result/outgoing"
	"motcua/node/store"
	"motcua/node/store/consistency"
	"motcua/node/store/module"
	"motcua/node/store/numbering"
	"motcua/node/testkit/officetest"
)

func of[T any](v T, err error) T { return officetest.MustOf(v, err) }

// auditedOffice has done a day's work of every kind that is audited, and has published its month.
type auditedOffice struct {
	*officetest.Node
	t       *testing.T
	head    directory.Account
	day     directory.Date
	entries []certentry.Entry
	marked  officetest.Marked
}

func newOffice(t *testing.T) *auditedOffice {
	p := officetest.NewProvince(t).WithFields()
	general := p.Procedures
	o := &auditedOffice{Node: p.Certifying(), t: t, head: p.Officer(commune), day: directory.DateOf(p.Now)}
	p.Procedures = append(p.Procedures, general...)
	o.marked = p.MarkedDossier("Marked", "056199000001")
	for _, title := range []string{"Một", "Hai", "Ba"} {
		o.entries = append(o.entries, o.CertifiesCopies(title))
		of(o.Results.Outgoing.NumberOther(t.Context(), o.head, outgoing.Other{Kind: outgoing.Notice}, title))
	}
	handing := payment.Handing{Day: o.day, Count: payment.Count{Amount: 12_000}, To: "Thủ quỹ"}
	of(o.Cash.Close(t.Context(), o.head, handing, "close"))
	p.Now = p.Now.AddDate(0, 0, 21)
	must(t, o.Public.Sign(t.Context()))
	month := statistics.Query{From: o.day, To: o.day}
	put(o, "reports/signed", "r", periodic.Signed{ID: "r", Title: "Báo cáo", At: p.Now.UnixMilli()})
	put(o, "reports/totals", "r", periodic.TotalsOf(month, of(o.Figures.Count(o.head, month))))
	p.Now = p.Now.Add(time.Hour)
	return o
}

func checksOf(n *officetest.Node) (all []consistency.Check) {
	reports := &periodic.Reports{Register: n.Results.Outgoing, Figures: &n.Figures}
	for _, m := range []module.Module{
		n.Certification.Module(), payment.Module(&n.Till), n.Results.Outgoing.Module(), n.Press.Module(),
		n.Figures.Module(), n.Public.Module(), reports.Module(), n.Disposal.Module(), n.Eraser.Module(),
		dataset.Source{Env: n.Env, Ledger: &n.Ledger}.Module(),
	} {
		all = append(all, m.Audits...)
	}
	return all
}

// audit returns the findings of a node since a day, by check.
func (o *auditedOffice) audit(n *officetest.Node, since directory.Date) map[string]consistency.Findings {
	scope := consistency.Scope{From: since, To: n.Today(), Whole: since == o.day}
	scope.Chains = func(visit func(digest.Digest) error) error {
		if !scope.Whole {
			return nil
		}
		err := visit(o.marked.Chain)
		for _, e := range o.entries {
			err = errors.Join(err, visit(e.Chain))
		}
		return err
	}
	all := map[string]consistency.Findings{}
	for _, check := range checksOf(n) {
		var f consistency.Findings
		must(o.t, check.Run(o.t.Context(), scope, &f))
		all[check.Name] = f
	}
	return all
}

// finds compares the differences at all offices with a text like "cash/gap receipts/gap".
func (o *auditedOffice) finds(when, want string) {
	o.t.Helper()
	var got []string
	for _, n := range o.Province.Offices {
		for name, f := range o.audit(n, o.day) {
			for _, d := range f.Differences {
				got = append(got, name+"/"+d.Kind)
				if strings.Contains(d.What.EN+d.Remedy.EN, "⟦") || d.Day == "" && d.Chain.IsZero() {
					o.t.Errorf("%s lacks its words, or cannot be found again", d.Kind)
				}
			}
		}
	}
	slices.Sort(got)
	if strings.Join(got, " ") != want {
		o.t.Errorf("%s: differences = %q, want %q", when, got, want)
	}
}

func (o *auditedOffice) update(change func(*store.Tx) error) {
	must(o.t, o.Store.Update(o.t.Context(), change))
}

func put[T any](o *auditedOffice, book, name string, v T) {
	o.update(func(t *store.Tx) error { return store.Book[T](book).Put(t, name, v) })
}

// edit changes the first row whose name begins with a prefix.
func edit[T any](o *auditedOffice, book, prefix string, change func(*T)) {
	o.update(func(t *store.Tx) error {
		return store.Book[T](book).Each(t, prefix, prefix, func(name string, v T) (bool, error) {
			change(&v)
			return false, store.Book[T](book).Put(t, name, v)
		})
	})
}

// remove deletes the rows whose names contain a text.
func (o *auditedOffice) remove(place store.Place, part string) {
	o.update(func(t *store.Tx) error {
		return place.Each(t, "", func(row store.Stored) (bool, error) {
			if !strings.Contains(row.Name, part) {
				return true, nil
			}
			return true, row.Delete()
		})
	})
}

func (o *auditedOffice) editRow(change func(*store.Row)) {
	o.update(func(t *store.Tx) error {
		row := of(t.Rows().Get(o.marked.Chain))
		change(&row)
		return t.Rows().Put(row)
	})
}

func (o *auditedOffice) editEntry(change func(*certentry.Entry)) {
	edit(o, "certify/entries", "", func(e *numbering.Entry[certentry.Entry]) { change(&e.Of) })
}

func (o *auditedOffice) editClosing(change func(*payment.Closing)) {
	edit(o, "closing", "", func(r *signed.Record) {
		var c payment.Closing
		must(o.t, cbor.Unmarshal(r.Body, &c))
		change(&c)
		r.Body = of(cbor.Marshal(c))
	})
}

func (o *auditedOffice) strike(i int) {
	must(o.t, o.Certification.Strike(o.t.Context(), o.head, o.entries[i].Ref, "sai"))
}

func (o *auditedOffice) settle(n *officetest.Node, i int) {
	refund := certification.Settlement{Difference: -4000}
	must(o.t, n.Certification.Settle(o.t.Context(), o.Province.Officer(n.Code), o.entries[i].Chain, refund, ""))
}

// bury destroys dossiers without asking for holds.
func (o *auditedOffice) bury(n *officetest.Node, chains ...digest.Digest) {
	o.Province.Now = o.Province.Now.Add(time.Minute)
	done := of(n.Eraser.Destroy(o.t.Context(), erasure.Decision{Number: "1"}, chains, nil))
	if len(done) != 1 || len(done[0].Items) != len(chains) {
		o.t.Fatalf("certificates = %v, want one of %d dossiers", done, len(chains))
	}
}

func (o *auditedOffice) destroy(chain digest.Digest) {
	o.bury(o.Node, chain)
	o.Erase()
}

func (o *auditedOffice) hold(year int, codes ...string) {
	must(o.t, o.Disposal.Hold(o.t.Context(), o.head, destruction.Order{Reference: "7/QĐ", Year: year, Codes: codes}, ""))
}
