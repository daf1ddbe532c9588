package disposal

import (
	"errors"
	"fmt"
	"strconv"
	"strings"

	"motcua/node/internal/casework/serial"
	"motcua/node/ledger"
	"motcua/node/store"
)

// nextNumber numbers a list within its day. On the day of a loss of data it leaves a gap, for a lost list may have
// been printed.
func (s *Service) nextNumber() (number string, err error) {
	prefix := "HTL-" + strings.ReplaceAll(string(s.Today()), "-", "")[2:] + "-"
	morning := s.Today().Time().UnixMilli()
	err = s.Store.View(func(t *store.Tx) error {
		last := 0
		loss, err := ledger.LastLoss(t)
		if err == nil && loss >= morning {
			var gap uint32
			gap, err = serial.Gap(t, morning, loss)
			last = int(gap)
		}
		errLists := lists.Each(t, prefix, "", func(_ string, l List) (bool, error) {
			n, err := strconv.Atoi(strings.TrimPrefix(l.Number, prefix))
			last = max(last, n)
			return true, err
		})
		number = fmt.Sprintf("%s%02d", prefix, last+1)
		return errors.Join(err, errLists)
	})
	return number, err
}
