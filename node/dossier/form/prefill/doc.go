// Package prefill fills a form with what is known of its persons: from an account, a scanned identity card, or an
// earlier part of a life event. What somebody has typed is never overwritten. It is pure.
package prefill
