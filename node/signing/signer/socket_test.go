package signer

import (
	"context"
	"errors"
	"net/http"
	"path/filepath"
	"testing"

	"motcua/replication/testrun"
)

func TestTheClientGivesTheKeysOfEachAnswer(t *testing.T) {
	socket, titles := filepath.Join(testrun.SocketDir(t), "s"), make(chan string, 1)
	l, err := Listen(socket)
	if err != nil {
		t.Fatal(err)
	}
	mux := http.NewServeMux()
	handle(mux, "keys", func(context.Context, struct{}) ([]Key, error) {
		if title := <-titles; title != "" {
			return []Key{{Title: title}}, nil
		}
		return nil, ErrLocked
	})
	server, c := &http.Server{Handler: mux}, NewClient(socket)
	go server.Serve(l)
	defer server.Close()
	for _, title := range []string{"A", "A", "B", "", "", "B"} {
		titles <- title
		switch keys, err := c.Keys(t.Context()); {
		case title == "" && errors.Is(err, ErrLocked) && keys == nil:
		case err != nil || len(keys) != 1 || keys[0].Title != title:
			t.Fatalf("%v, %v; want %q", keys, err, title)
		default:
			keys[0].Title = "changed by the caller"
		}
	}
	server.Close()
	if keys, err := c.Keys(t.Context()); !errors.Is(err, ErrUnavailable) {
		t.Errorf("a program that has ended: %v, %v", keys, err)
	}
}
