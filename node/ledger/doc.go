// Package ledger is the repository of dossiers: it reads and replays chains, derives their rows and tracks, keeps the
// access log, and says what one change writes. It decides no act and checks no rights.
package ledger
