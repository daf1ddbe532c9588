// Package transfer handles message delivery: it sends the parcels of the outbox, collects their receipts, and receives
// the parcels of others.
//
// # Sending
//
// Each recipient with unsettled parcels has a worker. It sends them oldest first, a few at a time, until the outbox
// holds a valid receipt for each. A small parcel travels with its offer and never waits for a large one. Large
// parcels give way to small ones every 16 KiB, and travel only in the hours of the [Limits]. The rates of the Limits
// apply to all parcels.
//
// A worker never gives up. After each failure it waits longer, up to two minutes. The wait ends early on
// [Service.Wake], or when the peer connects or is seen. A parcel that the recipient cannot take yet does not hold up
// the others. If several parcels are too new for the recipient, only one is retried in this way. The rest follow when
// that one is accepted, and are tried once an hour until then.
//
// When a recipient is out of reach for some minutes, the courier also gives its parcels to the [Carrier], if there is
// one. They stay in the outbox. The copy that arrives first settles a parcel, and the other has no effect.
//
// # Receiving
//
// Every parcel comes in through [Service.Deliver]. The steps are:
//
//   - If the parcel was taken before, return the same receipt.
//   - Check that a trusted key of the sender signed it, and that it is sealed to our key.
//   - Store the chunks and open the content.
//   - Let the inbox commit the effect together with the receipt.
//   - Remove the chunks.
//
// After a crash the same steps run again. Each peer has its own share of the transfers that run at once, so no peer
// can block the others.
//
// # What settles a parcel
//
// Only the recipient's signature does. It must be made with the recipient's present key. A former key counts only if
// the recipient itself delivers the receipt. An unsigned answer ("no room", "unknown sender") is noted for people,
// and the parcel is sent again.
package transfer
