package demo

import (
	"context"
	"time"

	"motcua/directory"
	"motcua/replication/job"
)

// This file repeats the requests with which a demo starts. On a busy machine the directory loses its leader, or
// answers after a request's deadline. A person would try again, and so does the demo.

// RetryAttempts is how often a request is made at most. The pauses between them add up to half a minute, which is
// longer than a node avoids a directory that has not answered.
const RetryAttempts = 10

const (
	firstPause   = 250 * time.Millisecond
	longestPause = 5 * time.Second
)

// Retry makes a request until it succeeds, the directory refuses it, or ctx ends. It returns the last error. The
// request must be safe to repeat: one whose answer was late may have had its effect.
func Retry(ctx context.Context, request func() error) error {
	pauses := job.Backoff{First: firstPause, Max: longestPause}
	for attempt := 1; ; attempt++ {
		err := request()
		if !isUnanswered(err) || attempt == RetryAttempts {
			return err
		}

		select {
		case <-time.After(pauses.After(attempt)):
		case <-ctx.Done():
			return err
		}
	}
}

// isUnanswered counts errors without a code too: a timeout has none, and the admin socket carries none.
func isUnanswered(err error) bool {
	switch directory.CodeOf(err) {
	case directory.NoLeader, directory.Exhausted, directory.Internal:
		return true
	}
	return false
}
