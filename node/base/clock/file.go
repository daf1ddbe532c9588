package clock

import (
	"errors"
	"io/fs"
	"slices"
	"time"

	"motcua/directory/datadir"
)

// kept is the content of the clock's file. It lies outside the store, so that an idle office has nothing to back up.
type kept struct {
	// Last is the last time that the office went by.
	Last time.Time `json:"last"`
	// SweepsWait is how much longer the node must run before it deletes anything for its age, in nanoseconds.
	SweepsWait time.Duration `json:"sweeps_wait,omitempty"`
	Spans      []Span        `json:"spans,omitempty"`
}

// Span is a stretch in which the office dated its acts by an officer's word, or by the province's time while the
// machine showed another day.
type Span struct {
	From   time.Time `json:"from"`
	To     time.Time `json:"to,omitzero"` // zero while it lasts
	Source Source    `json:"source"`
	By     string    `json:"by,omitempty"` // the officer
}

// maxSpans bounds the spans that are remembered: a dead battery makes one a day.
const maxSpans = 2000

// SpanOf returns the span in which a time lies, false if the machine's clock served then.
func (c *Clock) SpanOf(at time.Time) (Span, bool) {
	if c == nil {
		return Span{}, false
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, s := range slices.Backward(c.kept.Spans) {
		if !at.Before(s.From.Truncate(time.Millisecond)) && (s.To.IsZero() || !at.After(s.To)) {
			return s, true
		}
	}
	return Span{}, false
}

func (c *Clock) beginSpan(by string) {
	spans := c.kept.Spans[max(0, len(c.kept.Spans)-maxSpans+1):]
	c.kept.Spans = append(spans, Span{From: c.now, Source: c.source, By: by})
}

func (c *Clock) endSpan() {
	if n := len(c.kept.Spans); n > 0 && c.kept.Spans[n-1].To.IsZero() {
		c.kept.Spans[n-1].To, c.dirty = c.now, true
	}
}

func (c *Clock) file() datadir.JSONFile { return datadir.JSONFile{Path: c.cfg.Path, Required: true} }

// load reads the file, and tells whether there was one.
func (c *Clock) load() bool {
	err := c.file().Load(&c.kept)
	if err == nil && !c.kept.Last.IsZero() {
		return true
	}
	if !errors.Is(err, fs.ErrNotExist) {
		c.cfg.Log.Warn("the clock's file cannot be read, and is written again", "err", err)
	}
	c.kept = kept{Last: c.cfg.Enrolled}
	if c.cfg.LastRecord.After(c.kept.Last) {
		c.kept.Last = c.cfg.LastRecord
	}
	return false
}

// saveEvery is how far the file may be behind after a crash.
const saveEvery = 10 * time.Minute

// save writes the file. If that fails the counter goes on: the next start is judged by an older record.
func (c *Clock) save() {
	if err := c.write(); err != nil {
		c.cfg.Log.Warn("the clock's file is not written", "err", err)
	}
}

func (c *Clock) write() error {
	c.saving.Lock()
	defer c.saving.Unlock()
	c.mu.Lock()
	c.read()
	saved := c.kept
	saved.Spans = slices.Clone(saved.Spans)
	c.dirty = false
	c.mu.Unlock()
	return c.file().Save(saved)
}
