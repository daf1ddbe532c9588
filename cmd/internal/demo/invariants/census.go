package invariants

import (
	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/store"
)

// Census is everything that stands in the province's stores at one moment. The checks read it and nothing else.
type Census struct {
	Said    Promises
	Servers []string // of the directory
	Asked   int      // how many are asked where a dossier is
	Offices map[directory.OfficeCode]*Holdings
	// Tracks are the answers to "where is it", by code and by who was asked.
	Tracks map[string]map[string]string
	// Tables are the directory servers' tables: digests of values by key.
	Tables map[string]map[string]digest.Digest
	// Editions are the bodies of the newest edition, by who has it.
	Editions map[string][]byte
	// Retired are the closed offices whose machines are off for good.
	Retired []directory.OfficeCode
}

// Holdings are what one office holds.
type Holdings struct {
	Rows     []store.Row
	Chains   map[digest.Digest][]dossier.Signed
	Forks    int
	Waiting  int // parcels without a receipt
	Troubles int // parcels refused by their recipient
	Sent     []SentParcel
	Key      dossier.KeyOf // by this office's own replica

	offices func(directory.OfficeCode) (directory.Office, bool) // likewise
}

// SentParcel is a parcel that must have been sent, and what both ends know of it.
type SentParcel struct {
	What    string
	Found   bool
	Settled bool // the sender has a receipt
	Taken   bool // the recipient has kept it
}

// Promises is every "yes" that a person was given. It is kept on paper: no power cut touches it.
type Promises struct {
	Handed   []Handed
	Accepted map[string]string // submission code → dossier code
	Appended []Appended
	Acts     []Act
}

// Handed is a submission that somebody has a code for.
type Handed struct {
	Alias   string
	Digits  string // last four of the applicant's telephone number
	Citizen directory.AccountID
	Portal  directory.OfficeCode
	Office  directory.OfficeCode
}

// Appended is an act that an officer was told is done: the chain at their office ended with this event then.
type Appended struct {
	Office directory.OfficeCode
	Chain  digest.Digest
	Head   store.Head
}

// Act is one that a page has confirmed. A page does not tell the head of the chain.
type Act struct {
	Office directory.OfficeCode
	Chain  digest.Digest
	Kind   action.Kind
}

// Codes are all codes that people hold, with the digits to look them up.
func (l *Promises) Codes() map[string]string {
	out := map[string]string{}
	for _, h := range l.Handed {
		out[h.Alias] = h.Digits
		if code := l.Accepted[h.Alias]; code != "" {
			out[code] = h.Digits
		}
	}
	return out
}

// StateOf folds the longest chain of an id, wherever it is held.
func (c *Census) StateOf(id digest.Digest) (s dossier.State) {
	for _, h := range c.Offices {
		if uint64(len(h.Chains[id])) <= s.Length {
			continue
		}
		if got, err := dossier.Replay(h.Chains[id]); err == nil {
			s = got
		}
	}
	return s
}

// chainIDs are the ids of all chains, wherever they are held.
func (c *Census) chainIDs() map[digest.Digest]bool {
	out := map[digest.Digest]bool{}
	for _, h := range c.Offices {
		for id := range h.Chains {
			out[id] = true
		}
	}
	return out
}
