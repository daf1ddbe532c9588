// Package events is the event feed: it tells programs what happens to the dossiers of an office, as signed events
// ([motcua/node/integration/events/cloudevent]). A program reads them in pages, follows them as a stream, or has them
// sent to a webhook.
//
// # What it promises
//
//   - Every event comes at least once, with an id that never changes, and in order for each dossier.
//   - Until it expires, an API key gets the dossiers of its fields, with the personal data that it may see. Of another
//     office's dossier it gets what happened from the request to this office on. It gets nothing of a dossier for
//     which this node was only the portal.
//   - The access is logged before an event leaves.
//   - A cursor stays valid when the node is restored: the feed rewinds as far as needed.
//
// # Limits
//
// Numbers have gaps where events are not for the key. A restored node reuses numbers. So use a bare number only for
// the first start, and a cursor after that. An event that the node has lost for good is not taken back.
package events
