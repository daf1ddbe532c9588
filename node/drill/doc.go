// Package drill proves each month that the backup of a node restores.
//
// A drill fetches the backup from the guardian into a scratch folder and builds a store from it, by the code that a
// new machine would run. It reads every value, checks every signature and replays every dossier. It checks that the
// guardian has every paper, and fetches a sample of them. Then it removes the folder and keeps a [Report].
//
// A drill that finds the backup broken has a whole one streamed, and is repeated the next day. One that cannot be
// carried out, for the line or the disk, proves nothing: it is put off and says why.
//
// It does not prove that the officials still have their shares: it opens the backup with the node's own key.
package drill
