package i18n

import (
	"regexp"
	"slices"
	"strings"
	"testing"
)

// rule is a way of writing that the Vietnamese words avoid. The glossary of the manual lists the chosen terms.
type rule struct {
	avoid, write string
	in           []string // features that it holds for; none is all files of words
	but          []string // beginnings of the keys that it does not hold for
}

var (
	deskFeatures = []string{
		"certification", "console", "counter", "desk", "apikey", "outage", "plots", "result", "scan",
	}
	portalFeatures = []string{"about", "portal", "statistics", "reuse", "catalogue", "verification"}
)

var rules = []rule{
	{avoid: `trễ hạn|bị trễ|bị chậm|chậm hạn|^trễ|^chậm (?:xác|ở)`, write: "quá hạn, or tồn đọng at a step"},
	{avoid: `^(?:thôi|hủy bỏ)$|^thôi |huỷ`, write: "Hủy"},
	{avoid: `^bỏ$`, write: "Hủy", but: []string{"centre.removed"}},
	{avoid: `ông/bà`, write: "bạn", in: deskFeatures},
	{avoid: `(?:^|\PL)bạn(?:\PL|$)`, write: "ông/bà", in: portalFeatures},
	{avoid: `công nghệ thông tin của|cntt|quản trị hệ thống của`, write: "bộ phận kỹ thuật của tỉnh"},
	{avoid: `người quản trị (?:hệ thống|của)`, write: "quản trị viên"},
	{avoid: `cơ quan (?:kế nhiệm|kế thừa|tiếp nhận bàn giao)`, write: "cơ quan tiếp quản"},
	{avoid: `xác minh danh tính`, write: "xác thực danh tính"},
	{avoid: `nút này|nâng cấp nút`, write: "máy chủ"},
	{
		avoid: `motcua [a-z]| --[a-z]|\{\{|ấn bản|thư mục`, write: "what to do, or whom to ask",
		// These are for the province's stewards, the admin, and those who check evidence with the command.
		but: []string{
			"centre.", "reform.", "movein.", "tools.", "evidence.", "stamp.", "audit.", "public.",
			"archive.readme", "archive.verify.",
		},
	},
}

func TestTheWordsKeepTheChosenTerms(t *testing.T) {
	for _, r := range rules {
		avoid := regexp.MustCompile(r.avoid)
		for key, p := range wordsOf(t, r.in) {
			excepted := slices.ContainsFunc(r.but, func(start string) bool { return strings.HasPrefix(key, start) })
			if found := avoid.FindString(strings.ToLower(p.vi)); found != "" && !excepted {
				t.Errorf("%s has %q: write %s", key, found, r.write)
			}
		}
	}
}

// Messages and letters to the applicant are in the files of every feature.
func TestWhatIsSentSaysOngBa(t *testing.T) {
	for key, p := range phrases() {
		if strings.HasPrefix(key, "told.") && strings.Contains(strings.ToLower(p.vi), "bạn") {
			t.Errorf("%s says bạn: write ông/bà", key)
		}
	}
}

// wordsOf returns the words of some features, or all words for none.
func wordsOf(t *testing.T, features []string) map[string]phrase {
	if features == nil {
		return phrases()
	}
	all := map[string]phrase{}
	for _, name := range features {
		before := len(all)
		if err := addFiles(all, wordFiles, "words/pages/"+name+"*.txt"); err != nil {
			t.Fatal(err)
		}
		if len(all) == before {
			t.Fatalf("the pages of %s have no words", name)
		}
	}
	return all
}
