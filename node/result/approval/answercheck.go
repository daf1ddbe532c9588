package approval

import (
	"context"

	"motcua/crypto/digest"
	"motcua/node/base/cache"
	"motcua/node/dossier"
	"motcua/node/dossier/warning"
	"motcua/node/store/module"
)

// This file warns when the answer of an outside body is to be handed over as a result, and its file names nobody of
// the dossier.

// AnswerOfOtherPerson warns of an answer's file that names nobody of the dossier. Its fact is the name of the file.
const AnswerOfOtherPerson warning.Kind = "answer_person"

// AnswerCheckModule declares the warning.
func AnswerCheckModule(drafts *Drafts) module.Module {
	c := checker{drafts, cache.NewLRU[checkedScan, bool](1024)}
	return module.Module{Name: "consultation/checks", Warnings: []warning.Check{c.ofResults}}
}

type checker struct {
	drafts  *Drafts
	checked cache.LRU[checkedScan, bool] // whether it names nobody
}

// checkedScan is a stored file, and the last event of the dossier that it was compared with.
type checkedScan struct{ file, head digest.Digest }

func (c checker) ofResults(ctx context.Context, s warning.Subject) (found warning.List, _ error) {
	if s.Dossier == nil || s.Dossier.Ended() {
		return nil, nil
	}
	for _, letter := range s.Dossier.Referrals {
		for _, result := range dossier.ResultsOfAnswer(*s.Dossier, letter) {
			other, err := c.namesNobody(ctx, result.Files[0], *s.Root)
			if err != nil {
				return found, err
			}
			if other {
				found = append(found, warning.New(AnswerOfOtherPerson, result.Files[0].Name))
			}
		}
	}
	return found, nil
}

func (c checker) namesNobody(ctx context.Context, a dossier.Attachment, root dossier.State) (bool, error) {
	key := checkedScan{a.Blob, root.Head}
	other, known := c.checked.Get(key)
	if known {
		return other, nil
	}
	other, err := c.drafts.StoredNamesNobody(ctx, a, root)
	if err == nil {
		c.checked.Add(key, other)
	}
	return other, err
}
