package dualcontrol

import (
	"context"
	"fmt"
	"slices"
	"time"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/mail"
	"motcua/node/store/env"
)

const relayTime = 5 * time.Minute

// relay sends the directory's notices of what other offices have done. One that reaches nobody stays there, and
// comes to the next office.
func (s *Service) relay(ctx context.Context) error {
	servers := s.Proofs.Accounts.Servers.Declarations
	if servers == nil || s.Notifier.Carrier == nil {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, relayTime)
	defer cancel()

	all, err := servers.Notices(ctx)
	if env.OutOfReach(err) {
		return nil
	}
	for _, n := range all {
		sent := false
		for _, to := range addContacts(nil, n.To...) {
			if s.send(ctx, n.ID, s.wordsOf(n), to) == nil {
				sent = true
			}
		}
		if !sent {
			continue
		}
		// A crash here has the notice sent once more.
		if err := servers.NoticeSent(ctx, n.ID); err != nil {
			return fmt.Errorf("report a sent notice: %w", err)
		}
	}
	return err
}

// isRelayed tells whether the directory has the account's contacts told of such an action.
func (k Kind) isRelayed() bool {
	return slices.Contains([]Kind{ProveAccount, OpenAccount, ResetPassword, GiveMandate, CloseAccount, ReadData}, k)
}

func (s *Service) wordsOf(n directory.OwnerNotice) mail.Wording {
	const l = i18n.VI
	office := s.Ref(string(n.Office), s.Today()).Name.VI
	if n.Code != "" {
		return mail.Worded(l, "behalf.told_subject", "undo.told", office, n.Code)
	}

	kinds := map[directory.Ground]Kind{
		directory.ForIdentity: ProveAccount, directory.ForRecovery: ResetPassword, directory.ForMandate: GiveMandate,
		directory.ForClosing: CloseAccount, directory.ForData: ReadData, directory.ForPapers: ReusePapers,
		directory.ForEnding: endMandate,
	}
	return toldWords(kinds[n.Ground], office)
}
