package warnings

import (
	"context"
	"slices"

	"motcua/directory"
	"motcua/directory/normalize"
	"motcua/node/casework/warnings/personfact"
	"motcua/node/dossier"
	"motcua/node/dossier/warning"
	"motcua/node/store/ledger"
	"motcua/node/store/party"
)

// TooYoung warns that a beneficiary has not reached the age of an allowance. Package approval checks it.
const TooYoung warning.Kind = "too_young"

// Contradictions are those warnings of a submission that its applicant may see: they follow from its answers alone.
// None depends on another dossier, or on what the office knows of a person.
func Contradictions(ctx context.Context, l *ledger.Ledger, s dossier.Submission) warning.List {
	return slices.DeleteFunc(OfSubmission(ctx, l, directory.Account{}, s), func(w warning.Warning) bool {
		if w.Kind == TwoNames {
			return countNames(s, w.Facts[0]) < 2
		}
		return !slices.Contains([]warning.Kind{BirthYear, TooYoung, TwoRoles, personfact.UnderAge}, w.Kind)
	})
}

// countNames counts the names under which the parties of a submission have a number.
func countNames(s dossier.Submission, identity string) int {
	names := map[string]bool{}
	for _, p := range party.Of(s) {
		if p.Acts && p.Identity == identity && p.Name != "" {
			names[normalize.Name(p.Name)] = true
		}
	}
	return len(names)
}
