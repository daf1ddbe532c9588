package server

import (
	"errors"
	"fmt"
	"net/http"
	"time"

	"motcua/directory"
	"motcua/replication/transfer"
)

// sendSettings shows and keeps what an admin sets for sending: the limits of the line, and the ways to applicants.
type sendSettings struct{ *parts }

// Unsent is a parcel that has not been acknowledged. Times are Unix seconds, 0 for never or not planned.
type Unsent struct {
	Parcel   string `json:"parcel"`
	To       string `json:"to"`
	Kind     string `json:"kind"`
	Since    int64  `json:"since"`
	Attempts int    `json:"attempts"` // that failed
	Tried    int64  `json:"tried"`
	Reason   string `json:"reason,omitempty"` // of the last failure: a replication.Reason
	Carrier  string `json:"carrier"`
	Sending  bool   `json:"sending"`
	Done     int64  `json:"done"` // bytes that the recipient is known to have
	Bytes    int64  `json:"bytes"`
	Next     int64  `json:"next"`    // when it is tried again
	Closed   bool   `json:"closed"`  // it waits for the hours of large parcels
	Raised   bool   `json:"raised"`  // late to be acknowledged
	Overdue  bool   `json:"overdue"` // past its lifetime: a person decides
}

// Refused is a parcel that its recipient will never take.
type Refused struct {
	Parcel  string `json:"parcel"`
	To      string `json:"to"`
	Kind    string `json:"kind"`
	Refusal string `json:"refusal"`
	Note    string `json:"note,omitempty"`
	At      int64  `json:"at"`
}

// unsettled tells of what waits and what was refused, without what is in it.
func (st *sendSettings) unsettled() (unsent []Unsent, refused []Refused, err error) {
	sending, troubles, err := st.office.Sendings.Unsettled()
	unsent, refused = []Unsent{}, []Refused{}
	for _, s := range sending {
		unsent = append(unsent, Unsent{
			Parcel: s.Parcel.Short(), To: string(s.To.Code), Kind: s.Kind, Since: s.Since.Unix(), Attempts: s.Attempts,
			Tried: unix(s.Tried), Reason: string(s.Reason),
			Carrier: string(s.Carrier), Sending: s.Sending, Done: s.Done, Bytes: s.Bytes, Next: unix(s.Next),
			Closed: s.Closed, Raised: s.Raised, Overdue: s.Overdue,
		})
	}
	for _, t := range troubles {
		refused = append(refused, Refused{
			Parcel: t.Parcel.Short(), To: string(t.To.Code), Kind: t.Kind, Refusal: t.Refusal, Note: t.Note, At: t.At.Unix(),
		})
	}
	return unsent, refused, err
}

func unix(t time.Time) int64 {
	if t.IsZero() {
		return 0
	}
	return t.Unix()
}

// adminRetry has what waits for an office tried now, or everything: {"to": "H32.22327"}.
func (st *sendSettings) adminRetry(w http.ResponseWriter, r *http.Request) {
	var in struct{ To directory.OfficeCode }
	if !readRequest(w, r, "retry", 1024, &in) {
		return
	}
	if in.To != "" {
		if err := st.knows(in.To); err != nil {
			answer(w, nil, fmt.Errorf("retry: %w", err))
			return
		}
	}
	answer(w, map[string]bool{"woken": true}, st.office.Post.RetryAll(r.Context(), in.To))
}

// adminLimits puts limits in force and keeps them.
func (st *sendSettings) adminLimits(w http.ResponseWriter, r *http.Request) {
	var l transfer.Limits
	if !readRequest(w, r, "limits", 64<<10, &l) {
		return
	}
	l.Zone = directory.Zone
	err := errors.Join(l.Validate(), st.knowsLimited(l))
	if err == nil {
		err = st.setup.ChangeLimits(&l)
	}
	answer(w, st.courier.Limits(), err)
}

// knowsLimited tells whether everybody has a node who is limited from now on. Who was before may have closed since.
func (st *sendSettings) knowsLimited(l transfer.Limits) error {
	before := st.courier.Limits().To
	for name := range l.To {
		if _, old := before[name]; old {
			continue
		}
		if _, err := st.replica.Resolve(name); err != nil {
			return fmt.Errorf("limits: nobody is called %s in edition %d; name offices by their codes", name,
				st.replica.Number())
		}
	}
	return nil
}

// adminProvinceLimits returns to the limits of the province.
func (st *sendSettings) adminProvinceLimits(w http.ResponseWriter, _ *http.Request) {
	err := st.setup.ChangeLimits(nil)
	answer(w, st.courier.Limits(), err)
}
