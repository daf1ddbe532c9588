package recovery

import (
	"context"
	"errors"
	"fmt"
	"math"

	"motcua/node/store"
	"motcua/node/store/numbering"
)

// Answer records what an officer has said about the paper, and lets all series go on by it. A no is a loss of data.
func (a *Auditor) Answer(ctx context.Context, by string, say numbering.Say) error {
	if say == numbering.Differs {
		// A crash after this leaves a known loss, and the question open.
		if err := a.FoundOld(ctx); err != nil {
			return err
		}
	}

	defer a.answered.release()
	answer := numbering.Answer{At: a.Now().UnixMilli(), By: by, Say: say}
	return a.Store.Update(ctx, func(t *store.Tx) error {
		d, err := store.DoubtOf(t)
		if say == numbering.Agrees { // then a power cut has cost no dossier code either
			err = errors.Join(err, releaseLease(t, a.count.run()))
		}
		name := fmt.Sprint(math.MaxInt64-answer.At, say)
		return errors.Join(err, numbering.Question{Doubt: d}.Answered(say).Put(t), numbering.Answers.Put(t, name, answer))
	})
}

// isKnownOld tells whether an officer has told of the loss since the start. When backup or directory confirm it, the
// series must not skip again: their last numbers may have been typed.
func isKnownOld(t *store.Tx) bool {
	d, _ := store.DoubtOf(t) // without it they skip, which is safe
	return numbering.Question{Doubt: d}.IsOld()
}

// LastCode returns the running number of the last dossier code of today, 0 for none.
func (a *Auditor) LastCode(t *store.Tx) (uint32, error) {
	n, err := t.LastNumber(string(a.Code), string(a.Today()))
	if n == 0 || err != nil {
		return 0, err
	}
	after, _, err := (&count{}).standing(t, a.Env, a.Today())
	return after + n, err
}
