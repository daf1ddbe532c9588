// Package workpool is a node's worker pool for work on files that takes much memory or processor time: decoding
// pictures, parsing PDFs, documents and workbooks, and checking signatures.
//
// The pool has three places, and each runs one job at a time:
//
//   - small jobs of staff
//   - small jobs of visitors
//   - large jobs of anybody
//
// A job starts as a small one, and says what each step will take before it begins that step. If that is too much for
// a small job, the pool stops the job and starts it again as a large one. A large job pauses between its steps, and
// lets others go first.
//
// # What it promises
//
//   - Staff go before visitors. A visitor who has many jobs in the pool goes behind one who has few.
//   - Strangers' uploads, backups, exports and the reading of scans pause while staff wait: see [Pool.GiveWay].
//   - A small job never waits for a large one.
//   - The queues, the time in a queue and the time of a job are bounded. Beyond them the answer is [ErrBusy].
//   - A job whose request was cancelled leaves its queue. If it runs, its [Turn] fails from then on.
//
// # Limits
//
// The pool does not interrupt a job: the job stops when it next checks its [Turn]. Each reader bounds its own steps. A
// job must not ask the pool for another job, nor wait for a network.
package workpool
