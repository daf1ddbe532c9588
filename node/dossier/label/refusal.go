package label

import (
	"motcua/node/base/i18n"
	"motcua/node/dossier"
)

// Refusal is a rule with the message of a key.
func Refusal(code dossier.RuleCode, key string, args ...any) *dossier.Rule {
	return &dossier.Rule{Code: code, Message: i18n.Both(key, args...)}
}
