package server

import (
	"context"
	"net/http"

	"motcua/directory"
	"motcua/replication"
	"motcua/replication/job"
	"motcua/replication/relay"
)

// relayFolder is where parcels are kept for offices that are away.
const relayFolder = "relay"

// keepsFor tells whether parcels from one to another are kept here: all between offices.
func (s *custody) keepsFor(from, to replication.Name) bool {
	return directory.OfficeCode(from).Validate() == nil && directory.OfficeCode(to).Validate() == nil
}

// start starts the relay, and returns its jobs and the guardian's.
func (s *custody) start(ctx context.Context) []job.Job {
	jobs, err := s.relay.Start(ctx)
	if err != nil {
		s.log.Error("the relay has not started", "err", err)
	}
	jobs = append(jobs, s.watch.job(), s.expiryJob())
	return append(append(jobs, s.guardian.Jobs()...), s.stores.Jobs()...)
}

// DropRequest is what POST /relay/drop takes: the first digits of a parcel's id, and why.
type DropRequest struct {
	Parcel string `json:"parcel"`
	Reason string `json:"reason"`
}

func (s *custody) adminRelay(mux *http.ServeMux) {
	mux.HandleFunc("GET /relay", query(func(context.Context) (relay.List, error) {
		return s.relay.List(), nil
	}))
	mux.HandleFunc("POST /relay/drop", answer(func(_ context.Context, q DropRequest) (relay.Item, error) {
		i, err := s.relay.Drop(q.Parcel, q.Reason)
		if err != nil {
			err = directory.Errorf("drop parcel", directory.Invalid, "%s", err)
		}
		return i, err
	}))
}
