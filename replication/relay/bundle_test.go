package relay_test

import (
	"errors"
	"testing"
	"time"

	"motcua/replication"
	"motcua/replication/bundle"
	"motcua/replication/relay"
)

func TestOnlyTheRecipientsReceiptOnADriveEndsAParcel(t *testing.T) {
	in(t, func(t *testing.T, p *province) {
		r := p.relay("r1", relay.Quota{})
		a, b, c := p.office("A"), p.office("B"), p.office("C")
		b.stop()
		q := a.send(b, "a decision")
		p.until("it is kept", 10*time.Minute, r.keeps(1))

		bring := func(signer *machine) error {
			receipt, err := replication.NewReceipt(q, "", "", time.Now().Unix(), signer.id.Sign)
			if err != nil {
				t.Fatal(err)
			}
			sink := r.relay.Sink()
			return errors.Join(sink.Index(bundle.Index{From: b.name}), sink.Receipt(t.Context(), receipt))
		}
		if err := bring(c); !errors.Is(err, replication.ErrReceipt) || !r.keeps(1)() {
			t.Fatalf("a receipt by another office: %v, want it refused and the parcel kept", err)
		}
		if err := bring(b); err != nil || !r.keeps(0)() {
			t.Fatalf("the recipient's receipt: %v, want it to end the parcel", err)
		}
		p.until("the sender has the receipt", time.Minute, a.settled(q))
	})
}
