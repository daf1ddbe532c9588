package account

import (
	"context"

	"motcua/directory"
	"motcua/node/base/i18n"
)

const toAllow = "code.to_allow"

// AskToAllow sends a code by the first way that works. With it, an account's owner lets an officer do what the
// message names.
func (cd *Codes) AskToAllow(
	ctx context.Context, l i18n.Lang, a directory.Account, ways []directory.Way, action string,
) (ticket string, err error) {
	if cd.limiter.Write(toAllow+string(a.ID)) > 0 {
		return "", ErrManyCodes
	}
	err = ErrNotSent
	for _, w := range ways {
		if ticket, err = cd.send(ctx, l, &sending{purpose: toAllow, way: w, about: action}, a); err == nil {
			break
		}
	}
	return ticket, err
}

// Allow takes the code of [Codes.AskToAllow].
func (cd *Codes) Allow(ticket, code string) error {
	return cd.use(ticket, toAllow, code, func(directory.Account, directory.Way, string) error { return nil })
}
