package destruction

import (
	"errors"
	"fmt"
	"strconv"
	"strings"

	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/numbering"
)

// dayPrefix begins the numbers of today's lists, and names their series.
func (s *Service) dayPrefix() string { return "HTL-" + s.Today().Time().Format("060102") + "-" }

// nextNumber numbers a list within its day. On the day of a loss of data it leaves a gap, for a lost list may have
// been printed. So it does on the day of a doubt that nobody has answered.
func (s *Service) nextNumber() (number string, err error) {
	prefix, morning := s.dayPrefix(), s.Today().Time()
	err = s.Store.View(func(t *store.Tx) error {
		var last uint32
		loss, err := ledger.LastLoss(t)
		if err == nil && loss >= morning.UnixMilli() {
			last, err = numbering.GapAfterLoss(t, morning.Year(), morning.UnixMilli(), loss)
		}
		errLists := lists.Each(t, prefix, "", func(_ string, l List) (bool, error) {
			n, err := strconv.Atoi(strings.TrimPrefix(l.Number, prefix))
			last = max(last, uint32(n))
			return true, err
		})
		doubt, errDoubt := store.DoubtOf(t)
		if doubt.Day == s.Today() {
			last += doubt.Skip(prefix, morning.Year())
		}

		number = fmt.Sprintf("%s%02d", prefix, last+1)
		return errors.Join(err, errLists, errDoubt)
	})
	return number, err
}
