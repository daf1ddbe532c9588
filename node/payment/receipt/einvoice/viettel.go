package einvoice

import (
	"cmp"
	"context"
	"encoding/json"
	"net/http"
	"net/url"
	"strings"
	"time"

	"motcua/directory/lazy"
	"motcua/node/base/i18n"
	"motcua/node/payment/receipt"
)

const (
	viettelAPI = "/services/einvoiceapplication/api/InvoiceAPI/InvoiceWS/"
	noTax      = -2 // as a tax rate
	jsonType   = "application/json"
)

// object is a JSON object.
type object = map[string]any

// viettelReceipt is what an answer says of a receipt.
type viettelReceipt struct {
	Name string `json:"invoiceNo"` // series and number, with nothing between them
	Code string `json:"reservationCode"`
	Date int64  `json:"issueDate"` // Unix milliseconds; only in the answer to a search
}

var viettelName = lazy.Regexp(`^(.*\D)(\d+)$`)

func (c *Client) issuedAtViettel(r viettelReceipt) (receipt.Issued, error) {
	m := viettelName().FindStringSubmatch(r.Name)
	if m == nil {
		return receipt.Issued{}, ErrNoNumber
	}
	return c.issued(m[1], m[2], r.Code)
}

// signIn returns the access token. It asks for one if there is none, or only the one that has expired.
func (c *Client) signIn(ctx context.Context, expired string) (string, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.token != "" && c.token != expired && time.Now().Before(c.renewAt) {
		return c.token, nil
	}
	password, err := readSecret(c.Secret)
	if err != nil {
		return "", err
	}
	body, _ := json.Marshal(object{"username": c.User, "password": password})
	status, answer, err := c.post(ctx, "/auth/login", http.Header{"Content-Type": {jsonType}}, body)
	if err != nil {
		return "", err
	}
	var a struct {
		Token   string      `json:"access_token"`
		Seconds json.Number `json:"expires_in"`
	}
	err = json.Unmarshal(answer, &a)
	switch c.token = a.Token; {
	case status == http.StatusBadRequest || status == http.StatusUnauthorized || status == http.StatusForbidden:
		return "", &Refusal{Trouble: receipt.BadAccount, Code: "sign-in: " + http.StatusText(status)}
	case err != nil || a.Token == "":
		return "", statusError(status)
	}
	c.renewAt = time.Now().Add(tokenUse(a.Seconds))
	return c.token, nil
}

// tokenUse is how long a token is used: most of its life, under five minutes. Viettel's status for an expired token
// is not known, so the client does not wait for it.
func tokenUse(expiresIn json.Number) time.Duration {
	const most = 300
	seconds, _ := expiresIn.Int64()
	if seconds <= 0 || seconds > most {
		seconds = most
	}
	return time.Duration(seconds) * time.Second * 9 / 10
}

// callViettel returns the member "result" of a good answer. Viettel's guide has the token as a cookie, and provinces
// send it as a bearer: it goes both ways.
func (c *Client) callViettel(ctx context.Context, operation, mediaType string, body []byte) (json.RawMessage, error) {
	token := ""
	for range 2 {
		var err error
		if token, err = c.signIn(ctx, token); err != nil {
			return nil, err
		}
		header := http.Header{
			"Content-Type": {mediaType}, "Accept": {jsonType},
			"Authorization": {"Bearer " + token}, "Cookie": {"access_token=" + token},
		}
		status, answer, err := c.post(ctx, viettelAPI+operation, header, body)
		if err != nil {
			return nil, err
		}
		if status != http.StatusUnauthorized {
			return viettelResult(status, answer)
		}
	}
	return nil, &Refusal{Trouble: receipt.BadAccount, Code: "HTTP 401"}
}

// viettelResult reads both forms of a fault: "errorCode" under status 200, and "message" under status 400.
func viettelResult(status int, answer []byte) (json.RawMessage, error) {
	var a struct {
		ErrorCode, Result          json.RawMessage
		Description, Message, Data string
	}
	err := json.Unmarshal(answer, &a)
	code := strings.Trim(string(a.ErrorCode), `"`)
	switch {
	case status == http.StatusForbidden:
		return nil, &Refusal{Trouble: receipt.BadAccount, Code: "HTTP 403"}
	case err != nil:
	case status == http.StatusBadRequest && a.Message != "":
		return nil, viettelRefusal(a.Message, a.Data)
	case status != http.StatusOK:
	case code != "" && code != "null":
		return nil, viettelRefusal(code, a.Description)
	case a.ErrorCode != nil || a.Result != nil:
		return a.Result, nil
	}
	return nil, statusError(status)
}

// viettelCode matches a code, as opposed to a sentence, which might quote the order.
var viettelCode = lazy.Regexp(`^([A-Za-z_.]{1,80}|\d{1,5})$`)

func viettelRefusal(code, words string) error {
	r := &Refusal{Trouble: receipt.BadData, Code: code, Text: line(words, receipt.MaxText)}
	if !viettelCode().MatchString(code) {
		r.Code, r.Text = "no code", line(code+" "+words, receipt.MaxText)
	}
	switch upper := strings.ToUpper(code); {
	case upper == "TRANSACTION_IS_BEING_PROCESSED":
		return errFormat // no refusal: an earlier order is under way
	case upper == "INVOICE_NO_DUPLICATED":
		r.Trouble = receipt.Busy
	case upper == "OUT_OF_INVOICE_NO" || strings.Contains(upper, "SERIAL") || strings.Contains(upper, "TEMPLATE"):
		r.Trouble = receipt.BadSeries
	}
	return r
}

// findAtViettel returns nil if the key has no receipt.
func (c *Client) findAtViettel(ctx context.Context, taxCode, key string) (*viettelReceipt, error) {
	form := url.Values{"supplierTaxCode": {taxCode}, "transactionUuid": {key}}.Encode()
	result, err := c.callViettel(ctx, "searchInvoiceByTransactionUuid", "application/x-www-form-urlencoded", []byte(form))
	if r, ok := err.(*Refusal); ok && r.Trouble == receipt.BadData {
		if code := strings.ToUpper(r.Code); strings.Contains(code, "NOT_FOUND") && !strings.Contains(code, "TAX") {
			return nil, nil
		}
		r.Trouble = receipt.BadAccount // a search has nothing else that can be wrong
	}
	if err != nil || len(result) == 0 {
		return nil, err
	}
	var all []viettelReceipt
	if json.Unmarshal(result, &all) != nil {
		return nil, errFormat
	}
	if len(all) == 0 {
		return nil, nil
	}
	return &all[0], nil
}

func (c *Client) issueAtViettel(ctx context.Context, o Order) (receipt.Issued, error) {
	general, err := c.viettelGeneral(ctx, o)
	if err != nil {
		return receipt.Issued{}, err
	}
	body, _ := json.Marshal(viettelInvoice(o, general))
	result, err := c.callViettel(ctx, "createInvoice/"+url.PathEscape(o.Receipt.Issuer.TaxCode), jsonType, body)
	if err != nil {
		return receipt.Issued{}, err
	}
	var r viettelReceipt
	if json.Unmarshal(result, &r) != nil {
		return receipt.Issued{}, errFormat
	}
	return c.issuedAtViettel(r) // an answer without a number is no refusal: a later search has it
}

// viettelGeneral names no date, so Viettel takes its own clock's: it refuses a date before that of its last receipt.
func (c *Client) viettelGeneral(ctx context.Context, o Order) (object, error) {
	general := object{
		"templateCode": c.Form, "invoiceSeries": receipt.SeriesOn(c.Series, o.Today), "currencyCode": "VND",
		"adjustmentType": "1", "paymentStatus": true, "cusGetInvoiceRight": true, "transactionUuid": o.Part.Key,
	}
	if o.Replaces.Key == "" {
		return general, nil
	}
	old, err := c.findAtViettel(ctx, o.Receipt.Issuer.TaxCode, o.Replaces.Key)
	if err != nil {
		return nil, err
	}
	if old == nil {
		return nil, &Refusal{Trouble: receipt.Replacement, Code: "not found"}
	}
	general["adjustmentType"], general["adjustedNote"] = "3", line(o.Reason, 255)
	general["originalInvoiceId"], general["originalInvoiceIssueDate"] = strings.ReplaceAll(old.Name, "/", ""), old.Date
	general["additionalReferenceDesc"], general["additionalReferenceDate"] = line(o.Reason, 225), o.Receipt.At
	return general, nil
}

// viettelInvoice has no seller: Viettel takes the one that is registered.
func viettelInvoice(o Order, general object) object {
	amount := o.Part.Amount()
	var items []object
	for i, it := range o.Part.Items {
		items = append(items, object{
			"lineNumber": i + 1, "itemName": line(it.Name, receipt.MaxItem), "unitName": i18n.VI.T("bl.unit"),
			"quantity": 1, "unitPrice": it.Amount, "itemTotalAmountWithoutTax": it.Amount,
			"itemTotalAmountAfterDiscount": it.Amount, "itemTotalAmountWithTax": it.Amount, "taxPercentage": noTax,
		})
	}
	return object{
		"generalInvoiceInfo": general, "buyerInfo": viettelBuyer(o.Receipt), "sellerInfo": object{}, "itemInfo": items,
		"payments":      []object{{"paymentMethodName": meansWords(o.Receipt.Means)}},
		"taxBreakdowns": []object{{"taxPercentage": noTax, "taxableAmount": amount, "taxAmount": 0}},
		"summarizeInfo": object{
			"sumOfTotalLineAmountWithoutTax": amount, "totalAmountWithoutTax": amount, "totalTaxAmount": 0,
			"totalAmountWithTax": amount, "totalAmountWithTaxInWords": receipt.InWords(amount),
		},
	}
}

func viettelBuyer(r receipt.Receipt) object {
	name, address := line(r.Payer.Name, receipt.MaxText), line(r.Payer.Address, receipt.MaxText)
	buyer := object{"buyerName": name, "buyerAddressLine": cmp.Or(address, i18n.VI.T("bl.no_address"))}
	if r.Payer.IsPerson() {
		buyer["buyerIdType"], buyer["buyerIdNo"] = "1", r.Payer.TaxCode
	} else if r.Payer.TaxCode != "" {
		buyer["buyerLegalName"], buyer["buyerTaxCode"] = name, r.Payer.TaxCode
	}
	return buyer
}
