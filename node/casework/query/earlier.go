package query

import (
	"context"

	"motcua/directory"
	"motcua/node/dossier"
)

// trackAnyCode tracks by a code of this system, or else by one that the system before gave. The two may look alike.
func (pt *Portal) trackAnyCode(ctx context.Context, typed, lastFour string) (Track, error) {
	alias, mayBeEarlier := dossier.EarlierAlias(typed)
	normal, ok := dossier.NormalCode(typed)
	if _, notHere := pt.ProvenRow(alias, lastFour, pt.Ledger.AnswersFor); ok && notHere != nil {
		v, err := pt.track(ctx, normal, lastFour)
		if !mayBeEarlier || directory.CodeOf(err) != directory.Denied {
			return v, err
		}
		if v, err = pt.track(ctx, alias, lastFour); err != nil {
			return Track{}, errNotProven() // the wrong digits count, also with the line cut
		}
		return v, nil
	}
	return pt.track(ctx, alias, lastFour)
}
