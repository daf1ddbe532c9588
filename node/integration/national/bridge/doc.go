// Package bridge handles synchronisation with the national portal, also after that portal's outages. No act of any
// office waits for it.
//
// One office is the [Bridge]: the catalogue's annex names it ([Terms]), and only it calls the national portal. Every
// office, that one too, has a [Branch], which answers the bridge and nobody else.
//
// # Out
//
// The bridge visits each office and reads its feed from a cursor. It gets a report of every dossier that has changed,
// made from the chain, and stores reports, queue and cursor in one commit. So a restore of either side only repeats
// reports, and another office can take the role with nothing but the secret.
//
// One routine sends, checks and mends a dossier: look it up, send what differs, send the missing steps in order, look
// it up again. A dossier leaves the queue when the national portal shows it as the office has it. A refused dossier
// holds up no other. A call that got no answer may take effect late, so its dossier is compared again afterwards. All
// are compared once a day and after each outage.
//
// A local front of the adapter cannot look a dossier up. There a dossier leaves the queue when all its calls are
// acknowledged, and is sent again where it would have been compared, but not daily. A filing that the national portal
// has pushed gets only its status. Papers and results go as addresses, each for one file and for a time.
//
// # In
//
// The national portal pushes filings and land tax ([Bridge.ServePush]). Where an adapter has a mailbox, its letters
// are read from a cursor: filings, supplements and withdrawals, payments, and the dossiers of ministries' systems
// ([Mirrors]). Both are passed on to their offices in one way, and a repeat has no second effect. One whose dossier or
// office is not found is a [Stray]. It is listed among the differences until that is found or somebody settles it.
//
// # Limits
//
// The adapter has no idempotency key, so the national portal may list a step twice. An office without any line is not
// reported until it has one: visits do not travel on sticks.
//
// The status of a pushed filing is never compared.
package bridge
