package ledger

import (
	"time"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/node/store"
)

// SentReply is what an applicant has sent from this portal about a dossier of another office.
type SentReply struct {
	At       time.Time
	Ask      digest.Digest
	Withdraw bool
	Settled  bool // the other office has answered
	Refused  bool // and did not take it
}

// maxReplies bounds the replies that a portal keeps about one dossier.
const maxReplies = 20

// KeepReply keeps a reply as long as its portal may have to send it anew: the last ones of a dossier, as many as there
// is room for.
func KeepReply(t *store.Tx, chain digest.Digest, r signed.Record) error {
	all, err := RepliesOf(t, chain)
	all = append(all, r)
	for err == nil {
		var b []byte
		if b, err = cbor.Marshal(all); err == nil &&
			(len(all) == 1 || len(all) <= maxReplies && len(b) <= store.MaxSetting) {
			return t.Set(repliesName(chain), b)
		}
		all = all[1:]
	}
	return err
}

func repliesName(chain digest.Digest) string { return repliesPrefix + chain.String() }

// RepliesOf are the replies about a dossier that this portal has sent to another office.
func RepliesOf(t *store.Tx, chain digest.Digest) (out []signed.Record, err error) {
	b, ok, err := t.Get(repliesName(chain))
	if err == nil && ok {
		err = cbor.Unmarshal(b, &out)
	}
	return out, err
}
