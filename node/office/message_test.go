package office_test

import (
	"context"
	"slices"
	"testing"

	"motcua/directory"
	"motcua/node/casework/attribution"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/peer"
	"motcua/node/testkit/officetest"
)

const greetings store.Book[string] = "test/greetings"

func hearGreetings(n *officetest.Node) {
	n.Arrivals.Topics["greeting"] = ledger.Reading(func(_ context.Context, from, s string) (ledger.Change, error) {
		return ledger.Change{Extra: func(t *store.Tx) error { return greetings.Put(t, from, s) }}, nil
	})
}

func heard(t *testing.T, n *officetest.Node) (all []string) {
	t.Helper()
	officetest.Must(t, n.Store.View(func(tx *store.Tx) (err error) { all, err = greetings.List(tx, "", 9); return }))
	return all
}

func TestAMessageWaitsForItsReaderAndComesAgainAfterARestore(t *testing.T) {
	p, ctx := officetest.NewProvince(t), t.Context()
	p.Patient = true
	from, to := p.Offices[officetest.Commune], p.Offices[officetest.District]
	restore := to.BackUp()
	hearGreetings(from)
	var c ledger.Change
	officetest.Must(t, from.Post.Send(ctx, &c, string(to.Code), "greeting", "chào"),
		from.Post.Send(ctx, &c, string(from.Code), "greeting", "tôi"))
	officetest.MustOf(from.Post.Commit(ctx, c))
	p.Carry() // nobody there knows the topic
	hearGreetings(to)
	p.Carry()
	if got := append(heard(t, from), heard(t, to)...); !slices.Equal(got, []string{"tôi", "chào"}) {
		t.Fatalf("heard %q", got)
	}

	restore()
	hearGreetings(to)
	for q := (peer.Question{Kind: peer.AskHeld}); ; {
		held := officetest.MustOf(to.Asker.Ask(ctx, string(from.Code), q)).Holding
		officetest.Must(t, from.Post.SendAnew(ctx, string(to.Code), held.Parcels))
		if q.After = held.Next; q.After == "" {
			break
		}
	}
	if p.Carry(); !slices.Equal(heard(t, to), []string{"chào"}) {
		t.Errorf("after the restore: heard %q", heard(t, to))
	}
}

func TestTheLastStatisticsOfADossierComeAgainAfterALongLoss(t *testing.T) {
	p, ctx := officetest.NewProvince(t).WithFields(), t.Context()
	from, to := p.Offices[officetest.Island], p.Offices[officetest.Commune]
	received := from.ReceivesBirth()
	p.Carry()
	restore := to.BackUp()
	from.Post.Watches.Sweep(ctx)

	// A second entry replaces the first.
	wants := []dossier.Want{{Title: "Giấy xác nhận", Reason: "Còn thiếu"}}
	officetest.Must(t, to.Acts.SendBack(ctx, p.Officer(to.Code), received.Children[0].ID, wants, "", ""))
	p.Carry()
	from.Post.Watches.Sweep(ctx)
	p.Carry()

	p.Now = p.Now.AddDate(0, 0, 100)
	from.Sweep(ctx)
	restore()

	q := peer.Question{Kind: peer.AskHeld}
	q.After = officetest.MustOf(to.Asker.Ask(ctx, string(from.Code), q)).Holding.Next
	if q.After == "" {
		t.Fatal("the counter lists no message")
	}
	messages := officetest.MustOf(to.Asker.Ask(ctx, string(from.Code), q)).Holding.Parcels
	if len(messages) != 1 {
		t.Errorf("messages kept = %d, want 1", len(messages))
	}
	officetest.Must(t, from.Post.SendAnew(ctx, string(to.Code), messages))
	p.Carry()

	officetest.Must(t, to.Store.View(func(tx *store.Tx) error {
		entry, err := attribution.Of(tx, received.Chain)
		if entry.Office != to.Code {
			t.Errorf("counted at %q, want %s", entry.Office, to.Code)
		}
		return err
	}))
}

func TestAQuestionOfATopic(t *testing.T) {
	p := officetest.NewProvince(t)
	from, to := p.Offices[officetest.Commune], p.Offices[officetest.District]
	to.Answers.Topics["echo"] = peer.Serving(func(_ context.Context, who, s string) (string, error) {
		return s + who, nil
	})
	got, err := peer.Call[string](t.Context(), &from.Asker, string(to.Code), "echo", "chào ")
	if err != nil || got != "chào "+string(from.Code) {
		t.Errorf("%q, %v", got, err)
	}
	_, err = peer.Call[string](t.Context(), &from.Asker, string(to.Code), "other", "")
	if directory.CodeOf(err) != directory.Newer {
		t.Errorf("an unknown topic: %v", err)
	}
}
