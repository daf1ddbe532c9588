// Package unsent handles form recovery: it keeps a form that was sent after its session had ended, and fills it in
// again when its owner signs in (WCAG 2.2, criterion 2.2.5).
//
// The owner is the account that the page was shown to. The cookie may be gone by the time that the form is sent, so
// the form's own token names the owner ([Stamps]). Nothing is kept for a stranger, and no other account sees what is
// kept.
//
// A kept form is never sent by itself: its owner reads it and presses the button again.
//
// Text is kept in memory ([Forms]). Files are sealed on the disk under keys that are in memory alone ([Files]), and
// the sweep of unused files removes them. Both are bounded in time, for each owner and in all. A restart of the node
// forgets both.
package unsent
