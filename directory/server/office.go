package server

import (
	"cmp"
	"context"
	"maps"
	"net/http"
	"slices"
	"strconv"

	"motcua/directory"
	"motcua/directory/admin"
	"motcua/directory/command"
	"motcua/directory/server/cluster"
	"motcua/directory/state"
)

// Chart is what GET /offices answers: all levels and offices, those that are no more too, and the offices whose node
// is in use.
type Chart struct {
	Levels  []directory.Level      `json:"levels"`
	Offices []directory.Office     `json:"offices"`
	Nodes   []directory.OfficeCode `json:"nodes"`
}

func (s *publicAdmin) handleOffices(mux *http.ServeMux) {
	mux.HandleFunc("GET /offices", query(s.chart))
	mux.HandleFunc("POST /offices", answer(s.changeOffices))
	mux.HandleFunc("GET /calendar", s.sendCalendar)
	mux.HandleFunc("POST /calendar", answer(s.publishCalendar))
	mux.HandleFunc("POST /tracks/open", answer(s.openTracks))
}

func (s *publicAdmin) chart(context.Context) (out Chart, err error) {
	var c state.Chart
	err = s.store.look(func(r state.Reader) error {
		if c, err = state.ChartOf(r); err != nil {
			return err
		}
		out.Nodes, err = unrevoked(r)
		return err
	})

	out.Levels = slices.SortedFunc(maps.Values(c.Levels), func(a, b directory.Level) int {
		return cmp.Or(cmp.Compare(a.Rank, b.Rank), cmp.Compare(a.ID, b.ID))
	})
	out.Offices = slices.SortedFunc(maps.Values(c.Offices), func(a, b directory.Office) int {
		return cmp.Compare(a.Code, b.Code)
	})
	return out, err
}

// unrevoked returns the office of each key that is not revoked.
func unrevoked(r state.Reader) (offices []directory.OfficeCode, err error) {
	nodes, err := state.Nodes(r)
	for _, n := range nodes {
		if n.Revoked == 0 {
			offices = append(offices, n.Office)
		}
	}
	return offices, err
}

func (s *publicAdmin) changeOffices(ctx context.Context, q admin.OfficeRequest) (out admin.OfficeAnswer, err error) {
	err = s.store.consult(ctx, cluster.Linearizable, func(r state.Reader) (err error) {
		if out.Preview, err = state.PreviewOffices(r, &q.ChangeOffices, s.now().UnixMilli()); err != nil ||
			len(q.Ended) == 0 {
			return err
		}
		closing := map[directory.OfficeCode]bool{}
		for _, o := range out.Preview.After {
			closing[o.Code] = !o.Valid.Contains(out.Preview.On)
		}
		all, err := state.CountOpen(ctx, r, q.Ended, "")
		out.Dossiers = slices.DeleteFunc(all, func(t state.OpenTracks) bool {
			return !closing[t.Root] && !closing[t.Holder]
		})
		return err
	})
	if err != nil || q.DryRun {
		return out, err
	}
	if out.Blocked = out.Preview.Blocked() && !q.Anyway; out.Blocked {
		return out, nil
	}
	v, err := s.publishPart(ctx, &q.ChangeOffices)
	out.Changed = int(v.Changed)
	return out, err
}

func (s *publicAdmin) sendCalendar(w http.ResponseWriter, r *http.Request) {
	version, err := strconv.ParseUint(cmp.Or(r.FormValue("version"), "0"), 10, 32)
	if err != nil {
		fail(w, directory.Errorf("calendar", directory.Invalid, "malformed version: want a number"))
		return
	}
	var c directory.Calendar
	err = s.store.look(func(r state.Reader) error {
		var ok bool
		if c, ok, err = state.Calendar(r, uint32(version)); err == nil && !ok {
			err = directory.Errorf("calendar", directory.NotFound,
				"version %d of the calendar is not kept here, or none is published yet", version)
		}
		return err
	})
	reply(w, c, err)
}

func (s *publicAdmin) publishCalendar(ctx context.Context, c directory.Calendar) (directory.CalendarReach, error) {
	if c.Decision == "" {
		return directory.CalendarReach{},
			directory.Errorf("publish calendar", directory.Invalid, "no decision: say which notice it follows")
	}
	if _, err := s.store.change(ctx, &command.PublishCalendar{Calendar: c}); err != nil {
		return directory.CalendarReach{}, err
	}
	return c.Reach(directory.DateOf(s.now())), nil
}

func (s *publicAdmin) openTracks(ctx context.Context, q admin.TracksRequest) ([]state.OpenTracks, error) {
	return readLocal(s.store, func(r state.Reader) ([]state.OpenTracks, error) {
		return state.CountOpen(ctx, r, q.Ended, q.Root)
	})
}
