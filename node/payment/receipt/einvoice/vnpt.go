package einvoice

import (
	"context"
	"encoding/xml"
	"net/http"
	"regexp"
	"strings"

	"motcua/crypto/xades"
	"motcua/directory/lazy"
	"motcua/node/base/i18n"
	"motcua/node/payment/receipt"
)

const vnptNamespace = "http://tempuri.org/"

// vnptError matches a refusal, which comes under status 200.
var vnptError = lazy.Regexp(`^ERR:\s*(\d{1,3})`)

// soap calls an operation of a service, and returns the text of its result.
func (c *Client) soap(ctx context.Context, service, operation string, params ...xades.Element) (string, error) {
	body := xades.Document(xades.Tag(`soap:Envelope xmlns:soap="http://schemas.xmlsoap.org/soap/envelope/"`,
		xades.Tag("soap:Body", xades.Tag(operation+` xmlns="`+vnptNamespace+`"`, params...))))
	header := http.Header{"Content-Type": {"text/xml; charset=utf-8"}}
	header.Set("SOAPAction", `"`+vnptNamespace+operation+`"`)
	status, answer, err := c.post(ctx, "/"+service+".asmx", header, body)
	if err != nil {
		return "", err
	}
	var envelope struct {
		Body struct {
			Response struct {
				Result struct {
					XMLName xml.Name
					Text    string `xml:",chardata"`
				} `xml:",any"`
			} `xml:",any"`
		}
	}
	err = xml.Unmarshal(answer, &envelope)
	result := envelope.Body.Response.Result
	if err != nil || status != http.StatusOK || result.XMLName.Local != operation+"Result" {
		return "", statusError(status)
	}
	return strings.TrimSpace(result.Text), nil
}

// member is an element that is there even when it is empty.
func member(name string, value any) xades.Element {
	if e := xades.Text(name, value); e != "" {
		return e
	}
	return xades.Tag(name)
}

func (c *Client) findAtVNPT(ctx context.Context, key string) (receipt.Issued, error) {
	password, err := readSecret(c.Secret)
	if err != nil {
		return receipt.Issued{}, err
	}
	result, err := c.soap(ctx, "PortalService", "listInvByCusFkey", member("key", key), member("fromDate", ""),
		member("toDate", ""), member("userName", c.User), member("userPass", password))
	if err != nil {
		return receipt.Issued{}, err
	}
	// An unknown key may also be answered with nothing, or with 6, which in this service is "not found". Should that
	// be wrong, the order is refused with 13.
	switch m := vnptError().FindStringSubmatch(result); {
	case result == "" || m != nil && m[1] == "6":
		return receipt.Issued{}, nil
	case m != nil:
		return receipt.Issued{}, vnptRefusal(m[1], receipt.Busy)
	}
	var list struct {
		XMLName xml.Name `xml:"Data"`
		Items   []struct {
			Key    string `xml:"fkey"`
			Series string `xml:"serial"`
			Number string `xml:"invNum"`
		} `xml:"Item"`
	}
	if xml.Unmarshal([]byte(result), &list) != nil {
		return receipt.Issued{}, errFormat
	}
	for _, it := range list.Items {
		if it.Key == "" || strings.EqualFold(it.Key, key) {
			return c.issued(it.Series, it.Number, key)
		}
	}
	return receipt.Issued{}, nil
}

// vnptRefusal reads a code that is about the account or the provider. Any other code is the given trouble.
func vnptRefusal(code string, otherwise receipt.Trouble) *Refusal {
	r := &Refusal{Trouble: otherwise, Code: "ERR:" + code}
	switch code {
	case "1", "7":
		r.Trouble = receipt.BadAccount
	case "5":
		r.Trouble = receipt.Busy
	case "6", "20":
		r.Trouble = receipt.BadSeries
	}
	return r
}

func (c *Client) issueAtVNPT(ctx context.Context, o Order) (receipt.Issued, error) {
	result, err := c.orderAtVNPT(ctx, o)
	if err != nil {
		return receipt.Issued{}, err
	}
	m := vnptError().FindStringSubmatch(result)
	if m != nil && m[1] != "13" {
		return receipt.Issued{}, vnptRefusal(m[1], receipt.BadData)
	}
	key := o.Part.Key
	published := regexp.MustCompile(`^OK:[^;]*;([^;]+)-` + regexp.QuoteMeta(key) + `_(\d+)$`)
	if m := published.FindStringSubmatch(result); m != nil {
		return c.issued(m[1], m[2], key)
	}
	// The key was used before, or the answer has another form. Either way the receipt may exist, so nothing that
	// fails from here on is a refusal.
	found, err := c.findAtVNPT(ctx, key)
	if err != nil || found.Ref.Number == 0 {
		return receipt.Issued{}, errFormat
	}
	return found, nil
}

func (c *Client) orderAtVNPT(ctx context.Context, o Order) (string, error) {
	password, err := readSecret(c.Secret)
	if err != nil {
		return "", err
	}
	adminPassword, err := readSecret(c.AdminSecret)
	if err != nil {
		return "", err
	}
	admin, key := member("Account", c.Admin)+member("ACpass", adminPassword), member("key", o.Part.Key)
	if o.Replaces.Key != "" {
		data := xades.Tag("ReplaceInv", key, vnptInvoice(o))
		return c.soap(ctx, "BusinessService", "replaceInv", admin, member("xmlInvData", data), member("username", c.User),
			member("pass", password), member("fkey", o.Replaces.Key), member("convert", 0))
	}
	data := xades.Tag("Invoices", xades.Tag("Inv", key, xades.Tag("Invoice", vnptInvoice(o))))
	return c.soap(ctx, "PublishService", "ImportAndPublishInv", admin, member("xmlInvData", data),
		member("username", c.User), member("password", password), member("pattern", c.Form),
		member("serial", receipt.SeriesOn(c.Series, o.Today)), member("convert", 0))
}

// vnptInvoice has the members of a receipt. A personal number is not sent: no member for it is known.
func vnptInvoice(o Order) xades.Element {
	r, amount := o.Receipt, o.Part.Amount()
	var products []xades.Element
	for _, it := range o.Part.Items {
		products = append(products, xades.Tag("Product", member("Code", ""),
			member("ProdName", line(it.Name, receipt.MaxItem)), member("ProdUnit", i18n.VI.T("bl.unit")),
			member("ProdQuantity", 1), member("ProdPrice", it.Amount), member("Amount", it.Amount)))
	}
	var taxCode xades.Element
	if !r.Payer.IsPerson() {
		taxCode = xades.Text("CusTaxCode", r.Payer.TaxCode)
	}
	return member("CusCode", r.Code) + member("ArisingDate", o.Today.Time().Format("02/01/2006")) +
		member("CusName", line(r.Payer.Name, receipt.MaxText)) + taxCode + member("Total", amount) +
		member("Amount", amount) + member("AmountInWords", receipt.InWords(amount)) + member("VATAmount", 0) +
		member("VATRate", 0) + member("CusAddress", line(r.Payer.Address, receipt.MaxText)) +
		member("PaymentMethod", meansWords(r.Means)) + member("PaymentStatus", 1) +
		member("Extra", line(o.Part.Fees(), receipt.MaxItem)) + xades.Tag("Products", products...)
}
