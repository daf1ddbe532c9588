// Package restorecheck runs restore tests: each month it proves that the backup of a node restores.
//
// A drill fetches the backup from the guardian into a scratch folder and builds a store from it, by the code that a
// new machine would run. It reads every value, checks every signature and replays every dossier. It checks that the
// guardian has every paper, and fetches a sample of them. Then it removes the folder and keeps a [Report].
//
// If a drill finds the backup broken, the node streams a whole one, and repeats the drill the next day. If the line or
// the disk does not allow a drill, it is put off with its reason, and proves nothing.
//
// It does not prove that the officials still have their shares: it opens the backup with the node's own key.
package restorecheck
