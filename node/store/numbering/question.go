package numbering

import (
	"time"

	"motcua/node/store"
)

// Answer is what an officer has said in a [store.Doubt]: whether the paper agrees with the last numbers. Keys are
// append only.
type Answer struct {
	At  int64  `cbor:"1,keyasint"` // Unix milliseconds
	By  string `cbor:"2,keyasint"`
	Say Say    `cbor:"3,keyasint"`
}

// Say is the kind of an answer. It is stored.
type Say string

// The kinds.
const (
	Agrees  Say = "agrees"  // no paper has a higher number
	Differs Say = "differs" // the data are an old copy
)

// Answers has the latest first. It is among the tables that package recovery declares.
const Answers store.Book[Answer] = "numbers/answers"

// Question is a doubt, as the desk asks about it.
type Question struct{ store.Doubt }

// QuestionOf reads the question. One that cannot be read counts as none: it must not close the desk.
func QuestionOf(s *store.Store) (q Question) {
	_ = s.View(func(t *store.Tx) (err error) { q.Doubt, err = store.DoubtOf(t); return err })
	return q
}

// Answered returns the doubt in which no series skips for the starts so far. It lasts until the backup target
// answers, because the paper does not show work that took no number.
func (q Question) Answered(say Say) store.Doubt {
	q.Codes = 0
	q.Passed = map[string]uint32{"": q.Gap, string(say): q.Gap}
	return q.Doubt
}

// IsOpen tells whether nobody has answered since the last start.
func (q Question) IsOpen() bool { return q.Gap > q.Passed[""] }

// IsOld tells whether the answer since the last start is [Differs].
func (q Question) IsOld() bool { return q.Gap != 0 && q.Gap == q.Passed[string(Differs)] }

// longestWait is for how long jobs wait at an office whose desk nobody opens.
const longestWait = 7 * 24 * time.Hour

// AwaitsAnswer tells whether a job should put off what takes a number. After a no, it waits for the backup.
func AwaitsAnswer(s *store.Store, now time.Time) bool {
	q := QuestionOf(s)
	return (q.IsOpen() || q.IsOld()) && now.Sub(time.UnixMilli(q.Since)).Abs() < longestWait
}
