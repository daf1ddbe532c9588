package notify

import (
	"context"
	"errors"
	"fmt"

	"motcua/crypto/digest"
	"motcua/node/dossier"
	"motcua/node/mail"
	"motcua/node/store"
)

// maxAgents are told besides the applicant: the filer, and the colleague who took over.
const maxAgents = 2

// errNotYet puts a notice off: the mandates cannot be read, or a reply may be on its way.
var errNotYet = errors.New("it is not known yet whom to tell what")

func (nt *Notifier) underMandate(s dossier.State) bool {
	in := s.Submission.Handing()
	return nt.Mandates != nil && in != nil && in.Authority.Mandate
}

// forAgents returns the notices for the agents of a dossier. Who they are is decided when these are sent.
func (nt *Notifier) forAgents(chain, about digest.Digest, at int64, news mail.News) (out []store.Notice) {
	for _, c := range mail.Channels() {
		mayTake := nt.Carrier.Takes(c, news) || c == mail.SMS && nt.Carrier.TakesAll()
		for place := 1; mayTake && place <= maxAgents; place++ {
			n := nt.waiting(chain, digest.Of(fmt.Appendln(nil, about, place)), c, at, news)
			n.Place, n.About = place, about
			out = append(out, n)
		}
	}
	return out
}

// recipients lists who is told of a dossier, up to a place: its contact, then the agents whose mandates hold.
func (nt *Notifier) recipients(ctx context.Context, chain []dossier.Signed, s dossier.State, place int) (
	[]dossier.Applicant, error,
) {
	all := []dossier.Applicant{contactOf(s)}
	if nt.underMandate(s) && all[0] != s.Submission.Applicant { // the giver has no address
		all = nil
	}
	if nt.underMandate(s) && place >= len(all) {
		agents, known := nt.Mandates.Agents(ctx, chain, s)
		if !known {
			return nil, errNotYet
		}
		all = append(all, agents...)
	}

	for i, recorded := range all {
		who, err := nt.locate(ctx, func(t *store.Tx) party { return partyOf(t, s, recorded) })
		if err != nil {
			return nil, err
		}
		all[i] = who
	}
	return all, nil
}

// addressFor picks a notice's address. It is "" where there is none, or an earlier recipient gets the news there.
func (nt *Notifier) addressFor(n store.Notice, all []dossier.Applicant) string {
	c, news := mail.Channel(n.Channel), mail.News(n.News)
	if n.Place >= len(all) || n.Place > 0 && !nt.reaches(all[n.Place], c, news) {
		return ""
	}

	to := addressOf(all[n.Place], c)
	for _, earlier := range all[:n.Place] {
		if addressOf(earlier, c) == to && nt.reaches(earlier, c, news) {
			return ""
		}
	}
	return to
}
