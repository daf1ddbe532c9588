package serving

import (
	"context"
	"log/slog"
	"net/http"
	"sync"
	"time"

	"motcua/cmd/internal/doctor/findings"
	"motcua/node/server/https"
	"motcua/replication/job"
)

// judgedDaemon is a server that runs its own doctor.
type judgedDaemon struct {
	Daemon
	Watcher *findings.Watcher
	log     *slog.Logger
}

func WithDoctor(d Daemon, s findings.Server, log *slog.Logger) judgedDaemon {
	return judgedDaemon{d, findings.NewWatcher(s, log), log}
}

func (d judgedDaemon) Admin() http.Handler { return d.Watcher.Admin(d.Daemon.Admin()) }

func (d judgedDaemon) Run(ctx context.Context) error {
	var work sync.WaitGroup
	defer work.Wait()
	ctx, stop := context.WithCancel(ctx)
	defer stop()

	work.Go(func() { job.Run(ctx, d.log, d.Watcher.Job()) })
	return d.Daemon.Run(ctx)
}

const HealthHelp = "`host:port` at which probes read /healthz and /readyz, by plain HTTP"

// ServeHealth answers probes at an address until stop is called; at "" nowhere.
func ServeHealth(addr string, ready func(context.Context) bool) (stop func(), _ error) {
	if addr == "" {
		return func() {}, nil
	}
	l, err := ListenTCP(addr)
	if err != nil {
		return nil, err
	}

	s := &http.Server{
		Handler:     https.WithHealth(http.NotFoundHandler(), ready),
		ReadTimeout: 10 * time.Second, WriteTimeout: 10 * time.Second, MaxHeaderBytes: 8 << 10,
	}
	go s.Serve(l) // if it ends, the probes notice
	return func() { s.Close() }, nil
}
