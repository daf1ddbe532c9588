package account

import (
	"context"

	"motcua/directory"
	"motcua/node/base/i18n"
)

const toPhone = "code.to_phone"

// AskOfPhone sends a code to a telephone number that somebody has just given, and that is no account's.
func (cd *Codes) AskOfPhone(ctx context.Context, l i18n.Lang, phone string) (ticket string, _ error) {
	whose := directory.Account{Login: phone, Phone: phone} // the message names the end of the number
	if !Reaches(whose, directory.ByPhone) {
		return "", ErrNotSent
	}
	if cd.limiter.Write(toConfirm+phone) > 0 {
		return "", ErrManyCodes
	}
	return cd.send(ctx, l, &sending{purpose: toPhone, way: directory.ByPhone}, whose)
}

// ConfirmPhone takes the code of [Codes.AskOfPhone], for the number to which it was sent.
func (cd *Codes) ConfirmPhone(ticket, phone, code string) error {
	return cd.use(ticket, toPhone, code, func(_ directory.Account, _ directory.Way, to string) error {
		if to != phone {
			return ErrOldCode
		}
		return nil
	})
}
