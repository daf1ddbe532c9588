package sms

import (
	"cmp"
	"context"
	"net/http"
	"strings"

	"motcua/node/internal/provider/probe"
)

const esmsSend = "SendMultipleMessage_V4_post_json"

func esmsCodes() map[code]meaning {
	return map[code]meaning{
		"99":  {BadMessage, "the number is blocked there, or the request was not understood"},
		"101": wrongAccount, "102": {BadAccount, "the account has no price list; ask eSMS"}, "103": noCredit,
		"104": wrongBrand, "108": wrongNumber, "124": sentBefore, "140": wrongAddress, "146": wrongTemplate,
		"177": wrongNetwork,
	}
}

// callESMS takes the address of the service, or that of sending, as the documents give it.
func (c Client) callESMS(ctx context.Context, operation string, request map[string]string) error {
	request["ApiKey"], request["SecretKey"] = twoParts(c.Secret)
	service := strings.TrimSuffix(strings.TrimSuffix(c.URL, "/"), "/"+esmsSend)
	var answer struct {
		CodeResult, CodeResponse code
		ErrorMessage             string
	}
	err := c.callJSON(ctx, service+"/"+operation, http.Header{}, request, &answer)
	switch result := cmp.Or(answer.CodeResult, answer.CodeResponse); {
	case err != nil || result == "100":
		return err
	case result == "":
		return errFormat
	default:
		return faultOf("eSMS", result, esmsCodes(), answer.ErrorMessage)
	}
}

func (c Client) sendESMS(ctx context.Context, m Message) error {
	const customerCare = "2"
	return c.callESMS(ctx, esmsSend+"/", map[string]string{
		"Phone": m.To, "Content": m.Fill(m.Values), "Brandname": c.Account["brandname"], "SmsType": customerCare,
		"IsUnicode": "0", "RequestId": m.ID, "Sandbox": "0",
	})
}

func (c Client) probeESMS(ctx context.Context, _ []Template) []probe.Finding {
	err := c.callESMS(ctx, "GetBalance_json", map[string]string{})
	return []probe.Finding{finding("asking for the balance", err), untriedTemplates()}
}
