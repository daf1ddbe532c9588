package payment

import (
	"cmp"
	"net/url"

	"motcua/directory"
	"motcua/directory/catalogue/tariff"
	"motcua/node/payment"
	"motcua/node/payment/receipt"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// alsoPrefix begins the name of the tick that gives the typed number to another receipt of the same visit.
const alsoPrefix = "also-"

// completeNumberForm proposes the clerk's last series, and adds a tick for each other receipt of the same visit.
func (h *receiptPages) completeNumberForm(
	c *site.Request, a directory.Account, r receipt.Receipt, in url.Values, form *ui.TillForm,
) error {
	offer := h.receipts.Offer(a, directory.Procedure{}, tariff.Case{})
	series := ui.Named(form.Fields, "series")
	series.Value = cmp.Or(series.Value, offer.Series)

	others, err := h.receipts.SameVisit(r)
	for _, other := range others {
		for _, p := range other.Parts {
			if other.CancelledAt > 0 || !payment.MayType(p, offer.Provider) {
				continue
			}

			name := alsoPrefix + p.Key
			label := c.Lang.T("bl.also", c.Lang.Money(p.Amount()), other.Code)
			form.Fields = append(form.Fields, ui.Field{Name: name, Label: label, Kind: ui.CheckField, Value: in.Get(name)})
		}
	}
	return err
}

// typeNumber records the number of a receipt, and of those that are ticked. After a crash between them, the rest
// stays in the list of receipts that wait.
func (h *receiptPages) typeNumber(c *site.Request, a directory.Account, r receipt.Receipt, in url.Values) error {
	ctx := c.R.Context()
	typed := payment.TypedNumber{Series: in.Get("series"), Number: in.Get("number"), Code: in.Get("code")}
	if err := h.receipts.TypeNumber(ctx, a, c.R.PathValue("payment"), c.R.PathValue("key"), typed); err != nil {
		return err
	}

	others, err := h.receipts.SameVisit(r)
	for _, other := range others {
		for _, p := range other.Parts {
			if err == nil && in.Get(alsoPrefix+p.Key) != "" {
				err = h.receipts.TypeNumber(ctx, a, other.Payment.String(), p.Key, typed)
			}
		}
	}
	return err
}
