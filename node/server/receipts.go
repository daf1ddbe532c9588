package server

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"strings"

	"motcua/directory/input"
	"motcua/node/dossier/form"
	"motcua/node/payment"
	"motcua/node/payment/receipt"
	"motcua/node/payment/receipt/einvoice"
	"motcua/node/payment/receipt/taxoffice"
)

// ReceiptChange changes how a node gives electronic receipts. What is zero stays as it is.
type ReceiptChange struct {
	Gateway *taxoffice.Gateway `json:"gateway,omitempty"` // one without a URL stands for none
	Issuer  IssuerChange       `json:"issuer,omitzero"`
	// Provider chooses who numbers the receipts. Of the same provider, what is empty stays as it is.
	Provider *einvoice.Settings `json:"provider,omitempty"`
}

// IssuerChange has the fields of an [motcua/node/payment/receipt.Issuer]. At first, name and address are those of the
// office.
type IssuerChange struct {
	Name    string  `json:"name,omitempty"`
	TaxCode string  `json:"tax_code,omitempty"`
	Address string  `json:"address,omitempty"`
	Letters string  `json:"letters,omitempty"`
	First   uint32  `json:"first,omitempty"`
	Last    uint32  `json:"last,omitempty"`
	Used    *uint32 `json:"used,omitempty"` // the last number given this year
}

// loadTaxGateway connects the gateway that was kept. Without one the summaries wait, and the desk is told.
func (st *sendSettings) loadTaxGateway() {
	var g taxoffice.Gateway
	err := taxFile.in(st.cfg.Dir).Load(&g)
	if err != nil {
		st.log.Error("the tax office is sent nothing", "err", err)
	}
	if g.Up = st.link.Line; err != nil || g.URL == "" {
		st.office.Reporter.Connect(nil)
		return
	}
	st.office.Reporter.Connect(&g)
}

// loadReceiptProvider connects the provider that was kept. Without one its receipts wait, and the desk is told.
func (st *sendSettings) loadReceiptProvider() {
	c := &einvoice.Client{Up: st.link.Line}
	err := providerFile.in(st.cfg.Dir).Load(&c.Settings)
	if err != nil {
		st.log.Error("the provider of receipts is sent nothing", "err", err)
	}
	if err != nil || !c.Provider.IsOnline() {
		c = nil
	}
	st.office.Receipts.ConnectProvider(c)
}

// withKeptAccount fills in what a change leaves empty, and checks the result.
func (st *sendSettings) withKeptAccount(in einvoice.Settings) (einvoice.Settings, error) {
	var old einvoice.Settings
	if providerFile.in(st.cfg.Dir).Load(&old) == nil && old.Provider == in.Provider {
		in.URL, in.Portal = cmp.Or(in.URL, old.URL), cmp.Or(in.Portal, old.Portal)
		in.User, in.Secret = cmp.Or(in.User, old.User), cmp.Or(in.Secret, old.Secret)
		in.Admin, in.AdminSecret = cmp.Or(in.Admin, old.Admin), cmp.Or(in.AdminSecret, old.AdminSecret)
		in.Form, in.Series = cmp.Or(in.Form, old.Form), cmp.Or(in.Series, old.Series)
	}
	in.Form, in.Series = input.Plain(in.Form), strings.ToUpper(input.Plain(in.Series))
	if err := in.Validate(); err != nil {
		return in, fmt.Errorf("receipts: %w; motcua node receipts --help names the flags", err)
	}
	return in, nil
}

// changeProvider keeps the account of a provider that is left, for it may have to be asked about its last orders.
func (st *sendSettings) changeProvider(ctx context.Context, issuer IssuerChange, in einvoice.Settings) (err error) {
	if !in.Provider.IsOnline() {
		return st.changeIssuer(ctx, issuer, &in.Provider)
	}
	if in, err = st.withKeptAccount(in); err != nil {
		return err
	}
	if err := st.changeIssuer(ctx, issuer, &in.Provider); err != nil {
		return err
	}
	defer st.loadReceiptProvider()
	return providerFile.in(st.cfg.Dir).Save(in)
}

func (st *sendSettings) adminReceipts(w http.ResponseWriter, r *http.Request) {
	var in ReceiptChange
	if !readRequest(w, r, "receipts", 16<<10, &in) {
		return
	}
	err := st.changeTaxGateway(in.Gateway)
	if err == nil && in.Provider != nil {
		err = st.changeProvider(r.Context(), in.Issuer, *in.Provider)
	} else if err == nil && in.Issuer != (IssuerChange{}) {
		err = st.changeIssuer(r.Context(), in.Issuer, nil)
	}
	s, errStanding := st.office.Reporter.Standing()
	answer(w, s, cmp.Or(err, errStanding))
}

func (st *sendSettings) changeTaxGateway(g *taxoffice.Gateway) error {
	if g == nil {
		return nil
	}
	if g.URL != "" {
		if err := g.Validate(); err != nil {
			return err
		}
	}
	defer st.loadTaxGateway()
	return taxFile.in(st.cfg.Dir).Save(g)
}

func (st *sendSettings) changeIssuer(ctx context.Context, in IssuerChange, provider *receipt.Provider) error {
	s, err := st.office.Reporter.Standing()
	if err != nil {
		return err
	}
	is := s.Setup.Issuer
	if !s.SetUp {
		o, _ := st.replica.Office(st.enrolment.Office)
		is = receipt.IssuerOf(o, st.office.Today())
	}
	p := &is.Party
	p.Name, p.Address = cmp.Or(input.Line(in.Name), p.Name), cmp.Or(input.Line(in.Address), p.Address)
	p.TaxCode, is.Letters = cmp.Or(in.TaxCode, p.TaxCode), cmp.Or(strings.ToUpper(in.Letters), is.Letters)
	is.First, is.Last = cmp.Or(in.First, is.First), cmp.Or(in.Last, is.Last)
	err = st.office.Till.SetUpAs(ctx, "motcua node receipts",
		payment.Change{Issuer: is, Used: in.Used, Provider: provider})
	if wrong, ok := errors.AsType[form.Problems](err); ok {
		return fmt.Errorf("receipts: --%s is missing or wrong; motcua node receipts --help says what it takes",
			strings.ReplaceAll(wrong[0].Field, "_", "-"))
	}
	return err
}
