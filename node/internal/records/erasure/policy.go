package erasure

import (
	"errors"
	"slices"
	"strings"

	"motcua/node/internal/records/mention"
	"motcua/node/store"
)

// A row of a book, a setting or a printed sheet goes with a dossier if its name has the dossier's code, or the id of
// one of its chains or events. These lists are the exceptions. Each entry is how the places of some rows begin.
var (
	// kept have a retention of their own, or hold no personal data and must outlive the dossier.
	kept = []string{
		"erasure/", "retention/", "records/", "archive/", "published/", "reports/", "quota/",
		"certify/", "outgoing/", "complaint/", "credit/", "plots/", "plot-index/", "payment\x00", "proposal/numbers",
	}
	// notKept are the exceptions to kept.
	notKept = []string{"certify/ecopies", "certify/prepared"}
	// byValue are about one dossier each, which only their values name.
	byValue = []string{
		"bridge/records", "bridge/queue", "bridge/inbound", "bridge/mended", "bridge/strays", "bridge/settled",
		"bridge/passed", "bridge/pushes", "ledger/draft-codes", "filing/visits", "lost/", "checkout/",
	}
	// byFile have the key of one sealed file each.
	byFile = []string{"program-file/"}
	// inPassing are kept also of dossiers that have no row here. Nothing here can show who answers for those, so a
	// certificate reaches no other rows.
	inPassing = []string{"messaging/", "delivery/", "bridge/", "watch/cases", "replies/", "pdf/fetched/", "filing/visits"}
)

// names are what stands for the dossiers of a batch.
type names struct {
	held    mention.Set // of those that are buried here
	passing mention.Set // of those that have no row here
	files   mention.Set
}

// goes is the policy, as [store.Erasure] asks it.
func (n *names) goes(place string, value func() []byte) bool {
	in := func(list []string) bool {
		return slices.ContainsFunc(list, func(prefix string) bool { return strings.HasPrefix(place, prefix) })
	}
	named := func(b []byte) bool { return n.held.In(b) || in(inPassing) && n.passing.In(b) }
	switch {
	case in(kept) && !in(notKept):
		return false
	case in(byFile):
		return n.files.In(value())
	}
	return named([]byte(place)) || in(byValue) && named(value())
}

// addFree adds the codes that no dossier here bears any more. Two may share one.
func addFree(t *store.Tx, to *mention.Set, codes ...string) {
	for _, code := range codes {
		if _, err := t.Rows().ByCode(code); errors.Is(err, store.ErrNotFound) {
			to.AddCode(code)
		}
	}
}
