package proof

import (
	"context"
	"fmt"
	"time"

	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/crypto/translog"
	"motcua/directory"
	"motcua/node/base/atom"
	"motcua/node/store"
	"motcua/node/store/env"
)

// Witness are the servers of the directory, to whom the head of this node's log is shown.
type Witness interface {
	// See returns the word of one of them that it was shown the head: the record of a directory.Seen. Grown returns
	// that head, and the proof that the log was only added to since it had so many entries.
	See(ctx context.Context, grown func(from uint64) (translog.Head, []digest.Digest, error)) (signed.Record, error)
}

// ShowEvery is how long what was signed may be without a witness while the line is up. Each word that is kept takes 4
// KiB.
const ShowEvery = time.Hour

// ShowLog shows the log to the directory if something is in it that no server has seen, and the last word is older
// than a time. A time of 0 is for somebody who waits: then a directory that was silent just now is not asked.
func (pv *Prover) ShowLog(ctx context.Context, older time.Duration) error {
	if pv.Witness == nil {
		return nil
	}
	var log translog.Head
	var seen bool
	err := pv.Store.View(func(t *store.Tx) error {
		head, err := t.LogHead()
		if log = translog.Head(head); err != nil || log.Size == 0 {
			seen = true
			return err
		}
		_, _, seen, err = t.SeenWith(log.Size - 1)
		return err
	})
	if err != nil || seen || pv.Now().Sub(time.UnixMilli(pv.shown.Load())).Abs() < older {
		return err
	}
	grown := func(from uint64) (head translog.Head, growth []digest.Digest, err error) {
		log, growth, err = pv.Store.LogGrowth(from)
		return log, growth, err
	}
	begun := pv.Now()
	var word signed.Record
	see := func(ctx context.Context) (err error) { word, err = pv.Witness.See(ctx, grown); return err }
	if older == 0 {
		err = pv.Reach.Consult(ctx, see)
	} else {
		err = pv.Reach.Insist(ctx, env.CallTime, see)
	}
	if err != nil {
		return err
	}
	at, err := pv.checkWord(word, log)
	if err != nil {
		return err
	}
	now := pv.Now()
	ahead := begun.Add(now.Sub(begun) / 2).Sub(at)
	atom.Store(&pv.ahead, &ahead)
	pv.shown.Store(now.UnixMilli())
	return pv.Store.UpdateEvenIfFull(ctx, func(t *store.Tx) error { return t.PutSeen(log, word) })
}

// ClockAhead is how far this clock was ahead of the directory's when a server of it last saw the log, within some
// seconds; nil before.
func (pv *Prover) ClockAhead() *time.Duration { return atom.Load(&pv.ahead) }

// checkWord looks whether a server has given its word for this head, and returns when.
func (pv *Prover) checkWord(word signed.Record, log translog.Head) (time.Time, error) {
	s, err := directory.ReadSeen(word)
	if err != nil {
		return time.Time{}, err
	}
	server, ok := pv.Directory.Signer(word.Signer)
	if !ok || server.Keys == nil || s.Log != log || s.Office != pv.Code {
		return time.Time{},
			fmt.Errorf("word of a server for the log: it is for another, or by a key that edition %d does not have",
				pv.Directory.Number())
	}
	return time.UnixMilli(s.At), word.Verify(server.Keys.Sign, directory.SeenLabel)
}
