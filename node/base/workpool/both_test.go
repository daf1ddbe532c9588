package workpool

import (
	"fmt"
	"strings"
	"testing"
	"testing/synctest"
	"time"
)

func TestTwoStepsTakeAsLongAsTheLonger(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		begun := time.Now()
		Both(func() { time.Sleep(time.Second) }, func() { time.Sleep(2 * time.Second) })
		if took := time.Since(begun); took != 2*time.Second {
			t.Errorf("they took %v of virtual time", took)
		}
	})
}

func TestThePanicOfASecondStepIsTheCallers(t *testing.T) {
	defer func() {
		if p := fmt.Sprint(recover()); !strings.Contains(p, "a bad picture") || !strings.Contains(p, t.Name()) {
			t.Errorf("want the cause and its place: %s", p)
		}
	}()
	Both(func() {}, func() { panic("a bad picture") })
}
