// Package update changes the program of a node, and takes the change back. It needs no privilege.
//
// While the node runs, a [Taker] fetches the release that the directory offers, waits for the office's turn, notes
// the change and stops the node. The installed program then starts, and its [Launcher] carries out what was noted and
// says which program serves. Nobody has the data open at that time.
//
// # What is promised
//
//   - A program gets the data only after it has passed a trial on a copy, without a network, and after a snapshot.
//   - A program that then keeps ending, or cannot reach the directory, is taken back.
//   - The way back loses nothing acknowledged. The data stay as they are if the earlier program passes the trial on
//     them. Else the snapshot returns, if nothing was acknowledged since. Else the node stays, and says why. Only a
//     person can overrule that, and no data are deleted then either.
//   - After a power cut at any point, the next start finishes the change or finds it not begun.
//
// # The folder update/ in the data folder
//
//	state.json    a [State]; it is written under the lock of the data folder
//	program-*     programs, by their digests
//	packed-*      a program on its way
//	trial/        the copy that a program is tried on
//	snapshot-*/   the data as they were before the last change, for 30 days
//	aside-*/      the data that a snapshot has replaced; a person removes them
//
// The installed program may be years older than the one that serves. So [State], [Report] and the command
// "node update trial" keep their meaning in every version.
package update
