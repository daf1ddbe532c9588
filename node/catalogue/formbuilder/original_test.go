package formbuilder_test

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"motcua/crypto/digest"
	"motcua/node/catalogue/formbuilder"
)

func TestTiesFollowTheirQuestions(t *testing.T) {
	e := household(t)
	e.do("", "signer.2", "")
	e.schema = []byte(strings.Replace(string(e.schema), "{", `{"x-print":{"original":{"file":"`+
		digest.Of(nil).String()+`","ties":[
		{"at":["0:0-3"],"id":"@to"}, {"at":["1:0-3"],"id":"so_tai_khoan,chu_ho.name"},
		{"at":["2:0-3"],"id":"hinh_thuc","part":"tick","option":"buu_dien"},
		{"at":["3:0-3"],"id":"thanh_vien.2.ngay_vao","part":"year"}]}},`, 1))
	option := ""
	for _, s := range e.open().Settings("hinh_thuc") {
		if s.Value == "Bưu điện" {
			option = s.Name
		}
	}
	for _, step := range []struct {
		id           string
		typed        []string
		ties, review string
	}{
		{"so_tai_khoan", []string{"remove", "true"}, "@to chu_ho.name hinh_thuc thanh_vien.2.ngay_vao", "its blanks"},
		{"chu_ho.name", []string{"within", ""}, "@to name hinh_thuc thanh_vien.2.ngay_vao", "its blanks"},
		{"hinh_thuc", []string{option, "", strings.Replace(option, ".", "_en.", 1), ""},
			"@to name thanh_vien.2.ngay_vao", "“Way” loses its blank"},
		{"thanh_vien", []string{"within", "chu_ho"}, "@to name chu_ho.thanh_vien.2.ngay_vao", "its blanks"},
		{"chu_ho.thanh_vien.ngay_vao", []string{"answer", "line"}, "@to name", "loses its blank"},
		{"", []string{"no_original", "true"}, "", "stop being printed"},
	} {
		before := e.schema
		e.do(step.id, step.typed...)
		var ids []string
		for _, m := range regexp.MustCompile(`"id":\s*"(.*?)"`).FindAllSubmatch(e.open().Compiled().Print(), -1) {
			ids = append(ids, string(m[1]))
		}
		if got := strings.Join(ids, " "); got != step.ties {
			t.Errorf("%s: ties = %q, want %q", step.id, got, step.ties)
		}
		if got := fmt.Sprintf("%#v", formbuilder.Diff(before, e.schema)); !strings.Contains(got, step.review) {
			t.Errorf("%s: the review says %s, want %q", step.id, got, step.review)
		}
	}
}
