package main

import (
	"context"
	"net/http"
	"net/netip"

	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/commands/standbycmd"
	"motcua/cmd/internal/system"
	"motcua/node/server"
	"motcua/node/web/site"
)

// standBy runs a folder as a standby, until it has taken its office over or is stopped.
func standBy(
	ctx context.Context, std cli.Stdio, dir, pages string, secure httpsFlags, proxies []netip.Prefix, untilEOF bool,
	watchdog *system.Watchdog,
) error {
	cfg := server.StandbyConfig{Dir: dir, Listen: standbycmd.Listen, Version: versionLine(), Log: newLog(std, false)}
	cfg.Wrap = func(h http.Handler) http.Handler { return site.TrustProxies(h, proxies, cfg.Log) }
	https, closePorts, err := secure.open(cfg.Log)
	if err != nil {
		return err
	}
	defer closePorts()
	cfg.HTTPS = https
	if cfg.HTTP, err = listenTCP(pages); err != nil {
		return err
	}
	defer cfg.HTTP.Close()
	s, err := server.OpenStandby(cfg)
	if err != nil {
		return err
	}
	return serve(ctx, std, dir, s, untilEOF, "http://"+pages, func(ctx context.Context) {
		watchdog.Ready(ctx, func(context.Context) error { s.Status(); return nil })
	})
}
