package sms

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"motcua/node/base/probe"
)

const (
	zaloRenewURL       = "https://oauth.zaloapp.com/v4/oa/access_token"
	zaloDeadToken code = "-124"
	zaloTooLong   code = "-1121"
)

func zaloCodes() map[code]meaning {
	notThere := meaning{BadNumber, "the number does not take messages by Zalo"}
	notAllowed := meaning{BadAccount, "the Official Account or the app may not send these; see Zalo's console"}
	overQuota := meaning{Passing, "today's quota is used up"}
	return map[code]meaning{
		"-108": wrongNumber, "-110": notThere, "-118": notThere, "-119": notThere, "-139": notThere, "-141": notThere,
		"-109": wrongTemplate, "-117": wrongTemplate, "-131": wrongTemplate, zaloTooLong: wrongTemplate,
		"-1122": wrongTemplate, "-1124": wrongTemplate, "-133": {BadMessage, "this template is not sent at night"},
		"-120": notAllowed, "-135": notAllowed, "-136": notAllowed, "-138": notAllowed, "-137": noCredit,
		"-115": noCredit, "-126": noCredit, "-144": overQuota, "-147": overQuota, zaloDeadToken: wrongAccount,
		"-101": wrongAccount, "-102": wrongAccount, "-103": notAllowed, "-104": wrongAccount, "-105": notAllowed,
		"-125": notAllowed, "-146": wrongTemplate,
	}
}

// callZalo renews the access token when Zalo says that it is dead, and calls once more.
func (c Client) callZalo(ctx context.Context, path string, in any) (data json.RawMessage, _ error) {
	var answer struct {
		Error   code
		Message string
		Data    json.RawMessage
	}
	dead := ""
	for range 2 {
		token, err := c.Tokens.access(ctx, c, dead)
		if err != nil {
			return nil, err
		}
		answer.Error = ""
		err = c.callJSON(ctx, strings.TrimSuffix(c.URL, "/")+path, http.Header{"access_token": {token}}, in, &answer)
		if err != nil {
			return nil, err
		}
		if dead = token; answer.Error != zaloDeadToken {
			break
		}
	}
	switch answer.Error {
	case "0":
		return answer.Data, nil
	case "":
		return nil, errFormat
	}
	return nil, faultOf("Zalo", answer.Error, zaloCodes(), answer.Message)
}

// sendZalo sends a message. If Zalo finds a value too long, it shortens names to their registered lengths.
func (c Client) sendZalo(ctx context.Context, m Message) error {
	err := c.postZalo(ctx, m)
	if f, ok := errors.AsType[*Fault](err); !ok || f.Code != "Zalo "+string(zaloTooLong) {
		return err
	}
	info, err := c.readZaloTemplate(ctx, c.Templates[m.Kind])
	if err != nil {
		return err
	}
	m.Values = slices.Clone(m.Values)
	for _, p := range info.ListParams {
		if i := slices.Index(m.Params, p.Name); i >= 0 && mayShorten(p.Name) {
			m.Values[i] = shorten(m.Values[i], p.MaxLength)
		}
	}
	return c.postZalo(ctx, m)
}

func (c Client) postZalo(ctx context.Context, m Message) error {
	values := map[string]string{}
	for i, name := range m.Params {
		values[name] = m.Values[i]
	}
	_, err := c.callZalo(ctx, "/message/template", map[string]any{
		"phone": m.international(), "template_id": c.Templates[m.Kind], "template_data": values, "tracking_id": m.ID,
	})
	return err
}

// renewZalo spends a refresh token.
func (c Client) renewZalo(ctx context.Context, refresh string) (next tokenPair, _ error) {
	key, _ := twoParts(c.Secret)
	form := url.Values{"refresh_token": {refresh}, "app_id": {c.Account["app_id"]}, "grant_type": {"refresh_token"}}
	header := http.Header{"secret_key": {key}, "Content-Type": {"application/x-www-form-urlencoded"}}
	b, err := c.do(ctx, http.MethodPost, cmp.Or(c.Account[renewURL], zaloRenewURL), header, []byte(form.Encode()))
	if err != nil {
		return next, err
	}
	var answer struct {
		tokenPair
		Error code
	}
	switch err := json.Unmarshal(b, &answer); {
	case answer.Access != "" && answer.Refresh != "":
		return answer.tokenPair, nil
	case err != nil || answer.Error == "":
		return next, errFormat
	}
	return next, &Fault{
		Code: fmt.Sprintf("Zalo %.20s", answer.Error), Cause: BadAccount,
		Meaning: "the token was not renewed; check app_id and the secret key, and put a fresh refresh token into the " +
			"file of --sms-secret",
	}
}

func (c Client) probeZalo(ctx context.Context, needed []Template) []probe.Finding {
	const check = "the access token"
	_, stopped := c.Tokens.access(ctx, c, "")
	asked := false
	templates := c.checkTemplates(needed, func(t Template, id string) (how string) {
		if stopped == nil {
			asked = true
			how, stopped = c.zaloTemplate(ctx, t, id)
		}
		return how
	})
	switch {
	case stopped != nil:
		return []probe.Finding{finding(check, stopped)}
	case !asked:
		return []probe.Finding{templates}
	}
	return []probe.Finding{finding(check, nil), templates}
}

// zaloTemplate says what is wrong with a registered template. An error is about the whole account.
func (c Client) zaloTemplate(ctx context.Context, t Template, id string) (how string, _ error) {
	info, err := c.readZaloTemplate(ctx, id)
	if f, ok := errors.AsType[*Fault](err); ok && f.Cause == BadMessage {
		return "is refused with " + f.Code, nil
	}
	if err != nil {
		return "", err
	}
	if info.Status != "ENABLE" {
		return fmt.Sprintf("has the status %.20q", info.Status), nil
	}
	for _, p := range info.ListParams {
		switch {
		case !slices.Contains(t.Params, p.Name):
			return fmt.Sprintf("has the unknown parameter %.30q", p.Name), nil
		case p.Type != "" && !strings.EqualFold(p.Type, "STRING") && p.Name != "otp":
			return fmt.Sprintf("has %s as %.20q, and needs it as text", p.Name, p.Type), nil
		case p.MaxLength > 0 && p.MaxLength < Length(p.Name) && !mayShorten(p.Name):
			return tooShort(p.Name, p.MaxLength), nil
		}
	}
	return "", nil
}

// zaloInfo is a template as it is registered.
type zaloInfo struct {
	Status     string
	ListParams []struct {
		Name, Type string
		MaxLength  int
	}
}

func (c Client) readZaloTemplate(ctx context.Context, id string) (info zaloInfo, _ error) {
	raw, err := c.callZalo(ctx, "/template/info/v2?template_id="+url.QueryEscape(id), nil)
	if err == nil && json.Unmarshal(raw, &info) != nil {
		err = errFormat
	}
	return info, err
}
