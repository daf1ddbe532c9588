// Package middleware has the HTTP middleware that knows nothing of pages or offices: it finds a visitor's address
// behind reverse proxies, and lets the requests of staff go first.
package middleware
