package officetest

import (
	"sync"
	"testing"
	"time"

	"motcua/crypto/machinekey"
	"motcua/crypto/testenv"
	"motcua/directory"
	"motcua/node/mail"
	"motcua/node/store/peer"
	"motcua/replication"
	"motcua/replication/replicationtest"
)

// The offices of the province.
const (
	Commune   directory.OfficeCode = "H32.22327" // in charge of the procedure
	District  directory.OfficeCode = "H32.568"   // its district
	Island    directory.OfficeCode = "H32.22736" // another commune, where the citizen hands in
	Successor directory.OfficeCode = "H32.22333" // takes over from others; only in tests of that

	Labour directory.OfficeCode = "H32.03" // departments; they have nodes only where a test enrols them
	Land   directory.OfficeCode = "H32.05"

	LastOpen directory.Date = "2026-11-30" // the last day of an office that closes
)

// Province is the offices, their clock, and all that the directory knows. Offices may call the directory and
// each other concurrently. Meanwhile, a test changes the clock, the lines and the accounts only in [Province.Locked],
// and leaves the public tables alone.
type Province struct {
	T       *testing.T
	Book    *replicationtest.Book
	Offices map[directory.OfficeCode]*Node
	Now     time.Time
	Version uint32 // newest version of the procedure

	Acknowledge  uint16 // hours, of the district's step
	DecidesTwice bool   // the route has a second step at the district
	Fees         []directory.Fee
	Procedures   []directory.Procedure // more of them
	MoreOffices  []directory.Office

	Annexes []directory.Annex
	Persons PersonTables

	Patient bool // a parcel that is not taken now is left with its sender

	Line func(q peer.Question) (time.Duration, error) // how long an answer takes, or why none comes; nil: no time

	LogsShown int           // times that a log was shown to the directory
	Behind    time.Duration // by which the clocks of the directory are

	Post *mail.Post // of every office; nil: applicants are told nothing

	Accounts     map[string]directory.Account
	Tracks       map[string]directory.Track
	Cut          map[directory.OfficeCode]bool
	LostMachines map[directory.OfficeCode]int // machines before the present one, enrolled today
	once         map[string]bool              // login and office of who ever had a role there
	OpenCounts   [][]directory.OpenCount      // as told, the last one last
	Months       map[directory.OfficeCode][][]directory.MonthFigures
	toldAt       map[directory.OfficeCode]time.Time              // the last of them
	Closed       map[directory.OfficeCode][]directory.OfficeCode // with their successors
	// Reopened are the offices whose closing was corrected, with the successors that they had.
	Reopened map[directory.OfficeCode][]directory.OfficeCode

	full *FullSetup // nil unless the province comes from NewFullProvince
	mu   sync.Mutex
}

// NewProvince opens Commune, District and Island on 25 November 2026. They are closed when the test ends.
func NewProvince(t *testing.T) *Province {
	p := emptyProvince(t)
	for _, c := range []directory.OfficeCode{Commune, District, Island} {
		p.Enrol(c)
	}
	return p
}

func emptyProvince(t *testing.T) *Province {
	book := replicationtest.NewBook()
	book.Add(serverName, "", serverKey().Public())
	return &Province{
		T: t, Book: book,
		Offices: map[directory.OfficeCode]*Node{}, Version: 1,
		Now:      time.Date(2026, 11, 25, 9, 0, 0, 0, directory.Zone),
		Accounts: map[string]directory.Account{}, Tracks: map[string]directory.Track{},
		Cut: map[directory.OfficeCode]bool{}, once: map[string]bool{},
		Months: map[directory.OfficeCode][][]directory.MonthFigures{}, toldAt: map[directory.OfficeCode]time.Time{},
	}
}

// Locked runs f while no office reads the clock or calls the directory. f must call no method of the province.
func (p *Province) Locked(f func()) {
	p.mu.Lock()
	defer p.mu.Unlock()
	f()
}

func (p *Province) now() time.Time {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.Now
}

// Enrol gives an office keys and a node.
func (p *Province) Enrol(c directory.OfficeCode) {
	id, err := machinekey.Generate()
	Must(p.T, err)
	n := &Node{Dir: p.T.TempDir(), Identity: id, Province: p}
	p.Book.Add(replication.Name(c), "", id.Public())
	p.Offices[c] = n
	n.Open(c)
	testenv.Cleanup(p.T, n.Close)
}

// CloseOffices has offices close in favour of others at the end of the month, and lets the day come.
func (p *Province) CloseOffices(heirs map[directory.OfficeCode]directory.OfficeCode) {
	if p.Offices[Successor] == nil {
		p.Enrol(Successor)
	}
	p.Closed = map[directory.OfficeCode][]directory.OfficeCode{}
	for old, heir := range heirs {
		p.Closed[old] = []directory.OfficeCode{heir}
	}
	p.Now = time.Date(2026, 12, 1, 9, 0, 0, 0, directory.Zone)
}
