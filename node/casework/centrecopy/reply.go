package centrecopy

import (
	"context"
	"time"

	"motcua/crypto/digest"
	"motcua/node/dossier"
	"motcua/node/dossier/label"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/message"
	"motcua/node/store/peer"
	"motcua/replication"
)

// replyGrace is for how long after the last day an office that cannot ask the centre reckons with a reply there.
const replyGrace = 7 * day

// CheckUnanswered forbids stopping a dossier for want of a reply while one waits at the centre, or may wait there.
func (s *Service) CheckUnanswered(ctx context.Context, root dossier.State) error {
	centre, joined := s.OtherCentre()
	ofNationalPortal := root.Submission.Applicant.Account == "" && root.Submission.Intake == nil
	if !joined || ofNationalPortal {
		return nil
	}

	waits, err := peer.Call[bool](ctx, s.Asker, string(centre), topicReply, root.Chain)
	unknown := err != nil && env.OutOfReach(err)
	key := "stop.reply_waits"
	if unknown && s.Now().Sub(time.Unix(root.Pause.Until, 0)) < replyGrace {
		key = "stop.reply_unknown"
	} else if !waits {
		return nil
	}
	return label.Refusal(dossier.RuleInTime, key)
}

// serveReply tells whether a reply about a dossier is on its way from here.
func (s *Service) serveReply(_ context.Context, office string, chain digest.Digest) (waits bool, err error) {
	s.WakeCourier(replication.Name(office))
	err = s.Store.View(func(t *store.Tx) error {
		replies, err := ledger.RepliesOf(t, chain)
		for _, r := range replies {
			parcel, sent, err := ledger.LastSent(t, message.KindReply, r.ID())
			if err != nil {
				return err
			}
			waits = waits || sent && parcel.Waits()
		}
		return err
	})
	return waits, err
}
