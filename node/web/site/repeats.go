package site

import (
	"context"
	"slices"
	"sync"

	"motcua/node/store/blob"
)

// Repeats remembers the latest answers in memory. It makes idempotent what is no whole post, such as adding one of a
// form's files or sending a code. Whole posts need nothing: see [Request.Post].
type Repeats struct {
	mu      sync.Mutex
	answers map[string]string
	order   []string
	running keyLocks
}

const maxRepeats = 4096

// NewRepeats returns an empty [Repeats].
func NewRepeats() *Repeats {
	return &Repeats{answers: map[string]string{}}
}

// Once does an act and remembers its answer. A repeat that comes while it is being done waits, and one that comes
// later is given the same answer; an act that failed is done again.
func (r *Repeats) Once(ctx context.Context, key string, act func() (string, error)) (string, error) {
	unlock, err := r.running.lock(ctx, key)
	if err != nil {
		return "", err
	}
	defer unlock()

	if answer, known := r.Get(key); known {
		return answer, nil
	}
	answer, err := act()
	if err == nil {
		r.Put(key, answer)
	}
	return answer, err
}

// OnceFile is [Repeats.Once] for an act that stores a file. Other bytes under the same key are another act.
func (r *Repeats) OnceFile(c *Request, key string, f *UploadReader, act func(blob.Upload) error) error {
	ctx, upload, acted := c.R.Context(), f.AsUpload(), false
	do := func() (string, error) {
		acted = true
		if err := act(upload); err != nil {
			return "", err
		}
		return f.sum(), nil
	}
	first, err := r.Once(ctx, key, do)
	if err != nil || acted {
		return err
	}

	// Only its last byte tells whether it is the same file, so it is kept meanwhile.
	owner := c.owner()
	c.Unsent.keepFile(c, owner, f)
	if f.sum() == first {
		return nil
	}
	_, body, err := c.Unsent.files.Open(ctx, owner, f.Kept, c.Now())
	if err != nil {
		return err
	}
	defer body.Close()

	upload.Body = body
	_, err = r.Once(ctx, key+f.sum(), do)
	return err
}

// Get returns the answer that was given, false if none was.
func (r *Repeats) Get(key string) (string, bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	a, ok := r.answers[key]
	return a, ok
}

// Take is [Repeats.Get], and also forgets the answer.
func (r *Repeats) Take(key string) (string, bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	a, ok := r.answers[key]
	delete(r.answers, key)
	r.order = slices.DeleteFunc(r.order, func(k string) bool { return k == key })
	return a, ok
}

// Put remembers an answer. It forgets the oldest one when there are too many.
func (r *Repeats) Put(key, answer string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if _, ok := r.answers[key]; !ok {
		r.order = append(r.order, key)
	}
	r.answers[key] = answer
	for len(r.order) > maxRepeats {
		delete(r.answers, r.order[0])
		r.order = r.order[1:]
	}
}
