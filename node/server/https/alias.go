package https

import (
	"context"
	"log/slog"
	"net"
	"net/http"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"motcua/directory/settings"
)

// openAliases gives each name a keeper of its own, so that one which has left the DNS costs the portal nothing.
// IP addresses are in the portal's own certificate.
func (k *Keeper) openAliases() {
	k.aliases = map[string]*Keeper{}
	for _, url := range k.cfg.Aliases {
		cfg := k.cfg
		cfg.Host = settings.Host(url)
		if cfg.Host == "" || cfg.Host == k.cfg.Host || net.ParseIP(cfg.Host) != nil {
			continue
		}

		cfg.Dir = filepath.Join(k.cfg.Dir, cfg.Host)
		cfg.Aliases = nil
		cfg.Log = slog.New(slog.DiscardHandler)
		if alias, err := Open(cfg); err == nil {
			k.aliases[cfg.Host] = alias
		}
	}
}

// tendAliases returns when to look again. An alias without a certificate is no problem of the portal.
func (k *Keeper) tendAliases(ctx context.Context, s settings.Settings) time.Duration {
	soonest := lookEvery
	for _, alias := range k.aliases {
		next, _ := alias.tend(ctx, s)
		soonest = min(soonest, next)
	}
	return soonest
}

// RedirectAliases leads browsers from an alias to the same page of the portal, once that has a certificate.
// Posts, programs and probes are served where they ask: they would lose their body or their key, or not follow.
func (k *Keeper) RedirectAliases(portal string, pages http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		asked := settings.Host("https://" + r.Host)
		isAlias := asked != k.cfg.Host &&
			slices.ContainsFunc(k.cfg.Aliases, func(url string) bool { return settings.Host(url) == asked })
		if isAlias && asksForPage(r) && k.Status().Source != "" {
			http.Redirect(w, r, portal+r.URL.RequestURI(), http.StatusFound)
			return
		}
		pages.ServeHTTP(w, r)
	})
}

func asksForPage(r *http.Request) bool {
	reads := r.Method == http.MethodGet || r.Method == http.MethodHead
	path := r.URL.Path
	forPrograms := strings.HasPrefix(path, "/api/") || path == "/healthz" || path == "/readyz"
	return reads && strings.HasPrefix(path, "/") && !forPrograms
}
