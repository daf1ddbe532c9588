package einvoicemock

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"unicode/utf8"
)

type object = map[string]any

func reply(status int, v object) answer {
	b, _ := json.Marshal(v)
	return answer{status: status, body: string(b)}
}

func badRequest(code, words string) answer {
	return reply(http.StatusBadRequest, object{"code": 400, "message": code, "data": words})
}

func (p *Provider) viettel(r *http.Request, body []byte) answer {
	token := fmt.Sprint("token-", p.token)
	if r.URL.Path == "/auth/login" {
		var in map[string]string
		if json.Unmarshal(body, &in) != nil || in["username"] != User || in["password"] != Password {
			return badRequest("INVALID_USER_PASSWORD", "Sai tài khoản hoặc mật khẩu")
		}
		return reply(http.StatusOK, object{"access_token": token, "token_type": "bearer"})
	}
	operation, ok := strings.CutPrefix(r.URL.Path, "/services/einvoiceapplication/api/InvoiceAPI/InvoiceWS/")
	cookie, err := r.Cookie("access_token")
	switch mediaType := r.Header.Get("Content-Type"); {
	case !ok:
		return answer{status: http.StatusNotFound}
	case err != nil || cookie.Value != token:
		return answer{status: http.StatusUnauthorized}
	case operation == "searchInvoiceByTransactionUuid" && mediaType == "application/x-www-form-urlencoded":
		in, _ := url.ParseQuery(string(body))
		return p.search(in)
	case operation == "createInvoice/"+TaxCode && mediaType == "application/json":
		return p.order(func(f Fault) answer { return p.create(body, f) })
	}
	return answer{status: http.StatusForbidden}
}

func (r Receipt) name() string { return fmt.Sprint(r.Series, r.Number) }

// date is a moment of its own for each receipt, in Unix milliseconds.
func (r Receipt) date() int64 { return 1_790_000_000_000 + 1000*int64(r.Number) }

func (p *Provider) search(in url.Values) answer {
	if in.Get("supplierTaxCode") != TaxCode {
		return answer{status: http.StatusForbidden}
	}
	out := object{"errorCode": nil, "description": nil, "transactionUuid": in.Get("transactionUuid")}
	if r, ok := p.find(in.Get("transactionUuid")); ok {
		out["result"] = []object{
			{"supplierTaxCode": TaxCode, "invoiceNo": r.name(), "reservationCode": r.Code, "issueDate": r.date()},
		}
	}
	return reply(http.StatusOK, out)
}

type viettelInvoice struct {
	GeneralInvoiceInfo struct {
		TemplateCode, InvoiceSeries, CurrencyCode, AdjustmentType, TransactionUUID string
		OriginalInvoiceID, AdditionalReferenceDesc                                 string
		OriginalInvoiceIssueDate, AdditionalReferenceDate                          int64
		PaymentStatus                                                              *bool
	}
	BuyerInfo struct{ BuyerName, BuyerLegalName, BuyerTaxCode, BuyerAddressLine, BuyerIDType, BuyerIDNo string }
	Payments  []struct{ PaymentMethodName string }
	ItemInfo  []struct {
		ItemName                                       string
		Quantity, UnitPrice, ItemTotalAmountWithoutTax uint64
		TaxPercentage                                  int
	}
	SummarizeInfo struct{ TotalAmountWithTax uint64 }
}

// receipt is false for an invoice that breaks a rule of Viettel's guide.
func (v viettelInvoice) receipt() (Receipt, bool) {
	g, b := v.GeneralInvoiceInfo, v.BuyerInfo
	r := Receipt{Key: g.TransactionUUID, Series: g.InvoiceSeries, Payer: b.BuyerName, TaxCode: b.BuyerTaxCode}
	ok := len(r.Key) >= 10 && len(r.Key) <= 36 && g.CurrencyCode == "VND" && g.PaymentStatus != nil &&
		b.BuyerName != "" && b.BuyerAddressLine != "" && (b.BuyerTaxCode == "" || b.BuyerLegalName != "") &&
		(b.BuyerIDType == "" || b.BuyerIDNo != "")
	for _, it := range v.ItemInfo {
		r.Fees, r.Amount = append(r.Fees, it.ItemName), r.Amount+it.ItemTotalAmountWithoutTax
		ok = ok && it.ItemName != "" && utf8.RuneCountInString(it.ItemName) <= 500 && it.TaxPercentage == -2 &&
			it.Quantity*it.UnitPrice == it.ItemTotalAmountWithoutTax
	}
	for _, payment := range v.Payments {
		r.Means = payment.PaymentMethodName
	}
	return r, ok && r.Means != "" && r.Amount > 0 && r.Amount == v.SummarizeInfo.TotalAmountWithTax
}

// replaced returns the number of the receipt that an invoice replaces, false if it names none that can be replaced.
func (p *Provider) replaced(v viettelInvoice) (int, bool) {
	g := v.GeneralInvoiceInfo
	if g.AdjustmentType != "3" {
		return 0, g.AdjustmentType == "1"
	}
	number := 1 + slices.IndexFunc(p.receipts, func(r Receipt) bool {
		return r.name() == g.OriginalInvoiceID && r.date() == g.OriginalInvoiceIssueDate
	})
	return number, number > 0 && !p.isReplaced(number) && g.AdditionalReferenceDesc != "" && g.AdditionalReferenceDate > 0
}

func (p *Provider) create(body []byte, f Fault) answer {
	var v viettelInvoice
	err := json.Unmarshal(body, &v)
	r, valid := v.receipt()
	old, replaceable := p.replaced(v)
	switch known, used := p.find(r.Key); {
	case f == Expired:
		p.token++
		return answer{status: http.StatusUnauthorized}
	case used:
		r = known
	case f == NotIssued:
		return reply(http.StatusOK, object{"errorCode": "INVOICE_NO_DUPLICATED", "description": "Số bị trùng"})
	case f == Refusing:
		return reply(http.StatusOK, object{"errorCode": "BAD_REQUEST", "description": "Không nhận tên " + r.Payer})
	case err != nil || !valid:
		return badRequest("BAD_REQUEST", "Dữ liệu không hợp lệ")
	case !isRegistered(v.GeneralInvoiceInfo.TemplateCode, r.Series):
		return badRequest("OUT_OF_INVOICE_NO", "Không có dải số")
	case !replaceable:
		return badRequest("INVOICE_STATUS_INVALID", "Không thay thế được")
	default:
		r.Replaces = old
		r = p.add(r)
	}
	result := object{"supplierTaxCode": TaxCode, "invoiceNo": r.name(), "transactionID": "1", "reservationCode": r.Code}
	if f == NoNumber {
		result["invoiceNo"] = ""
	}
	return reply(http.StatusOK, object{"errorCode": nil, "description": nil, "result": result})
}
