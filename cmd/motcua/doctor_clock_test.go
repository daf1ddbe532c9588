package main

import (
	"slices"
	"strings"
	"testing"
	"time"

	"motcua/cmd/internal/doctor"
	"motcua/directory/health"
	"motcua/node/server"
)

func TestAClockInDoubtIsWrong(t *testing.T) {
	machine, now := time.Date(2010, 1, 1, 2, 0, 0, 0, time.UTC), time.Date(2026, 12, 28, 1, 0, 0, 0, time.UTC)
	for source, words := range map[string]string{
		"province": "the province's time, 28/12/2026 08:00", "officer": "Hoa has confirmed", "none": "/vi/desk/clock",
	} {
		doubt := server.ClockDoubt{Cause: "before_last_record", Source: source, By: "Hoa", Machine: machine, Now: now}
		all := doctor.Node(server.Status{Clock: &doubt}, machine)
		i := slices.IndexFunc(all, func(f doctor.Finding) bool { return f.Check == "clock" })
		if i < 0 || all[i].Grade != health.Wrong || !strings.Contains(all[i].Words, "01/01/2010 09:00") ||
			!strings.Contains(all[i].Words+all[i].Do, words) {
			t.Errorf("%s: %+v", source, all)
		}
	}
}
