package mail

import (
	"encoding/json"
	"fmt"
	"regexp"
	"strings"
)

var (
	// noFault matches what gateways put into a member for errors when there is none.
	noFault = regexp.MustCompile(`^(|0+|2\d\d|ok|success|successful|none|false|<nil>|map\[\]|\[\])$`)
	failure = regexp.MustCompile(`^(err|error|fail|failed|failure|rejected)\b`)
)

// failureIn names the member by which the body of an answer 2xx says that the message was not taken, "" if it says no
// such thing. No standard says how it would, so only what cannot mean success counts.
func failureIn(body []byte) string {
	var members map[string]any
	if json.Unmarshal(body, &members) != nil {
		return failure.FindString(strings.ToLower(strings.Trim(string(body), "\" \r\n")))
	}
	first := ""
	for name, v := range members {
		if failed(name, v) && (first == "" || name < first) {
			first = name
		}
	}
	return first
}

func failed(name string, v any) bool {
	value := strings.ToLower(strings.TrimSpace(fmt.Sprint(v)))
	switch strings.ToLower(strings.ReplaceAll(name, "_", "")) {
	case "success", "ok", "issuccess":
		return value == "false"
	case "status", "result":
		return value == "false" || failure.MatchString(value)
	case "error", "errors", "errorcode", "errcode":
		return !noFault.MatchString(value)
	case "coderesult": // passed on from eSMS; 124 is a repeat
		return value != "100" && value != "124"
	case "sendstatus": // of the message that eSMS has already; 4 is rejected
		return value == "4"
	case "rply": // passed on from VNPT; 33 is a repeat
		reply, _ := v.(map[string]any)
		return failed("error", reply["ERROR"]) && fmt.Sprint(reply["ERROR"]) != "33"
	}
	return false
}
