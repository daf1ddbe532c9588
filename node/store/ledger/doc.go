// Package ledger is the repository of dossiers: it reads and replays chains, keeps the access log, and says what one
// change writes. [Ledger.Relist] alone derives their rows, figures and tracks. It decides no act and checks no rights.
package ledger
