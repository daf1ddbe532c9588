package publish

import (
	"cmp"
	"context"

	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/indicator/published"
	"motcua/node/store/peer"
	"motcua/replication"
)

// Check holds a claim against the months that this node has. It asks nobody.
func (s *Service) Check(c published.Claim) (published.Result, error) {
	return c.Check(published.Shelf{Book: s.book, Office: s.Directory.Office, First: s.First(), Last: s.Last()})
}

// keyQuestion proves its asker as tracking does.
type keyQuestion struct {
	Code     string `cbor:"1,keyasint"`
	LastFour string `cbor:"2,keyasint"`
}

// ClaimOf asks the office of a dossier for its key, for somebody who may track it. It fails as [query.Portal.Track]
// does, and with Conflict for a submission that nobody has accepted.
func (s *Service) ClaimOf(ctx context.Context, code, lastFour string) (published.Claim, error) {
	track, err := s.Portal.Track(ctx, code, lastFour)
	if err != nil {
		return published.Claim{}, err
	}
	accepted, err := dossier.ParseCode(track.Code)
	if err != nil {
		return published.Claim{}, directory.Errorf("count", directory.Conflict,
			"only a dossier that was accepted is counted")
	}
	q := keyQuestion{track.Code, lastFour}
	var ref string
	if track.Office.Code == s.Code {
		ref, err = s.refOf(q)
	} else {
		ref, err = peer.Call[string](ctx, s.Asker, string(track.Office.Code), keyTopic, q)
	}
	claim, noKey := published.FromRef(accepted, ref)
	if err = cmp.Or(err, noKey); err != nil {
		return claim, directory.Errorf("count", directory.NoLeader, "office %s gave no key: %v", track.Office.Code, err)
	}
	return claim, nil
}

func (s *Service) serveKey(_ context.Context, from string, q keyQuestion) (string, error) {
	// ServeTrack counts the wrong guesses.
	track := peer.Question{Code: q.Code, LastFour: q.LastFour}
	if _, err := s.Portal.ServeTrack(replication.Name(from), track); err != nil {
		return "", err
	}
	return s.refOf(q)
}

func (s *Service) refOf(q keyQuestion) (string, error) {
	row, err := s.Portal.ProvenRow(q.Code, q.LastFour, s.Ledger.AnswersFor)
	if err != nil {
		return "", err
	}

	_, root, err := s.Ledger.ChainHere(row.Chain)
	return published.RefOfRoot(root), err
}
