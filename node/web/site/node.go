package site

import (
	"context"
	"io"

	"motcua/directory"
	"motcua/node/account/session"
	"motcua/node/casework/attachment/textlayer"
	"motcua/node/catalogue/finder"
	"motcua/replication/job"
)

// Node is what the pages need of the node beside its office. Every field but Jobs and OCR must be set.
type Node struct {
	// The public tables of the directory, answered from memory.
	Edition    Edition
	Offices    OfficeTables
	Procedures ProcedureTables
	Finder     *finder.Finder

	Signer Signer
	Line   Line
	Sticks Sticks

	// Jobs runs the features' background work. Where it is nil, the caller runs that of the office's libraries.
	Jobs JobRunner
	// OCR finds what reads the words of scans. Where it is nil, no paper is read.
	OCR textlayer.Finder
}

// Edition is the published edition of the directory's tables, with what holds for the whole province.
type Edition interface {
	Number() uint64
	Genesis() directory.Genesis
	Calendar() (directory.Calendar, bool)
	// Cut is when the edition was made, Unix milliseconds.
	Cut() int64
	Annex(name string, on directory.Date) (directory.Annex, bool)
}

// OfficeTables are the tables of offices, their levels and their nodes.
type OfficeTables interface {
	Levels(directory.Date) []directory.Level
	// Formerly are the offices that one has taken over.
	Formerly(directory.OfficeCode) []directory.Office
	Offices(directory.Date) []directory.Office
	Office(directory.OfficeCode) (directory.Office, bool)
	// Node is the node of an office; false where the office has none and cannot be filed with from here.
	Node(directory.OfficeCode) (directory.Node, bool)
}

// ProcedureTables are the tables of the catalogue.
type ProcedureTables interface {
	Fields(directory.Date) []directory.Field
	Procedures(directory.Date) []directory.Procedure
	Current(code string, on directory.Date) (directory.Procedure, bool)
	// Last is a procedure that was withdrawn by a date, to be read; Withdrawal when and why one is to end.
	Last(code string, on directory.Date) (directory.Procedure, directory.Withdrawal, bool)
	Withdrawal(code string) (directory.Withdrawal, bool)
}

// Signer signs and verifies sessions.
type Signer interface {
	// Session verifies a session signed by any node of the province; Issue signs one here.
	Session(token string) (session.Session, error)
	Issue(directory.Account) (string, error)
	// Prove signs a session anew, in which a second factor was just shown.
	Prove(session.Session) (string, error)
}

// Line reports the state of the node's connection to the others.
type Line interface {
	// Line is false during a drill; Reach counts the peers that answer and those there are.
	Line() bool
	Reach() (up, known int)
	// DirectoryInReach tells whether one of them is a server of the directory.
	DirectoryInReach() bool
	// Revoked tells whether the province trusts this machine's key no longer.
	Revoked() bool
}

// Failover is what a [Line] may also report.
type Failover interface {
	// Paused tells whether the node stores no actions, and ReadOnly whether that is for good.
	Paused() bool
	ReadOnly() bool
	// StandbyDown tells whether the office has a standby that does not answer.
	StandbyDown() bool
}

// Sticks carry parcels between offices by hand.
type Sticks interface {
	// Bundle tells the name of a bundle of what waits for offices, all where none is named, and returns what writes it.
	Bundle(to []string) (name string, write func(io.Writer) error, err error)
	// TakeBundle takes one in, and tells how many parcels and receipts were new. What came whole before an error is kept.
	TakeBundle(ctx context.Context, r io.Reader) (taken int, err error)
}

// JobRunner runs background work.
type JobRunner interface {
	AddJobs(...job.Job)
}
