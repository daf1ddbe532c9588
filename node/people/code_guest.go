package people

import (
	"context"
	"strings"

	"motcua/directory"
	"motcua/node/text"
)

const toOpen = "code.to_open"

// AskToOpen sends a code to somebody who has filed without an account: to the telephone, or else to the mailbox.
func (cd *Codes) AskToOpen(
	ctx context.Context, l text.Lang, guest directory.Account, submission string,
) (ticket string, _ error) {
	if cd.limiter.Write(toOpen+guest.Phone) > 0 {
		return "", ErrManyCodes
	}
	guest.Identity, guest.Login = "", submission // the message must not tell the end of the number
	for _, w := range []directory.Way{directory.ByPhone, directory.ByEmail} {
		if !Reaches(guest, w) {
			continue
		}
		if ticket, err := cd.send(ctx, l, &sending{purpose: toOpen, way: w}, guest); err == nil {
			return ticket, nil
		}
	}
	return "", ErrNotSent
}

// Open takes the code of AskToOpen, with at least the last four characters of the guest's identity number. The owner
// of a mistyped telephone number does not know these.
func (cd *Codes) Open(guest directory.Account, ticket, code, last string) error {
	last = strings.ToUpper(strings.Join(strings.Fields(last), ""))
	if len(last) < 4 || !strings.HasSuffix(guest.Identity, last) {
		code = "" // it counts as a try
	}
	return cd.use(ticket, toOpen, code, func(directory.Account, directory.Way, string) error { return nil })
}
