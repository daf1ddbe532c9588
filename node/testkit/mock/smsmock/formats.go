package smsmock

import (
	"cmp"
	"encoding/xml"
	"fmt"
	"net/url"
	"regexp"
	"strconv"
	"strings"
)

func (p *Provider) vnpt(r request) string {
	var in map[string]any
	r.decode(&in)
	q, _ := in["RQST"].(map[string]any)
	reply := map[string]any{"name": q["name"], "ERROR": "0", "ERROR_DESC": "Success"}
	code := "0"
	switch {
	case q == nil || q["REQID"] == nil:
		code = "-1"
	case q["APIUSER"] != User || q["APIPASS"] != Password:
		code = "1"
	case q["AGENTID"] != "7":
		code = "15"
	case q["LABELID"] != "9":
		code = "14"
	case q["name"] == "get_template":
		var all []map[string]any
		for _, t := range p.Templates {
			all = append(all, map[string]any{
				"TEMPLATEID": t.ID, "TEMPLATECONTENT": t.Text, "TOTALPARAM": len(parameter.FindAllString(t.Text, -1)),
			})
		}
		reply["TEMPLATEDETAIL"] = all
	case q["name"] == "send_sms_list":
		code = p.vnptSend(q, r.broke)
	default:
		code = "3"
	}
	if code != "0" {
		reply["ERROR"], reply["ERROR_DESC"] = code, fmt.Sprint("khong hop le: ", q["MOBILELIST"])
	}
	return encode(map[string]any{"RPLY": reply})
}

func (p *Provider) vnptSend(q map[string]any, broke bool) (code string) {
	t, known := p.template(q["TEMPLATEID"])
	to, _ := q["MOBILELIST"].(string)
	params, _ := q["PARAMS"].([]any)
	text := t.Text
	for _, param := range params {
		member, _ := param.(map[string]any)
		value, _ := member["CONTENT"].(string)
		if strings.ContainsAny(value, `<>&'"`) {
			return "-1"
		}
		text = strings.ReplaceAll(text, fmt.Sprintf("{P%v}", member["NUM"]), value)
	}
	switch {
	case q["CONTRACTTYPEID"] != "1":
		return "9"
	case q["USERNAME"] != User:
		return "10"
	case q["SCHEDULETIME"] != "":
		return "2"
	case !known || q["CONTRACTID"] != "8" || parameter.MatchString(text):
		return "7"
	case q["DATACODING"] != "0" || !ascii.MatchString(text):
		return "17"
	case broke:
		return "20"
	case !p.reaches(to):
		return "23"
	case p.ForBanks && p.repeats("vnpt", q["REQID"]):
		return "33"
	}
	p.sent = append(p.sent, Sent{fmt.Sprint(q["REQID"]), to, text})
	return "0"
}

// viettelCall has the members of both operations.
type viettelCall struct {
	XMLName                                                  xml.Name
	User, Password, CPCode, RequestID, UserID                string
	ReceiverID, ServiceID, CommandCode, Content, ContentType string
}

func (p *Provider) viettel(r request) string {
	var in struct {
		XMLName xml.Name `xml:"http://schemas.xmlsoap.org/soap/envelope/ Envelope"`
		Body    struct {
			Call viettelCall `xml:",any"`
		}
	}
	err := xml.Unmarshal(r.body, &in)
	q, refusal := in.Body.Call, ""
	switch {
	case err != nil || q.XMLName.Space != "http://impl.bulkSms.ws/" ||
		!strings.HasPrefix(r.Header.Get("Content-Type"), "text/xml"):
		refusal = "Check information error"
	case q.CPCode != "THU":
		refusal = "Authenticate: CP_CODE_NOT_FOUND"
	case q.User != User || q.Password != Password:
		refusal = "Authenticate: WRONG_INFORMATION_AUTHENTICATE"
	case q.XMLName.Local == "wsCpMt":
		refusal = p.viettelSend(q, r.broke)
	}
	answer := "<message>Insert MT_QUEUE: OK</message><result>1</result>"
	switch balance := q.XMLName.Local == "checkBalance"; {
	case balance && refusal == "":
		answer = "<balance>500000</balance><errCode>0</errCode>"
	case balance:
		answer = "<balance>0</balance><errCode>1</errCode><errDesc>" + refusal + "</errDesc>"
	case refusal != "":
		answer = "<message>" + refusal + "</message><result>0</result>"
	}
	return fmt.Sprintf(`<?xml version="1.0" ?><S:Envelope xmlns:S="http://schemas.xmlsoap.org/soap/envelope/"><S:Body>`+
		`<ns2:%[1]sResponse xmlns:ns2="http://impl.bulkSms.ws/"><return>%[2]s</return></ns2:%[1]sResponse>`+
		`</S:Body></S:Envelope>`, q.XMLName.Local, answer)
}

func (p *Provider) viettelSend(q viettelCall, broke bool) (refusal string) {
	_, err := strconv.ParseInt(q.RequestID, 10, 32)
	switch {
	case err != nil:
		return "Check RequestID: REQUEST_ID_NOT_NUMBER"
	case q.UserID != q.ReceiverID:
		return "UserID_NOT_EQUAL_ReceiverID"
	case !p.reaches(q.ReceiverID):
		return "Unable to check telco from input receiver"
	case q.ServiceID != Brandname:
		return "Check ServiceID: ALIAS_INVALID:TELCO=VT"
	case q.CommandCode != "bulksms":
		return "Check CommandCode: COMMAND_CODE_ERROR"
	case q.ContentType != "0" || !p.matches(q.Content):
		return "Check template: CONTENT_NOT_MATCH_TEMPLATE"
	case broke: // its words for an empty account are not known
		return "Check information error"
	case p.repeats("viettel", q.ReceiverID, q.Content):
		return "Check ServiceID: DUPLICATE MESSAGE"
	}
	p.sent = append(p.sent, Sent{q.RequestID, q.ReceiverID, q.Content})
	return ""
}

func (p *Provider) esms(r request) string {
	var q map[string]any
	if !r.decode(&q) {
		return `{"error": "Invalid request"}`
	}
	text := func(name string) string { s, _ := q[name].(string); return s }
	to, code, words := regexp.MustCompile(`^0`).ReplaceAllString(text("Phone"), "84"), "100", ""
	switch {
	case q["ApiKey"] != APIKey || q["SecretKey"] != Password:
		code, words = "101", "Authorize Failed"
	case q["Brandname"] != Brandname:
		code, words = "104", "Brand name code is not exist"
	case q["SmsType"] != "2" || !p.matches(text("Content")):
		code, words = "146", "Sai template Brandname CSKH"
	case !p.reaches(to):
		code = "108"
	case r.broke:
		code = "103"
	case len(text("RequestId")) > 50:
		return `{"error": "Invalid request"}`
	case text("RequestId") != "" && p.repeats("esms", q["RequestId"]):
		code, words = "124", "Request exist 1"
	case q["Sandbox"] != "1":
		p.sent = append(p.sent, Sent{text("RequestId"), to, text("Content")})
	}
	if code == "100" {
		return encode(map[string]any{"CodeResult": code, "CountRegenerate": 0, "SMSID": fmt.Sprintf("%032x", len(p.sent))})
	}
	return encode(map[string]any{"CodeResult": code, "CountRegenerate": 0, "ErrorMessage": words})
}

func (p *Provider) esmsBalance(r request) string {
	var q map[string]any
	if !r.decode(&q) || q["ApiKey"] != APIKey || q["SecretKey"] != Password {
		return `{"Balance": 0, "CodeResponse": "101", "ErrorMessage": "Authorize Failed"}`
	}
	return `{"Balance": 500000, "CodeResponse": "100", "UserID": 1}`
}

func (p *Provider) esmsTemplates(r request) string {
	var q map[string]any
	if !r.decode(&q) || q["Brandname"] != Brandname || q["SmsType"] != "2" {
		return `{"CodeResult": "104"}`
	}
	var all []map[string]any
	for _, t := range p.Templates {
		all = append(all, map[string]any{"NetworkID": 1, "TempContent": t.Text})
	}
	return encode(map[string]any{"CodeResult": "100", "BrandnameTemplates": all})
}

func (p *Provider) zaloLength(param string) int { return cmp.Or(p.Lengths[param], 100) }

func zaloAnswer(code int, words string, data map[string]any) string {
	answer := map[string]any{"error": code, "message": words}
	if data != nil {
		answer["data"] = data
	}
	return encode(answer)
}

func (p *Provider) zaloAdmits(r request) bool {
	return p.access != "" && r.Header.Get("access_token") == p.access
}

func (p *Provider) zalo(r request) string {
	var q map[string]any
	readable := r.decode(&q)
	t, known := p.template(q["template_id"])
	to, _ := q["phone"].(string)
	values, _ := q["template_data"].(map[string]any)
	missing := ""
	tooLong := false
	text := parameter.ReplaceAllStringFunc(t.Text, func(mark string) string {
		value, _ := values[strings.Trim(mark, "<>")].(string)
		if value == "" {
			missing = strings.Trim(mark, "<>")
		}
		tooLong = tooLong || len([]rune(value)) > p.zaloLength(strings.Trim(mark, "<>"))
		return value
	})
	switch {
	case !p.zaloAdmits(r):
		return zaloAnswer(-124, "Access token invalid", nil)
	case !readable:
		return zaloAnswer(-122, "Body data is not in json format", nil)
	case !known:
		return zaloAnswer(-109, "Template ID invalid", nil)
	case tooLong:
		return zaloAnswer(-1121, "template data is break max length", nil)
	case missing != "":
		return zaloAnswer(-1122, "template data is missing a parameter "+missing, nil)
	case !p.reaches(to):
		return zaloAnswer(-118, "Zalo account not existed", nil)
	case r.broke:
		return zaloAnswer(-115, "Out of balance", nil)
	}
	p.sent = append(p.sent, Sent{fmt.Sprint(q["tracking_id"]), to, text})
	return zaloAnswer(0, "Success", map[string]any{"msg_id": fmt.Sprintf("%020x", len(p.sent))})
}

func (p *Provider) zaloTemplate(r request) string {
	t, known := p.template(r.URL.Query().Get("template_id"))
	switch {
	case !p.zaloAdmits(r):
		return zaloAnswer(-124, "Access token invalid", nil)
	case !known:
		return zaloAnswer(-109, "Template ID invalid", nil)
	}
	var params []map[string]any
	for _, mark := range parameter.FindAllString(t.Text, -1) {
		name := strings.Trim(mark, "<>")
		params = append(params, map[string]any{
			"name": name, "type": cmp.Or(p.Types[name], "STRING"), "maxLength": p.zaloLength(name),
		})
	}
	return zaloAnswer(0, "Success", map[string]any{"templateId": t.ID, "status": "ENABLE", "listParams": params})
}

// zaloRenew takes each refresh token once.
func (p *Provider) zaloRenew(r request) string {
	form, _ := url.ParseQuery(string(r.body))
	if r.Header.Get("secret_key") != APIKey || form.Get("app_id") != "42" || form.Get("grant_type") != "refresh_token" ||
		form.Get("refresh_token") != fmt.Sprint("refresh-token-", p.renewals) {
		return `{"error": -14014, "error_name": "Invalid refresh token"}`
	}
	p.renewals++
	p.access = fmt.Sprint("access-token-", p.renewals)
	return encode(map[string]any{
		"access_token": p.access, "refresh_token": fmt.Sprint("refresh-token-", p.renewals), "expires_in": "90000",
	})
}
