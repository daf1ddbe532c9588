// The simulator plays a few offices from a seed: people work through the pages and the API. With an even seed,
// upheavals hit the machines. An odd seed has ordinary days, with many dossiers from the whole catalogue.
// It holds what the offices show against its own record of what people were told.
// Begin with [theme], then read sim_story_test.go and sim_play_test.go.

package simulator_test

import (
	"cmp"
	"fmt"
	"os"
	"strconv"
	"strings"
	"testing"

	"motcua/crypto/testenv"
	"motcua/directory"
	"motcua/directory/server"
)

// A theme is one subject of the simulator. Any field may be empty.
type theme struct {
	actions   []move // of people
	upheavals []move
	ordinary  []move // are drawn only in ordinary stories
	laws      []law

	publish   func(*server.Publication)         // changes the tables with which the province is founded
	setUp     func(*turn, directory.OfficeCode) // prepares an office on its first day
	afterStep func(*turn)                       // brings the record up to date with what goes on by itself
	midnight  func(*turn)                       // notes what holds from the day that begins; the machines are off
	morning   func(*turn)                       // runs when the machines are on again
	mend      func(*turn)                       // ends the theme's upheavals and open work, after the last step
	// explains tells whether the audit is right to report a difference, because the story has caused it.
	explains func(*turn, directory.OfficeCode, difference) bool
}

// A move is what one step of a story does.
type move struct {
	name   string
	weight int  // how often it is drawn, beside the other actions or upheavals: 1 is rare, 10 is daily work
	basic  bool // no seed switches it off
	do     func(*turn)
}

// A law holds the province against the record, each evening and when all is mended.
type law struct {
	name   string
	atRest bool // only when all is mended
	check  func(*turn)
}

// themes are in the order of mending. Laws are checked in the reverse order, so the census comes last.
func themes() []theme {
	return []theme{
		machinesTheme(), reformsTheme(), peopleTheme(), moneyTheme(), answersTheme(), casesTheme(), timeTheme(),
		ordinaryTheme(), raceTheme(), rightsTheme(), auditTheme(),
	}
}

// The lengths of stories in steps, and how many long ones together reach everything.
const shortStory, shortOrdinaryStory, longStory, enoughSeeds = 40, 16, 160, 200

// TestSimulator plays one short story of each kind, or long ones with MOTCUA_LONG.
func TestSimulator(t *testing.T) {
	tuneProcess(t)

	seeds := uint64(2)
	if testenv.Long() {
		seeds = enoughSeeds
	}
	r := newReach()
	for seed := range testenv.Seeds(seeds) {
		t.Run(fmt.Sprint("seed=", seed), func(t *testing.T) { playOrFail(t, storyOf(seed), r) })
	}
	t.Log(r)
	if missing := r.missing(t); testenv.Long() && len(missing) > 0 {
		t.Logf("not reached: %s", strings.Join(missing, ", "))
		if r.stories >= enoughSeeds {
			t.Errorf("write moves that reach them, or give the reasons in %s", reachFile)
		}
	}
	if r.stories > 0 {
		r.checkListed(t)
	}
}

func storyOf(seed uint64) script {
	draw, steps := drawScript, shortStory
	if seed%2 == 1 {
		draw, steps = drawOrdinaryScript, shortOrdinaryStory
	}
	if testenv.Long() {
		steps = longStory
	}
	return draw(seed, steps)
}

func playOrFail(t *testing.T, s script, r *reach) {
	o := play(t, s, r)
	if testing.Verbose() {
		t.Logf("\n%s", o.played)
	}
	if o.failure == nil {
		return
	}
	replays, err := strconv.Atoi(cmp.Or(os.Getenv("MOTCUA_REPLAYS"), "30"))
	if err != nil {
		t.Errorf("MOTCUA_REPLAYS: %v", err)
	}
	short := shorten(o, replays, func(s script) outcome { return play(t, s, newReach()) })
	t.Errorf("%v\n\nThe story, in %d of %d steps. Save it in testdata/stories to make it a test.\n\n%s",
		short.failure, len(short.played), len(o.played), short.played)
	if testing.Verbose() {
		t.Logf("\n%s", short.dump)
	}
}
