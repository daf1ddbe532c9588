package ledger

import (
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/message"
	"motcua/replication"
)

// IsStranded tells whether a request can get no answer. An office that is merely offline will answer some day.
func (l *Ledger) IsStranded(t *store.Tx, child dossier.Child) (bool, error) {
	parcel, sent, err := LastSent(t, message.KindRequest, child.ID)
	switch {
	case err != nil:
		return false, err
	case sent && parcel.Outcome == replication.Refused:
		return true, nil
	case sent && parcel.Waits():
		return l.Routes.IsGone(string(parcel.To)), nil
	}
	holders := l.Routes.Holders(child.To, "")
	return !slices.ContainsFunc(holders, func(o directory.OfficeCode) bool { return !l.Routes.IsGone(string(o)) }), nil
}

// StopSending takes the parcel of [LastSent] off the outbox, if it waits there. The next start sweeps its files.
func StopSending(t *store.Tx, k message.Kind, key digest.Digest) error {
	id, _, err := t.Get(SentName(k, key))
	if err != nil || len(id) != digest.Size {
		return err
	}
	return t.Parcels().Supersede(digest.Digest(id), digest.Digest(id))
}
