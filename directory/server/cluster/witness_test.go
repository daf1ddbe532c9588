package cluster

import (
	"testing"
	"time"
)

func TestAServerIsBehindSinceItLastHadWhatThisOneHad(t *testing.T) {
	w, err := openWitness(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	start := time.Unix(1_800_000_000, 0)
	w.note(45, start)

	hears := func(after time.Duration, index uint64) time.Time {
		w.remember(memory{Name: "dir-3"}, sighting{At: start.Add(after), Index: index})
		return w.seen("dir-3").BehindSince
	}
	hears(time.Minute, 9)
	if since := hears(2*time.Minute, 10); !since.Equal(start.Add(time.Minute)) {
		t.Errorf("behind since %v, want its first sighting", since)
	}
	if since := hears(3*time.Minute, 45); !since.IsZero() {
		t.Errorf("it has caught up, and is behind since %v", since)
	}
}
