package label

import (
	"motcua/node/base/i18n/bilingual"
	"motcua/node/dossier"
)

// Refusal is a rule with the message of a key.
func Refusal(code dossier.RuleCode, key string, args ...any) *dossier.Rule {
	return &dossier.Rule{Code: code, Message: bilingual.Text(key, args...)}
}
