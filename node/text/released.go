package text

import "time"

// TooMany is what to say to somebody who has tried too often. Wait is 0 if it is not known.
//
// Deprecated: use the key "fault.too_many".
func (l Lang) TooMany(wait time.Duration) string {
	if wait <= 0 {
		return l.T("fault.too_many")
	}
	return l.T("fault.too_many_wait", l.Wait(wait))
}
