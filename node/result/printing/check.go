package printing

import (
	"context"
	"sync"

	"motcua/directory"
	"motcua/directory/edition"
	"motcua/node/base/workpool"
	"motcua/node/document/signedqr"
	"motcua/node/result"
	"motcua/node/result/proof"
	"motcua/node/store/env"
)

// Checker checks the sheets of all offices of the province, by the edition at hand. It is safe for concurrent use.
type Checker struct {
	*env.Env
	Province proof.Province
	Recalls  *result.Recalls

	mu   sync.Mutex
	keys signedqr.Keys // of the edition that they name
}

// KeyFile is what "motcua verify" checks sheets by.
func (c *Checker) KeyFile() (f signedqr.KeyFile, err error) {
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
func (c *Checker) Keys() (_ signedqr.Keys, err error) {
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

// Check is [signedqr.Keys.Examine]. It asks the office of a result whether that still holds.
func (c *Checker) Check(ctx context.Context, brought []byte) (signedqr.Report, error) {
	k, err := c.Keys()
	if err != nil {
		return signedqr.Report{}, err
	}
	var r signedqr.Report
	err = c.Blobs.Heavy.Do(ctx, func(t *workpool.Turn) (err error) { r, err = k.ExamineWith(t, brought); return err })
	if err != nil || r.Claim == nil || r.Claim.Kind != result.StampKind {
		return r, err
	}
	s, err := c.Recalls.Ask(ctx, r.Office, r.Claim.Ref)
	if r.Heard = s.AsOf; !s.Amended.IsZero() && r.Verdict != signedqr.Altered {
		if r.Verdict, r.Since = signedqr.Recalled, env.Millis(s.Amended.At); s.Amended.Corrected {
			r.Verdict = signedqr.Corrected
		}
	}
	return r, err
}
