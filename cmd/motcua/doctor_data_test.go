package main

import (
	"encoding/json"
	"strings"
	"testing"
	"time"

	"motcua/cmd/internal/doctor"
	"motcua/directory"
	"motcua/directory/health"
	"motcua/node/backup/scrub"
	"motcua/node/store/damage"
)

func TestAReplayIsAnErrorOnlyIfSomethingIsMissing(t *testing.T) {
	now := time.Now()
	replay := damage.Damage{Kind: damage.OldCopy, Since: now, Detail: damage.Replayed}
	lost := damage.Damage{Kind: damage.OldCopy, Since: now, Key: "a", Code: "H32.01-261120-0001"}
	judge := func(all ...damage.Damage) doctor.Finding {
		return doctor.Data(scrub.Report{Damage: damage.Groups(all, now)}, now)[0]
	}

	if f := judge(replay); f.Grade != health.Doubt || !strings.Contains(f.Do, "settle --kind old-copy") {
		t.Errorf("a replay alone: %+v", f)
	}
	for _, f := range []doctor.Finding{judge(replay, lost), judge(lost, replay)} {
		if f.Grade != health.Wrong {
			t.Errorf("with a lost dossier: %+v", f)
		}
	}
}

func TestEveryDamageIsTold(t *testing.T) {
	found := time.Date(2026, 11, 20, 9, 30, 0, 0, directory.Zone)
	judge := func(d damage.Damage, days int) doctor.Finding {
		var r scrub.Report
		b, err := json.Marshal(scrub.Report{Damage: damage.Groups([]damage.Damage{d}, found.AddDate(0, 0, days))})
		if err != nil || json.Unmarshal(b, &r) != nil {
			t.Fatalf("%s: %v", b, err)
		}
		return doctor.Data(r, found)[0]
	}
	said := map[string]bool{}
	for _, k := range damage.Kinds() {
		d := damage.Damage{Kind: k, Code: "H32.01-261120-0001", Since: found}
		f := judge(d, 30)
		if f.Grade != health.Wrong || !strings.Contains(f.Words, "since 20/11/2026 09:30: "+d.Code) ||
			!strings.Contains(f.Do, "--kind "+k.String()) || said[f.Words] {
			t.Errorf("open %s: %+v", k, f)
		}
		said[f.Words] = true
		d.Settled = damage.Settlement{At: found, Reason: "filed again"}
		if f := judge(d, 30); f.Grade != health.Fine || !strings.Contains(f.Words, "filed again") {
			t.Errorf("settled %s: %+v", k, f)
		}
		d.Mended = found
		if fresh, old := judge(d, 6), judge(d, 8); fresh.Grade != health.Doubt || old.Grade != health.Fine {
			t.Errorf("mended %s: %+v, then %+v", k, fresh, old)
		}
	}
}
