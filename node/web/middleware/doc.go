// Package middleware has the HTTP middleware that knows nothing of pages or offices. It finds a visitor's address
// behind reverse proxies, keeps it out of the log, and lets the requests of staff go first.
package middleware
