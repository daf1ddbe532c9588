package sms

import (
	"cmp"
	"context"
	"net/http"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"motcua/directory/normalize"
	"motcua/node/base/probe"
)

const (
	esmsSend              = "SendMultipleMessage_V4_post_json"
	esmsCustomerCare      = "2" // as a type of message
	esmsRejected     code = "4" // as the status of a message
)

func esmsCodes() map[code]meaning {
	return map[code]meaning{
		"99":  {BadMessage, "the number is blocked there, or the request was not understood"},
		"101": wrongAccount, "102": {BadAccount, "the account has no price list; ask eSMS"}, "103": noCredit,
		"104": wrongBrand, "108": wrongNumber, "124": sentBefore, "140": wrongAddress, "146": wrongTemplate,
		"143": {BadAccount, "the account is locked; ask eSMS"}, "177": wrongNetwork,
		"201": {BadMessage, "the text has a forbidden word; ask eSMS"},
	}
}

type esmsAnswer struct {
	CodeResult, CodeResponse code
	SendStatus               code // of the earlier message with this request id
	ErrorMessage             string
	BrandnameTemplates       []struct{ TempContent string }
}

// callESMS takes the address of the service, or that of sending, as the documents give it.
func (c Client) callESMS(ctx context.Context, operation string, request map[string]string) (a esmsAnswer, _ error) {
	request["ApiKey"], request["SecretKey"] = twoParts(c.Secret)
	service := strings.TrimSuffix(strings.TrimSuffix(c.URL, "/"), "/"+esmsSend)
	err := c.callJSON(ctx, service+"/"+operation, http.Header{}, request, &a)
	switch result := cmp.Or(a.CodeResult, a.CodeResponse); {
	case err != nil || result == "100":
		return a, err
	case result == "":
		return a, errFormat
	case result == "124" && a.SendStatus == esmsRejected:
		return a, &Fault{Code: "eSMS 124", Cause: BadMessage, Meaning: "this message was rejected before; ask eSMS why"}
	default:
		return a, faultOf("eSMS", result, esmsCodes(), a.ErrorMessage)
	}
}

func (c Client) sendESMS(ctx context.Context, m Message) error {
	_, err := c.callESMS(ctx, esmsSend+"/", map[string]string{
		"Phone": m.To, "Content": m.Fill(m.Values), "Brandname": c.Account["brandname"], "SmsType": esmsCustomerCare,
		"IsUnicode": "0", "RequestId": m.ID, "Sandbox": "0",
	})
	return err
}

func (c Client) probeESMS(ctx context.Context, needed []Template) []probe.Finding {
	_, err := c.callESMS(ctx, "GetBalance_json", map[string]string{})
	balance := finding("asking for the balance", err)
	if err != nil {
		return []probe.Finding{balance, untriedTemplates()}
	}
	list, err := c.callESMS(ctx, "GetTemplate/",
		map[string]string{"Brandname": c.Account["brandname"], "SmsType": esmsCustomerCare})
	if err != nil {
		return []probe.Finding{balance, finding("templates", err)}
	}
	return []probe.Finding{balance, c.checkTemplates(needed, func(t Template, _ string) string {
		return list.lacks(t.Params, normalize.Plain(c.Notation(t)))
	})}
}

// esmsMark is a parameter of a registered template, with its length.
var esmsMark = regexp.MustCompile(`\{\w+, ?(\d+)\}`)

// lacks says why none of the listed templates will do for a wording, "" if one does.
func (a esmsAnswer) lacks(params []string, wording string) string {
	how := "is not registered"
	for _, t := range a.BrandnameTemplates {
		if !slices.Equal(esmsMark.Split(t.TempContent, -1), esmsMark.Split(wording, -1)) {
			continue
		}
		how = ""
		for i, mark := range esmsMark.FindAllStringSubmatch(t.TempContent, len(params)) {
			if length, _ := strconv.Atoi(mark[1]); length < Length(params[i]) {
				how = tooShort(params[i], length)
			}
		}
		if how == "" {
			break
		}
	}
	return how
}
