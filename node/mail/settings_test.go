package mail_test

import (
	"slices"
	"testing"

	"motcua/node/mail"
)

// An admin builds the list of --sms-news from these words. One that is missing would switch its SMS off unseen.
func TestTheWordsOfferAllNewsThatSettingsTake(t *testing.T) {
	words := mail.Words()

	for i := range 256 {
		n := mail.News(i)
		taken := mail.ParseNews(n.String()) != mail.None
		if offered := slices.Contains(words, n.String()); offered != taken {
			t.Errorf("news %d %q: offered %v, taken %v", i, n, offered, taken)
		}
	}
}
