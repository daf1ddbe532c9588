package backup

import (
	"context"
	"errors"
	"fmt"
	"time"

	"motcua/crypto/encrypt"
	"motcua/crypto/machinekey"
	"motcua/replication"
	"motcua/replication/backupserver"
)

// CatchUp restores an office's backup on its standby. That has the office's keys, so it needs no officials.
type CatchUp struct {
	From  Source
	Into  Opening
	Ring  *machinekey.Ring
	State string    // the standby's copy of the [Config.Dir]
	After time.Time // the standby has everything up to then
}

// catchUpTime is how long the guardians have to say what they keep. The counter waits meanwhile.
const catchUpTime = 10 * time.Second

// Run makes the store, and returns up to when it has everything. It does nothing and returns zero if the standby has
// all that was streamed.
func (c CatchUp) Run(ctx context.Context) (time.Time, error) {
	holder, err := c.holderOfLater(ctx)
	if err != nil || holder == "" {
		return time.Time{}, err
	}
	c.From.Guardians = []replication.Name{holder}
	if _, err := c.From.Fetch(ctx); err != nil {
		return time.Time{}, err
	}
	key, err := c.key()
	if err != nil {
		return time.Time{}, err
	}
	return c.Into.open(ctx, key)
}

// holderOfLater is the guardian with the newest backup that the standby may lack, "" for none.
func (c CatchUp) holderOfLater(ctx context.Context) (replication.Name, error) {
	st, err := stateIn(c.State)
	if err != nil {
		return "", err
	}
	ctx, cancel := context.WithTimeout(ctx, catchUpTime)
	defer cancel()
	var best answer
	var silence error
	for _, a := range c.From.askAll(ctx) {
		switch {
		case a.err != nil && (a.guardian == st.Guardian || st.Guardian == ""):
			silence = fmt.Errorf("%s: %w", a.guardian, a.err)
		case a.err == nil && a.head.Number > 0 && a.head.Made > best.head.Made:
			best = a
		}
	}
	if best.guardian != "" && (st.forgot(best.head) || best.head.Made > c.After.Unix()) {
		return best.guardian, nil
	}
	return "", silence
}

// key opens the data key of the stream that was fetched.
func (c CatchUp) key() (encrypt.Key, error) {
	b, err := loadBackup(c.From.Dir, c.From.Self, c.From.Resolver)
	if err != nil {
		return encrypt.Key{}, err
	}
	for _, id := range c.Ring.All() {
		if key, err := id.Seal.OpenKey(backupserver.Purpose, b.start.Own); err == nil {
			return key, nil
		}
	}
	return encrypt.Key{}, errors.New("it was made with keys that this machine lacks: only the officials can open it")
}
