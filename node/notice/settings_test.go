package notice_test

import (
	"slices"
	"testing"

	"motcua/node/notice"
)

// An admin builds the list of --sms-news from these words. One that is missing would switch its SMS off unseen.
func TestTheWordsOfferAllNewsThatSettingsTake(t *testing.T) {
	words := notice.Words()

	for i := range 256 {
		n := notice.News(i)
		taken := notice.ParseNews(n.String()) != notice.None
		if offered := slices.Contains(words, n.String()); offered != taken {
			t.Errorf("news %d %q: offered %v, taken %v", i, n, offered, taken)
		}
	}
}
