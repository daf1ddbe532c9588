package sms

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"strconv"
	"strings"

	"motcua/node/base/probe"
)

func vnptCodes() map[code]meaning {
	wrongContract := meaning{BadAccount, "the contract or the agent is not valid; check --sms-account"}
	return map[code]meaning{
		"-1": {BadMessage, "the request is too long, or the provider has an error"},
		"1":  {BadAccount, "the credentials or this machine's IP address are refused; check --sms-account and --sms-secret"},
		"7":  wrongTemplate, "9": wrongContract, "10": wrongAccount, "13": wrongContract, "14": wrongBrand,
		"15": wrongContract, "16": busy, "20": noCredit, "21": noCredit, "22": noCredit, "23": wrongNumber,
		"25": wrongNetwork, "27": wrongTemplate, "28": wrongTemplate, "29": wrongBrand, "31": wrongContract,
		"33": sentBefore,
	}
}

// callVNPT returns the member TEMPLATEDETAIL of a good answer.
func (c Client) callVNPT(ctx context.Context, members map[string]any) (json.RawMessage, error) {
	request := map[string]any{
		"AGENTID": c.Account["agent"], "LABELID": c.Account["label"], "APIUSER": c.Account["api_user"],
		"APIPASS": c.Secret,
	}
	maps.Copy(request, members)
	var answer struct {
		Reply struct {
			Error     code            `json:"ERROR"`
			Words     string          `json:"ERROR_DESC"`
			Templates json.RawMessage `json:"TEMPLATEDETAIL"`
		} `json:"RPLY"`
	}
	err := c.callJSON(ctx, c.URL, http.Header{}, map[string]any{"RQST": request}, &answer)
	switch r := answer.Reply; {
	case err != nil:
		return nil, err
	case r.Error == "":
		return nil, errFormat
	case r.Error != "0":
		return nil, faultOf("VNPT", r.Error, vnptCodes(), r.Words)
	default:
		return r.Templates, nil
	}
}

func (c Client) sendVNPT(ctx context.Context, m Message) error {
	// VNPT refuses a request that has one of XML's five special characters.
	plain := strings.NewReplacer("&", "va", "<", "(", ">", ")", "'", "", `"`, "")
	params := make([]map[string]string, len(m.Values))
	for i, v := range m.Values {
		params[i] = map[string]string{"NUM": strconv.Itoa(i + 1), "CONTENT": plain.Replace(v)}
	}
	const customerCare = "1" // and not advertising
	_, err := c.callVNPT(ctx, map[string]any{
		"name": "send_sms_list", "REQID": m.number(1e18), "CONTRACTTYPEID": customerCare,
		"CONTRACTID": c.Account["contract"], "TEMPLATEID": c.Templates[m.Kind], "PARAMS": params, "SCHEDULETIME": "",
		"MOBILELIST": m.international(), "ISTELCOSUB": "0", "USERNAME": c.Account["user"], "DATACODING": "0",
	})
	return err
}

func (c Client) probeVNPT(ctx context.Context, needed []Template) []probe.Finding {
	raw, err := c.callVNPT(ctx, map[string]any{"name": "get_template", "REQID": "1"})
	found := []probe.Finding{finding("asking for the brand name's templates", err)}
	if err != nil {
		return found
	}
	type registered struct {
		ID     code `json:"TEMPLATEID"`
		Params code `json:"TOTALPARAM"`
	}
	all := make([]registered, 1) // one alone may come without a list
	if len(raw) > 0 && json.Unmarshal(raw, &all[0]) != nil && json.Unmarshal(raw, &all) != nil {
		return append(found, finding("templates", errFormat))
	}
	return append(found, c.checkTemplates(needed, func(t Template, id string) string {
		for _, r := range all {
			if want := strconv.Itoa(len(t.Params)); string(r.ID) == id && string(r.Params) != want {
				return fmt.Sprintf("has %.3s parameters there, and needs %s", r.Params, want)
			} else if string(r.ID) == id {
				return ""
			}
		}
		return "is not among them"
	}))
}
