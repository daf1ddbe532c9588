package server

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"net/http"
	"slices"
	"time"

	"motcua/crypto/cbor"
	"motcua/directory"
	"motcua/directory/edition"
	"motcua/node/base/sorting"
	"motcua/replication"
	"motcua/replication/gossip"
)

// useEdition tells everyone who depends on the edition that another was installed.
func (n *Server) useEdition() error {
	n.office.Reach.SetRecovery(n.replica.Recovered())
	if err := n.rotation.adopt(); err != nil {
		n.log.Error("new keys not taken into use; tried again with the next edition and at the next start", "err", err)
	}
	n.link.Recheck()
	n.gossip.SetMeta(n.meta())
	return n.courier.WakeAll(context.Background())
}

// seen is called by gossip for a peer that is there.
func (n *parts) seen(name replication.Name, m gossip.Meta) {
	n.office.Reach.HeardFrom(name)
	n.courier.Wake(name)
	n.relay.Seen(name)
	n.follower.Seen(name, m.Edition)
}

// adminWriteEdition gives the edition at hand, for a file.
func (tl *tools) adminWriteEdition(w http.ResponseWriter, _ *http.Request) {
	b := tl.replica.Bytes()
	if len(b) == 0 {
		http.Error(w, "write edition: this node has none yet; connect it to the directory", http.StatusNotFound)
		return
	}
	w.Header().Set("Content-Type", "application/octet-stream")
	w.Write(b)
}

// adminOffices lists today's offices and those that they took over, so that commands can take them by name.
func (tl *tools) adminOffices(w http.ResponseWriter, _ *http.Request) {
	all := map[directory.OfficeCode]directory.Office{}
	for _, o := range tl.replica.Offices(directory.DateOf(time.Now())) {
		all[o.Code] = o
		for _, former := range tl.replica.Formerly(o.Code) {
			all[former.Code] = former
		}
	}
	byCode := func(a, b directory.Office) int { return cmp.Compare(a.Code, b.Code) }
	answer(w, map[string]any{"offices": sorting.SortedFunc(slices.Collect(maps.Values(all)), byCode)}, nil)
}

// EditionReport says which edition a node goes by after it was given one, and whether that is the one it was given.
type EditionReport struct {
	Edition uint64 `json:"edition"`
	Newer   bool   `json:"newer"`
}

// adminInstallEdition takes an edition from a file, in any form that edition.Receive reads.
func (tl *tools) adminInstallEdition(w http.ResponseWriter, r *http.Request) {
	b, err := io.ReadAll(http.MaxBytesReader(w, r.Body, edition.MaxSigned))
	taken := false // the number cannot tell: the line may bring an edition at the same moment
	if err == nil {
		taken, err = tl.follower.Install(b)
	}
	if errors.Is(err, cbor.ErrMalformed) {
		err = fmt.Errorf("this is no edition, or one that was cut short: "+
			"write the file again, from a server or another office (%w)", err)
	}
	answer(w, EditionReport{tl.replica.Number(), taken}, err)
}
