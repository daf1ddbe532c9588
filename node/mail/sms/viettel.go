package sms

import (
	"bytes"
	"context"
	"encoding/xml"
	"fmt"
	"net/http"
	"strings"

	"motcua/node/base/probe"
)

// viettelCodes are parts of the text that comes with a refusal. Its number is the same for all.
func viettelCodes() map[code]meaning {
	return map[code]meaning{
		"WRONG_INFORMATION_AUTHENTICATE": wrongAccount, "CP_CODE_NOT_FOUND": wrongAccount, "IP_INVALID": wrongAddress,
		"ReceiverID: FORMAT_ERROR": wrongNumber, "Length of ReceiverID": wrongNumber,
		"Unable to check telco": wrongNumber, "CONTENT_NOT_MATCH_TEMPLATE": wrongTemplate,
		"ALIAS_INVALID":     {BadMessage, "the brand name is wrong, or not registered with the addressee's network"},
		"CONTAIN_BLACKLIST": {BadMessage, "the text has a word that Viettel forbids"},
		"MAXLENGTH_LIMIT":   {BadMessage, "the text is too long"},
		"DUPLICATE MESSAGE": sentBefore,
	}
}

func viettelFault(number, words string) error {
	for c := range viettelCodes() {
		if strings.Contains(words, string(c)) {
			return faultOf("Viettel", c, viettelCodes(), words)
		}
	}
	return faultOf("Viettel", code(number), nil, words)
}

// viettelReturn has the members of the answers to both calls.
type viettelReturn struct {
	Result  string `xml:"result"`
	Message string `xml:"message"`
	ErrCode string `xml:"errCode"`
	ErrDesc string `xml:"errDesc"`
}

// callViettel sends the account and then the members, which come as name and value.
func (c Client) callViettel(ctx context.Context, operation string, members ...string) (viettelReturn, error) {
	var b bytes.Buffer
	fmt.Fprintf(&b, `<soapenv:Envelope xmlns:soapenv="http://schemas.xmlsoap.org/soap/envelope/" `+
		`xmlns:impl="http://impl.bulkSms.ws/"><soapenv:Header/><soapenv:Body><impl:%s>`, operation)
	account := []string{"User", c.Account["user"], "Password", c.Secret, "CPCode", c.Account["cp_code"]}
	for all := append(account, members...); len(all) > 0; all = all[2:] {
		fmt.Fprintf(&b, "<%s>", all[0])
		xml.EscapeText(&b, []byte(all[1]))
		fmt.Fprintf(&b, "</%s>", all[0])
	}
	fmt.Fprintf(&b, "</impl:%s></soapenv:Body></soapenv:Envelope>", operation)
	header := http.Header{"Content-Type": {"text/xml; charset=utf-8"}, "SOAPAction": {`""`}}
	body, err := c.do(ctx, http.MethodPost, c.URL, header, b.Bytes())
	if err != nil {
		return viettelReturn{}, err
	}
	var answer struct {
		Body struct {
			Response struct {
				Return viettelReturn `xml:"return"`
			} `xml:",any"`
		}
	}
	err = xml.Unmarshal(body, &answer)
	r := answer.Body.Response.Return
	if r.Result, r.ErrCode = strings.TrimSpace(r.Result), strings.TrimSpace(r.ErrCode); err != nil {
		return r, errFormat
	}
	return r, nil
}

func (c Client) sendViettel(ctx context.Context, m Message) error {
	const withoutAccents = "0"
	r, err := c.callViettel(ctx, "wsCpMt", "RequestID", m.number(1<<31), "UserID", m.international(),
		"ReceiverID", m.international(), "ServiceID", c.Account["brandname"], "CommandCode", "bulksms",
		"Content", m.Fill(m.Values), "ContentType", withoutAccents)
	switch {
	case err != nil || r.Result == "1":
		return err
	case r.Result == "":
		return errFormat
	}
	return viettelFault(r.Result, r.Message)
}

func (c Client) probeViettel(ctx context.Context, _ []Template) []probe.Finding {
	r, err := c.callViettel(ctx, "checkBalance")
	switch {
	case err == nil && r.ErrCode == "":
		err = errFormat
	case err == nil && r.ErrCode != "0":
		err = viettelFault(r.ErrCode, r.ErrDesc)
	}
	return []probe.Finding{finding("asking for the balance", err), untriedTemplates()}
}
