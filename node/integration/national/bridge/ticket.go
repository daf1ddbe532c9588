package bridge

import (
	"context"
	"crypto/hmac"
	"crypto/rand"
	"crypto/sha256"
	"fmt"
	"strconv"
	"strings"
	"time"

	"motcua/node/store"
	"motcua/node/store/lifecycle"
)

// ticketKey makes tickets. A ticket is the last part of an address: it opens one file of one dossier until a moment.
type ticketKey struct {
	Secret string `cbor:"1,keyasint"`
	Made   int64  `cbor:"2,keyasint"` // Unix milliseconds
}

const ticketKeys store.Book[ticketKey] = "bridge/key"

// ticketKey returns the key, and makes it at its first use.
func (b *Bridge) ticketKey(ctx context.Context) (ticketKey, error) {
	k, err := lifecycle.Get(b.Store, ticketKeys, "")
	if err != nil || k.Secret != "" {
		return k, err
	}
	err = b.Store.Update(ctx, func(t *store.Tx) (err error) {
		if k, _, err = ticketKeys.Get(t, ""); err != nil || k.Secret != "" {
			return err
		}
		k = ticketKey{rand.Text(), b.Now().UnixMilli()}
		return ticketKeys.Put(t, "", k)
	})
	return k, err
}

// ticket is for the file with a token, until a moment in Unix seconds.
func (k ticketKey) ticket(code, token string, ends int64) string {
	mac := hmac.New(sha256.New, []byte(k.Secret))
	fmt.Fprintf(mac, "%s\n%s\n%d", code, token, ends)
	return fmt.Sprintf("%d-%x", ends, mac.Sum(nil))
}

// opens returns the token of the file of a record that a ticket is for, "" if it is for none or has ended.
func (k ticketKey) opens(r record, ticket string, now time.Time) string {
	moment, _, _ := strings.Cut(ticket, "-")
	ends, _ := strconv.ParseInt(moment, 10, 64) // 0 has ended
	holds := func(token string) bool {
		return now.Unix() < ends && sameToken(k.ticket(r.Dossier.Code, token, ends), ticket)
	}
	for _, x := range r.Dossier.Results {
		if holds(x.URL) {
			return x.URL
		}
	}
	for _, x := range r.Dossier.Papers {
		if holds(x.URL) {
			return x.URL
		}
	}
	return ""
}
