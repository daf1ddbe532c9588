// Package module is how a service declares itself to its office: its jobs, topics, tables and checks, in one value.
//
// The declaration is in the service's file module.go. The office declares the services that it has made. Package
// services lists all others, so package office need not know them.
package module

import (
	"fmt"
	"slices"
	"sync"

	"motcua/node/dossier/warning"
	"motcua/node/store/consistency"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/store/peer"
	"motcua/replication/job"
)

// Module is the declaration of one service. Making it reads no store. All fields but Name may be empty.
type Module struct {
	Name string
	// Jobs makes its background work. It is called when the jobs start, after the node has read its settings.
	Jobs func() []job.Job
	// Questions answer other offices at once, and Messages read what those have sent. Both are by topic.
	Questions peer.Topics
	Messages  map[string]ledger.Reader
	Tables    []lifecycle.Table
	// Warnings find what the service knows against a dossier or a book entry.
	Warnings []warning.Check
	// Audits compare its records with others that tell of the same facts.
	Audits []consistency.Check
}

// Jobs makes the jobs of some modules.
func Jobs(modules []Module) (all []job.Job) {
	for _, m := range modules {
		if m.Jobs != nil {
			all = append(all, m.Jobs()...)
		}
	}
	return all
}

// Set has the modules of one office. It is safe for concurrent use. A nil Set is empty.
type Set struct {
	tables   *lifecycle.Registry
	warnings *warning.Checks

	mu  sync.RWMutex
	all []Module // replaced, never changed
}

// NewSet makes a set that enters the tables and checks of its modules in those of an office.
func NewSet(tables *lifecycle.Registry, warnings *warning.Checks) *Set {
	return &Set{tables: tables, warnings: warnings}
}

// Add adds a module, in the place of the one with its name. It refuses a topic or table that another module has.
func (s *Set) Add(m Module) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	others := slices.DeleteFunc(slices.Clone(s.all), func(other Module) bool { return other.Name == m.Name })
	for _, other := range others {
		if m.SharesTopic(other) {
			return fmt.Errorf("modules %q and %q declare the same topic", m.Name, other.Name)
		}
	}
	if err := s.tables.Declare(m.Name, m.Tables); err != nil {
		return fmt.Errorf("module %q: %w", m.Name, err)
	}
	s.warnings.Declare(m.Name, m.Warnings)
	s.all = append(others, m)
	return nil
}

// SharesTopic tells whether two modules would answer the same question or read the same message.
func (m Module) SharesTopic(other Module) bool {
	return shareTopic(m.Questions, other.Questions) || shareTopic(m.Messages, other.Messages)
}

func shareTopic[T any](a, b map[string]T) bool {
	for topic := range a {
		if _, shared := b[topic]; shared {
			return true
		}
	}
	return false
}

// All returns the modules in the order in which they were added. Do not modify them.
func (s *Set) All() []Module {
	if s == nil {
		return nil
	}
	s.mu.RLock()
	defer s.mu.RUnlock()
	return s.all
}

// Answering returns the questions of the module that has a topic, nil if none has.
func (s *Set) Answering(topic string) peer.Topics {
	for _, m := range s.All() {
		if m.Questions[topic] != nil {
			return m.Questions
		}
	}
	return nil
}

// Reader returns the reader of a topic's messages, nil if no module has one.
func (s *Set) Reader(topic string) ledger.Reader {
	for _, m := range s.All() {
		if read := m.Messages[topic]; read != nil {
			return read
		}
	}
	return nil
}
