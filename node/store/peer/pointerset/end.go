package pointerset

import (
	"fmt"
	"time"

	"motcua/crypto/signed"
	"motcua/directory"
	"motcua/node/store"
	"motcua/node/store/env"
)

// End withdraws a pointer. It silences a warning, so it is signed.
type End struct {
	Of    string        `cbor:"1,keyasint"` // the name of a pointer
	Proof signed.Record `cbor:"2,keyasint"`
}

// endLabel is signed, so it keeps the name of the first kind of pointer.
const endLabel = "motcua plot end v1"

// statement is what the proof of an end signs.
func (h Head) statement() []byte { return fmt.Appendf(nil, "%s\n%d\n%s", h.Office, h.At, h.End.Of) }

// NewEnd returns the head of the pointer by which this office ends another.
func NewEnd(here *env.Env, name string) (h Head, err error) {
	h = Head{Office: here.Code, At: here.Now().UnixMilli(), End: &End{Of: name}}
	h.End.Proof, err = signed.SignOne(here.Key(), endLabel, h.statement())
	return h, err
}

// Ending says which office has ended a pointer, and when. It is zero for one that stands.
type Ending struct {
	Office directory.OfficeCode
	At     int64 // Unix milliseconds
}

// EndOf returns the first end of a pointer that counts. That is judged at each reading, so all offices agree, in
// whichever order they hear of an end and of an undone merger.
func (x *Exchange) EndOf(t *store.Tx, name string, of Head) (first Ending, err error) {
	err = x.Index.ended().Each(t, name, "", func(_ string, at int64) (bool, error) {
		office, err := x.endedBy(t, of, name, at)
		if office != "" && (first.At == 0 || at < first.At) {
			first = Ending{office, at}
		}
		return true, err
	})
	return first, err
}

// endedBy is the office that has ended a pointer at a time and had the power to, "" for none.
func (x *Exchange) endedBy(t *store.Tx, of Head, name string, at int64) (by directory.OfficeCode, err error) {
	day := time.UnixMilli(at).In(directory.Zone).Format("20060102")
	for _, office := range x.Routes.Holders(string(of.Office), "") {
		if !x.Routes.ActedFor(office, of.Office, time.UnixMilli(max(at, of.At))) { // no end precedes its pointer
			continue
		}
		err = x.Index.each(t, span{office, day}.prefix(), "", func(_ string, p Pointer) (bool, error) {
			if h := p.head(); h.At == at && h.End != nil && h.End.Of == name {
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
