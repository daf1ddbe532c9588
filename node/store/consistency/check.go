// Package consistency is the self-audit of an office: it compares the records that tell of one fact.
//
// Each service declares its checks in its module. The command, the nightly job and the simulator run the same ones.
// A check changes nothing and asks no other machine.
package consistency

import (
	"context"

	"motcua/crypto/digest"
	"motcua/directory"
)

// Check compares some records of an office, also those that it has inherited.
type Check struct {
	Name  string // such as "receipts"
	Title directory.Text
	// Run costs no more than the work in its scope. The office works meanwhile: what must agree is read in one
	// transaction.
	Run func(context.Context, Scope, *Findings) error
}

// Scope is what an audit looks at: all that was made or changed on some days.
type Scope struct {
	// Period has both its days. For a whole audit it begins with the oldest record.
	directory.Period
	Whole bool
	// Chains visits the dossiers that have changed, arrived or been destroyed, and those with an earlier difference.
	// It calls visit outside any transaction, and stops at the first error.
	Chains func(visit func(digest.Digest) error) error
}

// Difference is one way in which records disagree. It names no person.
type Difference struct {
	Kind    string        `json:"kind"`    // such as "number_twice"
	Records []string      `json:"records"` // codes and numbers, as they are printed
	Chain   digest.Digest `json:"chain,omitzero"`
	// Other is a second dossier without which the difference is not found again.
	Other digest.Digest `json:"other_chain,omitzero"`
	// Day is one whose audit finds the difference again. With neither Day nor Chain, that takes a whole audit.
	Day    directory.Date `json:"day,omitempty"`
	What   directory.Text `json:"what"`
	Remedy directory.Text `json:"remedy"`
	// Page is where the remedy begins, such as "/desk/cash". If it is empty, that is the dossier's page.
	Page string `json:"page,omitempty"`
}

// MaxListed is how many differences of one check are listed.
const MaxListed = 200

// Findings are the result of one check.
type Findings struct {
	Compared    int          `json:"compared"` // records
	Differences []Difference `json:"differences"`
	More        int          `json:"more,omitempty"` // differences beyond MaxListed

	// Open counts the open matters: the records agree, but somebody has yet to confirm them. Matters lists the first.
	Open    int          `json:"open,omitempty"`
	Matters []Difference `json:"matters,omitempty"`
	// Watched are the dossiers that the next audit gives this check again, the most urgent first.
	Watched []digest.Digest `json:"-"`
}

// Add lists a difference, or counts it if the list is full.
func (f *Findings) Add(d Difference) {
	if len(f.Differences) == MaxListed {
		f.More++
		return
	}
	f.Differences = append(f.Differences, d)
}
