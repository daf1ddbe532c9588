// Package checkout handles online payment: it leads a citizen to the national payment platform, and brings the money
// to the dossier's office. Package paygate speaks the platform's format.
//
// One node has the province's connection: that of the bridge. It tells the other offices that they may offer payment.
//
//  1. A citizen presses Pay at any portal, which asks the bridge ([Service.Begin]).
//  2. The bridge asks the dossier's office what is owed, and to which account. It believes the portal in neither.
//     If the office does not answer, the bridge reads its own copy: see package centrecopy.
//  3. It sends INIT with a new reference, stores the [Attempt], and only then gives out the payer's page.
//  4. The platform posts the result, or the bridge learns it by QUERY. So the node needs no open port.
//  5. The note on the attempt and the parcel for the office are one commit. The office books it by package reconcile.
//
// A transaction is passed on once, whichever way tells it first. Each paid transaction is passed on with the amount
// that was paid, even if nothing or another amount was owed. One that names no office goes to the bridge's own desk.
//
// An attempt holds no name or personal number, and is deleted 45 days after its last change.
//
// The bridge sends QUERY after 15 seconds, then after a quarter of the attempt's age, and at least daily. It stops
// when the attempt is paid, has failed and is an hour old, or is 31 days old, but never while the platform is
// unreachable.
package checkout
