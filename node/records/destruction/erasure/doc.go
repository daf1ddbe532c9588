// Package erasure destroys dossiers: at the office that has decided it, and at every other that holds a copy.
//
// The office signs a certificate in the commit that makes its dossiers unreadable, and files it with the directory.
// Every node reads all certificates in order, and keeps its place in its own store. So an office that was cut off, an
// old disk and a restored backup all come to the same certificates by the same way.
//
// # What it promises
//
//   - A node obeys a certificate only for dossiers that the signer answers for, or was handed. After a split
//     or an undone merger it first asks the other offices that may have them.
//   - A copy under a legal hold of this office stays until the hold is lifted.
//   - A destroyed chain is never stored again, whichever parcel, peer or backup brings it.
//   - Each step can be repeated. After a crash the work goes on from the certificates that wait.
//   - The files of the database are written anew within [RewriteEvery] of a deletion. Data that expire routinely wait
//     for [ExpiredFor], and do not count in the [Standing] of destructions.
//   - The offices of a host rewrite in turns. A destruction asks for its turn every minute.
//
// # Limits
//
// It decides nothing: package retention and its pages do. A row goes only if its table declares the dossier as its
// owner. A node that never reaches the directory learns of no certificate but its own.
//
// The signed receipts for transfers stay. They hold no personal data, and take about 4 KB each.
package erasure
