package server

import (
	"context"
	"errors"
	"net/http"
	"slices"
	"time"

	"motcua/directory"
	"motcua/directory/admin"
	"motcua/directory/command"
	"motcua/directory/reform"
	"motcua/directory/server/monitor"
	"motcua/directory/state"
	"motcua/directory/verdict"
	"motcua/replication/job"
)

// reformAdmin has the requests about reforms, and revokes the keys of the offices that they have closed.
type reformAdmin struct {
	store   *store
	monitor *monitor.Monitor
	now     func() time.Time
}

func (s *Server) reformAdmin() reformAdmin { return reformAdmin{s.store, s.monitor, s.cfg.Now} }

func (h reformAdmin) routes(mux *http.ServeMux) {
	mux.HandleFunc("GET /reforms", query(func(ctx context.Context) ([]reform.Record, error) {
		return readFresh(ctx, h.store, state.Reforms)
	}))
	mux.HandleFunc("GET /reforms/status", query(func(ctx context.Context) ([]reform.Status, error) {
		all, _, err := h.status(ctx)
		return all, err
	}))
	mux.HandleFunc("POST /reform/preview", answer(h.preview))
	mux.HandleFunc("POST /reform", answer(func(ctx context.Context, c command.Reform) (struct{}, error) {
		_, err := h.store.change(ctx, &c)
		return struct{}{}, err
	}))
}

func (h reformAdmin) preview(ctx context.Context, q admin.ReformRequest) ([]reform.Preview, error) {
	return readFresh(ctx, h.store, func(r state.Reader) (_ []reform.Preview, err error) {
		var open []state.OpenTracks
		if len(q.Ended) > 0 {
			if open, err = state.CountOpen(ctx, r, q.Ended, ""); err != nil {
				return nil, err
			}
		}
		return state.PreviewReform(r, &q.Reform, h.now().UnixMilli(), open)
	})
}

func (h reformAdmin) status(ctx context.Context) (out []reform.Status, s reform.Survey, _ error) {
	var due state.Duties
	all, err := readFresh(ctx, h.store, func(r state.Reader) ([]reform.Record, error) {
		chart, errChart := state.ChartOf(r)
		nodes, errNodes := state.Nodes(r)
		head, errHead := state.Complete(r)
		duties, errDuties := state.ReformDuties(r)
		all, err := state.Reforms(r)
		due, s.Find, s.Edition, s.Nodes = duties, chart.Find, head.Number, map[directory.OfficeCode]directory.Node{}
		for _, n := range slices.Backward(nodes) { // the node in use comes before those that it replaced
			s.Nodes[n.Office] = n
		}
		return all, errors.Join(err, errChart, errNodes, errHead, errDuties)
	})
	if err != nil || len(all) == 0 {
		return []reform.Status{}, s, err
	}
	s.On, s.Seen = directory.DateOf(h.now()), h.monitor.Sightings(ctx)
	for _, rec := range all {
		st := s.Status(rec)
		st.Unposted = len(due.Offices)
		out = append(out, st)
	}
	return out, s, nil
}

// The leader looks for machines that nobody needs any more: once nodes have had time to call, and then now and then.
const (
	retireFirst = time.Minute
	retireEvery = time.Hour
)

// job has the leader revoke the keys of closed offices that have handed everything over.
func (h reformAdmin) job() job.Job {
	retire := func(ctx context.Context) error {
		if _, leads := h.store.cluster.Leader(); !leads {
			return nil
		}
		return h.retire(ctx)
	}
	return job.Job{Name: "tables/closed-offices", Do: retire, Delay: retireFirst, Every: retireEvery}
}

func (h reformAdmin) retire(ctx context.Context) error {
	all, s, err := h.status(ctx)
	for _, st := range all {
		for _, o := range st.Offices {
			if o.Retires && err == nil {
				_, err = h.store.change(ctx, &command.Revoke{
					Office: o.Office, Key: s.Nodes[o.Office].Identity.ID(), Reason: verdict.HandedOver.Words(),
				})
			}
		}
	}
	return err
}
