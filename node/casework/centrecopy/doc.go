// Package centrecopy keeps, at the provincial centre, what applicants were told and given. The
// centre's portal shows that copy while a dossier's office is unreachable. The centre is the office of the bridge.
//
//  1. An office calls the centre when its feed has grown, and every ten minutes.
//  2. The centre reads that feed from its own cursor, and fetches a whole [Snapshot] of each dossier in it.
//  3. Each day, and when the office changes its bank account, the centre compares the copies that may change without
//     an event: see [entry.mayChange].
//  4. It compares all its copies after the office has lost data. It does so daily with an office that has closed or
//     reopened, or runs release 0.6 or an earlier one.
//
// The office stores and queues nothing. A centre that joins late, is upgraded or is restored catches up by step 2.
//
// # What it promises
//
//   - A copy is stored under the office that gave it, and read under the office that answers for the dossier. So no
//     office can write another's.
//   - No page of the desk reads a copy. Each access by an applicant reaches the office's access log.
//   - Of a letter, the centre keeps the words with the office's QR code. It prints them when the applicant asks.
//   - A copy is deleted 90 days after the last change of an ended dossier, and a year after that of an open one.
//
// # Limits
//
// There is no copy of what has ended at the counter at once, or has come from another system.
// A recall reaches the copy of an ended dossier by its event, not by the issuer's list of recalls.
// The centre lacks what an office has done since its last call. Nothing travels by USB drive.
package centrecopy
