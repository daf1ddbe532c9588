package simulator_test

import (
	"slices"
	"time"

	"motcua/directory"
)

// notebook is the simulator's own record of what people were told. No upheaval touches it.
type notebook struct {
	persons  []*person
	dossiers []*toldDossier
	losses   []loss
	// successors keep the books of closed offices.
	successors map[directory.OfficeCode]directory.OfficeCode
	// handingOver are the offices whose records are on their way to a successor, or back.
	handingOver map[directory.OfficeCode]bool
}

// told is where and when somebody was told something.
type told struct {
	office directory.OfficeCode
	at     time.Time // the true time
	dice   uint32    // of its step
}

func (x told) origin() uint32 { return x.dice }

func (t *turn) toldAt(code directory.OfficeCode) told {
	return told{office: code, at: time.Now(), dice: t.dice}
}

// A person is a citizen with an account.
type person struct {
	directory.Account
	number       uint32
	dead, closed bool
}

func (p *person) origin() uint32 { return p.number }

// toldDossier is a dossier or a submission.
type toldDossier struct {
	told             // by the office or portal that took it
	applicant        *person
	procedure        string
	alias, code      string               // of the submission and of the dossier; either may be empty
	chain            string               // as in the desk's addresses
	keeper           directory.OfficeCode // has its root chain
	ended            time.Time
	doomed           bool // it may be destroyed
	forCertification bool
	caseNotes
}

func (d *toldDossier) page() string { return "/desk/dossiers/" + d.chain }

// A loss is a time whose work an office may have lost.
type loss struct {
	office   directory.OfficeCode
	from, to time.Time // by the simulator's clock, never by what a node says
	brief    bool      // the office was online, and has its latest backup
}

// transferMayBeLost tells whether any office may have lost what was sent to it at a time, or has arrived since.
func (n *notebook) transferMayBeLost(sent time.Time) bool {
	return slices.ContainsFunc(n.losses, func(l loss) bool {
		backedUp := l.brief && sent.Before(l.from)
		return !l.to.Before(sent) && !backedUp
	})
}

// isPastResending tells whether an office may have lost what it was sent, when its sender kept no copy any more.
func (n *notebook) isPastResending(x told) bool {
	const copiesAreKept = 90 * 24 * time.Hour
	return slices.ContainsFunc(n.losses, func(l loss) bool {
		return !x.at.Before(l.from) && l.to.Sub(x.at) > copiesAreKept
	})
}

// mayBeLost tells whether an old disk or a restore may have undone what was told.
func (n *notebook) mayBeLost(x told) bool {
	return slices.ContainsFunc(n.losses, func(l loss) bool {
		return l.office == x.office && !x.at.Before(l.from) && !x.at.After(l.to)
	})
}

// booksOf returns who keeps the books of an office, and whether they can be read there at present.
func (s *simulation) booksOf(code directory.OfficeCode) (keeper directory.OfficeCode, readable bool) {
	readable = !s.handingOver[code]
	for s.successors[code] != "" {
		code = s.successors[code]
		readable = readable && !s.handingOver[code]
	}
	return code, readable && s.isOn(code)
}

// somebody is a living person whose account is open.
func (t *turn) somebody() *person {
	return pick(t, t.persons, func(p *person) bool { return !p.dead && !p.closed })
}

// someCommune is an open one. Half of all steps happen at one commune, so that they meet.
func (t *turn) someCommune() directory.OfficeCode {
	code, _ := t.booksOf(oneOf(t, homeCommune, homeCommune, wardCommune, islandCommune))
	return code
}
