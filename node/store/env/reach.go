package env

import (
	"context"
	"errors"
	"sync"
	"sync/atomic"
	"time"

	"motcua/directory"
	"motcua/replication"
	"motcua/replication/job"
)

// Reach remembers who has not answered, so that with the line cut one page waits and not every one. After the silence
// one question tries again; others go on without it until it has its answer. It holds no more than the offices of an
// edition, for one that no edition knows is not waited for.
type Reach struct {
	*Env

	contact  atomic.Int64 // Unix milliseconds of the last word from outside
	recovery atomic.Uint64
	report   job.Signal
	line     line
	glances  glances

	mu     sync.Mutex
	silent map[replication.Name]time.Time // until when
	words  uint64                         // how often all silence has ended
}

// How long people wait for others, in real time.
const (
	// AskTime bounds how long a person waits for answers from elsewhere before this node answers with what it knows.
	// All the questions of one page share it.
	AskTime = 3 * time.Second
	// HurriedTime is how long an office is given while the directory is silent: most likely it is this node's line
	// that is cut.
	HurriedTime = time.Second
	// Silence is for how long nobody waits again for one who has not answered.
	Silence = 15 * time.Second
	// slowFailure is from when on a failure is one that somebody waited for. A sooner one costs nothing to meet again.
	slowFailure = 500 * time.Millisecond
)

// The pace of what rooms ask of the directory in the background.
const (
	CallTime     = 10 * time.Second // for one call
	CallRetry    = 5 * time.Second  // after one has failed
	RefreshEvery = time.Minute
)

// TheDirectory stands for all its servers; offices have codes.
const TheDirectory replication.Name = ""

// Consult asks the directory what somebody waits for: for a short time, or not at all while it is silent.
func (r *Reach) Consult(ctx context.Context, ask func(context.Context) error) error {
	q, ok := r.Begin(TheDirectory)
	if !ok || r.Spares(ctx, TheDirectory) {
		return NoAnswerFrom("the directory")
	}
	return r.asking(ctx, q, AskTime, ask)
}

// Insist asks the directory within a time, and remembers whether it answered. Only a page is spared that, and only
// once the background has found the directory silent for the time of a Silence.
func (r *Reach) Insist(ctx context.Context, within time.Duration, ask func(context.Context) error) error {
	if r.sparesAfter(ctx, TheDirectory, Silence) {
		return NoAnswerFrom("the directory")
	}
	q, _ := r.Begin(TheDirectory)
	return r.asking(ctx, q, within, ask)
}

func (r *Reach) asking(ctx context.Context, q question, within time.Duration, ask func(context.Context) error) error {
	asked, cancel := context.WithTimeout(ctx, within)
	defer cancel()
	err := ask(asked)
	if err == nil {
		r.HeardFrom(TheDirectory)
	}
	r.End(ctx, q, err)
	return err
}

// question is one that is being asked.
type question struct {
	who   replication.Name
	begun time.Time
	words uint64
}

// Begin tells whether to ask at all. If so, pass the question to End with its outcome.
func (r *Reach) Begin(who replication.Name) (question, bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	q := question{who, time.Now(), r.words}
	until, silent := r.silent[who]
	if silent && q.begun.Before(until) {
		return q, false
	}
	if silent {
		r.silent[who] = q.begun.Add(AskTime)
	}
	return q, true
}

// End learns from how a question ended. A failure says nothing if somebody walked away, or if the line has come back
// meanwhile.
func (r *Reach) End(ctx context.Context, q question, err error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	c := directory.CodeOf(err)
	if c != directory.Internal && c != directory.NoLeader {
		delete(r.silent, q.who)
		return
	}
	if errors.Is(ctx.Err(), context.Canceled) || q.words != r.words || time.Since(q.begun) < slowFailure {
		return
	}
	if r.silent == nil {
		r.silent = map[replication.Name]time.Time{}
	}
	r.silent[q.who] = time.Now().Add(Silence)
}

// IsSilent tells whether an office, or TheDirectory, has failed to answer and is not waited for.
func (r *Reach) IsSilent(who replication.Name) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return time.Now().Before(r.silent[who])
}

// forgetSilence forgets all silence: the line is up.
func (r *Reach) forgetSilence() {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.words++
	clear(r.silent)
}

// NoAnswerFrom is the error for a question that is not asked, because who would answer is silent. Its code is
// NoLeader.
func NoAnswerFrom(who string) error {
	return directory.Errorf("ask", directory.NoLeader, "%s has not answered a moment ago; try again in %d seconds",
		who, Silence/time.Second)
}

// OutOfReach tells an answer that never came from one that is no.
func OutOfReach(err error) bool {
	switch directory.CodeOf(err) {
	case directory.Internal, directory.NoLeader, directory.Exhausted:
		return true
	}
	return false
}

// Heard notes a word from outside, and ends all silence: the line is up.
func (r *Reach) Heard() {
	r.noteWord(TheDirectory)
	r.HeardOffice()
	r.forgetSilence()
}

// HeardFrom notes a word from an office or TheDirectory. Other offices stay silent, unless the directory was so too:
// then it was most likely this node's line that was cut.
func (r *Reach) HeardFrom(who replication.Name) {
	r.noteWord(who)
	r.mu.Lock()
	_, wasCut := r.silent[TheDirectory]
	delete(r.silent, who)
	r.mu.Unlock()
	if r.HeardOffice(); wasCut {
		r.forgetSilence()
	}
}

// HeardOffice notes the answer of one office, which says nothing of whether others are in reach.
func (r *Reach) HeardOffice() {
	r.contact.Store(r.Now().UnixMilli())
	r.line.mu.Lock()
	defer r.line.mu.Unlock()
	r.line.cut = false
}

// LastContact is when a word last came from outside; zero if none has since the start.
func (r *Reach) LastContact() time.Time { return Millis(r.contact.Load()) }

// Poke says that there may be something to tell the directory. It never waits.
func (r *Reach) Poke() { r.report.Send() }

// Poked yields when there is something to tell the directory.
func (r *Reach) Poked() <-chan struct{} { return r.report.Sent() }

// Recovery is the epoch in which the directory was last recovered, 0 for never.
func (r *Reach) Recovery() uint64 { return r.recovery.Load() }

// SetRecovery says in which epoch the directory was last recovered, as far as this node knows; 0 for never.
func (r *Reach) SetRecovery(epoch uint64) {
	if r.recovery.Swap(epoch) != epoch {
		r.Poke()
	}
}
