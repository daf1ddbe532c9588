package resultdraft

import (
	"regexp"
	"strings"

	"motcua/directory/normalize"
	"motcua/node/catalogue/resulttemplate"
	"motcua/node/catalogue/wordimport"
)

// The words of a label, or of the id of a source, that tell what a blank holds.
var (
	ofAccount  = regexp.MustCompile(`\b(tai khoan|vi dien tu|nhan thay|account|payout (number|holder)|collector name)\b`)
	ofPayout   = regexp.MustCompile(`\b(ngan hang|nhan tien|payout|payment|collected by)\b`)
	ofName     = regexp.MustCompile(`\b(ho (va )?ten|ho chu dem|name$)`)
	ofIdentity = regexp.MustCompile(`\b(dinh danh|can cuoc|cccd|ho chieu|identity|paper|passport)\b`)
	ofStatus   = regexp.MustCompile(`\btinh trang hon nhan\b`)
)

// likeOf is [resulttemplate.Blank.Like].
func likeOf(q wordimport.Question, b resulttemplate.Blank) string {
	words := strings.Join(normalize.Words(b.Label+" "+strings.NewReplacer("_", " ", ".", " ").Replace(b.From)), " ")
	switch {
	case ofAccount.MatchString(words) && b.Kind != resulttemplate.Choice:
		return "account"
	case b.From == Typed: // the dossier has nothing to compare
		return ""
	case ofAccount.MatchString(words), ofPayout.MatchString(words):
		return "payout"
	case q.Kind == wordimport.Name, ofName.MatchString(words):
		return "name"
	case q.Kind == wordimport.Identity, ofIdentity.MatchString(words):
		return "identity"
	case ofStatus.MatchString(words):
		return "status"
	}
	return ""
}
