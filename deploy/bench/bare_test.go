package main

import (
	"context"
	"fmt"
	"os"
	"testing"

	"motcua/cmd/bench"
)

// TestMain lets the test program be the servers of bare raft, too.
func TestMain(m *testing.M) {
	if len(os.Args) > 1 && os.Args[1] == bareWord {
		if err := serveBare(os.Args[2:]); err != nil {
			fmt.Fprintln(os.Stderr, err)
			os.Exit(1)
		}
		return
	}
	os.Exit(m.Run())
}

// TestBareRaftGoesOnWithoutItsLeader: it decides and reads with three servers and with two, and the third comes back.
func TestBareRaftGoesOnWithoutItsLeader(t *testing.T) {
	for name, build := range map[string]func(context.Context, string) (bench.Opener, error){"over QUIC": buildBare,
		"in clear": buildBareClear} {
		t.Run(name, func(t *testing.T) { goesOnWithoutItsLeader(t, build) })
	}
}

func goesOnWithoutItsLeader(t *testing.T, build func(context.Context, string) (bench.Opener, error)) {
	ctx := context.Background()
	open, err := build(ctx, "")
	if err != nil {
		t.Fatal(err)
	}
	b, err := open(ctx, t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	defer b.Close()
	works := func() {
		t.Helper()
		for client := range bench.Connections {
			if err := b.Write(ctx, client, 1); err != nil {
				t.Fatalf("write: %v", err)
			}
			if err := b.Read(ctx, client, 1); err != nil {
				t.Fatalf("read: %v", err)
			}
		}
	}
	works()
	if _, err := b.KillLeader(ctx); err != nil {
		t.Fatal(err)
	}
	works()
	if err := b.Revive(ctx); err != nil {
		t.Fatal(err)
	}
	works()
}
