package peer

import (
	"time"

	"motcua/directory"
	"motcua/replication"
	"motcua/replication/ratelimit"
)

// MaxAskedFor bounds for how many people one office's node asks in an hour: enough for a busy portal, and far from a
// whole province.
const MaxAskedFor = 300

const askWindow = time.Hour

var (
	askedPeople = &ratelimit.Quota{Most: MaxAskedFor, Per: askWindow}
	askedPerson = &ratelimit.Quota{Most: 1, Per: askWindow} // each counts once
)

// Admit counts that an office asks for a person, and tells whether it is within its share.
func (k *Asker) Admit(from replication.Name, id directory.AccountID) bool {
	now, person := k.Now(), askedPerson.Of(string(from)+"\n"+string(id))
	return k.askers.Allow(now, askedPeople.Of(string(from)), person) || k.askers.Used(now, person) > 0
}
