package paygate

import (
	"time"

	"motcua/node/mail"
)

// MayLookUp tells whether a question about a dossier came to the address with the lookup secret.
func (c *Client) MayLookUp(secret string) bool {
	want, err := mail.ReadSecret(c.LookupSecret)
	return err == nil && want != "" && equal(secret, want)
}

// Owes answers the platform's question what a dossier owes, and returns a JSON value. Find gives the order of a
// dossier's code, which has no items if nothing is owed.
func (c *Client) Owes(body []byte, now time.Time, find func(code string) (Order, error)) any {
	var o Order
	m, err := parse(body)
	if err == nil {
		o, err = find(m.text("MaHoSo"))
	}
	switch {
	case err != nil:
		return message{"error_code": -1, "message": []any{}}
	case o.Amount() == 0:
		return message{"error_code": 0, "message": []any{}}
	}
	info := c.receiptInfo(o)
	info["MaTraCuuTT"] = o.Code + stamp(now)
	return message{"error_code": 1, "message": info}
}
