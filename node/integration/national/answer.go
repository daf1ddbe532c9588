package national

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"strings"

	"motcua/directory/input"
	"motcua/directory/normalize"
	"motcua/node/base/loosejson"
)

// Refusal is the nation's no, or an answer that cannot be understood.
type Refusal struct{ Service, Message string }

func (r *Refusal) Error() string { return r.Service + ": " + r.Message }

// IsRefusal tells whether an error is a [Refusal].
func IsRefusal(err error) bool {
	_, ok := errors.AsType[*Refusal](err)
	return ok
}

// ErrSilent is wrapped by the error of a call that the nation has not answered.
var ErrSilent = errors.New("the nation does not answer")

// ErrSignIn is wrapped by the error of a sign-in that the nation has refused.
var ErrSignIn = errors.New("sign-in refused")

// answer is what the adapter or a front has said. Its code alone does not tell success: both refuse under code 0 too.
type answer struct {
	Code    string          `json:"error_code"`
	Message string          `json:"message"`
	Session string          `json:"session"`
	Result  json.RawMessage `json:"result"`
}

// readAnswer is false for what is no answer. A front hands the adapter's answer on as the text of its own message.
func readAnswer(names loosejson.Names, b []byte) (a answer, ok bool) {
	if names.Read(b, &a) != nil {
		return answer{}, false
	}
	var inner answer
	if names.Read([]byte(a.Message), &inner) == nil && (inner.Code != "" || inner.Result != nil) {
		if a.Code != "" && !a.zero() {
			inner.Code = a.Code
		}
		a, a.Code = inner, cmp.Or(inner.Code, "0")
	}
	return a, a.Code != ""
}

// readWords is for a front that answers with a sentence alone.
func readWords(b []byte) (a answer, ok bool) {
	b = bytes.TrimSpace(b)
	a = answer{Code: "0", Message: string(b)}
	if len(b) > 1000 || bytes.HasPrefix(b, []byte("<")) {
		return answer{}, false
	}
	return a, a.says("thanh cong") || a.exists()
}

// zero tells whether the code is zero. The adapter writes that as 0, "0" or "00".
func (a answer) zero() bool { return a.Code != "" && strings.Trim(a.Code, "0") == "" }

func (a answer) says(phrases ...string) bool {
	folded := normalize.Fold(a.Message)
	for _, p := range phrases {
		if strings.Contains(folded, p) {
			return true
		}
	}
	return false
}

func (a answer) exists() bool { return a.says("da ton tai") }

func (a answer) missing() bool { return a.says("khong ton tai", "khong tim thay") }

func (a answer) sessionEnded() bool {
	return a.says("session", "phien lam viec") && (!a.zero() || !a.hasResult() && !a.done())
}

func (a answer) hasResult() bool { return len(a.Result) > 0 && string(a.Result) != "null" }

// done tells whether a change was made. The message, if there is one, must say so.
func (a answer) done() bool {
	denied := a.exists() || a.says("khong thanh cong", "chua thanh cong", "that bai", "unsuccess", "not success")
	return a.zero() && !denied && (a.Message == "" || a.says("thanh cong", "success") ||
		normalize.Fold(a.Message) == "ok")
}

func (a answer) refusal(service string) error {
	return &Refusal{service, input.Short(cmp.Or(a.Message, "error_code "+a.Code))}
}

// changed is the outcome of a call that changes something.
func (a answer) changed(service string) error {
	if !a.done() {
		return a.refusal(service)
	}
	return nil
}

const otherForm = "the answer has another form than expected"

// read is the outcome of a call that asks something. Without a result it leaves out as it is.
func (a answer) read(service string, out any) error {
	if !a.zero() {
		return a.refusal(service)
	}
	if !a.hasResult() {
		return nil
	}
	if err := json.Unmarshal(a.Result, out); err != nil {
		return &Refusal{service, otherForm + ": " + input.Short(err.Error())}
	}
	return nil
}
