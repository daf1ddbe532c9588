package payment

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"motcua/crypto/xades"
	"motcua/directory"
	"motcua/node/base/atom"
	"motcua/node/base/i18n"
	"motcua/node/base/sorting"
	"motcua/node/dossier"
	"motcua/node/dossier/label"
	"motcua/node/payment/receipt"
	"motcua/node/payment/receipt/taxoffice"
	"motcua/node/signing/signer"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/store/numbering"
	"motcua/replication/job"
)

// Reporter tells the tax office of each day's receipts. A summary is stored, then signed, then sent until it is
// answered, oldest first. One that is refused, or held after a loss, waits for a person and holds up no other.
type Reporter struct {
	*Service
	Receipts *Receipts
	gateway  atom.Pointer[taxoffice.Gateway]
	former   string // whose books it reports, "" for this office's
}

// For returns the reporter of some books. It signs with this office's key, and changes only [Books.AreWritable].
func (rp *Reporter) For(b Books) *Reporter {
	other := &Reporter{Service: rp.Service, Receipts: rp.Receipts, former: b.former}
	atom.Store(&other.gateway, atom.Load(&rp.gateway))
	return other
}

func (rp *Reporter) books() Books { return Books{rp.Service, rp.former} }

// Report is a summary and how far it has come.
type Report struct {
	Summary receipt.Summary `cbor:"1,keyasint"`
	Signed  bool            `cbor:"2,keyasint,omitempty"`
	Status  string          `cbor:"3,keyasint,omitempty"` // of package taxoffice, or of a loss; "" until then
	Text    string          `cbor:"4,keyasint,omitempty"` // of the answer, or why the last attempt failed
	At      int64           `cbor:"5,keyasint,omitempty"` // of the answer, Unix milliseconds
	By      string          `cbor:"6,keyasint,omitempty"` // who has delivered it by hand
}

// Name is the day and the number within it.
func (r Report) Name() string { return fmt.Sprintf("%s-%03d", r.Summary.Day, r.Summary.Number) }

// oldestFirst orders reports. Their names do not, once a loss has made a number longer.
func oldestFirst(a, b Report) int {
	return cmp.Or(cmp.Compare(a.Summary.Day, b.Summary.Day), a.Summary.Number-b.Summary.Number)
}

const (
	summaryLines = 200 // so that a summary fits one commit
	eveningHour  = 17  // from then on, today's receipts are reported without anybody asking
	sendTime     = 30 * time.Second
	firstRetry   = 5 * time.Second
	lookEvery    = 5 * time.Minute // also the longest wait between two attempts
)

// Connect names the gateway, nil for none: then people deliver the files.
func (rp *Reporter) Connect(g *taxoffice.Gateway) {
	atom.Store(&rp.gateway, g)
	rp.work.Send()
}

// Jobs sign receipts and report them, or order them from a provider.
func (rp *Reporter) Jobs() []job.Job {
	var recovered time.Time
	step := func(ctx context.Context) (time.Duration, error) {
		_, err := read(rp.Store, setups, "")
		if directory.CodeOf(err) == directory.NotFound {
			return 0, nil // until receipts are set up
		}
		if time.Since(recovered) > time.Hour {
			recovered, err = time.Now(), rp.Receipts.Recover(ctx)
		}
		return lookEvery, errors.Join(err, rp.Work(ctx))
	}
	retry := job.Backoff{First: firstRetry, Max: lookEvery}
	return []job.Job{{Name: "payment/receipts", Step: step, Wake: rp.work.Sent, Retry: retry}, rp.Receipts.orderJob()}
}

// Work does once all that is due. Whatever fails stays for the next time.
func (rp *Reporter) Work(ctx context.Context) error {
	if err := rp.Clock.Ready(); err != nil {
		return err
	}
	until := rp.Today()
	if rp.Now().In(directory.Zone).Hour() < eveningHour {
		until = until.AddDays(-1)
	}
	// The backup may show that the receipts are reported.
	if lifecycle.AwaitsBackup(rp.Store, rp.Now()) || numbering.AwaitsAnswer(rp.Store, rp.Now()) {
		until = "" // before every day
	}
	err := rp.Receipts.signWaiting(ctx)

	former, errFormer := rp.Former()
	for _, b := range append([]Books{rp.Books("")}, former...) {
		if b.AreWritable() {
			err = errors.Join(err, rp.For(b).summarise(ctx, until), rp.For(b).deliver(ctx))
		}
	}
	return errors.Join(err, errFormer)
}

// ReportNow makes the summary of all that is not in one yet.
func (rp *Reporter) ReportNow(ctx context.Context, actor directory.Account) error {
	if err := rp.requireCashier("report receipts", actor); err != nil {
		return err
	}
	defer rp.work.Send()
	return rp.summarise(ctx, rp.Today())
}

// requireCashier refuses staff who neither work at the desk nor lead the office.
func (tl *Service) requireCashier(op string, a directory.Account) error {
	if slices.Contains(tl.Roles(a), directory.DeskOfficer) || tl.Rights.Leads(a) {
		return nil
	}
	return cmp.Or(tl.RequireStaff(op, a), error(label.Refusal(dossier.RuleRole, "bl.not_cashier")))
}

// summarise moves the news up to a day into summaries. Each is in exactly one, because one commit does both.
func (rp *Reporter) summarise(ctx context.Context, until directory.Date) (err error) {
	for more := true; more && err == nil; {
		err = rp.books().update(ctx, func(t *store.Tx) error {
			first, err := unreported.List(t, "", 1)
			if more = len(first) > 0 && first[0].Day <= until; !more {
				return err
			}
			return rp.books().putSummary(t, first[0].Day, rp.Now())
		})
	}
	return err
}

func (b Books) putSummary(t *store.Tx, day directory.Date, now time.Time) error {
	all, err := unreported.List(t, string(day), summaryLines)
	number, errNumber := nextSummary(t, day)
	certain, errCertain := b.certainSince(t)
	err = errors.Join(err, errNumber, errCertain)
	s := receipt.Summary{Day: day, Number: number, At: now.UnixMilli()}

	var status string
	for _, n := range all {
		line, issuer, errLine := n.line(t)
		wanted, errStatus := n.status(t, certain)
		err = errors.Join(err, errStatus)
		if len(s.Lines) == 0 {
			s.Issuer = issuer
			status = wanted
		} else if issuer.TaxCode != s.Issuer.TaxCode || wanted != status {
			continue // for the next summary
		}
		s.Lines, err = append(s.Lines, line), errors.Join(err, errLine, unreported.Delete(t, n.name()))
	}

	err = errors.Join(err, Report{Summary: s, Status: status}.put(t))
	if err != nil || status != statusHeld {
		return err
	}
	return ledger.UnlessDamaged(dropRepeats(t, day))
}

func (n news) line(t *store.Tx) (receipt.Line, receipt.Party, error) {
	r, kept, err := receipts.Get(t, n.Ref.String())
	switch {
	case !kept:
		s, _, errSetup := setups.Get(t, "")
		line := receipt.Line{Ref: n.Ref, Day: n.Day, Note: i18n.VI.T("bl.damaged")}
		return line, s.Issuer.Party, errors.Join(ledger.UnlessDamaged(err), errSetup)
	case n.Cancelled:
		return r.CancelLine(), r.Issuer, nil
	}
	old, _, err := receipts.Get(t, r.Replaces.String())
	line := r.Line(old)
	skipped, errGaps := gaps.List(t, r.Ref.Series, maxListed)
	for _, g := range skipped {
		if g.Last+1 == r.Ref.Number && g.Doubled == "" {
			line.Note = g.Words(i18n.VI)
		}
	}
	return line, r.Issuer, errors.Join(ledger.UnlessDamaged(err), errGaps)
}

func (r Report) put(t *store.Tx) error { return reports.Put(t, r.Name(), r) }

// change changes a report, unless it is settled.
func (rp *Reporter) change(ctx context.Context, name string, edit func(*Report)) error {
	return rp.books().update(ctx, func(t *store.Tx) error {
		r, ok, err := reports.Get(t, name)
		if !ok {
			return cmp.Or(err, errNotKept())
		}
		if !r.IsSettled() {
			edit(&r)
		}
		return r.put(t)
	})
}

// open returns the reports that the tax office has not accepted, oldest first, and counts those that the disk has
// lost.
func (b Books) open() (out []Report, lost int, _ error) {
	names, err := list(b, unsent, "")
	for _, name := range names {
		switch r, err := read(b, reports, name); {
		case isLost(err):
			lost++
		case err != nil:
			return nil, 0, err
		case !r.IsSettled():
			out = append(out, r)
		}
	}
	sorting.SortFunc(out, oldestFirst)
	if err := b.markHeld(out); err != nil {
		return nil, 0, err
	}
	return out, lost, err
}

// isDue tells whether a report is to be sent. One that was received is sent again to ask for the result of its check.
func (r Report) isDue(now time.Time) bool {
	return r.Status == "" || r.Status == taxoffice.Received && now.Sub(time.UnixMilli(r.At)) >= lookEvery
}

func (rp *Reporter) deliver(ctx context.Context) error {
	all, _, err := rp.books().open()
	g := atom.Load(&rp.gateway)
	for _, r := range all {
		if !r.isDue(rp.Now()) || r.Signed && g == nil {
			continue
		}
		file, err := rp.signedFile(ctx, r)
		if err == nil && g != nil {
			err = rp.send(ctx, g, r.Name(), file)
		}
		if err != nil && !isLost(err) {
			return err
		}
	}
	return err
}

func (rp *Reporter) send(ctx context.Context, g *taxoffice.Gateway, name string, file []byte) error {
	call, cancel := context.WithTimeout(ctx, sendTime)
	defer cancel()
	a, err := g.Send(call, file)
	if err != nil {
		a.Text = err.Error()
	}
	// A crash here has the same bytes sent again, which the gateway knows by their key.
	return errors.Join(err, rp.change(ctx, name, func(r *Report) {
		r.Status, r.Text, r.At = a.Status, strings.ToValidUTF8(a.Text, ""), rp.Now().UnixMilli()
	}))
}

func (rp *Reporter) signedFile(ctx context.Context, r Report) ([]byte, error) {
	name := r.Name()
	if r.Signed {
		return read(rp.books(), files, name)
	}
	err := rp.Receipts.withKey(ctx, "01/TH-BLĐT "+name, func(s xades.Signer) error {
		if r, err := read(rp.books(), reports, name); err != nil || r.Signed {
			return err
		}
		file, err := r.Summary.XML(s.Sign)
		if err != nil {
			return err
		}
		return rp.books().update(ctx, func(t *store.Tx) error {
			r, _, err := reports.Get(t, name)
			r.Signed = true
			return errors.Join(err, r.put(t), files.Put(t, name, file))
		})
	})
	if err != nil {
		return nil, err
	}
	return read(rp.books(), files, name)
}

// Reports lists the summaries of a day, and those of other days that the tax office has not accepted.
func (rp *Reporter) Reports(actor directory.Account, day directory.Date) ([]Report, error) {
	return rp.books().Reports(actor, day)
}

// Reports is [Reporter.Reports] for these books.
func (b Books) Reports(actor directory.Account, day directory.Date) ([]Report, error) {
	if err := b.till.RequireStaff("summaries", actor); err != nil {
		return nil, err
	}
	open, _, errOpen := b.open()
	all, err := list(b, reports, string(day))
	sorting.SortFunc(all, oldestFirst)
	open = slices.DeleteFunc(open, func(r Report) bool { return r.Summary.Day == day })
	errHeld := b.markHeld(all)
	return append(all, open...), errors.Join(errOpen, errHeld, ledger.UnlessDamaged(err))
}

// Report returns a summary by its name.
func (rp *Reporter) Report(actor directory.Account, name string) (Report, error) {
	return rp.books().Report(actor, name)
}

// Report returns a summary by its name.
func (b Books) Report(actor directory.Account, name string) (Report, error) {
	if err := b.till.requireCashier("summary", actor); err != nil {
		return Report{}, err
	}

	r, err := read(b, reports, name)
	if err != nil {
		return r, err
	}
	one := []Report{r}
	err = b.markHeld(one)
	return one[0], err
}

// SignedReport is the file of a summary, if its office has signed it. Else the error is [NoFile].
func (b Books) SignedReport(r Report) ([]byte, error) {
	if !r.Signed {
		return nil, NoFile()
	}
	return read(b, files, r.Name())
}

// ReportXML is the signed file of a summary. While the token is away the error is a *dossier.Rule.
func (rp *Reporter) ReportXML(ctx context.Context, r Report) ([]byte, error) {
	if r.isStandIn() && !r.Signed {
		return nil, label.Refusal(dossier.RuleReceipt, "bl.summary_no_file")
	}

	b, err := rp.signedFile(ctx, r)
	if _, away := errors.AsType[signer.Refusal](err); away {
		return nil, label.Refusal(dossier.RuleReceipt, "bl.not_signed_yet")
	}
	return b, err
}

// Settle records that a person has delivered a summary, with the tax office's reference. Without a reference it is
// sent again; one that was refused is signed anew first, for the certificate may have been the reason.
func (rp *Reporter) Settle(ctx context.Context, actor directory.Account, name, reference string) error {
	r, err := rp.Report(actor, name)
	if err != nil {
		return err
	}
	if r.IsHeld() {
		return rp.SettleExcept(ctx, actor, name, reference, func(receipt.Line) bool { return false })
	}

	defer rp.work.Send()
	return rp.change(ctx, name, func(r *Report) {
		if reference != "" {
			r.Status, r.Text, r.At, r.By = taxoffice.Accepted, reference, rp.Now().UnixMilli(), actor.Name
		} else if r.Status == taxoffice.Refused {
			r.Status, r.Signed = "", false
		}
	})
}
