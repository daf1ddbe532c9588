package server

import (
	"bytes"
	"crypto/sha256"
	"net/http"

	"motcua/directory"
	"motcua/node/base/sorting"
	"motcua/replication"
	"motcua/replication/relay"
	"motcua/replication/transport"
)

// relayFolder is where an office keeps parcels for the offices below it.
const relayFolder = "relay"

// officeQuota is what an office keeps for others at most: its machine is small.
var officeQuota = relay.Quota{
	SenderParcels: 500, RecipientParcels: 1000, Parcels: 4000,
	SenderBytes: 1 << 30, RecipientBytes: 2 << 30, Bytes: 8 << 30, Reserve: 4 << 30,
}

// openRelay makes this node a relay for the offices below it.
func (n *folder) openRelay(l *transport.Transport) (*relay.Relay, error) {
	return relay.Open(relay.Config{
		Dir: n.path(relayFolder), Self: n.self(), Identity: n.ring.Now(), Ring: n.ring, Link: l, Resolver: n.replica,
		Serves: n.keepsFor, Quota: officeQuota, Now: n.cfg.Now, Log: n.log,
	})
}

// relaysFor returns who may keep parcels for an office: the servers of the directory, each office beginning with
// another of them, so that they share the work; then the office above it.
func (n *folder) relaysFor(to replication.Name) []replication.Name {
	names := n.servers()
	sorting.SortFunc(names, func(a, b replication.Name) int {
		x, y := sha256.Sum256([]byte(to+"\x00"+a)), sha256.Sum256([]byte(to+"\x00"+b))
		return bytes.Compare(x[:], y[:])
	})
	above := replication.Name(n.above(directory.OfficeCode(to)))
	if p, err := n.replica.Resolve(above); err == nil && p.Revoked.IsZero() && above != n.self() {
		names = append(names, above)
	}
	return names
}

// above is the office above another today, "" for none.
func (n *folder) above(office directory.OfficeCode) directory.OfficeCode {
	o, _ := n.replica.Office(office)
	return o.ParentOn(n.today())
}

// keepsFor tells whether parcels from one office to another are kept here: those to an office below this one.
func (n *folder) keepsFor(_, to replication.Name) bool {
	return n.above(directory.OfficeCode(to)) == n.enrolment.Office
}

func (tl *tools) adminRelay(w http.ResponseWriter, _ *http.Request) { answer(w, tl.relay.List(), nil) }

// adminRelayDrop takes {"parcel": "first digits of its id", "reason": "why"}.
func (tl *tools) adminRelayDrop(w http.ResponseWriter, r *http.Request) {
	var q struct{ Parcel, Reason string }
	if !readRequest(w, r, "drop parcel", 4096, &q) {
		return
	}
	i, err := tl.relay.Drop(q.Parcel, q.Reason)
	answer(w, i, err)
}
