package press

import (
	"context"
	"sync"

	"motcua/directory"
	"motcua/directory/edition"
	"motcua/node/internal/base/heavy"
	"motcua/node/premises"
	"motcua/node/proof"
	"motcua/node/result"
	"motcua/node/stamp"
)

// Checker checks the sheets of all offices of the province, by the edition at hand. It is safe for concurrent use.
type Checker struct {
	*premises.Premises
	Province proof.Province
	Recalls  *result.Recalls

	mu   sync.Mutex
	keys stamp.Keys // of the edition that they name
}

// KeyFile is what "motcua verify" checks sheets by.
func (c *Checker) KeyFile() (f stamp.KeyFile, err error) {
	if c.Province == nil {
		return f, directory.Errorf("check sheet", directory.NotFound, "this node knows no province")
	}
	f.Charter = c.Province.Genesis().Charter()
	if f.Edition, err = c.Province.Update(edition.Held{}); err == nil {
		f.Recalls, err = c.Recalls.ForStamps()
	}
	return f, err
}

// Keys are the keys that the offices have and had, and the recalls that this node knows.
func (c *Checker) Keys() (_ stamp.Keys, err error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.keys.Edition != 0 && c.keys.Edition == c.Directory.Number() {
		c.keys.Recalls, err = c.Recalls.ForStamps()
		return c.keys, err
	}
	f, err := c.KeyFile()
	if err == nil {
		c.keys, err = f.Open()
	}
	return c.keys, err
}

// Check is [stamp.Keys.Examine]. It asks the office of a result whether that still holds.
func (c *Checker) Check(ctx context.Context, brought []byte) (stamp.Report, error) {
	k, err := c.Keys()
	if err != nil {
		return stamp.Report{}, err
	}
	var r stamp.Report
	err = c.Blobs.Heavy.Do(ctx, func(t *heavy.Turn) (err error) { r, err = k.ExamineWith(t, brought); return err })
	if err != nil || r.Claim == nil || r.Claim.Kind != result.StampKind {
		return r, err
	}
	s, err := c.Recalls.Ask(ctx, r.Office, r.Claim.Ref)
	if r.Heard = s.AsOf; !s.Amended.IsZero() && r.Verdict != stamp.Altered {
		if r.Verdict, r.Since = stamp.Recalled, premises.Millis(s.Amended.At); s.Amended.Corrected {
			r.Verdict = stamp.Corrected
		}
	}
	return r, err
}
