package plots

import (
	"time"

	"motcua/directory"
	"motcua/node/store"
)

// ending says which office has ended an act, and when. It is zero for an act that stands.
type ending struct {
	office directory.OfficeCode
	at     int64 // Unix milliseconds
}

// endedAct reads the pointer of an act, and its first end that counts. That is judged at each reading, so all offices
// agree, in whichever order they hear of an end and of an undone merger.
func (r *Register) endedAct(t *store.Tx, name string) (p pointer, first ending, err error) {
	if p, err = actAt(t, name); err != nil {
		return p, first, err
	}
	err = ended.Each(t, name, "", func(_ string, at int64) (bool, error) {
		office, err := r.endedBy(t, p, name, at)
		if office != "" && (first.at == 0 || at < first.at) {
			first = ending{office, at}
		}
		return true, err
	})
	return p, first, err
}

// endedBy is the office that has ended an act at a time and had the power to, "" for none.
func (r *Register) endedBy(t *store.Tx, act pointer, name string, at int64) (by directory.OfficeCode, err error) {
	day := time.UnixMilli(at).In(directory.Zone).Format("20060102")
	for _, office := range r.Routes.Holders(string(act.Office), "") {
		if !r.Routes.ActedFor(office, act.Office, time.UnixMilli(max(at, act.At))) { // no end precedes its act
			continue
		}
		err = pointers.Each(t, span{office, day}.prefix(), "", func(_ string, p pointer) (bool, error) {
			if p.At == at && p.End != nil && p.End.Of == name {
				by = office
			}
			return by == "", nil
		})
		if err != nil || by != "" {
			break
		}
	}
	return by, err
}
