package signing

import (
	"cmp"
	"context"
	"errors"
	"time"

	"motcua/directory"
	"motcua/node/document/letterhead"
	"motcua/node/signing/signer"
	"motcua/node/store"
	"motcua/node/store/lifecycle"
)

const titles = store.Book[string]("signing/titles") // by account

// The signing program is asked for its titles once in titlesLife, and for titlesWait at most: the counter reads them.
const (
	titlesLife = time.Minute
	titlesWait = time.Second
)

// TitleOf returns the lines above a person's signature, "" if none are known. Where no title was set, it is that of
// the person's key, or else that of OtherTitle. Never call it inside a transaction.
func (ks *Keys) TitleOf(id directory.AccountID) string {
	var title string
	err := ks.Store.View(func(t *store.Tx) error {
		set, _, errSet := titles.Get(t, string(id))
		h, _, err := holders.Get(t, string(id))
		title = cmp.Or(set, h.Title)
		return errors.Join(errSet, err)
	})
	if err != nil {
		ks.Log.Warn("a signer's title cannot be read", "err", err)
	}

	if title == "" {
		title = ks.programTitle(id)
	}
	if title == "" && ks.OtherTitle != nil {
		title = ks.OtherTitle(id)
	}
	return letterhead.Block(title)
}

// SetTitle sets a person's title for all documents to come. Its lines end at semicolons. An empty one changes nothing.
// Those who lead or administer the office may.
func (ks *Keys) SetTitle(ctx context.Context, actor directory.Account, id directory.AccountID, title string) error {
	if !ks.Rights.Leads(actor) {
		return directory.Errorf("set title", directory.Denied, "only a signatory or admin of office %s may", ks.Code)
	}

	title = letterhead.Lines(title)
	if title == "" {
		return nil
	}
	return lifecycle.Put(ctx, ks.Store, titles, string(id), title)
}

// programTitle is the title in the signing program's last answer.
func (ks *Keys) programTitle(id directory.AccountID) string {
	now := ks.Now()
	ks.mu.Lock()
	program, stale := ks.program, now.Sub(ks.titlesAt).Abs() > titlesLife
	ks.mu.Unlock()

	if program != nil && stale {
		ctx, cancel := context.WithTimeout(context.Background(), titlesWait)
		defer cancel()
		keys, _ := program.Keys(ctx) // while it is down, its last answer holds
		ks.noteTitles(keys)
	}

	ks.mu.Lock()
	defer ks.mu.Unlock()
	return ks.titles[string(id)]
}

func (ks *Keys) noteTitles(keys []signer.Key) {
	now := ks.Now()
	ks.mu.Lock()
	defer ks.mu.Unlock()

	ks.titlesAt = now
	for _, k := range keys {
		ks.titles[k.Holder] = k.Title
	}
}
