//go:build e2e && long

package simulator_test

import (
	"bytes"
	"context"
	"runtime"
	"strings"
	"sync"
	"sync/atomic"

	"motcua/crypto/cbor"
	"motcua/directory"
	"motcua/node/office"
)

// The names of costs, or how they begin.
const (
	rowsReadBy  = "rows read by "
	questionsOn = "questions on "
	kbSent      = "KB sent"
	rewrites    = "rewrites of the database"
)

func isRows(name string) bool     { return strings.HasPrefix(name, rowsReadBy) }
func isQuestion(name string) bool { return strings.HasPrefix(name, questionsOn) }

// A countedDay has the costs of a day, by office and name.
type countedDay struct {
	day directory.Date
	of  map[directory.OfficeCode]map[string]int64
}

// A costMeter counts what offices spend. It is safe for concurrent use.
type costMeter struct {
	mu       sync.Mutex
	counters map[officeCost]*atomic.Int64
	doing    string // what people do just now
}

type officeCost struct {
	office directory.OfficeCode
	name   string
}

func (m *costMeter) counter(code directory.OfficeCode, name string) *atomic.Int64 {
	m.mu.Lock()
	defer m.mu.Unlock()
	cost := officeCost{code, name}
	if m.counters == nil {
		m.counters = map[officeCost]*atomic.Int64{}
	}
	if m.counters[cost] == nil {
		m.counters[cost] = new(atomic.Int64)
	}
	return m.counters[cost]
}

// take returns the counts, and begins again.
func (m *costMeter) take() map[directory.OfficeCode]map[string]int64 {
	m.mu.Lock()
	defer m.mu.Unlock()
	all := map[directory.OfficeCode]map[string]int64{}
	for cost, n := range m.counters {
		if all[cost.office] == nil {
			all[cost.office] = map[string]int64{}
		}
		all[cost.office][cost.name] = n.Load()
	}
	m.counters, m.doing = nil, "the start"
	return all
}

// step names what people do from here on.
func (m *costMeter) step(name string) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.doing = name
}

// countQuestions counts each question to a node that does not run yet, for both offices.
func (m *costMeter) countQuestions(o *office.Office) {
	for topic, serve := range o.Answers.Topics {
		o.Answers.Topics[topic] = func(ctx context.Context, from string, question cbor.Raw) (cbor.Raw, error) {
			m.counter(o.Code, questionsOn+topic).Add(1)
			m.counter(directory.OfficeCode(from), questionsOn+topic).Add(1)
			return serve(ctx, from, question)
		}
	}
}

// rowsAt returns the function for an office's store.Options.RowsRead.
func (m *costMeter) rowsAt(code directory.OfficeCode) func() *atomic.Int64 {
	return func() *atomic.Int64 { return m.counter(code, rowsReadBy+m.reader()) }
}

var stackBuffers = sync.Pool{New: func() any { return new([32 << 10]byte) }}

// reader names the calling goroutine by its stack: its job, or what people do. A goroutine inherits the label of the
// job that has started it, also one that serves a connection.
func (m *costMeter) reader() string {
	buffer := stackBuffers.Get().(*[32 << 10]byte)
	defer stackBuffers.Put(buffer)
	stack := buffer[:runtime.Stack(buffer[:], false)]
	has := func(frame string) bool { return bytes.Contains(stack, []byte(frame)) }

	_, label, isJob := bytes.Cut(stack, []byte("] {job: "))
	switch {
	case has("motcua/replication/transport.") && !has("motcua/replication/job.") && !has("net/http."):
		return "answers to other offices"
	case isJob:
		name, _, _ := bytes.Cut(label, []byte("}"))
		return string(bytes.Trim(name, `"`))
	case has("net/http.(*conn).serve"), has("testing.tRunner"):
		m.mu.Lock()
		defer m.mu.Unlock()
		return m.doing
	}
	return "the node outside its jobs"
}
