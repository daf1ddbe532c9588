package cluster

import (
	"testing"
	"time"
)

func TestAClockAgreesThatWasReadBetweenQuestionAndAnswer(t *testing.T) {
	asked := time.Unix(1_800_000_000, 0)
	answered := asked.Add(time.Hour)
	for after, want := range map[time.Duration]bool{
		-clockSkew - time.Second: false, -clockSkew: true, 0: true, time.Hour + clockSkew: true,
		time.Hour + clockSkew + time.Second: false,
	} {
		if got := clocksAgree(asked.Add(after), asked, answered); got != want {
			t.Errorf("a time %v after the question: agrees is %v", after, got)
		}
	}
}
