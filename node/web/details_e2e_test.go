//go:build e2e

package web

import (
	"testing"
	"time"
)

func TestAnOfficesAddressReachesEveryPortal(t *testing.T) {
	w := newEntranceWorld(t)
	w.a.desk(t, "admin").get("/en/desk/office").
		submit("address", "12 Lý Tự Trọng", "phone", "0258 3850 111", "title-admin", "CHỦ TỊCH").sees()

	for next := w.b.Replica().Watch(); ; next = w.b.Replica().Watch() {
		if o, _ := w.b.Replica().Office(commune); o.Phone == "0258 3850 111" {
			break
		}
		select {
		case <-next:
		case <-time.After(time.Minute):
			t.Fatal("the edition does not arrive")
		}
	}
	w.b.browser(t).get("/vi/appointments?office="+string(commune)).sees("12 Lý Tự Trọng", "0258 3850 111")
}
