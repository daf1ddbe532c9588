package state

import (
	"errors"

	"motcua/directory"
	"motcua/directory/verdict"
)

// transition is one entry being applied.
type transition struct {
	Store
	index uint64
	at    int64 // Unix milliseconds, see Time
	// level is the row meta/level before the entry. It is good for comparing with levels from 6 on: a lower one may
	// stand in the genesis alone, which is too large to read for each entry.
	level uint32
	// strict tells that the province demanded vouchers before the entry.
	strict bool
	// operator is in whose name province IT makes this change; zero on a server itself.
	operator directory.Actor
	// approved tells that a second operator has approved this change.
	approved bool
}

// begin starts the transition of an entry that was proposed at a time. Last is the time of the tables before it.
func begin(s Store, index uint64, at int64) (t *transition, last int64, err error) {
	last, errTime := Time(s)
	level, _, errLevel := get[uint32](s, "meta/level")
	strict, errStrict := Strict(s)
	t = &transition{Store: s, index: index, at: max(at, last), level: level, strict: strict}
	return t, last, errors.Join(errTime, errLevel, errStrict)
}

// touch notes that a public table has changed, so that an edition is due.
func (t *transition) touch() error { return put(t, "meta/public", t.index) }

// genesis returns the genesis, or the failure of a province that has none.
func (t *transition) genesis() (directory.Genesis, error) {
	g, ok, err := Genesis(t)
	if err == nil && !ok {
		err = verdict.NotFounded.Refuse()
	}
	return g, err
}

// today is the civil date of the change.
func (t *transition) today() directory.Date { return today(t.at) }

func (t *transition) seconds() int64 { return t.at / 1000 }

// Each of these types changes one group of rows during a transition. Any of them may read any row. The package comment
// lists all keys.
type (
	// answerTable remembers the answer to each request: request/, answer/, recent/.
	answerTable struct{ *transition }
	// accountTable keeps accounts and their indexes: account/, login/, identity/, contact/, history/.
	accountTable struct{ *transition }
	// accessTable keeps how people prove who they are: passwords, factors, identities, reset/, recoveries/.
	accessTable struct{ *transition }
	// nodeTable keeps the offices' nodes and the tokens that enrol them: node/, revoked/, token/.
	nodeTable struct{ *transition }
	// memberTable keeps the directory's own servers: member/, departed/, succession/, meta/level.
	memberTable struct{ *transition }
	// editionTable cuts editions and collects their signatures: edition/, delta/, bulk/.
	editionTable struct{ *transition }
	// publicTable keeps what the province publishes: office/, procedure/, calendar, annex/, publication/.
	publicTable struct{ *transition }
	// reportTable keeps what offices report: track/, alias/, mine/, open/, sought/, figures/.
	reportTable struct{ *transition }
	// stewardTable keeps what stewards propose and do: proposal/, machine/, operation/.
	stewardTable struct{ *transition }
	// mandateTable keeps who may act for whom: mandate/, pointer/.
	mandateTable struct{ *transition }
)

func (t *transition) answers() answerTable   { return answerTable{t} }
func (t *transition) accounts() accountTable { return accountTable{t} }
func (t *transition) access() accessTable    { return accessTable{t} }
func (t *transition) nodes() nodeTable       { return nodeTable{t} }
func (t *transition) members() memberTable   { return memberTable{t} }
func (t *transition) editions() editionTable { return editionTable{t} }
func (t *transition) public() publicTable    { return publicTable{t} }
func (t *transition) reports() reportTable   { return reportTable{t} }
func (t *transition) stewards() stewardTable { return stewardTable{t} }
func (t *transition) mandates() mandateTable { return mandateTable{t} }
