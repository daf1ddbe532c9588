package einvoicemock

import (
	"encoding/xml"
	"fmt"
	"net/http"
	"strings"
	"time"
)

// vnpt answers SOAP. Like the real service, it takes a parameter of another name for an empty one.
func (p *Provider) vnpt(r *http.Request, body []byte) answer {
	var envelope struct {
		XMLName xml.Name `xml:"http://schemas.xmlsoap.org/soap/envelope/ Envelope"`
		Body    struct {
			Call struct {
				XMLName xml.Name
				Params  []struct {
					XMLName xml.Name
					Value   string `xml:",chardata"`
				} `xml:",any"`
			} `xml:",any"`
		}
	}
	err := xml.Unmarshal(body, &envelope)
	name, in := envelope.Body.Call.XMLName, map[string]string{}
	for _, param := range envelope.Body.Call.Params {
		in[param.XMLName.Local] = param.Value
	}
	if err != nil || name.Space != "http://tempuri.org/" ||
		!strings.HasPrefix(r.Header.Get("Content-Type"), "text/xml") ||
		strings.Trim(r.Header.Get("SOAPAction"), `"`) != name.Space+name.Local {
		return soapFault()
	}
	switch r.URL.Path + "#" + name.Local {
	case "/PortalService.asmx#listInvByCusFkey":
		return soapResult(name.Local, p.list(in))
	case "/PublishService.asmx#ImportAndPublishInv":
		return p.order(func(f Fault) answer { return soapResult(name.Local, p.publish(in, f)) })
	case "/BusinessService.asmx#replaceInv":
		return p.order(func(f Fault) answer { return soapResult(name.Local, p.replace(in, f)) })
	}
	return soapFault()
}

const soapForm = `<?xml version="1.0" encoding="utf-8"?>` +
	`<soap:Envelope xmlns:soap="http://schemas.xmlsoap.org/soap/envelope/"><soap:Body>%s</soap:Body></soap:Envelope>`

func soapFault() answer {
	fault := "<soap:Fault><faultcode>soap:Client</faultcode><faultstring>Bad request</faultstring></soap:Fault>"
	return answer{status: http.StatusInternalServerError, body: fmt.Sprintf(soapForm, fault)}
}

func soapResult(operation, result string) answer {
	var escaped strings.Builder
	xml.EscapeText(&escaped, []byte(result))
	body := fmt.Sprintf(`<%[1]sResponse xmlns="http://tempuri.org/"><%[1]sResult>%[2]s</%[1]sResult></%[1]sResponse>`,
		operation, &escaped)
	return answer{status: http.StatusOK, body: fmt.Sprintf(soapForm, body)}
}

func (p *Provider) list(in map[string]string) string {
	if in["userName"] != User || in["userPass"] != Password {
		return "ERR:1"
	}
	r, ok := p.find(in["key"])
	if !ok {
		return "<Data></Data>"
	}
	return fmt.Sprintf("<Data><Item><index>%[1]d</index><invToken>%[2]s;%[3]s;%[1]d</invToken><fkey>%[4]s</fkey>"+
		"<amount>%[5]d</amount><pattern>%[2]s</pattern><serial>%[3]s</serial><invNum>%07[1]d</invNum></Item></Data>",
		r.Number, Form, r.Series, r.Key, r.Amount)
}

type vnptInvoice struct {
	CusCode, ArisingDate, CusName, CusTaxCode, AmountInWords, PaymentMethod string

	Total, Amount uint64
	Products      []struct {
		ProdName                        string
		ProdQuantity, ProdPrice, Amount uint64
	} `xml:"Products>Product"`
}

// receipt is false for an invoice that lacks something or does not add up.
func (v vnptInvoice) receipt(key, series string) (Receipt, bool) {
	r := Receipt{Key: key, Series: series, Payer: v.CusName, TaxCode: v.CusTaxCode, Means: v.PaymentMethod}
	_, err := time.Parse("02/01/2006", v.ArisingDate)
	ok := err == nil && key != "" && v.CusCode != "" && v.CusName != "" && v.AmountInWords != "" && r.Means != ""
	for _, it := range v.Products {
		r.Fees, r.Amount = append(r.Fees, it.ProdName), r.Amount+it.Amount
		ok = ok && it.ProdName != "" && it.ProdQuantity*it.ProdPrice == it.Amount
	}
	return r, ok && r.Amount > 0 && r.Amount == v.Total && r.Amount == v.Amount
}

// refusal returns the code for what both kinds of order may have wrong, "" for nothing.
func (p *Provider) refusal(in map[string]string, password, key string, valid bool, f Fault) string {
	switch _, used := p.find(key); {
	case in["Account"] != Admin || in["ACpass"] != AdminPassword || in["username"] != User || password != Password:
		return "ERR:1"
	case !valid || f == Refusing || in["convert"] != "0":
		return "ERR:3"
	case used:
		return "ERR:13"
	case f == NotIssued:
		return "ERR:5"
	}
	return ""
}

func (p *Provider) publish(in map[string]string, f Fault) string {
	var data struct {
		XMLName xml.Name    `xml:"Invoices"`
		Key     string      `xml:"Inv>key"`
		Invoice vnptInvoice `xml:"Inv>Invoice"`
	}
	err := xml.Unmarshal([]byte(in["xmlInvData"]), &data)
	r, valid := data.Invoice.receipt(data.Key, in["serial"])
	if code := p.refusal(in, in["password"], r.Key, err == nil && valid, f); code != "" {
		return code
	}
	if !isRegistered(in["pattern"], r.Series) || r.Series[:2] != data.Invoice.ArisingDate[8:] {
		return "ERR:20"
	}
	if r = p.add(r); f == NoNumber {
		return "OK:"
	}
	return fmt.Sprintf("OK:%s;%s-%s_%d", Form, r.Series, r.Key, r.Number)
}

// replace answers without a number: the form of the real answer is not known.
func (p *Provider) replace(in map[string]string, f Fault) string {
	var data struct {
		XMLName xml.Name `xml:"ReplaceInv"`
		Key     string   `xml:"key"`
		vnptInvoice
	}
	err := xml.Unmarshal([]byte(in["xmlInvData"]), &data)
	old, known := p.find(in["fkey"])
	r, valid := data.receipt(data.Key, old.Series)
	switch code := p.refusal(in, in["pass"], r.Key, err == nil && valid, f); {
	case code != "":
		return code
	case !known:
		return "ERR:2"
	case p.isReplaced(old.Number):
		return "ERR:9"
	}
	r.Replaces = old.Number
	p.add(r)
	return "OK:"
}
