package printing

import (
	"bytes"
	"context"
	"errors"
	"io"
	"net/http"
	"net/url"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/workpool"
	"motcua/node/casework/counter"
	"motcua/node/casework/query"
	"motcua/node/document/layout"
	"motcua/node/document/pdf"
	"motcua/node/dossier"
	"motcua/node/dossier/letter"
	"motcua/node/dossier/overview"
	"motcua/node/payment"
	"motcua/node/result/printing"
	"motcua/node/result/registry"
	"motcua/node/store/blob"
	"motcua/node/store/env"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// Occasion says which sheets of a dossier make a bundle: one PDF with all that a counter prints for a person.
type Occasion string

// The occasions. Both end with the money receipts of the day.
const (
	OnReceipt Occasion = "receipt" // the application, if it was typed, and the receipt
	OnReturn  Occasion = "result"  // the results that are PDFs, or the letter of a rejection
)

const bundlePath = "/desk/bundles/"

// Bundle offers the bundle of some dossiers. A roll gets only the slips: an application needs A4.
func Bundle(c *site.Request, label string, on Occasion, chains ...digest.Digest) ui.Print {
	query := url.Values{}
	for _, chain := range chains {
		query.Add("dossier", chain.String())
	}
	out := ui.Print{Label: label, A4: c.Base() + bundlePath + string(on) + "?" + query.Encode()}
	if on == OnReceipt {
		out.Roll = out.A4 + "&paper=80"
	}
	return out
}

// PaidToday lists the payments of a dossier that were made today and not paid back, by their place in the bill.
func PaidToday(c *site.Request, v query.Dossier) (out []int) {
	if v.Bill == nil {
		return nil
	}
	for i, p := range v.Bill.Payments {
		if directory.DateOf(env.Millis(p.At)) == c.Date() && p.Back == 0 {
			out = append(out, i)
		}
	}
	return out
}

// InBundle tells whether a result is part of the bundle of its return.
func InBundle(f overview.File) bool {
	return f.Amended.IsZero() && f.MediaType == blob.PDF && !f.Lost && !registry.IsNote(f.Name)
}

// HasRejection tells whether a dossier is answered by the plain letter of a rejection.
func HasRejection(v query.Dossier) bool {
	_, found := letter.Find(withoutPlainRejection(v, v.Letters), letter.Reject, 0)
	return found && v.Outcome == dossier.Rejected
}

// bundlePages bind sheets that can also be printed one by one, with the same rights and the same record of looks.
type bundlePages struct {
	desk     *query.Desk
	press    *printing.Printer
	receipts *payment.Receipts
}

// bundle is one PDF in the making.
type bundle struct {
	*bundlePages
	call   *site.Request
	actor  directory.Account
	paper  layout.Paper
	binder *pdf.Binder
	pages  int
}

func (h *bundlePages) send(c *site.Request, a directory.Account) error {
	query, on := c.R.URL.Query(), Occasion(c.R.PathValue("occasion"))
	paper, known := layout.ParsePaper(query.Get("paper"))
	if !known || on != OnReceipt && on != OnReturn || len(query["dossier"]) > counter.MaxVisits {
		return site.ErrNotFound
	}
	b, name := &bundle{bundlePages: h, call: c, actor: a, paper: paper, binder: pdf.NewBinder()}, ""
	for _, id := range query["dossier"] {
		chain, err := digest.Parse(id)
		if err != nil {
			return site.ErrNotFound
		}
		v, err := h.desk.Dossier(c.R.Context(), a, chain)
		if err != nil {
			return err
		}
		if err := b.addDossier(c.R.Context(), v, on); err != nil {
			return err
		}
		name = v.Code
	}
	if b.pages == 0 {
		return site.ErrNotFound
	}
	return site.SendPDF(c, name+"-"+string(on)+".pdf", b.binder.Bytes())
}

// results is the bundle of a dossier's results, without money receipts; nil if it has none.
func (h *bundlePages) results(c *site.Request, a directory.Account, v query.Dossier) ([]byte, error) {
	b := &bundle{bundlePages: h, call: c, actor: a, paper: layout.A4, binder: pdf.NewBinder()}
	if err := b.addResults(c.R.Context(), v); err != nil || b.pages == 0 {
		return nil, err
	}
	return b.binder.Bytes(), nil
}

func (b *bundle) addDossier(ctx context.Context, v query.Dossier, on Occasion) error {
	add := b.addIntake
	if on == OnReturn {
		add = b.addResults
	}
	if err := add(ctx, v); err != nil {
		return err
	}
	for _, i := range PaidToday(b.call, v) {
		if err := b.addPayment(ctx, v, i); err != nil {
			return err
		}
	}
	return nil
}

func (b *bundle) addIntake(ctx context.Context, v query.Dossier) error {
	if HasFormToSign(v) && b.paper == layout.A4 && !v.Status.Ended() { // nobody signs for a copy that is given at once
		file, err := formPDF(b.call, b.call.Lookup.Files.Read, filingOf(b.call, v))
		if err != nil {
			return err
		}
		if err := b.addBytes(ctx, file); err != nil {
			return err
		}
	}
	return b.addLetter(ctx, v, letter.Which{Kind: letter.Receipt})
}

func (b *bundle) addResults(ctx context.Context, v query.Dossier) error {
	for _, f := range slices.DeleteFunc(slices.Clone(v.Results), func(f overview.File) bool { return !InBundle(f) }) {
		err := b.add(ctx, f.Size, func() (io.ReadCloser, error) {
			_, body, err := b.desk.File(ctx, b.actor, v.Chain, f.Blob)
			return body, err
		})
		if errors.Is(err, errUnbound) {
			words := b.call.Lang.T("bundle.unbound", f.Name)
			return site.BrokenRule(b.call.Lang, http.StatusConflict, words)
		}
		if err != nil {
			return err
		}
	}
	if HasRejection(v) {
		return b.addLetter(ctx, v, letter.Which{Kind: letter.Reject})
	}
	return nil
}

// addPayment adds the electronic receipt of a payment, or the confirmation of one that was made elsewhere.
func (b *bundle) addPayment(ctx context.Context, v query.Dossier, i int) error {
	r, err := b.receipts.AtDesk(ctx, b.actor, v.Bill.Payments[i].ID.String())
	if directory.CodeOf(err) == directory.NotFound {
		return b.addLetter(ctx, v, letter.Which{Kind: letter.Paid, N: i + 1})
	}
	if err != nil {
		return err
	}
	file, err := b.receipts.PDF(ctx, r, b.paper)
	if err != nil {
		return err
	}
	return b.addBytes(ctx, file)
}

func (b *bundle) addLetter(ctx context.Context, v query.Dossier, w letter.Which) error {
	f, err := b.press.Print(ctx, b.actor, v.Chain, w, b.paper)
	if err != nil {
		return err
	}
	return b.addBytes(ctx, f.Bytes)
}

func (b *bundle) addBytes(ctx context.Context, file []byte) error {
	return b.add(ctx, int64(len(file)), func() (io.ReadCloser, error) { return io.NopCloser(bytes.NewReader(file)), nil })
}

// errUnbound is a PDF whose pages cannot be copied: it is encrypted, malformed or too large.
var errUnbound = errors.New("the pages of a file cannot be copied")

func (b *bundle) add(ctx context.Context, size int64, open func() (io.ReadCloser, error)) error {
	return b.call.Pool.Read(ctx, size, open, func(_ *workpool.Turn, file []byte) error {
		f, err := pdf.Open(file)
		if err != nil {
			return errors.Join(errUnbound, err)
		}
		pages, err := f.Pages()
		for i := 0; err == nil && i < len(pages); i++ {
			err = b.binder.CopyPage(f, pages[i], 0)
		}
		if err != nil {
			return errors.Join(errUnbound, err)
		}
		b.pages += len(pages)
		return nil
	})
}
