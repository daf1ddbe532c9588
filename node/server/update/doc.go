// Package update handles software updates: it changes the program of a node, and can roll the change back. It needs no
// privilege.
//
// While the node runs, a [Taker] fetches the release that the directory offers. It waits for the office's turn,
// records the change and stops the node. The installed program then starts. Its [Launcher] carries out the recorded
// change, and chooses the program that serves. No process has the data open at that time.
//
// # What it promises
//
//   - A program gets the data only after it has passed a trial on a copy, without a network, and after a snapshot.
//     That also holds for one that was put in the place of the earlier program by hand, if it migrates the data.
//   - A program that then keeps ending, or cannot reach the directory, is rolled back.
//   - A rollback loses nothing that was acknowledged. If the earlier program passes the trial on the present data,
//     they stay as they are. Otherwise the snapshot is restored, if nothing was acknowledged since. Otherwise the node
//     does not roll back, and says why. Only a person can overrule that, and even then no data are deleted.
//   - After a power cut at any point, the next start finishes the change or finds it not begun.
//
// # The folder update/ in the data folder
//
//	state.json    a [State]; it is written under the lock of the data folder
//	program-*     programs, by their digests
//	packed-*      a program on its way
//	trial/        the copy that a program is tried on
//	snapshot-*/   the data as they were before the last change, for 30 days
//	aside-*/      the data that a snapshot has replaced
//
// Once the store has deleted personal data, the running node removes these copies. The snapshot stays until the
// probation ends. Set-aside data that may hold work of their own stay until a person removes them: see [Status].
//
// Data folders that have a [SharedFolder] beside them keep one copy of each program, by hard links.
//
// The installed program may be years older than the one that serves. So [State], [Report] and the command
// "node update trial" keep their meaning in every version.
package update
