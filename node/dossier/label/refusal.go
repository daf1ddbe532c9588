package label

import (
	"motcua/node/dossier"
	"motcua/node/internal/base/bilingual"
)

// Refusal is a rule with the message of a key.
func Refusal(code dossier.RuleCode, key string, args ...any) *dossier.Rule {
	return &dossier.Rule{Code: code, Message: bilingual.Text(key, args...)}
}
