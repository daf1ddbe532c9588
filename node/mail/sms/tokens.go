package sms

import (
	"cmp"
	"context"
	"fmt"
	"sync"

	"motcua/crypto/digest"
	"motcua/directory/datadir"
)

// Tokens keeps Zalo's tokens in a file. A refresh token works once, so the next one must never be lost, and only one
// renewal may run at a time. It is safe for concurrent use.
type Tokens struct {
	Path string // of the file

	mu      sync.Mutex
	held    heldTokens
	unsaved bool
}

type tokenPair struct {
	Access  string `json:"access_token"`
	Refresh string `json:"refresh_token"`
}

type heldTokens struct {
	tokenPair
	// Seed is the digest of the office's refresh token from which these descend. Another one there starts anew.
	Seed string `json:"seed"`
}

func (ts *Tokens) file() datadir.JSONFile {
	return datadir.JSONFile{Path: ts.Path, Remedy: "remove it, and give --sms-secret a fresh refresh token"}
}

// Secrets returns the tokens of the file, for a report to strike out.
func (ts *Tokens) Secrets() []string {
	var held heldTokens
	ts.file().Load(&held) // what cannot be read cannot be quoted
	return []string{held.Access, held.Refresh}
}

// access returns an access token other than a dead one. A renewal goes on when the caller stops waiting: to break it
// off would lose the token that it brings.
func (ts *Tokens) access(ctx context.Context, c Client, dead string) (string, error) {
	type result struct {
		token string
		err   error
	}
	done := make(chan result, 1)
	go func() {
		token, err := ts.current(ctx, c, dead)
		done <- result{token, err}
	}()
	select {
	case r := <-done:
		return r.token, r.err
	case <-ctx.Done():
		return "", ctx.Err()
	}
}

func (ts *Tokens) current(ctx context.Context, c Client, dead string) (string, error) {
	ts.mu.Lock()
	defer ts.mu.Unlock()
	if err := ts.load(c.Secret); err != nil {
		return "", err
	}
	if ts.held.Access != "" && ts.held.Access != dead {
		if ts.unsaved {
			ts.save() // it is tried again at each call
		}
		return ts.held.Access, nil
	}
	// A disk that cannot take the next token shows that here, while the present one is still good.
	if err := cmp.Or(ctx.Err(), ts.save()); err != nil {
		return "", err
	}
	next, err := c.renewZalo(context.WithoutCancel(ctx), ts.held.Refresh)
	if err != nil {
		return "", err
	}
	// A crash before this is saved loses the token. Zalo then refuses the old one, and the office is told what to do.
	ts.held.tokenPair = next
	return next.Access, ts.save()
}

// load reads the file once, and takes the office's own refresh token if that is not the seed.
func (ts *Tokens) load(secret string) error {
	if ts.held.Seed == "" {
		if err := ts.file().Load(&ts.held); err != nil {
			return fmt.Errorf("read the tokens of Zalo: %w", err)
		}
	}
	_, refresh := twoParts(secret)
	if seed := digest.Of([]byte(refresh)).String(); seed != ts.held.Seed {
		ts.held = heldTokens{tokenPair{Refresh: refresh}, seed}
	}
	return nil
}

func (ts *Tokens) save() error {
	err := ts.file().Save(ts.held)
	ts.unsaved = err != nil
	return err
}
