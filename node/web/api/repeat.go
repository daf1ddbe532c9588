package api

import (
	"bytes"
	"context"
	"encoding/json"
	"net/http"
	"strings"

	"motcua/crypto/digest"
	"motcua/node/base/cache"
	"motcua/node/store"
)

const (
	tokenHeader = "Idempotency-Key"
	maxToken    = 255 // bytes
)

var errReused = refuse(http.StatusUnprocessableEntity, "idempotency_key_reused",
	"this %s was used for another request, which stands; give each action a key of its own", tokenHeader)

// repeats gives a request that comes again the answer that it got the first time.
type repeats struct {
	store   *store.Store
	running cache.Map[string, chan struct{}] // by name: a channel that is closed when the request has ended
}

// once runs do unless the request's Idempotency-Key has an answer. A failure is not kept: the key may be used again.
func (rp *repeats) once(c *call, request any, do func() ([]byte, error)) ([]byte, error) {
	token := strings.Trim(c.r.Header.Get(tokenHeader), `"`)
	if token == "" || len(token) > maxToken {
		return nil, refuse(http.StatusBadRequest, "idempotency_key_missing",
			"send the header %s with 1 to %d characters that name this action, such as a UUID", tokenHeader, maxToken)
	}
	content, err := fingerprint(request)
	if err != nil {
		return nil, err
	}
	name := "program/" + c.key.ID + "/" + digest.Of([]byte(token)).String()
	unlock, err := rp.lock(c.ctx, name)
	if err != nil {
		return nil, err
	}
	defer unlock()
	if answer, err := rp.replay(c, name, content); answer != nil || err != nil {
		return answer, err
	}
	c.token, c.keyToken = digest.Of([]byte(name+content)).String(), digest.Of([]byte(name)).String()
	answer, err := do()
	if err != nil {
		return nil, err
	}
	// A crash here leaves the act done and nobody answered. The repeat has the same token, and so no effect.
	keep := func(t *store.Tx) error { return t.SetOnce(name, content+string(answer)) }
	return answer, rp.store.UpdateEvenIfFull(context.WithoutCancel(c.ctx), keep)
}

// replay returns the answer that is kept under a name, nil for none.
func (rp *repeats) replay(c *call, name, content string) ([]byte, error) {
	var kept string
	err := rp.store.View(func(t *store.Tx) (err error) { kept, _, err = t.Once(name); return err })
	if err != nil || kept == "" {
		return nil, err
	}
	answer, same := strings.CutPrefix(kept, content)
	if !same {
		return nil, errReused
	}
	c.w.Header().Set("Idempotent-Replayed", "true")
	return []byte(answer), nil
}

// lock waits until no other request of a name is in progress.
func (rp *repeats) lock(ctx context.Context, name string) (unlock func(), err error) {
	mine := make(chan struct{})
	for {
		other, taken := cache.LoadOrStore(&rp.running, name, mine)
		if !taken {
			return func() { cache.Delete(&rp.running, name); close(mine) }, nil
		}
		select {
		case <-other:
		case <-ctx.Done():
			return nil, ctx.Err()
		}
	}
}

// fingerprint names what a request says, whatever its spaces, escapes and order of members.
func fingerprint(request any) (string, error) {
	text, err := json.Marshal(request)
	if err != nil {
		return "", err
	}
	var plain any
	in := json.NewDecoder(bytes.NewReader(text))
	in.UseNumber()
	if err := in.Decode(&plain); err != nil {
		return "", err
	}
	text, err = json.Marshal(plain)
	return digest.Of(text).String(), err
}
