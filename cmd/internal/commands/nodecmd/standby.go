package nodecmd

import (
	"context"
	"net/http"
	"net/netip"

	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/commands/serving"
	"motcua/cmd/internal/system"
	"motcua/cmd/internal/version"
	"motcua/node/server"
	"motcua/node/web/middleware"
)

// standBy runs a folder as a standby, until it has taken its office over or is stopped.
func standBy(
	ctx context.Context, std cli.Stdio, dir, pages string, secure httpsFlags, proxies []netip.Prefix, untilEOF bool,
	watchdog *system.Watchdog,
) error {
	cfg := server.StandbyConfig{Dir: dir, Listen: Listen, Version: version.Line(), Log: serving.NewLog(std, false)}
	cfg.Wrap = func(h http.Handler) http.Handler { return middleware.TrustProxies(h, proxies, cfg.Log) }
	https, closePorts, err := secure.open(cfg.Log)
	if err != nil {
		return err
	}
	defer closePorts()
	cfg.HTTPS = https
	if cfg.HTTP, err = serving.ListenTCP(pages); err != nil {
		return err
	}
	defer cfg.HTTP.Close()
	s, err := server.OpenStandby(cfg)
	if err != nil {
		return err
	}
	return serving.Serve(ctx, std, dir, s, untilEOF, "http://"+pages, func(ctx context.Context) {
		watchdog.Ready(ctx, func(context.Context) error { s.Status(); return nil })
	})
}
