package server

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"strings"

	"motcua/directory/input"
	"motcua/node/ereceipt"
	"motcua/node/form"
	"motcua/node/taxoffice"
)

// ReceiptChange changes how a node gives electronic receipts. What is zero stays as it is.
type ReceiptChange struct {
	Gateway *taxoffice.Gateway `json:"gateway,omitempty"` // one without a URL stands for none
	Issuer  IssuerChange       `json:"issuer,omitzero"`
}

// IssuerChange has the fields of an [motcua/node/ereceipt.Issuer]. At first, name and address are those of the office.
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
func (st *settings) loadTaxGateway() {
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

func (st *settings) adminReceipts(w http.ResponseWriter, r *http.Request) {
	var in ReceiptChange
	if err := json.NewDecoder(http.MaxBytesReader(w, r.Body, 16<<10)).Decode(&in); err != nil {
		http.Error(w, "receipts: malformed request", http.StatusBadRequest)
		return
	}
	err := st.changeTaxGateway(in.Gateway)
	if err == nil && in.Issuer != (IssuerChange{}) {
		err = st.changeIssuer(r.Context(), in.Issuer)
	}
	s, errStanding := st.office.Reporter.Standing()
	answer(w, s, cmp.Or(err, errStanding))
}

func (st *settings) changeTaxGateway(g *taxoffice.Gateway) error {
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

func (st *settings) changeIssuer(ctx context.Context, in IssuerChange) error {
	s, err := st.office.Reporter.Standing()
	if err != nil {
		return err
	}
	is := s.Setup.Issuer
	if !s.SetUp {
		o, _ := st.replica.Office(st.enrolment.Office)
		is = ereceipt.IssuerOf(o, st.office.Today())
	}
	p := &is.Party
	p.Name, p.Address = cmp.Or(input.Line(in.Name), p.Name), cmp.Or(input.Line(in.Address), p.Address)
	p.TaxCode, is.Letters = cmp.Or(in.TaxCode, p.TaxCode), cmp.Or(strings.ToUpper(in.Letters), is.Letters)
	is.First, is.Last = cmp.Or(in.First, is.First), cmp.Or(in.Last, is.Last)
	err = st.office.Till.SetIssuerAs(ctx, "motcua node receipts", is, in.Used)
	if wrong, ok := errors.AsType[form.Problems](err); ok {
		return fmt.Errorf("receipts: --%s is missing or wrong; motcua node receipts --help says what it takes",
			strings.ReplaceAll(wrong[0].Field, "_", "-"))
	}
	return err
}
