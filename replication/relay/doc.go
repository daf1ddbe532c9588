// Package relay implements store-and-forward: it keeps sealed parcels for recipients that are offline. So sender and
// recipient need never be up at the same time.
//
// # What it promises
//
//   - It answers "kept" only when the parcel and its chunks are durable. It then sends the parcel until the recipient
//     answers. For that a [Relay] has a courier of its own.
//   - It keeps the recipient's receipt, and offers it to the sender until the sender takes it.
//   - It deletes nothing because of age. It lists a parcel as overdue after its own time limit or the sender's. A
//     person may then drop the parcel with a reason, which the sender is told.
//   - [Quota] limits the space per sender, per recipient and in total.
//   - It cannot read a parcel. It knows only who sends to whom, when, and how much.
//
// An office that stays offline exchanges the same on a USB drive: see [Relay.AddTo] and [Relay.Sink].
//
// # Nobody has to trust a relay
//
// The sender's outbox holds a parcel until the recipient's own signature arrives. If a relay loses a parcel, or only
// claims to have it, the sender offers it to another relay after some hours. A parcel that a relay alters does not
// verify.
package relay
