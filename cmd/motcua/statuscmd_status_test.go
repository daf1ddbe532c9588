package main

import (
	"context"
	"errors"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/commands/provincecmd"
	"motcua/directory/health"
)

func troubledProvince() health.Province {
	now := time.Date(2026, 12, 18, 2, 0, 0, 0, time.UTC)
	p := health.Province{At: now, Directory: health.Directory{Leader: "a", Voters: 3, VotersUp: 3}}
	p.Offices = []health.Office{
		{Code: "H32.1", Up: true},
		{Code: "H32.2", Up: true, Pulse: &health.Pulse{}},
		{Code: "H32.3", Seen: now.Add(-time.Hour)},
	}
	return p.Judged()
}

func TestFilters(t *testing.T) {
	for f, want := range map[provincecmd.Filter]string{
		{}: "H32.3 H32.2 H32.1 ", {Only: "wrong"}: "H32.3 ", {Only: "doubt"}: "H32.3 H32.2 ", {Only: "away"}: "H32.3 ",
		{Only: "nobackup"}: "H32.2 ", {Offices: "h32.1,H32.2"}: "H32.2 H32.1 ", {Only: "away", Offices: "H32.1"}: "",
	} {
		v, err := f.Apply(troubledProvince())
		got := ""
		for _, o := range v.Offices {
			got += string(o.Code) + " "
		}
		if got != want || err != nil || f.Validate() != nil || !strings.Contains(v.Text("vi"), "3 cơ quan có máy") {
			t.Errorf("%+v: %q, %v\n%s", f, got, err, v.Text("vi"))
		}
	}
	_, err := provincecmd.Filter{Offices: "H32.9"}.Apply(troubledProvince())
	if err == nil || (provincecmd.Filter{Only: "bad"}).Validate() == nil {
		t.Error("a filter that can match nothing looks like a province without trouble")
	}
}

func TestWatchingOutlastsAServerThatRestarts(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ctx, cancel := context.WithTimeout(t.Context(), 12*time.Second)
		defer cancel()
		v, down := provincecmd.View{Province: troubledProvince()}, errors.New("it is down")
		fresh := func() (provincecmd.View, error) {
			err := down
			down = nil
			return v, err
		}
		var out strings.Builder
		err := provincecmd.Follow(ctx, cli.Stdio{Out: &out}, 5*time.Second, v, fresh, "en", false)
		if err != nil || strings.Count(out.String(), "OFFICE") != 2 || strings.Count(out.String(), "it is down") != 1 {
			t.Errorf("%v: %s", err, &out)
		}
	})
}
