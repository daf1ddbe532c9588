package casework_test

import (
	"context"
	"io"
	"testing"
	"testing/synctest"
	"time"

	"motcua/directory"
	"motcua/node/store/env"
)

// TestSilence: a failure says nothing when it came at once, when whoever asked walked away, or when a word came
// meanwhile.
func TestSilence(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		no := directory.Errorf("ask", directory.NoLeader, "none")
		gone, leave := context.WithCancel(t.Context())
		leave()
		r := env.Reach{Env: &env.Env{Now: time.Now}}
		for name, v := range map[string]struct {
			ctx  context.Context
			wait time.Duration
			word bool
			err  error
			want bool
		}{
			"waited for":          {t.Context(), env.AskTime, false, no, true},
			"a fault of the line": {t.Context(), env.AskTime, false, io.EOF, true},
			"at once":             {t.Context(), 0, false, no, false},
			"walked away":         {gone, env.AskTime, false, no, false},
			"a word meanwhile":    {t.Context(), env.AskTime, true, no, false},
			"a no": {
				t.Context(), env.AskTime, false, directory.Errorf("ask", directory.Denied, "no"), false,
			},
			"too often": {
				t.Context(), env.AskTime, false, directory.Errorf("ask", directory.Exhausted, "no"), false,
			},
		} {
			r.Heard()
			q, ok := r.Begin("a")
			time.Sleep(v.wait)
			if v.word {
				r.Heard()
			}
			r.End(v.ctx, q, v.err)
			if _, other := r.Begin("b"); !ok || !other || r.IsSilent("a") != v.want {
				t.Errorf("%s: silent %v, want %v", name, r.IsSilent("a"), v.want)
			}
		}
	})
}

// TestOneTriesAgain: after the silence one question tries, and the others go on without it.
func TestOneTriesAgain(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var r env.Reach
		q, _ := r.Begin("a")
		time.Sleep(env.AskTime)
		r.End(t.Context(), q, io.EOF)
		time.Sleep(env.Silence - 1)
		if _, ok := r.Begin("a"); ok {
			t.Error("asked within the silence")
		}
		time.Sleep(time.Nanosecond)
		first, ok := r.Begin("a")
		_, second := r.Begin("a")
		if !ok || second {
			t.Errorf("after the silence: first %v, second %v", ok, second)
		}
		r.End(t.Context(), first, nil)
		if _, ok := r.Begin("a"); !ok {
			t.Error("silent after an answer")
		}
	})
}
