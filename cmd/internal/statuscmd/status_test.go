package statuscmd

import (
	"context"
	"errors"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"motcua/cmd/internal/cli"
	"motcua/directory/health"
)

func province() health.Province {
	now := time.Date(2026, 12, 18, 2, 0, 0, 0, time.UTC)
	p := health.Province{At: now, Directory: health.Directory{Leader: "a", Voters: 3, VotersUp: 3}}
	p.Offices = []health.Office{
		{Code: "H32.1", Sighting: health.Sighting{Up: true}},
		{Code: "H32.2", Sighting: health.Sighting{Up: true, Pulse: &health.Pulse{}}},
		{Code: "H32.3", Sighting: health.Sighting{Seen: now.Add(-time.Hour)}},
	}
	return p.Judged()
}

func TestFilters(t *testing.T) {
	for f, want := range map[filter]string{
		{}: "H32.3 H32.2 H32.1 ", {only: "wrong"}: "H32.3 ", {only: "doubt"}: "H32.3 H32.2 ", {only: "away"}: "H32.3 ",
		{only: "nobackup"}: "H32.2 ", {offices: "h32.1,H32.2"}: "H32.2 H32.1 ", {only: "away", offices: "H32.1"}: "",
	} {
		v, err := f.apply(province())
		got := ""
		for _, o := range v.Offices {
			got += string(o.Code) + " "
		}
		if got != want || err != nil || f.validate() != nil || !strings.Contains(v.text("vi"), "3 cơ quan có máy") {
			t.Errorf("%+v: %q, %v\n%s", f, got, err, v.text("vi"))
		}
	}
	if _, err := (filter{offices: "H32.9"}).apply(province()); err == nil || (filter{only: "bad"}).validate() == nil {
		t.Error("a filter that can match nothing looks like a province without trouble")
	}
}

func TestWatchingOutlastsAServerThatRestarts(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ctx, cancel := context.WithTimeout(t.Context(), 12*time.Second)
		defer cancel()
		v, down := view{Province: province()}, errors.New("it is down")
		fresh := func() (view, error) {
			err := down
			down = nil
			return v, err
		}
		var out strings.Builder
		err := follow(ctx, cli.Stdio{Out: &out}, 5*time.Second, v, fresh, "en", false)
		if err != nil || strings.Count(out.String(), "OFFICE") != 2 || strings.Count(out.String(), "it is down") != 1 {
			t.Errorf("%v: %s", err, &out)
		}
	})
}
