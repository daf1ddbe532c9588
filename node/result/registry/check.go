package registry

import (
	"cmp"
	"context"
	"math"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/normalize"
	"motcua/node/base/i18n"
	"motcua/node/dossier"
	"motcua/node/dossier/eligibility"
	"motcua/node/dossier/form/meaning"
	"motcua/node/dossier/warning"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
)

// The kinds of warnings, with their facts.
const (
	entryTwice warning.Kind = "entry_twice" // the entry
	entryEarly warning.Kind = "entry_early" // its day, and that of the birth or death
)

// numbered has the chains that have ever had a number, by [numberKey] and chain.
const numbered = store.Book[digest.Digest]("registry/numbers")

// numberOf is the same for two entries with one number. Numbers begin again each year.
func numberOf(e dossier.Registered) string {
	year := string(e.Day[:min(len(e.Day), len("2006"))])
	return e.Register + "\n" + year + "\n" + normalize.Fold(e.Volume) + "\n" + normalize.Fold(e.Number)
}

// numberKey adds the book. All registrations of a birth share one, as do those of a death or of a marriage.
func numberKey(p directory.Procedure, e dossier.Registered) string {
	book, name := p.Code, normalize.Fold(p.Name.VI)
	for _, event := range []string{"khai tu", "ket hon", "khai sinh"} {
		if strings.Contains(name, "dang ky") && strings.Contains(name, event) {
			book = event
		}
	}
	return digest.Of([]byte(book+"\n"+numberOf(e))).Short() + "/"
}

// Check finds what speaks against the entry of a chain.
func Check(
	here *env.Env, root *dossier.State, chain digest.Digest, e dossier.Registered,
) (found warning.List, _ error) {
	answers := meaning.Read(eligibility.ReadAnswers(root.Submission.Answers))
	event := directory.Date(cmp.Or(answers.Get(meaning.DayOfDeath), answers.Get(meaning.Child.ID(meaning.Born))))
	if event.Validate() == nil && e.Day != "" && e.Day < event {
		found = append(found, warning.New(entryEarly, i18n.VI.Day(e.Day), i18n.VI.Day(event)))
	}

	p, _ := here.Catalogue.Procedure(root.Procedure, root.ProcVersion)
	err := here.Store.View(func(t *store.Tx) error {
		others, err := numbered.List(t, numberKey(p, e), math.MaxInt)
		if err != nil {
			return err
		}
		for _, other := range others {
			_, s, err := ledger.ReadChain(t, other)
			if ledger.UnlessGone(err) != nil {
				return err
			}
			if theirs, has := lastEntry(&s); has && other != chain && numberOf(theirs) == numberOf(e) {
				found = append(found, warning.New(entryTwice, e.Reference()))
				break
			}
		}
		return nil
	})
	return found, err
}

func lastEntry(s *dossier.State) (dossier.Registered, bool) {
	if len(s.Entries) == 0 {
		return dossier.Registered{}, false
	}
	return s.Entries[len(s.Entries)-1], true
}

// checkRecorded is [Check] for the entry that a dossier has, until that ends.
func checkRecorded(here *env.Env) warning.Check {
	return func(_ context.Context, s warning.Subject) (warning.List, error) {
		if s.Root == nil || s.Dossier.Ended() {
			return nil, nil
		}
		if e, has := lastEntry(s.Dossier); has {
			return Check(here, s.Root, s.Dossier.Chain, e)
		}
		return nil, nil
	}
}
