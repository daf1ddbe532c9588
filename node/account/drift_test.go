package account

import (
	"strings"
	"testing"
	"time"

	"github.com/pquerna/otp/totp"

	"motcua/directory"
	"motcua/node/account/session"
)

func TestACodeIsRightThoughTheClockHasDrifted(t *testing.T) {
	type try struct {
		phone time.Duration // from the node's clock at the first try; wrong stands for a guess
		want  bool
	}
	const wrong, m, next = time.Duration(1), time.Minute, 30 * time.Second
	slip := try{wrong, false}
	for name, c := range map[string]struct {
		exact bool
		tries []try
	}{
		"the node is slow":         {false, []try{{7 * m, true}, {7 * m, false}, {7*m + next, true}}},
		"the node is fast":         {false, []try{{-12 * m, true}, {-13 * m, false}}},
		"too far":                  {false, []try{{17 * m, false}, {17*m + next, false}, {0, true}}},
		"after two slips":          {false, []try{slip, slip, {4 * m, true}}},
		"a guesser has few tries":  {false, []try{slip, slip, slip, {4 * m, false}, {-9 * m, false}}},
		"the next code is right":   {false, []try{slip, slip, slip, {4 * m, false}, {4*m + next, true}}},
		"an old code is of no use": {true, []try{{-5 * m, false}, {-5 * m, false}, {0, true}}},
		"the phone is slow":        {true, []try{{-5 * m, false}, {-5*m + next, true}, {-4 * m, true}}},
	} {
		var d drifts
		var last int64
		f, now := directory.Factor{ID: "f", Secret: []byte("12345678901234567890")}, time.Unix(1_800_000_015, 0)
		for i, x := range c.tries {
			code, err := totp.GenerateCode(strings.ReplaceAll(session.SecretText(f.Secret), " ", ""), now.Add(x.phone))
			if x.phone == wrong {
				code = "000000"
			}
			step, ok := d.check("a", f, code, last, now, c.exact)
			if err != nil || ok != x.want {
				t.Errorf("%s, try %d: %t, %v", name, i, ok, err)
			}
			if ok {
				last = step
			}
		}
	}
}
