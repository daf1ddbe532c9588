package server

import (
	"context"
	"log/slog"
	"net"
	"net/http"
	"testing"

	"motcua/node/office"
)

func TestPhonesHaveAPortOfTheirOwn(t *testing.T) {
	listen := func() net.Listener {
		l, err := net.Listen("tcp", "127.0.0.1:0")
		if err != nil {
			t.Fatal(err)
		}
		return l
	}
	all := http.HandlerFunc(func(http.ResponseWriter, *http.Request) {})
	cfg := Config{
		HTTP: listen(), Pages: func(*office.Office, *Server) (http.Handler, error) { return all, nil },
		Phones: listen(), PhonePages: func(http.Handler) http.Handler { return http.NotFoundHandler() },
	}
	f := &folder{cfg: cfg, log: slog.New(slog.DiscardHandler)}
	n, ended := newServer(&parts{folder: f}, nil, nil, nil), make(chan error)
	ctx, stop := context.WithCancel(t.Context())
	defer stop()
	go func() { ended <- n.servePages(ctx) }()
	<-n.Ready()
	for l, want := range map[net.Listener]int{cfg.HTTP: http.StatusOK, cfg.Phones: http.StatusNotFound} {
		res, err := http.Get("http://" + l.Addr().String())
		if err != nil {
			t.Fatal(err)
		}
		if res.Body.Close(); res.StatusCode != want {
			t.Errorf("status %d, want %d", res.StatusCode, want)
		}
	}
	stop()
	if err := <-ended; err != nil {
		t.Error(err)
	}
}
